/**
 * One of the user's groups. It connects the group's opener, conversation, read state and presence, tracks the peer's
 * status, and answers the requests about the group as a whole. Entries are emitted in order, and never for a cancelled attempt.
 */
import type { Finding } from '../../../shared/diagnostics/findings.ts';
import type {
  FormError,
  GroupCard,
  GroupPhase,
  GroupRef,
  GroupSnapshot,
  PresenceView,
} from '../../../shared/ipc/contract.ts';
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import {
  isLive,
  type PeerKey,
  type PeerStatus,
  requiresRejoin,
  type PersonKey,
} from '../../../shared/model.ts';
import { personOf } from '../../../shared/persons.ts';
import type { Presence } from '../../../shared/protocol/presence.ts';
import type { Result } from '../../../shared/result.ts';
import { pendingOrderOf } from '../../../shared/view/pending-order.ts';
import { bytesOfHex } from '../bytes.ts';
import { wallNow } from '../clock.ts';
import type { Logger } from '../logger.ts';
import type { ViewClient } from '../view/views.ts';
import { ClockOffsets } from './clock-offsets.ts';
import { Conversation, type ConversationOptions, EMPTY_CONVERSATION_VIEW } from './conversation.ts';
import { DirectChatState } from './direct-chat-state.ts';
import { EarlyMessages } from './drafts/early-messages.ts';
import { EventTranslator, type EventTranslatorOptions } from './event-translator.ts';
import { ReadMarkSync } from './reading/read-mark-sync.ts';
import { groupCardOf, groupTitleOf, ownMemberOf } from './group-card.ts';
import {
  GroupOpener,
  type GroupOpenerListener,
  type OpeningAttempt,
} from './opening/group-opener.ts';
import { MailboxSetup, type MailboxSetupOptions } from './mailbox/mailbox-setup.ts';
import type { Notifier } from './notifier.ts';
import { inviteGroupId, inviteGroupName } from './opening/opening.ts';
import { GroupMarks } from './overview/group-marks.ts';
import type { PeerHandle, PeerOpener } from './peer-handle.ts';
import { PresenceTracker } from './presence.ts';
import { Reachability } from './reachability.ts';
import { ReadState } from './reading/read-state.ts';
import type { TopicReadState } from './reading/unread-tracker.ts';
import type { GroupSettings } from './settings-schema.ts';
import { TraceSharing } from './trace-sharing.ts';
import { TurnedAwayList } from './turned-away.ts';
import { hasRecipients } from './unreplicated.ts';
import { OpenGroup } from './open/open-group.ts';
import { StatusPollThrottle } from './status-poll-throttle.ts';

export interface GroupSessionOptions extends EventTranslatorOptions {
  readonly openPeerHandle: PeerOpener<PeerHandle>;
  readonly views: Pick<ViewClient, 'open'>;
  readonly log: Logger;
  /** The URL of the site, which the user may change; null if there is none. */
  readonly site: () => string | null;
  readonly notifier: Omit<Notifier, 'onChatInvitation' | 'onJoinRequest'>;
  /** Absent or null if this app uses no mailbox in any group. */
  readonly relaySupply?: MailboxSetupOptions['supply'];
  /** A new group could not be opened: see {@link GroupOpener.failure}. */
  readonly onRefused: () => void;
}

/** A stored group, or one that is being started or joined. */
export class GroupSession {
  readonly ref: GroupRef;
  readonly opener: GroupOpener;
  readonly readState: ReadState;
  readonly marks: GroupMarks;
  readonly readMarkSync: ReadMarkSync;
  readonly presences: PresenceTracker;
  readonly traceSharing: TraceSharing;
  readonly mailbox: MailboxSetup;
  readonly directChat: DirectChatState;
  readonly reachability: Reachability;
  readonly turnedAway: TurnedAwayList;
  readonly clockOffsets: ClockOffsets;
  readonly #options: GroupSessionOptions;
  readonly #events: EventTranslator;
  /** The key that identifies the user across their devices; null until the peer is ready. */
  #self: PersonKey | null = null;
  #status: PeerStatus | null = null;
  readonly #statusThrottle = new StatusPollThrottle();
  /** Others may have final messages that this peer lacks. */
  #isBehind = true;

