/** The store's actions: IPC requests and changes of UI state, implemented in chat-store.ts. None of them throws. */
import type { UiCommand } from '../../shared/ui-commands.ts';
import type { GroupRef, Settings } from '../../shared/ipc/contract.ts';
import type { MessageId, Seq, TopicId } from '../../shared/model.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import type { ComposerActions } from './composer/composer-actions.ts';
import type { PlaceActions } from './composer/place-switcher.ts';
import type { IpcRequests } from './requests.ts';
import type { DialogState, GroupListSearchState, GroupProposal } from './chat-state.ts';
import type { SelectionActions } from './conversation/selection.ts';
import type { DraftAttachmentActions } from './files/draft-attachments.ts';
import type { ForwardingActions } from './conversation/forwarding.ts';
import type { AttachmentActions } from './files/attachment-actions.ts';
import type { ReadReporter } from './read-mark.ts';

/** A final row. With its `id` comes all that is known of its place. */
export interface RowAddress {
  readonly id?: MessageId;
  readonly seq: Seq;
  readonly topic?: TopicId | undefined;
  readonly threadRoot?: MessageId | undefined;
  readonly staysInThread?: true | undefined;
}

export interface ChatActions
  extends
    Omit<
      IpcRequests,
      keyof PlaceActions | 'editMessage' | 'forwardFile' | 'forwardText' | 'sendText'
    >,
    PlaceActions,
    ComposerActions,
    ForwardingActions,
    SelectionActions,
    DraftAttachmentActions,
    AttachmentActions {
  /** Loads the download state of a message's file into {@link ChatState.files}. */
  readonly ensureFileState: (messageId: MessageId) => void;
  /** Loads a referenced message that is not among the loaded rows. */
  readonly ensureMessageLoaded: (messageId: MessageId) => void;
  /** Jumps to a message; see {@link ChatActions.goTo}. */
  readonly goToMessage: (messageId: MessageId, keepsReturnPosition?: boolean) => void;
  /** Selects a group and jumps to a message in it, final or pending. */
  readonly openMessage: (group: GroupRef, messageId: MessageId, dialog?: DialogState) => void;
  readonly setGroupListSearch: (change: Partial<GroupListSearchState>) => void;
  /** Fills in the start card, which calls this with null once it has taken the values. */
  readonly proposeGroup: (proposal: GroupProposal | null) => void;
  readonly chooseSettings: (settings: Settings) => void;
  /**
   * Jumps to a row and highlights it briefly, in its thread if it stays there. With `keepsReturnPosition` the jump continues a series,
   * and `goBack` returns to the position before the first one.
   */
  readonly goTo: (row: RowAddress, keepsReturnPosition?: boolean) => void;
  readonly goBack: () => void;
  /** Opens the search panel, optionally with a query. */
  readonly openSearch: (query?: string | null) => void;
  readonly endSearch: () => void;
  /** Opens a message's thread in place of the search; null closes it. */
  readonly openThread: (root: MessageId | null) => void;
  /** Highlights a query's matches in the conversation. */
  readonly highlightMatches: (query: string) => void;
  /** Replaces the open dialog; null closes it. */
  readonly openDialog: (dialog: DialogState | null) => void;
  /** Does nothing if another dialog is open by now, so a dialog may call it after a slow request. */
  readonly closeDialog: (dialog: DialogState | null) => void;
  /** Runs a command from a menu, a shortcut or the palette, if it is enabled. */
  readonly run: (command: UiCommand) => void;
  /** Records the visible range and loads its missing rows. */
  readonly showRange: (from: RowIndex, to: RowIndex) => void;
  readonly showThreadRange: (from: RowIndex, to: RowIndex) => void;
  readonly setViewingEnd: (isViewingEnd: boolean) => void;
  /** Call with the rows on screen, so that only their places become read. */
  readonly trackScreen: ReadReporter['trackScreen'];
  /** Marks the rows up to `rowIndex` as read. Call when the user has seen these rows, but not the end of the conversation. */
  readonly readUpTo: (rowIndex: RowIndex) => Promise<void>;
  /** Marks as read what the user has seen in a thread. */
  readonly readInThread: (seen: ReadonlySet<MessageId>) => Promise<void>;
  /** Call when the user enters the conversation, or leaves it for another screen or window. Updates `cameAt` and `leftAt`. */
  readonly setConversationVisible: (isVisible: boolean) => void;
  /** Shows a warning above the conversation. */
  readonly showWarning: (message: string) => void;
  readonly dismissWarning: () => void;
  readonly dismissListNotice: () => void;
  readonly retry: () => void;
}
