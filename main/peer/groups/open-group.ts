/**
 * One group of this user: how it opens, goes on and ends, and what is known of it meanwhile. What its node tells becomes
 * events for whoever looks. It must never show an attempt that was cancelled, and never tell of an entry out of order.
 */
import type { Finding } from '../../../shared/diagnostics/findings.ts';
import type {
  FormError,
  Friends,
  GroupCard,
  GroupEvent,
  GroupRef,
  Identity,
  ListTurn,
  Phase,
  Snapshot,
  PresenceView,
} from '../../../shared/ipc/contract.ts';
import { isAstray } from '../../../shared/ipc/contract.ts';
import type {
  Asked,
  BelongingAnswers,
  GroupAnswers,
  ListAnswers,
  SpeechAnswers,
  TopicAnswers,
} from '../../../shared/ipc/requests.ts';
import {
  type FileState,
  isLost,
  type MemberEntry,
  type NodeError,
  type NodeEvent,
  type NodeStatus,
  type PeerId,
  type PeerKey,
  personOf,
  type Seq,
  type TopicId,
} from '../../../shared/model.ts';
import type { Presence } from '../../../shared/protocol/presence.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';
import { isElsewhere, isForItself } from '../network/addresses.ts';
import type { Logger } from '../logger.ts';
import type { MembershipCommands } from '../node/commands/membership-commands.ts';
import { forkDecisionOf, type ForkRequest } from '../node/membership/fork.ts';
import type { FileSharing } from '../files/file-sharing.ts';
import type { History } from '../node/history.ts';
import type { Leaving, openPeer, Peer } from '../node/peer.ts';
import type { MessageCommands } from '../node/commands/message-commands.ts';
import type { Views } from '../view/views.ts';
import type { Notifier, News } from './notifier.ts';
import {
  Conversation,
  type ConversationOptions,
  type Heard,
  NOTHING_SAID,
  type TopicReading,
} from './conversation.ts';
import { likeliestOf, warningWords } from './window/error-text.ts';
import { formErrorFor } from './window/form-errors.ts';
import { newestOf, titleOf, troubleIn } from './group-card.ts';
import { removeFolder } from './group-folders.ts';
import type { GroupRecord, SettingsStore } from './settings-store.ts';
import { newcomerId } from '../node/membership/ids.ts';
import {
  groupOf,
  invitedBy,
  type Opening,
  type Reopening,
  seedsOf,
  titleIn,
  toReopen,
  wishedIn,
} from './opening.ts';
import { nextFreePort } from '../../platform/network/free-port.ts';
import { countOnlyHere, hasRecipients } from './unreplicated.ts';
import { UserCommands } from './user-commands.ts';
import { Presences } from './presence.ts';
import { Sharing } from './trace-sharing.ts';
import { EVERYWHERE, type Prefill } from './window/onboarding-defaults.ts';
import { StatusNews } from './window/status-throttle.ts';
import { withTimeout } from '../with-timeout.ts';

/** What is asked of a node. `Pick` leaves out what is private, so that a fake one can take its place. */
export type Node = Pick<
  Peer,
  'clocks' | 'decidedFrom' | 'sendPresence' | 'status' | 'diagnose' | 'watch' | 'leave' | 'close'
> & {
  readonly messages: Pick<MessageCommands, 'sendFile' | 'sendMessage'> & SpeechAnswers;
  readonly lists: ListAnswers;
  readonly topics: TopicAnswers;
  readonly membership: Pick<
    MembershipCommands,
    'groupCode' | 'invites' | 'makeInvite' | 'rejoinLink'
  > &
    BelongingAnswers;
  readonly history: Pick<History, 'entries' | 'packedEntries' | 'waiting'>;
  readonly files: Pick<
    FileSharing,
    | 'findHolders'
    | 'free'
    | 'hasRoom'
    | 'hear'
    | 'lend'
    | 'loaded'
    | 'read'
    | 'stateOf'
    | 'take'
    | 'undelivered'
    | 'want'
  >;
};

/** A node that is away while the computer sleeps, and then another one comes in its place. */
export interface RestingNode extends Pick<
  Node,
  'sendPresence' | 'status' | 'watch' | 'leave' | 'close'
> {
  /** The one that is here, or was here last. */
  readonly last: Node;
  /** The same, but only once it is here. */
  readonly present: () => Promise<Node>;
}

export type OpenNode<Kind> = (
  ...args: Parameters<typeof openPeer>
) => Promise<Result<Kind, NodeError>>;

