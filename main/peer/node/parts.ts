/** The parts of one peer, put together. Each part gets all of them, and says as `Needs` in its file which ones it uses. */
import {
  type NodeError,
  type NodeEvent,
  type NodeStatus,
  type PeerId,
  type PeerKey,
  personOf,
} from '../../../shared/model.ts';
import type { Presence } from '../../../shared/protocol/presence.ts';
import type { Message, MessageId } from '../../../shared/protocol/types.ts';
import type { Group } from '../keys/group-id.ts';
import { createNonce, type Identity, identityWith } from '../keys/identity.ts';
import { openInviteStore } from '../keys/invite-store.ts';
import type { Listening } from '../network/transport.ts';
import type { Connections } from '../network/connections.ts';
import type { Signatures } from '../record/verification.ts';
import type { FolderMetadata, LogStore } from '../storage/log-store.ts';
import { MembershipCommands } from './commands/membership-commands.ts';
import { CoreRunner } from './runtime/core-runner.ts';
import type { AdmissionControl } from './membership/admission.ts';
import { MetadataStore } from './folder-metadata.ts';
import { FileSharing } from '../files/file-sharing.ts';
import { History } from './history.ts';
import { Lifecycle } from './runtime/lifecycle.ts';
import { ListCommands } from './commands/list-commands.ts';
import { CommitDispatcher } from './runtime/commit-dispatcher.ts';
import { GroupState } from './membership/group-state.ts';
import { PeerNetwork } from './runtime/network.ts';
import { Outbox } from './commands/outbox.ts';
import { TopicCommands } from './commands/topic-commands.ts';
import type { CheckedOptions, PeerOptions } from './peer-options.ts';
import { Members } from './membership/members.ts';
import { Refusals } from './runtime/refusals.ts';
import { MessageCommands } from './commands/message-commands.ts';
import { InviteCredentials } from './membership/invite-credentials.ts';
import { Diagnostics } from './runtime/diagnostics.ts';

/** What a peer is made from. */
export interface PeerStart {
  readonly options: PeerOptions;
  readonly checked: CheckedOptions;
  readonly facts: FolderMetadata;
  readonly onEvent: (event: NodeEvent) => void;
}

export class Parts {
  readonly options: PeerOptions;
  readonly checked: CheckedOptions;
  readonly store: LogStore;
  readonly facts: MetadataStore;
  readonly identity: Identity;
  /** Tells this process from others with the same identity. */
  readonly nonce = createNonce();
  readonly tickets: InviteCredentials;
  readonly life: Lifecycle;
  readonly ownGroup: GroupState;
  readonly own: Outbox;
  readonly core: CoreRunner;
  readonly ownLinks: PeerNetwork;
  readonly people: Members;
  readonly refusals: Refusals;
  readonly ways: Diagnostics;
  readonly speech: MessageCommands;
  readonly lists: ListCommands;
  readonly topics: TopicCommands;
  readonly belonging: MembershipCommands;
  readonly history: History;
  readonly files: FileSharing;
  readonly news: CommitDispatcher;

  /** On an open store, which is the peer's to close from now on. */
  constructor({ checked, facts, onEvent, options }: PeerStart, store: LogStore) {
    this.options = options;
    this.checked = checked;
    this.store = store;
    this.facts = new MetadataStore(facts, store);
    this.identity = identityWith(facts.privateKey);
    const inviteStore = options.inviteStore ?? openInviteStore();
    this.tickets = new InviteCredentials(this.identity, checked, inviteStore);
    this.life = new Lifecycle(this, onEvent);
    this.own = new Outbox({
      isEnding: () => this.life.isEnding,
      added: () => this.core.schedule(),
      submit: (submission) => {
        this.speech.note(submission);
        this.people.hearRemovals([{ ...submission, author: this.identity.publicKey }]);
        this.core.queue(submission);
      },
      accepted: (message, ref) => this.tell({ kind: 'accepted', message, ref }),
      refused: (error, ref) => this.tell({ kind: 'error', error, ref }),
    });
    this.core = new CoreRunner(this);
    this.people = new Members(this);
    this.refusals = new Refusals(this);
    this.ways = new Diagnostics(this);
    this.speech = new MessageCommands(this);
    this.lists = new ListCommands(this);
    this.topics = new TopicCommands(this);
    this.belonging = new MembershipCommands(this);
    this.history = new History(this);
    this.files = new FileSharing(this);
    this.news = new CommitDispatcher(this);
    this.ownGroup = new GroupState(this, inviteStore);
    this.ownLinks = new PeerNetwork(this);
  }

  /** These are null until this peer knows its group. */
  readonly group = (): Group | null => this.ownGroup.group;
  readonly door = (): AdmissionControl | null => this.ownGroup.door;
  readonly signatures = (): Signatures | null => this.ownGroup.signatures;
  /** These are null until this peer listens. */
  readonly links = (): Connections | null => this.ownLinks.links;
  readonly listening = (): Listening | null => this.ownLinks.listening;

  readonly status = (): NodeStatus => this.news.status();
  /** The status that was told last is not true any more. */
  readonly changed = (): void => this.news.changed();
  readonly tell = (event: NodeEvent): void => this.life.tell(event);
  /** Ends this peer with an error that its user sees. */
  readonly fail = (error: NodeError): void => this.life.fail(error);
  /** An admin has removed this peer. */
  readonly removed = (): void => this.life.endRemoved();
  /** The id of this peer is bound to its key: it has been a member. */
  readonly isBound = (): boolean =>
    this.core.isBoundTo(this.identity.publicKey, this.facts.now.selfId);
  /** This peer has had a vote, and the holder of this key never had one. */
  readonly isNewcomer = (key: PeerKey): boolean => this.isBound() && !this.core.isBound(key);
  /** This key belongs to this peer's user. */
  readonly isSelf = (who: PeerKey): boolean => personOf(who) === personOf(this.identity.publicKey);
  /** This peer's user is an admin, also by acts that are not final. */
  readonly isAdmin = (): boolean =>
    this.door()?.roster.admins.has(this.identity.publicKey) === true;
  readonly isSigned = (message: Message): boolean => this.history.isSigned(message);
  readonly hasEffect = (message: Message): boolean => this.history.hasEffect(message);
  readonly isErased = (message: MessageId): Promise<boolean> => this.history.isErased(message);
  /** Tells those who are linked now, or one of them, what this peer's user does. Nobody keeps it. */
  readonly show = (presence: Presence, to?: PeerId): void =>
    this.links()?.sendPresence(presence, to);
}
