/** One of the user's groups. It constructs and connects the group's parts, and answers the requests about the group as a whole. */
import type { Finding } from '../../../shared/diagnostics/findings.ts';
import type {
  GroupCard,
  GroupRef,
  GroupSnapshot,
  PresenceView,
  TopicUnreadState,
} from '../../../shared/ipc/contract.ts';
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import { isLive, requiresRejoin } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import type { Debt } from '../../../shared/status/debt.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { ViewClient } from '../../view/view-client.ts';
import { wallNow } from '../../util/clock.ts';
import { NO_CONVERSATION_ROWS } from '../conversation/conversation.ts';
import { EarlyMessages } from '../group-drafts/early-messages.ts';
import { MailboxSetup, type MailboxSetupDeps } from '../mailbox/mailbox-setup.ts';
import type { Notifier } from '../notifier.ts';
import { OpenGroup } from '../open-group/open-group.ts';
import { GroupOpener, type GroupOpenerDeps, type PeerWithGroup } from '../opener/group-opener.ts';
import { ReachSetup } from '../opener/reach-setup.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import { PresenceTracker } from '../presence/presence.ts';
import { TraceSharing } from './trace-sharing.ts';
import { mutedTopicsOf } from '../reading/read-state.ts';
import { ReadTracker } from '../reading/read-tracker.ts';
import { SessionContext, type SessionContextDeps } from '../session-context.ts';
import { Bookmarks } from './bookmarks.ts';
import { Closing } from './closing.ts';
import { createConversationListener } from './conversation-listener.ts';
import { rememberBeforeCut } from './cut-memory.ts';
import { DirectChatState } from './direct-chat-state.ts';
import { groupCardOf } from './group-card.ts';
import {
  GroupListPreferences,
  type GroupListPosition,
  groupListPositionOf,
} from './group-list-preferences.ts';
import { openConversation } from './open-conversation.ts';
import { PeerEventHandler } from './peer-event-handler.ts';
import { TurnedAwayList } from './turned-away.ts';
import { hasRecipients, type UnreplicatedCounts, unreplicatedMessagesOf } from './unreplicated.ts';

export interface GroupSessionDeps
  extends
    SessionContextDeps,
    Pick<GroupOpenerDeps, 'inviteRequests' | 'logger' | 'onOpenFailed' | 'openPeerHandle'> {
  readonly views: Pick<ViewClient, 'open'>;
  /** The URL of the site: the user's setting, else `clubSite`, else the build's; null if there is none. */
  readonly site: (clubSite: string | null) => string | null;
  readonly notifier: Omit<Notifier, 'knownInvitations' | 'onInvitations'>;
  /** Adds each member's `label` to a status. */
  readonly labels: { readonly labelled: (ref: GroupRef, status: PeerStatus) => PeerStatus };
  /** Absent or null if this app uses no mailbox in any group. */
  readonly mailServerProvider?: MailboxSetupDeps['provider'];
}

/** A stored group, or one that is being started or joined. */
export class GroupSession {
  readonly ref: GroupRef;
  readonly opener: GroupOpener;
  readonly readTracker: ReadTracker;
  readonly groupListPreferences: GroupListPreferences;
  readonly bookmarks: Bookmarks;
  readonly presence: PresenceTracker;
  readonly traceSharing: TraceSharing;
  readonly mailboxSetup: MailboxSetup;
  readonly directChat: DirectChatState;
  readonly closing: Closing;
  readonly reach: ReachSetup;
  readonly turnedAway: TurnedAwayList;
  readonly earlyMessages: EarlyMessages;
  readonly #context: SessionContext;
  readonly #deps: GroupSessionDeps;
  readonly #events: PeerEventHandler;

