/**
 * The types of the renderer's state: the app with its groups, and the selected group's conversation. reducer.ts creates
 * and updates it.
 */
import type {
  AppView,
  DraftTarget,
  GroupPhase,
  GroupRef,
  GroupSnapshot,
  ListNotice,
  PresenceView,
  MessageReminders,
  TopicUnreadState,
} from '../../shared/ipc/contract.ts';
import type { PersonInGroup } from '../../shared/ipc/people.ts';
import type { MailDelivery } from '../../shared/status/mailbox.ts';
import type { MessageId, PeerError, PersonKey, TopicId } from '../../shared/model.ts';
import type { Comparison } from '../../shared/safety-check.ts';
import type { LinkPreview } from '../../shared/record/link-preview.ts';
import type { ListStyle } from '../../shared/record/list.ts';
import type { RowIndex, Row } from '../../shared/view/row.ts';
import type { ConversationState } from './conversation/conversation.ts';
import type { RecentPlace } from './conversation/recent-places.ts';
import type { DraftAttachment, VoiceRecording } from './files/draft-attachments.ts';
import type { Place } from './composer/place.ts';
import type { HeldText } from './tap-journal.ts';
import type { FileState, PeerStatus } from '../../shared/status/peer.ts';

/** Renderer-only phases: before a snapshot, after failing to load it, and while no group is selected. */
export type LocalPhase =
  | { readonly kind: 'loading' }
  /** The user has gone to an open group or to a person. The composer is there, and the conversation is not yet. */
  | { readonly kind: 'switching' }
  | { readonly kind: 'start' }
  | { readonly kind: 'unreachable'; readonly message: string };

/** A request to scroll the conversation. Each request is a new object, compared by identity. */
export type ScrollRequest =
  | {
      readonly kind: 'row';
      readonly rowIndex: RowIndex;
      /** The jump continues a series, so the position to return to is unchanged. */
      readonly keepsReturnPosition: boolean;
    }
  /** Return to the position before the jumps. */
  | { readonly kind: 'back' };

/** The fields of {@link ChatState} that have the rows of a list. */
export type ListName = 'conversation' | 'thread';

export type SettingsPage = 'general' | 'chats' | 'data' | 'advanced';

/** A list, or one occurrence of a series. */
interface ShownList {
  readonly messageId: MessageId;
  readonly occurrence?: number | undefined;
}