/** What a group needs around it. */
export interface OpenGroupOptions {
  readonly openNode: OpenNode<RestingNode>;
  readonly views: Pick<Views, 'open'>;
  readonly groups: SettingsStore;
  readonly log: Logger;
  /** Where people get Lockstep; null if this build names no place. */
  readonly site: string | null;
  /** Hears of unread messages and of what becomes of them, and of groups that have let this user in. */
  readonly announcer: Pick<Notifier, 'correct' | 'hear' | 'letIn' | 'seen' | 'turned'>;
  /** Tells whoever looks at this group. */
  readonly tell: (event: GroupEvent) => void;
  /** The group's card may have changed. */
  readonly changed: () => void;
  /** A new group could not be opened: see {@link OpenGroup.refusal}. */
  readonly refused: () => void;
}

/** Why a form did not lead to a group, and what the person asked for. */
export interface Refusal {
  readonly error: FormError;
  readonly wished: Prefill;
}

type Ready = Extract<NodeEvent, { kind: 'ready' }>;

/** One attempt to open the group. When it is no longer the present one, its events are ignored. */
interface OpeningAttempt {
  readonly opening: Opening;
  /** Settles once the node has started, or failed to. */
  opened: Promise<unknown>;
  peer: RestingNode | null;
  ready: Ready | null;
  /** Both once it is known which group it is. */
  conversation: Conversation | null;
  participant: UserCommands | null;
  /** A fatal error has been reported. */
  failed: boolean;
  /** The window has heard that the group is open. Before that it may show an earlier conversation of it. */
  isShown: boolean;
  /** Why the node must end, if it said so before it had started. */
  earlyError: NodeError | null;
  /** What keeps it from joining. */
  obstacle: Obstacle;
  /** What was said of addresses that lead nowhere, by address. */
  readonly unreachable: Map<string, NodeError>;
}

type Obstacle = Pick<Extract<Phase, { kind: 'joining' }>, 'notice' | 'deadEnd' | 'isHere'>;

/** Longest graceful leave, milliseconds; the node promises 3 s, the rest is for closing files. */
const leaveMaxMs = 3_500;
const dataIsGone: NodeError = {
  code: 'CORRUPT',
  message:
    'The data of this group is gone from its folder. Leave the group here, and join it again.',
  fatal: true,
};

/** A group that is known to this machine, or about to be. */
export class OpenGroup implements GroupAnswers {
  readonly ref: GroupRef;
  readonly #options: OpenGroupOptions;
  /** What people see of each other. */
  readonly presences: Presences;
  /** Who sees the protocol at work. */
  readonly sharing: Sharing;
  #phase: Phase = { kind: 'opening' };
  #attempt: OpeningAttempt | null = null;
  /** A group that has gone on without this peer. */
  #offered: Uint8Array | null = null;
  #refusal: Refusal | null = null;
  #status: NodeStatus | null = null;
  readonly #statusNews = new StatusNews();
  /** Others may have final messages that this peer lacks. */
  #isBehind = true;
  /** Resolves when all earlier nodes of this group have ended. */
  #leaving: Promise<unknown> = Promise.resolve();

  constructor(ref: GroupRef, options: OpenGroupOptions) {
    this.ref = ref;
    this.#options = options;
    this.presences = new Presences({
      settings: () => options.groups.settings(),
      readTo: () => this.#record()?.readTo ?? 0,
      show: (presence) => this.#openPeer()?.sendPresence(presence),
      changed: () => this.#tellPresence(),
      known: this.#record()?.people ?? {},
      remember: (people) => options.groups.note(ref, { people }),
    });
    this.sharing = new Sharing({
      isAllowed: () => options.groups.settings().shareProtocol,
      changed: () => this.#tellPresence(),
    });
  }

  get phase(): Phase {
    return this.#phase;
  }

  /** This user, while the group is open. */
  get participant(): UserCommands | null {
    return this.#phase.kind === 'open' ? (this.#attempt?.participant ?? null) : null;
  }