  constructor(ref: GroupRef, deps: GroupSessionDeps) {
    this.ref = ref;
    const context = (this.#context = new SessionContext(ref, deps, () => this.opener));
    const { logger, mailServerProvider = null, notifier, settingsStore } = deps;
    this.#deps = deps;
    this.bookmarks = new Bookmarks(context);
    this.turnedAway = new TurnedAwayList(context);
    this.directChat = new DirectChatState(context, (status) => this.#events.onStatus(status));
    this.closing = new Closing(context, (status) => this.#events.onStatus(status));
    this.earlyMessages = new EarlyMessages(context);
    this.mailboxSetup = new MailboxSetup(context, { logger, provider: mailServerProvider });
    this.presence = new PresenceTracker(context, () => this.#emitPresence());
    this.traceSharing = new TraceSharing({
      isAllowed: () => settingsStore.settings().shareProtocol,
      onSubscribersChanged: () => this.#emitPresence(),
    });
    this.readTracker = new ReadTracker(context, notifier);
    this.groupListPreferences = new GroupListPreferences(context, () =>
      this.readTracker.state.markAllRead(),
    );
    // Every part that the handler uses exists by now.
    this.#events = new PeerEventHandler(context, this, notifier);
    const openerDeps: GroupOpenerDeps = {
      ...deps,
      earlyMessages: this.earlyMessages,
      amendStatus: (status) =>
        this.closing.amendStatus(this.directChat.amendStatus(deps.labels.labelled(ref, status))),
      startsReadOnly: () =>
        this.directChat.replacement !== undefined || this.closing.isReadOnly || this.closing.isHeld,
      beforeCut: (selfPerson) => rememberBeforeCut(context, selfPerson),
      readMark: () => this.readTracker.receipts.readMark,
      createOpenGroup: this.#createOpenGroup.bind(this),
    };
    this.opener = new GroupOpener(context, openerDeps, this.#events);
    this.reach = new ReachSetup(context, this.opener, this.mailboxSetup);
  }

  get phase(): SessionContext['phase'] {
    return this.#context.phase;
  }

  get settings(): SessionContext['groupSettings'] {
    return this.#context.groupSettings;
  }

  get openGroup(): OpenGroup | null {
    return this.#context.openGroup;
  }

  get lastStatus(): SessionContext['lastStatus'] {
    return this.#context.lastStatus;
  }

  get currentStatus(): SessionContext['currentStatus'] {
    return this.#context.currentStatus;
  }

  get peerHandle(): PeerHandle | null {
    return this.#context.peerHandle;
  }

  get isAllRead(): boolean {
    return this.#context.conversation?.unread.isAllRead === true;
  }

  get groupListPosition(): GroupListPosition {
    return groupListPositionOf(this.#context.groupSettings, this.earlyMessages.read());
  }

  get unreplicated(): UnreplicatedCounts {
    const messages = unreplicatedMessagesOf(this.#context);
    return { name: this.card().name, ...messages, files: this.undeliveredFiles };
  }

  markLeaving(): void {
    if (this.#context.isLeaving) return;
    this.#context.isLeaving = true;
    this.#context.updateSettingsNow({ isSilenced: true });
  }

  /** See `Peer.debt`. */
  get debt(): Debt | null {
    const isRunning = this.phase.kind === 'open' || this.phase.kind === 'joining';
    return isRunning ? (this.peerHandle?.newestInstance.debt ?? null) : null;
  }

  get #presenceView(): PresenceView {
    return { ...this.presence.view, traceSubscribers: this.traceSharing.traceSubscribers };
  }

  #emitPresence(): void {
    this.#context.emit({ kind: 'presence-changed', payload: this.#presenceView });
  }

  /** Whether another member is connected and not suspected of having failed. */
  get hasConnectedPeer(): boolean {
    const peers = this.openGroup?.peerHandle.status().peers ?? [];
    return peers.some(isLive);
  }

  /** How many of the user's new files no other member has downloaded yet. */
  get undeliveredFiles(): number {
    const peerHandle = this.openGroup?.peerHandle;
    return peerHandle !== undefined && hasRecipients(peerHandle.status())
      ? peerHandle.memory.files.undelivered
      : 0;
  }

  /**
   * The user's membership has ended: the local data is corrupt, stale or diverged, or an admin has removed them. They can
   * join as a new member with an invite. It also ends when the user closes the group, or a direct chat's other person is replaced.
   */
  get hasMembershipEnded(): boolean {
    const { lastStatus, groupSettings } = this.#context;
    const isExcluded = lastStatus !== null && selfMemberOf(lastStatus)?.excluded === true;
    const error = this.phase.kind === 'ended' ? this.phase.error : null;
    const isRefused = error !== null && requiresRejoin(error);
    return (
      isRefused ||
      isExcluded ||
      groupSettings?.diverged === true ||
      this.closing.isReadOnly ||
      this.directChat.replacement !== undefined
    );
  }

  card(): Omit<GroupCard, 'hasDraft'> {
    return groupCardOf(this.#context, {
      directChat: this.directChat.cardFields,
      closing: this.closing.cardFields,
      target: this.opener.lastParams?.target ?? null,
      title: this.opener.lastParams?.title,
      error: this.opener.failure?.error ?? null,
      hasUnsent: unreplicatedMessagesOf(this.#context, this.#context.lastStatus).messages > 0,
      now: wallNow(),
      canUseMailbox: (this.#deps.mailServerProvider ?? null) !== null,
    });
  }

  /** Applies the user's changed settings. */
  applySettings(): void {
    this.readTracker.receipts.sendIfChanged();
    this.presence.applySettings();
    this.traceSharing.applySettings();
    this.#context.conversation?.unread.recountSoon();
  }

  /** Call when another of the user's devices has changed the synced values about this group. */
  onValuesReceived(): void {
    this.reach.followOtherDevices();
    this.bookmarks.followOtherDevices();
    void this.recountUnread();
    this.#context.onCardChanged();
  }

  /** Counts the unread messages now, so that the next snapshot has the current count. */
  async recountUnread(): Promise<void> {
    await this.#context.conversation?.applyMutes();
  }

  /** The renderer's snapshot of the group. Later events apply on top of it. */
  snapshot(): Omit<GroupSnapshot, 'draftTarget' | 'draft' | 'warning'> {
    const isOpen = this.phase.kind === 'open';
    const conversation = isOpen ? this.#context.conversation : null;
    const deliveries = this.openGroup?.peerHandle.memory.mailbox.deliveries() ?? [];
    const { messages: bookmarks, reminders } = this.bookmarks;
    const { topicUnread } = this;
    return {
      phase: this.phase,
      status: isOpen ? this.lastStatus : null,
      conversation: conversation?.shown ?? NO_CONVERSATION_ROWS,
      pending: conversation?.pending ?? [],
      presence: this.#presenceView,
      ...(deliveries.length > 0 && { deliveries }),
      comparisons: this.#context.groupSettings?.comparisons ?? [],
      ...(bookmarks.length > 0 && { bookmarks }),
      ...(Object.keys(reminders).length > 0 && { reminders }),
      unread: conversation?.unread.inView ?? null,
      ...(topicUnread && { topicUnread }),
    };
  }

  /** Null while the group has no topics. */
  get topicUnread(): TopicUnreadState | null {
    const { conversation, lastStatus } = this.#context;
    if (lastStatus?.topics === undefined) return null;
    const muted = mutedTopicsOf(this.#context).map((topic) => [topic, true] as const);
    const { byTopic = {}, mentionedIn = {} } = conversation?.unread ?? {};
    return { unread: byTopic, mentioned: mentionedIn, muted: Object.fromEntries(muted) };
  }

  async selectTopic({ topic }: GroupArgs<'selectTopic'>): Promise<null> {
    this.#context.updateSettingsLater({ topic: topic ?? undefined });
    await this.#context.conversation?.selectTopic(topic);
    return null;
  }

  setNotificationLevel({ notificationLevel, mutedUntil }: GroupArgs<'setNotificationLevel'>): null {
    const mute = { notificationLevel, ...(mutedUntil !== undefined && { mutedUntil }) };
    this.#context.settingsStore.choose(this.ref, 'mute', mute);
    // After damage, a group that the user was leaving may be back in the list.
    this.#context.updateSettingsNow({ isSilenced: undefined });
    this.#context.conversation?.unread.recountSoon();
    return null;
  }

  /** Runs the connectivity diagnostics, outbound and inbound. Also works while joining. */
  async runDiagnostics(): Promise<readonly Finding[]> {
    return (await (await this.#context.peerHandle?.whenRunning())?.diagnose()) ?? [];
  }

  /** Polls the status: some values, such as latencies, change without an event. */
  pollStatus(): void {
    const peerHandle = this.openGroup?.peerHandle;
    if (peerHandle) this.opener.guard(() => this.#events.onPolledStatus(peerHandle.status()));
  }

  /** Reports the status again, because its labels may have changed. */
  refreshStatus(): void {
    const peerHandle = this.openGroup?.peerHandle;
    if (peerHandle) this.opener.guard(() => this.#events.onStatus(peerHandle.status()));
  }

  #createOpenGroup(ready: PeerWithGroup): OpenGroup {
    const { notifier, site, views } = this.#deps;
    const listener = createConversationListener(this.#context, this, notifier, ready);
    return new OpenGroup({
      peerHandle: ready.peerHandle,
      origin: ready.origin,
      site,
      blocks: () => this.closing.cardFields,
      conversation: openConversation(this.#context, this, ready, { listener, views }),
      storedChecks: () => this.#context.groupSettings,
      saveComparisons: (comparisons) => this.#context.updateSettingsNow({ comparisons }),
    });
  }
}
