/** One of the user's groups. It constructs and connects the group's parts, and answers the requests about the group as a whole. */
import type { Finding } from '../../../shared/diagnostics/findings.ts';
import type {
  FormError,
  GroupCard,
  GroupEvent,
  GroupPhase,
  GroupRef,
  GroupSnapshot,
  PresenceView,
} from '../../../shared/ipc/contract.ts';
import type { GroupArgs, GroupHandlers } from '../../../shared/ipc/requests.ts';
import { isLive, type PeerStatus, requiresRejoin, type PersonKey } from '../../../shared/model.ts';
import type { Result } from '../../../shared/result.ts';
import { bytesOfHex } from '../bytes.ts';
import { wallNow } from '../clock.ts';
import type { Logger } from '../logger.ts';
import type { ViewClient } from '../view/views.ts';
import { ClockOffsets } from './clock-offsets.ts';
import { Conversation, type ConversationDeps, EMPTY_CONVERSATION_VIEW } from './conversation.ts';
import { DirectChatState } from './direct-chat-state.ts';
import { EarlyMessages } from './drafts/early-messages.ts';
import { createConversationListener } from './conversation-listener.ts';
import { PeerEventHandler } from './peer-event-handler.ts';
import { groupCardOf, ownMemberOf } from './group-card.ts';
import { GroupOpener, type OpeningAttempt, type PeerReadyEvent } from './opening/group-opener.ts';
import { MailboxSetup, type MailboxSetupDeps } from './mailbox/mailbox-setup.ts';
import type { Notifier } from './notifier.ts';
import { OverviewState } from './overview/overview-state.ts';
import type { PeerHandle, PeerOpener } from './peer-handle.ts';
import { PresenceTracker } from './presence.ts';
import { ReachabilityRequests } from './reachability.ts';
import { Reading } from './reading/reading.ts';
import { ReportedStatus } from './reported-status.ts';
import type { SettingsStore } from './settings-store.ts';
import type { GroupSettings } from './settings-schema.ts';
import { TraceSharing } from './trace-sharing.ts';
import { TurnedAwayList } from './turned-away.ts';
import { hasRecipients } from './unreplicated.ts';
import { logSourceOf, readMarksOf } from './open/conversation-sources.ts';
import { OpenGroup } from './open/open-group.ts';

export interface GroupSessionDeps {
  readonly store: SettingsStore;
  readonly openPeerHandle: PeerOpener<PeerHandle>;
  readonly views: Pick<ViewClient, 'open'>;
  readonly logger: Logger;
  /** The URL of the site, which the user may change; null if there is none. */
  readonly site: () => string | null;
  readonly notifier: Omit<Notifier, 'onChatInvitation' | 'onInviteRequest'>;
  /** Absent or null if this app uses no mailbox in any group. */
  readonly relayProvider?: MailboxSetupDeps['provider'];
  /** Emits an event to the windows. */
  readonly emit: (event: GroupEvent) => void;
  /** The group's entry in the group list may have changed. */
  readonly onCardChanged: () => void;
  /** A new group could not be opened: see {@link GroupOpener.failure}. */
  readonly onOpenFailed: () => void;
}

/** A stored group, or one that is being started or joined. */
export class GroupSession implements GroupHandlers {
  readonly ref: GroupRef;
  readonly opener: GroupOpener;
  readonly reading: Reading;
  readonly overview: OverviewState;
  readonly presences: PresenceTracker;
  readonly traceSharing: TraceSharing;
  readonly mailbox: MailboxSetup;
  readonly directChat: DirectChatState;
  readonly reachability: ReachabilityRequests;
  readonly turnedAway: TurnedAwayList;
  readonly earlyMessages: EarlyMessages;
  readonly clockOffsets: ClockOffsets;
  readonly #deps: GroupSessionDeps;
  readonly #events: PeerEventHandler;
  readonly #reported = new ReportedStatus();
  /** The key that identifies the user across their devices; null until the peer is ready. */
  #self: PersonKey | null = null;