/** The open modal dialog. */
export type DialogState =
  | { readonly kind: 'palette' | 'shortcuts' | 'invite' | 'update' | 'diagnostics' | 'status' }
  | { readonly kind: 'settings'; readonly page?: SettingsPage }
  | { readonly kind: 'confirm-members' }
  | { readonly kind: 'always-on' | 'gallery' | 'fork' | 'reach' }
  | { readonly kind: 'safety-number'; readonly who?: PersonKey }
  /** The form for a new list, optionally with a prefilled question. */
  | { readonly kind: ListStyle | 'event'; readonly question?: string }
  | { readonly kind: 'bookmarks' | 'mentions' | 'profile' }
  | { readonly kind: 'devices'; readonly returnTo?: 'invite' }
  | { readonly kind: 'link-device' | 'recovery' | 'restore' | 'backup' | 'restore-backup' }
  | { readonly kind: 'restore-passkey' }
  | { readonly kind: 'pins' | 'group-info' }
  /** The timer of the group's messages, optionally with the time that followed `/disappear`. */
  | { readonly kind: 'disappear'; readonly typed?: string }
  | { readonly kind: 'topic' | 'topics' }
  | { readonly kind: 'reminder'; readonly message: MessageId }
  | { readonly kind: 'rename-topic'; readonly topic: TopicId }
  | ({ readonly kind: 'add-option' | 'close-list' | 'list-result' } & ShownList)
  | ({ readonly kind: 'move-event' | 'cancel-event' } & ShownList)
  | { readonly kind: 'person' | 'only-admin'; readonly who: PersonKey }
  /** In a direct chat `who` may be null. */
  | { readonly kind: 'block'; readonly who: PersonKey | null }
  /** The member `who` of the selected group has lost a device, and may be back as `heir`. */
  | { readonly kind: 'lost-device'; readonly who: PersonKey; readonly heir?: PersonKey }
  /** `reporter` has said that the person's device is lost. */
  | {
      readonly kind: 'lock-out';
      readonly person: PersonInGroup;
      readonly name: string;
      readonly reporter?: string;
    }
  /** If `file` is given, the import dialog reads it as soon as it opens. */
  | { readonly kind: 'import'; readonly file?: File }
  /** Text and files from another app's share sheet, until the user picks a group. */
  | { readonly kind: 'share'; readonly text: string; readonly files: readonly File[] }
  /** The reader for the archive that is attached to this message; with `hit`, at a message that a search has found in it. */
  | {
      readonly kind: 'archive';
      readonly messageId: MessageId;
      readonly hit?: { readonly position: number; readonly query: string };
    }
  /** The lightbox for this message's picture. */
  | { readonly kind: 'picture'; readonly messageId: MessageId }
  /** Confirmation before `next` replaces an edit that has changes. */
  | { readonly kind: 'discard-edit'; readonly place: Place; readonly next: DraftTarget }
  /** Confirmation before attaching many files. */
  | {
      readonly kind: 'many-files';
      readonly files: readonly File[];
      readonly to: Place;
    }
  /** The messages to forward, in order. */
  | { readonly kind: 'forward'; readonly messages: readonly ForwardedMessage[] }
  | {
      readonly kind: 'name-group' | 'name-self' | 'export' | 'leave-group';
      readonly group: GroupRef;
    };

export interface ForwardedMessage {
  readonly text: string;
  /** The message whose file is forwarded too; null without a file. */
  readonly file: MessageId | null;
  readonly linkPreview: LinkPreview | null;
  readonly expiresAt?: number | undefined;
}

/** The messages selected for a bulk action. */
export interface MessageSelection {
  readonly messages: ReadonlySet<MessageId>;
  /** The last toggled message, which anchors range selection. Initially null. */
  readonly lastToggled: MessageId | null;
}

/** A request to open the search. Each request is a new object, compared by identity. */
export interface OpenSearchRequest {
  /** The initial query; null leaves the input as it is. */
  readonly query: string | null;
}

export interface OptionDraft {
  readonly label: string;
  /** How many people may pick the option, as typed; empty for no limit. */
  readonly seats: string;
}

/** The unsent content of the form for a poll, task, list or queue. */
export interface ListFormDraft {
  readonly style: ListStyle;
  readonly question: string;
  readonly options: readonly OptionDraft[];
  /** A task's only option. It is apart from `options`, so that a change of style loses nothing. */
  readonly task: OptionDraft;
  readonly isSingle: boolean;
}

/** Values for the start card. */
export interface GroupProposal {
  readonly groupName: string;
  readonly people: readonly PersonInGroup[];
  /** The group that the new one is to replace. */
  readonly succeeds?: string | undefined;
}

/** The search field of the group list. It keeps its query while the user visits the hits. */
export interface GroupListSearchState {
  readonly query: string;
  /** A command has requested the focus for the field, which has not taken it yet. */
  readonly isFocusRequested: boolean;
}

/** The user's read state in the conversation. */
export interface AttentionState {
  /** The window has the focus and shows the end. */
  readonly isViewingEnd: boolean;
  /** The last row that was visible while `isViewingEnd`. */
  readonly lastSeenRow: RowIndex;
  /** The first row that arrived while not `isViewingEnd`; the unread divider is above it. */
  readonly dividerIndex: RowIndex | null;
  /** The message at `dividerIndex` while it is pending, since its position may still change. */
  readonly dividerMessage: MessageId | null;
  /** The user has seen everything and left, so the next missed message moves the divider. */
  readonly isDividerStale: boolean;
  /** When the user came to the conversation, milliseconds since 1970; null while they are elsewhere. */
  readonly cameAt: number | null;
  /** When the user last left the conversation; null if they have not. */
  readonly leftAt: number | null;
  /** Missed messages have arrived, and the end has not been visible since. */
  readonly hasMissedMessages: boolean;
  /** The group had never been read on this computer, so messages from before the user joined don't count as unread. */
  readonly isFirstVisit: boolean;
  /** Number of unread messages from other members; a lower bound once it reaches UNREAD_MAX. */
  readonly unreadCount: number;
}

