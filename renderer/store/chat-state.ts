/**
 * Everything that the page knows: the app with its groups, and the conversation of the selected one. Types only;
 * reducer.ts makes and changes it.
 */
import type {
  Aim,
  AppView,
  GroupRef,
  ListTurn,
  Phase,
  PresenceView,
} from '../../shared/ipc/contract.ts';
import type {
  FileState,
  MessageId,
  NodeError,
  NodeStatus,
  PersonKey,
  TopicId,
} from '../../shared/model.ts';
import type { LinkPreview } from '../../shared/record/link-preview.ts';
import type { Look } from '../../shared/record/list.ts';
import type { Place, Row } from '../../shared/view/row.ts';
import type { Conversation } from './conversation/conversation.ts';
import type { TypedList } from '../features/lists/list-draft.ts';
import type { OwnFile, Recorded } from './files/draft-attachments.ts';

/** Before the first snapshot, or when it could not be had; and while no group is selected. */
export type LocalPhase =
  | { readonly kind: 'loading' }
  | { readonly kind: 'start' }
  | { readonly kind: 'unreachable'; readonly message: string };

/** Where somebody wants to be taken in the conversation. Each wish is an object of its own. */
export type Destination =
  | {
      readonly kind: 'row';
      readonly place: Place;
      /** It goes on from where an earlier one led: the way back is still that one's. */
      readonly goesOn: boolean;
    }
  /** To where the list was before. */
  | { readonly kind: 'back' };

/** What lies over the window. */
export type Dialog =
  | { readonly kind: 'palette' | 'settings' | 'shortcuts' | 'invite' | 'update' | 'ways' }
  | { readonly kind: 'always-on' | 'compare' | 'gallery' | 'go-on' }
  /** The form for a new list, perhaps with its question. */
  | { readonly kind: Look; readonly question?: string }
  | { readonly kind: 'topic' }
  | { readonly kind: 'rename-topic'; readonly topic: TopicId }
  | { readonly kind: 'add-option' | 'close-list' | 'list-result'; readonly message: MessageId }
  | { readonly kind: 'person'; readonly who: PersonKey }
  /** The picture that came with this message. */
  | { readonly kind: 'picture'; readonly message: MessageId }
  /** Somebody is about to add so many files: do they mean it? */
  | {
      readonly kind: 'many-files';
      readonly files: readonly File[];
      readonly to: GroupRef;
    }
  /** These are to be said in another group, too, in this order. */
  | { readonly kind: 'forward'; readonly messages: readonly Forwarded[] }
  | {
      readonly kind: 'name-group' | 'name-self' | 'export' | 'leave-group';
      readonly group: GroupRef;
    };

/** What of a message is said in another group. */
export interface Forwarded {
  readonly text: string;
  /** The message whose file goes along; null without one. */
  readonly file: MessageId | null;
  readonly linkPreview: LinkPreview | null;
}

/** Messages that somebody chooses, to do something with all of them. */
export interface Choice {
  readonly messages: ReadonlySet<MessageId>;
  /** The one that was chosen last, or no longer: ranges begin there. Null before the first. */
  readonly last: MessageId | null;
}

/** Somebody wants to search. Each wish is an object of its own. */
export interface Searching {
  /** What to look for at first; null if that is for them to say, or to go on with. */
  readonly typed: string | null;
}

/** What the reader has seen of the conversation. */
export interface Attention {
  /** The window has the focus and shows the end. */
  readonly looking: boolean;
  /** Everything up to this row has been on screen while somebody looked. */
  readonly seen: Place;
  /** The first row that came while nobody looked; the divider stands above it. */
  readonly freshFrom: Place | null;
  /** Messages that were missed have come, and the end has not been on screen since. */
  readonly returning: boolean;
  /** Nobody had read this group here before it was opened: what was said before this user came is history, not news. */
  readonly firstVisit: boolean;
  /** Messages of others that have not been on screen while somebody looked; from UNREAD_MAX on there may be more. */
  readonly unseen: number;
}

/** The app with all its groups, and the conversation of the selected one. */
export interface ChatState {
  readonly app: AppView;
  /** Choices of settings that the app has not kept yet. Until then its own settings are older than the window's. */
  readonly settingsUnsaved: number;
  readonly phase: Phase | LocalPhase;
  readonly status: NodeStatus | null;
  readonly conversation: Conversation;
  readonly presence: PresenceView;
  /** Members whose keys somebody has compared with them, on this computer. */
  readonly compared: readonly PersonKey[];
  readonly attention: Attention;
  /** Messages that were written while nobody else was here, if nobody has come since. */
  readonly unsent: ReadonlySet<MessageId>;
  /** The message that this window sent last; null before the first. */
  readonly lastSent: MessageId | null;
  /** Draft as it was when its group or topic came on screen; the composer owns it from then on. */
  readonly draft: string;
  /** What is written next; null for a message by itself. */
  readonly aim: Aim | null;
  /** How much is here of the files on screen, by their digests. */
  readonly files: ReadonlyMap<string, FileState>;
  /** Files that this user is about to send, in all groups. */
  readonly ownFiles: readonly OwnFile[];
  /** The recording that was discarded last, while that can be undone. */
  readonly discarded: Recorded | null;
  /** Forms for lists that were closed half filled, by group, topic and form. */
  readonly typedLists: ReadonlyMap<string, TypedList>;
  /** Null unless somebody is choosing messages. */
  readonly choice: Choice | null;
  /** Messages that others refer to, or that are chosen, however far from the loaded rows; null for one that is not here. */
  readonly far: ReadonlyMap<MessageId, Row | null>;
  /** The last wish; null before the first. */
  readonly destination: Destination | null;
  /** The last wish to search in the selected group, until the search is ended. */
  readonly searching: Searching | null;
  /** What stands in the search now, and is marked in the conversation; empty for nothing. */
  readonly lookedFor: string;
  /** Null while nothing lies over the window. */
  readonly dialog: Dialog | null;
  /** Newest news of a list for this user, until it is dismissed. */
  readonly turn: ListTurn | null;
  /** Newest error that does not end the node, until it is dismissed. */
  readonly notice: NodeError | null;
}