  constructor(ref: GroupRef, deps: GroupSessionDeps) {
    const [{ onCardChanged, store }, reported] = [deps, this.#reported];
    this.ref = ref;
    this.#deps = deps;
    this.clockOffsets = new ClockOffsets(ref, store);
    this.turnedAway = new TurnedAwayList(ref, deps);
    this.directChat = new DirectChatState(ref, {
      ...deps,
      onPartnerLeft: () => {
        if (this.status !== null) this.#events.onStatus(this.status);
      },
    });
    this.earlyMessages = new EarlyMessages(ref, {
      store,
      onChanged: onCardChanged,
      postGreetings: () => {
        if (this.phase.kind !== 'open') this.peer?.latestInstance.mailbox.postGreetings();
      },
    });
    this.presences = new PresenceTracker({
      settings: () => store.settings(),
      readTo: () => this.settings?.readTo ?? 0,
      readPending: () => this.settings?.readPending ?? {},
      self: () => this.#self,
      lastStatus: () => this.lastStatus,
      pollStatus: () => this.open?.peer.status(),
      clockOffsetOf: (device) => this.clockOffsets.of(device),
      send: (presence) => this.open?.peer.sendPresence(presence),
      onViewChanged: () => this.#emitPresence(),
      known: this.settings?.people ?? {},
      remember: (people) => store.updateGroupLater(ref, { people }),
    });
    this.reading = new Reading(ref, {
      ...deps,
      presences: this.presences,
      reported,
      conversation: () => this.conversation,
      peer: () => this.peer,
      isRendererStale: () => this.opener.attempt?.isShown === false,
    });
    this.overview = new OverviewState(ref, {
      ...deps,
      markAllRead: () => this.reading.markAllRead(),
    });
    this.traceSharing = new TraceSharing({
      isAllowed: () => store.settings().shareProtocol,
      onSubscribersChanged: () => this.#emitPresence(),
    });
    this.mailbox = new MailboxSetup(ref, {
      ...deps,
      provider: deps.relayProvider ?? null,
      peer: () => this.peer,
    });
    const { clockOffsets, directChat, mailbox, overview, presences, reading } = this;
    this.#events = new PeerEventHandler(ref, {
      ...deps,
      clockOffsets,
      directChat,
      mailbox,
      overview,
      presences,
      reading,
      reported,
      traceSharing: this.traceSharing,
      turnedAway: this.turnedAway,
      opener: () => this.opener,
    });
    const openerOptions = {
      ...deps,
      earlyMessages: this.earlyMessages,
      presence: this.#events.presenceHooks(),
      createOpenGroup: this.#createOpenGroup.bind(this),
    };
    this.opener = new GroupOpener(ref, openerOptions, this.#events);
    this.reachability = new ReachabilityRequests(ref, {
      ...deps,
      opener: this.opener,
      lastStatus: () => this.lastStatus,
    });
  }

  get phase(): GroupPhase {
    return this.opener.phase;
  }

  /** The last status that the peer has reported; null unless the group is open. */
  get status(): PeerStatus | null {
    return this.phase.kind === 'open' ? this.lastStatus : null;
  }

  /** The current peer, also while it is still joining. */
  get peer(): PeerHandle | null {
    return this.opener.attempt?.peer ?? null;
  }

  /** Null unless the group is open. */
  get open(): OpenGroup | null {
    return this.phase.kind === 'open' ? (this.opener.attempt?.openGroup ?? null) : null;
  }