/** The app with all its groups, and the conversation of the selected one. */
export interface ChatState {
  readonly app: AppView;
  /**
   * Number of settings changes that the main process has not persisted yet. While there are any, its settings are older
   * than the renderer's.
   */
  readonly unsavedSettingsCount: number;
  /** The selected group's state comes from a cache of the last visit; false once the first snapshot has arrived. */
  readonly isCached: boolean;
  /** The place to which the user has gone, until its snapshot arrives. */
  readonly destination: Place | null;
  /** Changes with the group on screen, but not when a chat of two gets its ref, so that its composer keeps the focus. */
  readonly windowKey: string;
  readonly phase: GroupPhase | LocalPhase;
  readonly status: PeerStatus | null;
  readonly topicUnread: TopicUnreadState;
  readonly conversation: ConversationState;
  readonly presence: PresenceView;
  /** The mailbox's delivery state for the user's recent messages. */
  readonly deliveries: readonly MailDelivery[];
  /** The user's safety checks on this device. `hasShield` says what they prove. */
  readonly comparisons: readonly Comparison[];
  readonly bookmarks: ReadonlySet<MessageId>;
  readonly reminders: MessageReminders;
  readonly attention: AttentionState;
  /** The message that this window sent last; null before the first. */
  readonly lastSent: MessageId | null;
  /** The drafts of the last snapshot, which drafts.ts takes over. Null while they are unknown. */
  readonly storedDrafts: Pick<GroupSnapshot, 'draft' | 'draftTarget' | 'threadDrafts'> | null;
  /** Download states of the visible files, by digest. */
  readonly files: ReadonlyMap<string, FileState>;
  /** Draft attachments of all groups. */
  readonly draftAttachments: readonly DraftAttachment[];
  /** The texts of all groups that wait for an earlier file, in order. */
  readonly heldTexts: readonly HeldText[];
  /** The last discarded recording, while it can be restored. */
  readonly discardedRecording: VoiceRecording | null;
  /** Null outside selection mode. */
  readonly selection: MessageSelection | null;
  /** Cache of referenced or selected messages, independent of the loaded rows; null for one that this peer lacks. */
  readonly referencedRows: ReadonlyMap<MessageId, Row | null>;
  /** Null until the first request. */
  readonly scrollRequest: ScrollRequest | null;
  /** The latest search request in the selected group, until the search is closed. */
  readonly searchRequest: OpenSearchRequest | null;
  /** The message whose thread is open. */
  readonly threadRoot: MessageId | null;
  /** Its rows; null until they have arrived. */
  readonly thread: ConversationState | null;
  /** Like `scrollRequest`, for the thread. */
  readonly threadScrollRequest: ScrollRequest | null;
  /** Of all groups, the one that was left last first. */
  readonly recentPlaces: readonly RecentPlace[];
  readonly groupListSearch: GroupListSearchState;
  /** The current query, highlighted in the conversation; empty if there is none. */
  readonly highlightedQuery: string;
  /** Null unless the start card has yet to take it. */
  readonly groupProposal: GroupProposal | null;
  /** Null while no dialog is open. */
  readonly dialog: DialogState | null;
  /** The latest list notification for this user, until it is dismissed. */
  readonly listNotice: ListNotice | null;
  /** The latest non-fatal error, until it is dismissed. */
  readonly warning: PeerError | null;
}