  constructor(ref: GroupRef, options: GroupSessionOptions) {
    this.ref = ref;
    this.#options = options;
    this.clockOffsets = new ClockOffsets(ref, options.store);
    this.turnedAway = new TurnedAwayList(ref, options);
    this.#events = new EventTranslator(this, options);
    this.directChat = new DirectChatState(ref, {
      store: options.store,
      onCardChanged: options.onCardChanged,
      onPartnerLeft: () => {
        if (this.status !== null) this.#onStatus(this.status);
      },
    });
    this.opener = this.#createOpener();
    this.reachability = new Reachability(ref, {
      ...options,
      opener: this.opener,
      lastStatus: () => this.#status,
    });
    this.readState = new ReadState(ref, {
      store: options.store,
      conversation: () => this.conversation,
      isRendererStale: () => this.opener.attempt?.isShown === false,
      onRead: () => {
        this.presences.read();
        this.readMarkSync.onReadHere();
        options.notifier.onRead(ref);
        options.onCardChanged();
      },
    });
    this.marks = new GroupMarks(ref, {
      store: options.store,
      emit: options.emit,
      onCardChanged: options.onCardChanged,
      markAllRead: () => {
        const seq = this.conversation?.allTopics.seq;
        if (seq !== undefined) this.readState.markRead({ seq });
      },
    });
    this.readMarkSync = this.#createReadMarkSync();
    this.presences = this.#createPresenceTracker();
    this.traceSharing = new TraceSharing({
      isAllowed: () => options.store.settings().shareProtocol,
      onSeenByChanged: () => this.#emitPresence(),
    });
    this.mailbox = new MailboxSetup(ref, {
      store: options.store,
      log: options.log,
      onCardChanged: options.onCardChanged,
      supply: options.relaySupply ?? null,
      peer: () => this.peer,
    });
  }

  get phase(): GroupPhase {
    return this.opener.phase;
  }

  /** The last status that the peer has reported; null unless the group is open. */
  get status(): PeerStatus | null {
    return this.phase.kind === 'open' ? this.#status : null;
  }

  /** The current peer, also while it is still joining. */
  get peer(): PeerHandle | null {
    return this.opener.attempt?.peer ?? null;
  }

  /** Null unless the group is open. */
  get open(): OpenGroup | null {
    return this.phase.kind === 'open' ? (this.opener.attempt?.openGroup ?? null) : null;
  }