  get #presenceView(): PresenceView {
    return { ...this.presences.view, traceSubscribers: this.traceSharing.traceSubscribers };
  }

  #emitPresence(): void {
    this.#deps.emit({ kind: 'presence-changed', payload: this.#presenceView });
  }

  /** Whether another member is connected and not suspected of having failed. */
  get hasConnectedPeer(): boolean {
    const peers = this.open?.peer.status().peers ?? [];
    return peers.some(isLive);
  }

  /** How many of the user's new files no other member has downloaded yet. */
  get unreplicatedFiles(): number {
    const peer = this.open?.peer;
    return peer !== undefined && hasRecipients(peer.status())
      ? peer.latestInstance.files.undelivered
      : 0;
  }

  /**
   * The user's membership has ended: the local data is corrupt, stale or diverged, or an admin has removed them. They can
   * join as a new member with an invite.
   */
  get hasMembershipEnded(): boolean {
    const isRemoved = this.lastStatus !== null && ownMemberOf(this.lastStatus)?.removed === true;
    const error = this.phase.kind === 'ended' ? this.phase.error : null;
    const isRefused = error !== null && requiresRejoin(error);
    return isRefused || isRemoved || this.settings?.diverged === true;
  }

  card(): Omit<GroupCard, 'hasDraft'> {
    return groupCardOf({
      ref: this.ref,
      phase: this.phase,
      stored: this.settings,
      colours: this.directChat.colours,
      status: this.lastStatus,
      conversation: this.conversation,
      route: this.opener.attempt?.params.route ?? null,
      error: this.opener.failure?.error ?? null,
      now: wallNow(),
      canUseMailbox: (this.#deps.relayProvider ?? null) !== null,
    });
  }

  /** Counts the unread messages now, so that the next snapshot has the current count. */
  async recountUnread(): Promise<void> {
    await this.conversation?.unread.recount();
  }

  /** The renderer's snapshot of the group. Later events apply on top of it. */
  snapshot(): Omit<GroupSnapshot, 'draftTarget' | 'draft' | 'notice'> {
    const isOpen = this.phase.kind === 'open';
    const conversation = isOpen ? this.conversation : null;
    const deliveries = this.open?.peer.latestInstance.mailbox.deliveries() ?? [];
    const { saved } = this.overview;
    return {
      phase: this.phase,
      status: isOpen ? this.lastStatus : null,
      conversation: conversation?.shown ?? EMPTY_CONVERSATION_VIEW,
      pending: conversation?.pending ?? [],
      presence: this.#presenceView,
      ...(deliveries.length > 0 && { deliveries }),
      verifiedKeys: this.settings?.verifiedKeys ?? [],
      ...(saved.length > 0 && { saved }),
      unread: conversation?.unread.inView ?? null,
    };
  }

  /** The group's id in its invites, hex; null while it is not known. */
  get groupId(): string | null {
    return this.lastStatus?.groupId ?? null;
  }

  forkGroup({ how }: GroupArgs<'forkGroup'>): Promise<Result<null, FormError>> {
    return this.opener.fork(how);
  }

  reopenGroup(): Promise<Result<null, FormError>> {
    return this.opener.reopen();
  }

  setNotificationLevel({ notificationLevel, mutedUntil }: GroupArgs<'setNotificationLevel'>): null {
    this.#deps.store.setMute(this.ref, { notificationLevel, mutedUntil });
    this.#deps.onCardChanged();
    return null;
  }

  get settings(): GroupSettings | null {
    return this.#deps.store.group(this.ref);
  }

  get conversation(): Conversation | null {
    return this.opener.attempt?.openGroup?.conversation ?? null;
  }

  /** The last status that the peer has reported, also after the group has ended. */
  get lastStatus(): PeerStatus | null {
    return this.#reported.last;
  }

  /** Runs the connectivity diagnostics, outbound and inbound. Also works while joining. */
  async runDiagnostics(): Promise<readonly Finding[]> {
    return (await (await this.peer?.whenRunning())?.diagnose()) ?? [];
  }

  /** Polls the status: some values, such as latencies, change without an event. */
  pollStatus(): void {
    if (this.open !== null) this.#events.onPolledStatus(this.open.peer.status());
  }

  #createOpenGroup(
    attempt: Readonly<OpeningAttempt>,
    peer: PeerHandle,
    { group: origin, key, person }: PeerReadyEvent,
    onFailed: ConversationDeps['onFailed'],
  ): OpenGroup {
    const { site, store, views } = this.#deps;
    this.#self = person ?? key;
    const conversation = new Conversation({
      ...logSourceOf(peer, this),
      ...readMarksOf(this),
      ...createConversationListener(this.ref, {
        ...this.#deps,
        overview: this.overview,
        reading: this.reading,
        reported: this.#reported,
        shown: () =>
          attempt === this.opener.attempt && attempt.isShown ? this.conversation : null,
      }),
      group: bytesOfHex(origin),
      self: this.#self,
      views,
      folder: store.folderOf(this.ref),
      wasTruncated: attempt.params.fork !== undefined,
      isBehind: () => this.#reported.isBehind,
      isSentElsewhere: (message) => this.reading.sync.isSentElsewhere(message),
      onFailed,
    });
    return new OpenGroup({
      peer,
      conversation,
      origin,
      site,
      saveVerifiedKeys: (verifiedKeys) => store.updateGroupLater(this.ref, { verifiedKeys }),
    });
  }
}
