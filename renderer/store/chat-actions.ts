/**
 * What components can do: ask the app, and change what the window shows. chat-store.ts does it. Nothing here throws.
 */
import type { Command } from '../../shared/ui-commands.ts';
import type { Aim, Settings } from '../../shared/ipc/contract.ts';
import type { MessageId, Seq } from '../../shared/model.ts';
import type { Place } from '../../shared/view/row.ts';
import type { Asks } from './requests.ts';
import type { Dialog } from './chat-state.ts';
import type { ChoiceActions } from './conversation/selection.ts';
import type { TypedList } from '../features/lists/list-draft.ts';
import type { OwnFileActions } from './files/draft-attachments.ts';
import type { TextRow } from './conversation/rows.ts';
import type { SentFileActions } from './files/attachment-actions.ts';

export interface ChatActions extends Asks, ChoiceActions, OwnFileActions, SentFileActions {
  /** Finds out how much of a message's file is here, for {@link ChatState.files}. */
  readonly needFile: (message: MessageId) => void;
  /** Sets what the text in the composer will be, such as an answer or an edit; null for a plain message. */
  readonly aimAt: (aim: Aim | null) => void;
  /** The composer writes another text for this user's last message, if there is one near the end. */
  readonly editLast: () => void;
  /** Saves the unsent text soon, or at once if it is empty. */
  readonly keepDraft: (text: string) => void;
  /** Keeps what stands in the form for a list; null forgets it. */
  readonly keepTypedList: (key: string, typed: TypedList | null) => void;
  /** Asks to which group a message shall be forwarded. A picture takes its whole album along. */
  readonly forwardMessage: (message: TextRow) => Promise<void>;
  /** Loads a message that another one refers to, if it is not among the loaded rows. */
  readonly needMessage: (message: MessageId) => void;
  /** Shows a message, as {@link ChatActions.goTo} does. */
  readonly goToMessage: (message: MessageId, goesOn?: boolean) => void;
  readonly chooseSettings: (settings: Settings) => void;
  /**
   * Shows what has this number, and marks it for a moment. `goesOn` if an earlier way led to what is on screen: then
   * `goBack` still leads to where that one began.
   */
  readonly goTo: (seq: Seq, goesOn?: boolean) => void;
  readonly goBack: () => void;
  /** Shows the search beside the conversation, with what it looks for if that is known. */
  readonly openSearch: (typed?: string | null) => void;
  readonly endSearch: () => void;
  /** Marks in the conversation what somebody looks for. */
  readonly markFound: (typed: string) => void;
  /** Shows a dialog in the place of the one that is open; null closes that. */
  readonly openDialog: (dialog: Dialog | null) => void;
  /** Does what menus, shortcuts and the palette offer, if there is anything to do. */
  readonly run: (command: Command) => void;
  /** Loads what is missing between two places; remembers that the reader is there. */
  readonly showRange: (from: Place, to: Place) => void;
  readonly setLooking: (looking: boolean) => void;
  readonly dismissNotice: () => void;
  readonly dismissTurn: () => void;
  readonly retry: () => void;
}