  get #presence(): PresenceView {
    return { ...this.presences.view, seenBy: this.sharing.seenBy };
  }

  #tellPresence(): void {
    this.#options.tell({ kind: 'presence-changed', payload: this.#presence });
  }

  /** The error that a form can mend; null if there is none. */
  get refusal(): Refusal | null {
    return this.#refusal;
  }

  /** Nobody has tried to open it yet. */
  get isIdle(): boolean {
    return this.#attempt === null && this.#phase.kind === 'opening';
  }

  /** What a person asked for, as the form shows it again. */
  get wished(): Prefill | null {
    return this.#attempt === null ? null : wishedIn(this.#attempt.opening);
  }

  /** Whether somebody else of the group can be reached now. */
  get hasCompany(): boolean {
    const peers = this.#openPeer()?.status().peers ?? [];
    return peers.some(({ connected, suspected }) => connected && !suspected);
  }

  /** Whether people are invited whom only this app can let in now. */
  get isOnlyDoor(): boolean {
    if (this.#phase.kind !== 'open' || this.isOver || this.hasCompany) return false;
    const isShut = isForItself(this.#phase.self) && this.#status?.anywhere === 'off';
    return !isShut && (this.participant?.getInvites() ?? []).length > 0;
  }

  /** Messages of this user that nobody else has yet. */
  get onlyHere(): number {
    const status = this.#openPeer()?.status();
    const conversation = this.#conversation;
    if (status === undefined || conversation === null) return 0;
    const { now, waiting } = conversation;
    const people = Object.values(this.#record()?.people ?? {});
    return countOnlyHere({ status, waiting, rows: now.rows, people });
  }

  /** New files of this user that no other member has had yet. */
  get filesOnlyHere(): number {
    const peer = this.#openPeer();
    return peer !== null && hasRecipients(peer.status()) ? peer.last.files.undelivered : 0;
  }

  /**
   * This user takes no part in the group any more: the data here is damaged, old or other than the others', or an admin has
   * removed them. With an invite they can join as somebody new.
   */
  get isOver(): boolean {
    const isRemoved = this.#status !== null && selfIn(this.#status)?.removed === true;
    const error = this.#phase.kind === 'ended' ? this.#phase.error : null;
    const isRefused = error !== null && isLost(error);
    return isRefused || isRemoved || this.#record()?.diverged === true;
  }

  /** What the list of groups shows. */
  card(): Omit<GroupCard, 'hasDraft'> {
    const record = this.#record();
    const status = this.#status;
    const invite = this.#attempt?.opening.invite ?? '';
    const title = (status === null ? null : titleOf(status)) ?? record?.title ?? titleIn(invite);
    const diverged = status?.diverged === true || record?.diverged === true;
    const { calls, count } = this.#conversation?.unreadCount ?? { calls: 0, count: 0 };
    return {
      ref: this.ref,
      group: record?.group ?? groupOf(invite) ?? '',
      name: title === '' ? t.words.newGroup : title,
      state: this.#phase.kind,
      trouble: this.#refusal?.error.message ?? troubleIn(this.#phase, status, diverged),
      newest: newestOf(this.#conversation?.newest ?? null, status),
      unread: count,
      calls,
      ...(status?.topics && {
        topics: { unread: this.#conversation?.unreadIn ?? {}, muted: record?.muted ?? [] },
      }),
      announced: record?.announced ?? null,
      friends: record?.friends ?? null,
      joinedAt: record?.joinedAt ?? Number.MAX_SAFE_INTEGER,
    };
  }

  /** Counts the unread messages now, so that the next snapshot is right about them. */
  async count(): Promise<void> {
    await this.#conversation?.count();
  }

  /** What a window needs to draw the group. Events told later apply on top of it. */
  view(): Omit<Snapshot, 'aim' | 'draft' | 'notice'> {
    const isOpen = this.#phase.kind === 'open';
    const conversation = isOpen ? this.#conversation : null;
    return {
      phase: this.#phase,
      status: isOpen ? this.#status : null,
      conversation: conversation?.shown ?? NOTHING_SAID,
      waiting: conversation?.waiting ?? [],
      presence: this.#presence,
      compared: this.#record()?.compared ?? [],
      unread: conversation?.unread ?? null,
    };
  }

  /** Opens the group. The window hears of it by its phase; the result says why it could not start. */
  open(opening: Opening): Promise<Result<null, FormError>> {
    const attempt: OpeningAttempt = {
      opening,
      opened: Promise.resolve(),
      peer: null,
      ready: null,
      conversation: null,
      participant: null,
      failed: false,
      isShown: false,
      earlyError: null,
      obstacle: { notice: null },
      unreachable: new Map(),
    };
    this.#attempt = attempt;
    this.#refusal = null;
    // While a group is opened again, it stays on screen.
    if (this.#phase.kind !== 'open') this.#setPhase({ kind: 'opening' });
    const opened = this.#start(attempt);
    attempt.opened = opened;
    return opened;
  }

  /** The group's id in its invites, hex; null while it is not known. */
  get groupId(): string | null {
    return this.#status?.groupId ?? null;
  }

  /** Goes on without members who never come back, or along with somebody who has done so. */
  goOn({ how }: { readonly how: ForkRequest['kind'] }): Promise<Result<null, FormError>> {
    const goOn = forkDecisionOf(how, this.#offered);
    this.#offered = null;
    return goOn === null ? Promise.resolve(ok(null)) : this.reopen({ goOn });
  }

  /** Opens a group that this machine knows, after leaving it if it is open. */
  async reopen(asked: Reopening = {}): Promise<Result<null, FormError>> {
    await this.leave();
    const record = this.#record();
    if (record === null) return err({ field: null, code: 'NOT_READY', message: t.errors.notOpen });
    // It is being opened already.
    if (this.#attempt !== null) return ok(null);
    return this.open(toReopen(record, asked));
  }

  reopenGroup(): Promise<Result<null, FormError>> {
    return this.reopen();
  }

  async placeFriends({ friends }: Asked<'placeFriends'>): Promise<Result<null, FormError>> {
    const opened = await this.#openTo(friends);
    if (opened.ok) {
      this.#options.groups.placeFriends(this.ref, friends);
      this.#options.changed();
    }
    return opened;
  }

  /** Lets people in from where they are. If others come in another way already, that stays as it is. */
  #openTo(friends: Friends): Promise<Result<null, FormError>> {
    const isShut =
      friends === 'elsewhere'
        ? this.#status?.anywhere === 'off'
        : this.#phase.kind === 'open' && isForItself(this.#phase.self);
    if (!isShut) return Promise.resolve(ok(null));
    return friends === 'elsewhere' ? this.reachAnywhere({ isOn: true }) : this.listenEverywhere();
  }

  listenEverywhere(): Promise<Result<null, FormError>> {
    return this.reopen({ host: EVERYWHERE });
  }

  reachAnywhere({ isOn }: Asked<'reachAnywhere'>): Promise<Result<null, FormError>> {
    return this.reopen({ anywhere: isOn });
  }

  announceGroup({ announced }: Asked<'announceGroup'>): null {
    this.#options.groups.announce(this.ref, announced);
    this.#options.changed();
    return null;
  }

  markRead({ seq, topic }: Asked<'markRead'>): null {
    // While a group is opened again, the window shows it as it was, with numbers that may mean other messages now.
    if (this.#attempt?.isShown === false) return null;
    if (topic !== undefined) {
      void this.#markReadIn(topic, seq);
      return null;
    }
    this.#conversation?.markRead(seq);
    const readTo = Math.max(seq, this.#record()?.readTo ?? 0);
    this.#options.groups.note(this.ref, { readTo });
    this.presences.read();
    this.#options.announcer.seen(this.ref);
    this.#options.changed();
    return null;
  }

  /** Somebody who has read all topics one by one has read the group. */
  async #markReadIn(topic: TopicId, seq: Seq): Promise<void> {
    const conversation = this.#conversation;
    if (conversation === null) return;
    this.#options.groups.note(this.ref, { readIn: { ...this.#record()?.readIn, [topic]: seq } });
    conversation.markReadIn(topic);
    await conversation.count();
    const isAllRead =
      conversation.unreadCount.count + Object.keys(conversation.unreadIn).length === 0;
    if (isAllRead && conversation === this.#conversation) this.markRead({ seq });
  }

  async showTopic({ topic }: Asked<'showTopic'>): Promise<null> {
    this.#options.groups.note(this.ref, { topic: topic ?? undefined });
    await this.#conversation?.show(topic);
    return null;
  }

  async muteTopic({ isMuted, topic }: Asked<'muteTopic'>): Promise<null> {
    this.#options.groups.muteTopic(this.ref, topic, isMuted);
    await this.count();
    return null;
  }

  #reading(): TopicReading {
    const { muted = [], readIn = {} } = this.#record() ?? {};
    return { topics: this.#status?.topics?.map(({ id }) => id) ?? [], readIn, muted };
  }

  /**
   * Leaves the group for now or for good, gracefully if the others answer in time. Whatever is ending or starting already
   * is waited for.
   */
  async leave(how?: Leaving): Promise<void> {
    const attempt = this.#attempt;
    this.#attempt = null;
    await this.#untilEnded(this.#leaveGroupOf(attempt, how));
  }

  async #leaveGroupOf(attempt: OpeningAttempt | null, how?: Leaving): Promise<void> {
    if (attempt === null) return;
    const { opened, participant, peer, ready } = attempt;
    // The start notices that nobody wants it any more, and ends the node.
    if (peer === null) return withTimeout(opened, leaveMaxMs);
    if (ready === null) return this.#discard(attempt);
    const begun = performance.now();
    this.presences.part(peer.status().peers);
    await withTimeout(
      Promise.all([participant?.files.dropFile(), peer.leave(how), attempt.conversation?.close()]),
      leaveMaxMs,
    );
    this.#options.log.info('group-left', { ms: Math.round(performance.now() - begun) });
  }

  #untilEnded(work: Promise<void>): Promise<unknown> {
    this.#leaving = Promise.all([this.#leaving, work]);
    return this.#leaving;
  }

  #record(): GroupRecord | null {
    return this.#options.groups.group(this.ref);
  }

  get #conversation(): Conversation | null {
    return this.#attempt?.conversation ?? null;
  }

  #openPeer(): RestingNode | null {
    return this.#phase.kind === 'open' ? (this.#attempt?.peer ?? null) : null;
  }

  async #start(attempt: OpeningAttempt): Promise<Result<null, FormError>> {
    const { anywhere, goOn, groupName, identity, invite, code, seeds } = attempt.opening;
    const { groups, log, openNode } = this.#options;
    const data = groups.folderOf(this.ref);
    const onHolders = (file: FileState): void =>
      this.#onNodeEvent(attempt, { kind: 'file', ...file });
    const onFinal = (entries: readonly Entry[]): void => {
      attempt.conversation?.addFinal(entries);
      this.#noteAuthors(entries);
      // No event says that this peer has caught up.
      if (this.#isBehind && attempt.peer !== null) this.#isBehind = isBehind(attempt.peer.status());
    };
    const presence = {
      readTo: () => this.presences.readTo,
      seen: (who: PeerKey, does: Presence) => {
        if (does.kind === 'looks' || does.kind === 'shows') this.sharing.seen(who, does);
        else this.presences.seen(who, does);
      },
    };
    const opened = await openNode(
      {
        ...{ data, ...identity, anywhere, groupName, invite, code, seeds },
        ...{ log, onFinal, onHolders, presence, readsOn: true },
        ...(goOn && { goOn }),
      },
      (event) => this.#onNodeEvent(attempt, event),
    );
    if (!opened.ok) return this.#fail(attempt, opened.error);
    attempt.peer = opened.value;
    this.sharing.attach(attempt.peer);
    if (this.#attempt !== attempt) {
      // Cancelled, or left, while the node was starting.
      await this.#discard(attempt);
      return ok(null);
    }
    if (attempt.earlyError !== null) return this.#onEnd(attempt, attempt.earlyError);
    if (attempt.ready !== null) await this.#becomeOpen(attempt, attempt.peer, attempt.ready);
    else this.#look(attempt);
    return ok(null);
  }

  /** Somebody of the group is looked for. */
  #look({ obstacle, opening }: OpeningAttempt): void {
    const { invite, target } = opening;
    const invited = invite !== null && { invited: invitedBy(invite) };
    this.#setPhase({ kind: 'joining', target, ...invited, ...obstacle });
  }

  #onNodeEvent(attempt: OpeningAttempt, event: NodeEvent): void {
    if (attempt !== this.#attempt) return;
    switch (event.kind) {
      case 'ready':
        attempt.ready = event;
        if (attempt.peer !== null) void this.#becomeOpen(attempt, attempt.peer, event);
        return;
      case 'accepted':
      case 'provisional':
        this.#onWaiting(event);
        return;
      case 'status':
        this.#onStatus(event.status);
        return;
      case 'file': {
        const { kind: _, ...state } = event;
        this.#options.tell({ kind: 'file-changed', payload: state });
        return;
      }
      case 'progress':
        // The status has this too, and the poll renews it. Nothing else shows it.
        return;
      case 'error':
        if (event.error.fatal || event.error.code === 'ROLLED_BACK') {
          this.#onFatal(attempt, event.error);
        } else this.#onWarning(attempt, event.error);
        return;
      case 'gone-on':
        this.#onGoneOn(event);
        return;
      case 'closed':
        if (attempt.ready !== null && !attempt.failed) this.#becomeEnded(null);
        return;
    }
  }

  /** Somebody who was here comes along; somebody who comes back later is asked. */
  #onGoneOn({ by, isHere, roots }: Extract<NodeEvent, { kind: 'gone-on' }>): void {
    this.#offered = roots;
    if (isHere) void this.goOn({ how: 'along' });
    else if (this.#phase.kind === 'open') this.#setPhase({ ...this.#phase, goneOnBy: by });
  }

  #onWaiting(event: Extract<NodeEvent, { kind: 'accepted' | 'provisional' }>): void {
    this.#noteAuthors([event.message]);
    const message = this.#conversation?.addWaiting(event.message) ?? null;
    if (this.#phase.kind !== 'open' || message === null) return;
    const kind = event.kind === 'accepted' ? 'message-accepted' : 'message-ordered';
    this.#options.tell({ kind, payload: message });
    this.#onNews();
  }

  /** Whoever has written something was alive. A message may have come through others, and its time may be wrong. */
  #noteAuthors(messages: readonly { readonly author: PeerKey }[]): void {
    const authors = new Set(messages.map(({ author }) => author));
    const others = (this.#status?.members ?? []).filter(({ key }) => key !== this.#status?.key);
    this.presences.noteAlive(others.map(({ key }) => key).filter((key) => authors.has(key)));
  }

  #hear({ isAside, isCall, isMissed, message, ...line }: Heard): void {
    const said = newestOf(line, this.#status);
    const record = this.#record();
    if (said === null || record === null) return;
    this.#options.announcer.hear({
      ...announcedAs(record),
      ...{ message, author: said.author, by: line.author, text: said.text, isCall, isMissed },
      ...(isAside && { isAside }),
    });
  }

  #onTurn(turn: ListTurn): void {
    const record = this.#record();
    if (record !== null) this.#options.announcer.turned(announcedAs(record), turn);
    this.#options.tell({ kind: 'list-turned', payload: turn });
  }

  #onNews(): void {
    const said = this.#conversation?.newest ?? null;
    // If an author's clock is ahead, the group must not stay above all others.
    const activeAt = Math.min(said?.sentAt ?? 0, Date.now());
    if (said !== null) this.#options.groups.note(this.ref, { activeAt });
    this.#options.changed();
  }

  #onStatus(status: NodeStatus): void {
    const { changed, groups, tell } = this.#options;
    const hasOtherTopics = status.topics?.length !== this.#status?.topics?.length;
    this.#status = status;
    if (hasOtherTopics) void this.count();
    this.#isBehind = isBehind(status);
    this.presences.meet(status.peers, heardByOthers(status));
    if (status.diverged) groups.noteDiverged(this.ref);
    const title = titleOf(status);
    const name = nameIn(status);
    if (title !== null) groups.note(this.ref, { title });
    if (name !== null) groups.note(this.ref, { name });
    if (this.#phase.kind === 'open') tell({ kind: 'status-changed', payload: status });
    changed();
  }

  /** Why others are not reached, and whether they reach this computer; also while the group is looked for. */
  async testWays(): Promise<readonly Finding[]> {
    return (await (await this.#attempt?.peer?.present())?.diagnose()) ?? [];
  }

  /** The latencies of links, for example, change without a word of the node. */
  renewStatus(): void {
    const status = this.#openPeer()?.status();
    if (status === undefined || !this.#statusNews.isNews(status, this.#status)) return;
    this.#onStatus(status);
  }

  #onWarning(attempt: OpeningAttempt, error: NodeError): void {
    if (this.#phase.kind !== 'open') {
      this.#onObstacle(attempt, error);
      return;
    }
    // The invitation says this itself, where it matters. People who are offline know it anyway.
    if (error.code === 'BLOCKED') return;
    // Somebody has closed the app. The list of people says who is away.
    if (error.code === 'UNREACHABLE') return;
    this.#tellError(error);
  }

  #tellError(error: NodeError): void {
    const payload = { ...error, message: warningWords(error) };
    this.#options.tell({ kind: 'error-reported', payload });
  }

  /** A warning that came while the group is looked for. */
  #onObstacle(attempt: OpeningAttempt, error: NodeError): void {
    if (error.code === 'UNREACHABLE') {
      // The way through the internet answers later than an address that leads to a stranger nearby.
      if (isAstray(error.deadEnd) && seedsOf(attempt.opening.invite ?? '').some(isElsewhere))
        return;
      attempt.unreachable.set(error.about ?? '', error);
      const likeliest = likeliestOf(attempt.unreachable.values()) ?? error;
      const { deadEnd } = likeliest;
      attempt.obstacle = { notice: warningWords(likeliest), ...(deadEnd && { deadEnd }) };
    } else if (error.code === 'BLOCKED' || error.code === 'INCOMPLETE') {
      attempt.obstacle = { notice: warningWords(error), isHere: true };
    } else {
      // The clock of this computer is still wrong when the group is open.
      if (error.code === 'CLOCK') this.#tellError(error);
      return;
    }
    if (this.#phase.kind === 'joining') this.#look(attempt);
  }

  #onFatal(attempt: OpeningAttempt, error: NodeError): void {
    if (attempt.failed) return;
    attempt.failed = true;
    attempt.earlyError = error;
    // If the node is still starting, the start deals with the error.
    if (attempt.peer !== null) void this.#onEnd(attempt, error);
  }

  #onEnd(attempt: OpeningAttempt, error: NodeError): Promise<Result<null, FormError>> {
    const isUnluckyId = error.code === 'ID_TAKEN' && !attempt.opening.hasChosenId;
    if (isUnluckyId) return this.#openWith(attempt, newcomerId());
    // The peer has given itself another id, which stands in its folder.
    if (error.code === 'ROLLED_BACK') return this.#openWith(attempt, attempt.opening.identity.id);
    return this.#fail(attempt, error);
  }

  /**
   * Another member has the id by now, or this peer's data were an old copy. It goes on under another id, with everything
   * that it has written. Meanwhile the window keeps what it shows.
   */
  async #openWith(attempt: OpeningAttempt, id: PeerId): Promise<Result<null, FormError>> {
    const { conversation, opening, peer } = attempt;
    this.#options.log.info('another-id', { id: opening.identity.id });
    await withTimeout(Promise.all([peer?.close(), conversation?.close()]), leaveMaxMs);
    if (this.#attempt !== attempt) return ok(null);
    const identity = { ...opening.identity, id, name: null };
    return this.open({ ...opening, identity });
  }

  /** The group can't be opened, or can't go on. Of a new group only the reason stays. */
  async #fail(attempt: OpeningAttempt, error: NodeError): Promise<Result<null, FormError>> {
    const { opening } = attempt;
    const isWanted = this.#attempt === attempt;
    const known = this.#record() !== null;
    if (isWanted) {
      this.#options.log.error('group-ended', { code: error.code, message: error.message });
      this.#attempt = null;
      if (known) this.#setPhase({ kind: 'ended', error });
    }
    await this.#untilEnded(this.#discard(attempt));
    const { host, port } = opening.identity;
    const isTaken = error.code === 'PORT_IN_USE';
    const free = isTaken ? await nextFreePort(host, port + 1) : null;
    const asked = { byInvite: opening.invite !== null, withCode: opening.code !== null, known };
    const formError = formErrorFor(error, opening.identity, asked, free);
    if (isWanted && !known) {
      this.#phase = { kind: 'ended', error };
      this.#refusal = { error: formError, wished: wishedIn(opening) };
      this.#options.refused();
    }
    return err(formError);
  }

  async #becomeOpen(attempt: OpeningAttempt, peer: RestingNode, ready: Ready): Promise<void> {
    const { group, host, id, key, port } = ready;
    if (attempt.opening.goOn !== undefined) this.#forgetReading(peer.status().commit);
    const record = this.#record();
    if (record !== null && record.group !== group) {
      // The data folder was empty, so the node has founded a new group in it.
      attempt.failed = true;
      await this.#fail(attempt, dataIsGone);
      return;
    }
    const openedAt = Date.now();
    const conversation = this.#converse(attempt, peer, {
      group: Buffer.from(group, 'hex'),
      self: personOf(key),
    });
    attempt.conversation = conversation;
    attempt.participant = new UserCommands({
      ...{ node: peer, conversation, group, site: this.#options.site },
      noteCompared: (compared) => this.#options.groups.note(this.ref, { compared }),
    });
    await conversation.begin(peer.last.history.waiting());
    // A group that has gone on may have lost the topic that was on screen last.
    await conversation.show(
      peer.status().topics?.find(({ id }) => id === record?.topic)?.id ?? null,
    );
    if (attempt !== this.#attempt || attempt.failed) return;
    const name = attempt.opening.identity.name ?? nameIn(peer.status()) ?? record?.name ?? '';
    const self: Identity = { id, name, host, port };
    this.#options.groups.rememberGroup({
      ...(record ?? { ...newRecord, openedAt, activeAt: openedAt, joinedAt: openedAt }),
      ...self,
      ref: this.ref,
      group,
    });
    this.#options.log.info('group-open', { group, id, port });
    const hasWaited = record === null && this.#phase.kind === 'joining';
    // The window asks for a snapshot when it hears this; it holds what came before.
    attempt.isShown = true;
    this.#setPhase({ kind: 'open', self, key, group });
    this.#onStatus(peer.status());
    if (hasWaited) this.#options.announcer.letIn(this.ref, titleIn(attempt.opening.invite ?? ''));
  }

  /** The group has gone on after this number: what has the numbers behind it now is news. */
  #forgetReading(after: Seq): void {
    const { readIn = {}, readTo = null } = this.#record() ?? {};
    if (readTo !== null && readTo > after) this.#options.groups.note(this.ref, { readTo: after });
    const kept = Object.entries(readIn).map(
      ([topic, seq]) => [topic, Math.min(seq, after)] as const,
    );
    if (kept.length > 0) this.#options.groups.note(this.ref, { readIn: Object.fromEntries(kept) });
  }

  /** Whoever wrote something while this app was closed may not be here now. So wrong clocks are remembered. */
  #clocksOf(node: Node): Clocks {
    const { ahead, now } = node.clocks;
    const known = Object.entries({ ...this.#record()?.clocks, ...ahead });
    const clocks = Object.fromEntries(known.filter(([, wrong]) => wrong !== 0));
    this.#options.groups.note(this.ref, { clocks });
    return { now, ahead: clocks };
  }

  #converse(
    attempt: OpeningAttempt,
    peer: RestingNode,
    known: Pick<ConversationOptions, 'group' | 'self'>,
  ): Conversation {
    const { announcer, changed, groups, views } = this.#options;
    return new Conversation({
      ...known,
      views,
      folder: groups.folderOf(this.ref),
      isCut: attempt.opening.goOn !== undefined,
      commit: peer.status().commit,
      readTo: this.#record()?.readTo ?? null,
      joined: () => selfIn(peer.status())?.joined ?? null,
      isBehind: () => this.#isBehind,
      read: async (from) => {
        const node = await peer.present();
        const packed = await node.history.packedEntries(from);
        return { packed, decided: node.decidedFrom(from), clocks: this.#clocksOf(node) };
      },
      clocks: () => this.#clocksOf(peer.last),
      changed: (change) => {
        if (attempt !== this.#attempt || !attempt.isShown) return;
        this.#options.tell({ kind: 'rows-changed', payload: change });
        this.#onNews();
      },
      counted: changed,
      heard: (words) => this.#hear(words),
      turned: (turn) => this.#onTurn(turn),
      reading: () => this.#reading(),
      isAdmin: (who) =>
        peer.status().members.some(({ admin, key }) => admin === true && key === who),
      corrected: (correction) => announcer.correct(this.ref, correction),
      onFailed: (error) => this.#onFatal(attempt, error),
    });
  }

  #becomeEnded(error: NodeError | null): void {
    void this.#conversation?.close();
    this.#attempt = null;
    this.#setPhase({ kind: 'ended', error });
  }

  #setPhase(phase: Phase): void {
    this.#phase = phase;
    this.#options.tell({ kind: 'phase-changed', payload: phase });
    this.#options.changed();
  }

  /** Ends a node at once; without a group its folder is of no use. */
  async #discard({ conversation, peer }: OpeningAttempt): Promise<void> {
    const { groups, log } = this.#options;
    await withTimeout(Promise.all([peer?.close(), conversation?.close()]), leaveMaxMs);
    if (this.#record() === null) await removeFolder(groups.folderOf(this.ref), log);
  }
}

/** What the announcer needs to know of a group. */
function announcedAs({
  announced,
  ref,
  title,
}: GroupRecord): Pick<News, 'announced' | 'group' | 'title'> {
  return { group: ref, title: title === '' ? t.words.newGroup : title, announced };
}

function selfIn({ key, members }: NodeStatus): MemberEntry | null {
  return members.find((member) => member.key === key) ?? null;
}

/** What this peer's user is called; null before the group has let it in. */
function nameIn(status: NodeStatus): string | null {
  return selfIn(status)?.name ?? null;
}

/** Members whom only others hear. */
function heardByOthers({ members }: NodeStatus): readonly PeerKey[] {
  return members.filter(({ heard }) => heard === true).map(({ key }) => key);
}

/** Whether others may have final messages that this peer lacks. */
function isBehind({ commit, peers, progress }: NodeStatus): boolean {
  const others = peers.filter(({ connected, suspected }) => connected && !suspected);
  return progress !== null || others.length === 0 || others.some((peer) => peer.commit > commit);
}

/** What is remembered of a group that was just joined. */
const newRecord = {
  title: '',
  readTo: null,
  announced: null,
  people: {},
  compared: [],
  diverged: false,
} as const;