  get #presence(): PresenceView {
    return { ...this.presences.view, seenBy: this.traceSharing.seenBy };
  }

  #emitPresence(): void {
    this.#options.emit({ kind: 'presence-changed', payload: this.#presence });
  }

  /** Whether another member is connected and not suspected of having failed. */
  get hasConnectedPeer(): boolean {
    const peers = this.peerIfOpen?.status().peers ?? [];
    return peers.some(isLive);
  }

  /** How many of the user's new files no other member has downloaded yet. */
  get unreplicatedFiles(): number {
    const peer = this.peerIfOpen;
    return peer !== null && hasRecipients(peer.status())
      ? peer.latestInstance.files.undelivered
      : 0;
  }

  /**
   * The user's membership has ended: the local data is corrupt, stale or diverged, or an admin has removed them. They can
   * join as a new member with an invite.
   */
  get hasMembershipEnded(): boolean {
    const isRemoved = this.#status !== null && ownMemberOf(this.#status)?.removed === true;
    const error = this.phase.kind === 'ended' ? this.phase.error : null;
    const isRefused = error !== null && requiresRejoin(error);
    return isRefused || isRemoved || this.stored?.diverged === true;
  }

  card(): Omit<GroupCard, 'hasDraft'> {
    return groupCardOf({
      ref: this.ref,
      phase: this.phase,
      stored: this.stored,
      colours: this.directChat.colours,
      status: this.#status,
      conversation: this.conversation,
      invite: this.opener.attempt?.params.inviteLink ?? '',
      error: this.opener.failure?.error ?? null,
      now: wallNow(),
      canUseMailbox: (this.#options.relaySupply ?? null) !== null,
    });
  }

  get earlyMessages(): EarlyMessages {
    return this.#earlyMessagesFor(this.opener.prefill?.invite ?? null);
  }

  /** Stores a text until the user is admitted. The join request carries it if it fits. */
  queueEarlyMessage(text: string): void {
    this.earlyMessages.add(text);
    if (this.phase.kind !== 'open') this.peer?.latestInstance.mailbox.postGreetings();
  }

  /** Stored under the group id in the invite, so that if the invite is refused, they are sent after a join with another one. */
  #earlyMessagesFor(invite: string | null): EarlyMessages {
    const key = inviteGroupId(invite) ?? this.ref;
    return new EarlyMessages(key, this.#options.store, this.#options.onCardChanged);
  }

  /** Counts the unread messages now, so that the next snapshot has the current count. */
  async recountUnread(): Promise<void> {
    await this.conversation?.unread.recount();
  }

  /** The renderer's snapshot of the group. Later events apply on top of it. */
  snapshot(): Omit<GroupSnapshot, 'draftTarget' | 'draft' | 'notice'> {
    const isOpen = this.phase.kind === 'open';
    const conversation = isOpen ? this.conversation : null;
    const deliveries = this.peerIfOpen?.latestInstance.mailbox.deliveries() ?? [];
    const { saved } = this.marks;
    return {
      phase: this.phase,
      status: isOpen ? this.#status : null,
      conversation: conversation?.shown ?? EMPTY_CONVERSATION_VIEW,
      pending: conversation?.pending ?? [],
      presence: this.#presence,
      ...(deliveries.length > 0 && { deliveries }),
      verifiedKeys: this.stored?.verifiedKeys ?? [],
      ...(saved.length > 0 && { saved }),
      unread: conversation?.unread.inView ?? null,
    };
  }

  /** The group's id in its invites, hex; null while it is not known. */
  get groupId(): string | null {
    return this.#status?.groupId ?? null;
  }

  forkGroup({ how }: GroupArgs<'forkGroup'>): Promise<Result<null, FormError>> {
    return this.opener.fork(how);
  }

  reopenGroup(): Promise<Result<null, FormError>> {
    return this.opener.reopen();
  }

  setNotificationLevel({ notificationLevel, mutedUntil }: GroupArgs<'setNotificationLevel'>): null {
    this.#options.store.setMute(this.ref, { notificationLevel, mutedUntil });
    this.#options.onCardChanged();
    return null;
  }

  #topicReadState(): TopicReadState {
    const { muted = [], readIn = {} } = this.stored ?? {};
    return { topics: this.#status?.topics?.map(({ id }) => id) ?? [], readIn, muted };
  }

  get stored(): GroupSettings | null {
    return this.#options.store.group(this.ref);
  }

  get conversation(): Conversation | null {
    return this.opener.attempt?.conversation ?? null;
  }

  get peerIfOpen(): PeerHandle | null {
    return this.phase.kind === 'open' ? this.peer : null;
  }

  /** The last status that the peer has reported, also after the group has ended. */
  get lastStatus(): PeerStatus | null {
    return this.#status;
  }

  #createPresenceTracker(): PresenceTracker {
    const { store } = this.#options;
    return new PresenceTracker({
      settings: () => store.settings(),
      readTo: () => this.stored?.readTo ?? 0,
      readPending: () => this.stored?.readPending ?? {},
      self: () => this.#self,
      lastStatus: () => this.#status,
      pollStatus: () => this.peerIfOpen?.status(),
      clockOffsetOf: (device) => this.clockOffsets.of(device),
      send: (presence) => this.peerIfOpen?.sendPresence(presence),
      onViewChanged: () => this.#emitPresence(),
      known: this.stored?.people ?? {},
      remember: (people) => store.updateGroupLater(this.ref, { people }),
    });
  }

  #createReadMarkSync(): ReadMarkSync {
    const { notifier, emit } = this.#options;
    return new ReadMarkSync({
      lastStatus: () => this.#status,
      pollStatus: () => this.peer?.status(),
      readTo: () => this.stored?.readTo ?? 0,
      send: (seq, to) => this.peerIfOpen?.sendPresence({ kind: 'has-read', seq }, to),
      raise: (marks) => this.readState.raise(marks),
      onReadElsewhere: (unread) => {
        if (unread === 0) notifier.onRead(this.ref, 'elsewhere');
        emit({ kind: 'read-elsewhere', payload: unread });
      },
    });
  }

  #createOpener(): GroupOpener {
    const { notifier, onCardChanged, store, log, openPeerHandle, onRefused, site, emit } =
      this.#options;
    const presence = {
      readTo: () => this.presences.readTo,
      pendingReads: () => this.presences.pendingReads,
      readHere: () => this.stored?.readTo ?? 0,
      onPresence: (who: PeerKey, frame: Presence) => {
        if (frame.kind === 'has-read') this.readMarkSync.onReceipt(who, frame.seq);
        if (frame.kind === 'trace-subscribe' || frame.kind === 'trace-events')
          this.traceSharing.receive(who, frame);
        else this.presences.receive(who, frame);
      },
      onLetter: (who: PeerKey, at: number, hasReadMark: boolean) =>
        this.presences.trackLetter(who, at - this.clockOffsets.of(who), hasReadMark),
    };
    const listener: GroupOpenerListener = {
      onStarted: (peer) => this.traceSharing.attach(peer),
      onForked: (after) => this.readState.rewindTo(after),
      onReady: (attempt, peer, { group, key, person }, onFailed) => {
        this.#self = person ?? key;
        const known = { group: bytesOfHex(group), self: this.#self, onFailed };
        const conversation = this.#createConversation(attempt, peer, known);
        const openGroup = new OpenGroup({
          peer,
          conversation,
          group,
          site,
          saveVerifiedKeys: (verifiedKeys) => store.updateGroupLater(this.ref, { verifiedKeys }),
        });
        return { conversation, openGroup };
      },
      onOpened: ({ params }, peer, hasWaited) => {
        this.#onStatus(peer.status());
        // A direct chat gets no admission notification: it was already on screen, and its next message triggers a notification.
        if (hasWaited && this.directChat.colours === undefined)
          notifier.onAdmitted(this.ref, inviteGroupName(params.inviteLink));
      },
      onFinal: (attempt, entries) => {
        this.#events.onFinal(attempt.conversation, entries);
        this.presences.trackFinal(entries);
        // The peer emits no event when it has caught up.
        if (this.#isBehind && attempt.peer !== null)
          this.#isBehind = isBehind(attempt.peer.status());
      },
      onEvent: (event) => {
        if (event.kind === 'accepted' || event.kind === 'pending')
          this.presences.trackPending(event.message);
        if (event.kind === 'status') this.#onStatus(event.status);
        else this.#events.onEvent(event);
      },
      onWarning: (payload) => emit({ kind: 'error-reported', payload }),
      onPhase: (payload) => {
        emit({ kind: 'phase-changed', payload });
        onCardChanged();
      },
      onRefused,
      onLeaving: (peer) => this.presences.trackLeaving(peer.status().peers),
    };
    const earlyMessagesFor = (invite: string): EarlyMessages => this.#earlyMessagesFor(invite);
    return new GroupOpener(
      this.ref,
      { store, log, earlyMessagesFor, openPeerHandle, presence },
      listener,
    );
  }

  #onStatus(reported: PeerStatus): void {
    this.turnedAway.onStatus(reported);
    const status = this.directChat.withKnownDeparture(reported);
    const { onCardChanged, store, emit } = this.#options;
    const hasOtherTopics = status.topics?.length !== this.#status?.topics?.length;
    this.#status = status;
    if (hasOtherTopics) void this.recountUnread();
    this.#isBehind = isBehind(status);
    this.presences.updateOnline(status.peers, heardByOthers(status));
    if (status.diverged) store.updateGroupNow(this.ref, { diverged: true });
    const title = groupTitleOf(status);
    const name = ownMemberOf(status)?.name ?? null;
    if (title !== null) store.updateGroupLater(this.ref, { title });
    if (name !== null) store.updateGroupLater(this.ref, { name });
    if (this.phase.kind === 'open') {
      this.mailbox.onStatus(status);
      this.readMarkSync.onStatus(status);
      emit({ kind: 'status-changed', payload: status });
    }
    onCardChanged();
  }

  /** Runs the connectivity diagnostics, outbound and inbound. Also works while joining. */
  async runDiagnostics(): Promise<readonly Finding[]> {
    return (await (await this.peer?.whenRunning())?.diagnose()) ?? [];
  }

  /** Polls the status: some values, such as latencies, change without an event. */
  pollStatus(): void {
    const reported = this.peerIfOpen?.status();
    const status = reported && this.directChat.withKnownDeparture(reported);
    if (status && this.#statusThrottle.shouldSend(status, this.#status)) this.#onStatus(status);
  }

  #createConversation(
    attempt: Readonly<OpeningAttempt>,
    peer: PeerHandle,
    known: Pick<ConversationOptions, 'group' | 'onFailed' | 'self'>,
  ): Conversation {
    const { notifier, onCardChanged, store, views } = this.#options;
    return new Conversation({
      ...known,
      views,
      folder: store.folderOf(this.ref),
      wasTruncated: attempt.params.fork !== undefined,
      commit: peer.status().commit,
      readTo: this.stored?.readTo ?? null,
      joined: () => ownMemberOf(peer.status())?.joined ?? null,
      readPending: this.stored?.readPending,
      sentElsewhere: () => this.stored?.lastSentElsewhere,
      isSentElsewhere: (message) => this.readMarkSync.isSentElsewhere(message),
      activeAt: this.stored?.activeAt,
      joinedAt: () => this.stored?.joinedAt ?? wallNow(),
      order: () => pendingOrderOf(this.#status ?? peer.status()),
      personOf: (device) => personOf(device, (this.#status ?? peer.status()).members),
      isBehind: () => this.#isBehind,
      read: async (from) => {
        const instance = await peer.whenRunning();
        const packed = await instance.history.packedEntries(from);
        return {
          packed,
          decided: instance.decisionsFrom(from),
          clocks: this.clockOffsets.update(instance.clocks),
        };
      },
      clocks: () => this.clockOffsets.update(peer.latestInstance.clocks),
      onRowsChanged: (change) => {
        if (attempt !== this.opener.attempt || !attempt.isShown) return;
        this.#options.emit({ kind: 'rows-changed', payload: change });
        this.#events.onActivity(this.conversation?.newest ?? null);
      },
      onCounted: () => {
        this.readMarkSync.onCounted(() => this.conversation?.unread.total.count ?? 0);
        onCardChanged();
      },
      onUnread: (message) => this.#events.onUnread(message),
      onListNotice: (notice) => this.#events.onListNotice(notice),
      topicReadState: () => this.#topicReadState(),
      isAdmin: (who) => {
        const { members } = peer.status();
        return members.some(({ admin, key }) => admin === true && personOf(key, members) === who);
      },
      onCorrection: (correction) => notifier.onCorrection(this.ref, correction),
    });
  }
}

/** Members that are online but connected only to other peers. */
function heardByOthers({ members }: PeerStatus): readonly PeerKey[] {
  return members.filter(({ heard }) => heard === true).map(({ key }) => key);
}

/** Whether others may have final messages that this peer lacks. */
function isBehind({ commit, peers, progress }: PeerStatus): boolean {
  const others = peers.filter(isLive);
  return progress !== null || others.length === 0 || others.some((peer) => peer.commit > commit);
}
