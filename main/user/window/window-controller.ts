/**
 * Controls one window: which group is selected, and the snapshots and events that keep its renderer up to date. A second window would get
 * its own controller on the same groups.
 */
import { type Capabilities, DESKTOP_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import type {
  AppView,
  AvailableUpdate,
  DirectChatView,
  GroupEvent,
  GroupRef,
  GroupSnapshot,
  RendererEvent,
  TopicsUpdate,
} from '../../../shared/ipc/contract.ts';
import type {
  Handlers,
  Args,
  NEARBY_REQUESTS,
  WINDOW_REQUESTS,
} from '../../../shared/ipc/requests.ts';
import type { MessageId, PeerError } from '../../../shared/model.ts';
import { Alarm, monotonicNow, wallNow } from '../../util/clock.ts';
import type { AppDiscovery } from '../../groups/discovery.ts';
import { warningText } from '../../groups/error-text.ts';
import type { GroupListener } from '../../groups/group-manager.ts';
import { MessageListings } from '../../groups/overview/message-listings.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { DraftManager } from '../../groups/draft-manager/draft-manager.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import { EventBatcher } from './event-batcher.ts';
import { knownClubRelays, relayToFollowOf } from '../../groups/mailbox/club-relays.ts';
import { StartScreen, type StartScreenDeps } from './start-screen.ts';
import { TopicDiffer } from './topic-differ.ts';
import type { WindowListener } from '../common/windows.ts';

export interface WindowControllerDeps extends StartScreenDeps {
  readonly drafts: DraftManager;
  readonly discovery: Handlers<typeof NEARBY_REQUESTS> & Pick<AppDiscovery, 'view'>;
  /** The available update, if any. */
  readonly update: () => AvailableUpdate | null;
  /** The locale of the system's regional settings. */
  readonly region: string;
  /** Defaults to the desktop app's capabilities. */
  readonly capabilities?: () => Capabilities;
  /** See `AppView.download`. */
  readonly download?: () => string | null;
  /** See `AppView.isTile`. */
  readonly isTile?: boolean;
  /** Sends an event to the renderer, if there is one. */
  readonly send: (event: RendererEvent) => void;
}

/** Updates of cards, and of the topics' unread counts, are delayed by this long, so that the renderer can mark messages as read first. */
const CARD_UPDATE_DELAY_MS = 100;

/** The other groups wait at most this long for a window to load the first. */
const FIRST_SNAPSHOT_TIMEOUT_MS = 2_000;

/** Polling interval of the status on screen, whose latency, phi and lag change without an event. */
const POLL_MS = 1_000;

/** Delay between new entries and the next poll. */
const POLL_SOON_MS = 50;

/** A longer delay would overflow a timer. */
const ALARM_MAX_MS = 2 ** 30;

/** Events after which the counts in the peer's status have changed without a status event. */
const COUNT_CHANGING_EVENTS: ReadonlySet<GroupEvent['kind']> = new Set([
  'message-durable',
  'message-pending',
  'rows-changed',
]);

export class WindowController
  implements Handlers<typeof WINDOW_REQUESTS>, GroupListener, WindowListener
{
  readonly drafts: DraftManager;
  readonly listings: MessageListings;
  readonly nearby: Handlers<typeof NEARBY_REQUESTS>;
  readonly startScreen: StartScreen;
  readonly #deps: WindowControllerDeps;
  readonly #events: EventBatcher;
  /** Errors that came while their group was not on screen. */
  readonly #unseenErrors = new Map<GroupRef, PeerError>();
  /** The groups of which the renderer has missed no event since their last snapshot. */
  readonly #upToDate = new Set<GroupRef>();
  #selected: GroupRef | null;
  /** The app has selected a join of its own, and the user has selected nothing since. */
  #isSelectedUnasked = false;
  /** The invitation to a direct chat that is shown in place of a group. */
  #invitation: DirectChatView | null = null;
  #firstScreenDecided: Promise<void> = Promise.resolve();
  #onSnapshot = (): void => undefined;
  readonly #firstSnapshot = new Promise<void>((resolve) => (this.#onSnapshot = resolve));
  /** The last `AppView` sent to the renderer, as JSON. */
  #lastSent = '';
  /** For the group of the last snapshot; null if that was not open. */
  #topics: TopicDiffer | null = null;
  #showsDebt = false;
  #isVisible = true;
  readonly #cardsDue = new Alarm(() => this.#emitAppView());
  readonly #pollDue = new Alarm(() => this.#pollStatus());

  constructor(deps: WindowControllerDeps) {
    const { settingsStore, manager, send } = deps;
    this.#deps = deps;
    this.#events = new EventBatcher(send);
    this.drafts = deps.drafts;
    this.drafts.subscribe({
      onDraftChanged: () => this.refreshSoon(),
      onEarlyMessagesChanged: () => this.#emitAppView(),
    });
    this.listings = new MessageListings({
      manager,
      settingsStore,
      onOutdated: () => this.refreshSoon(),
    });
    this.nearby = deps.discovery;
    this.startScreen = new StartScreen(deps, this);
    this.#selected = [...settingsStore.groups(), ...settingsStore.joins()][0]?.ref ?? null;
    manager.subscribe(this);
    deps.user.windows.subscribe(this);
    settingsStore.damage.subscribe(() => this.refreshSoon());
    settingsStore.writer.subscribe(() => manager.isShutDown || this.refreshSoon());
  }

  /** Delays the answer to `getApp` until the startup action has decided the first screen. */
  deferFirstScreenUntil(decided: Promise<void>): void {
    this.#firstScreenDecided = decided;
  }

  /** Waits for the window's first snapshot of an open group. All groups share this thread, so opening the others sooner would delay it. */
  async whenFirstScreenLoaded(): Promise<void> {
    if (this.#selected === null || this.#deps.manager.get(this.#selected)?.phase.kind !== 'open')
      return;
    await waitAtMost(this.#firstSnapshot, FIRST_SNAPSHOT_TIMEOUT_MS);
  }

  /** The selected group; null for the start screen. */
  get selected(): GroupRef | null {
    return this.#selected;
  }

  /** The app-wide state, independent of the selected group. */
  view(): AppView {
    const { settingsStore, manager, discovery } = this.#deps;
    const download = this.#deps.download?.() ?? null;
    const clubRelays = knownClubRelays(settingsStore);
    const damage = settingsStore.damage.warnings.map(warningText);
    const [unsaved] = settingsStore.writer.unsaved;
    return {
      groups: manager.list().map((session) => ({
        ...session.card(),
        ...this.drafts.cardFieldsOf(session),
        ...relayToFollowOf(settingsStore, session.lastStatus),
      })),
      selected: this.#selected,
      ...(this.#invitation !== null && { shownInvitation: this.#invitation.chat }),
      settings: settingsStore.settings(),
      region: this.#deps.region,
      capabilities: this.#deps.capabilities?.() ?? DESKTOP_CAPABILITIES,
      ...(this.#deps.isTile === true && { isTile: true }),
      start: this.startScreen.view,
      nearby: discovery.view(),
      ...this.#deps.user.view(),
      ...(damage.length > 0 && { damage }),
      ...(unsaved && { unsaved: unsaved.cause }),
      update: this.#deps.update(),
      ...(this.listings.version > 0 && { listingVersion: this.listings.version }),
      ...(download !== null && { download }),
      ...(clubRelays.length > 0 && { clubRelays }),
    };
  }

  /** The renderer's initial state; later events apply on top of it. */
  async getApp(): Promise<AppView> {
    await this.#firstScreenDecided;
    // The renderer applies the events that it has received meanwhile on top of this answer, so the last `AppView` event must not be
    // older than the answer.
    if (this.#lastSent !== '') this.#emitAppView();
    const view = this.view();
    this.#lastSent = JSON.stringify(view);
    this.#scheduleUpdateAtMuteEnd(view);
    return view;
  }

  async getSnapshot({ group: ref }: Args<'getSnapshot'>): Promise<GroupSnapshot | null> {
    await Promise.all([
      this.#deps.manager.get(ref)?.recountUnread(),
      this.drafts.repairOrphanedDrafts(ref),
    ]);
    if (ref === this.#selected) this.#restartTopics(this.#deps.manager.get(ref));
    this.#events.flush();
    const warning = this.#unseenErrors.get(ref) ?? null;
    this.#unseenErrors.delete(ref);
    this.#upToDate.add(ref);
    const snapshot = this.peekSnapshot(ref);
    if (snapshot?.phase.kind === 'open') this.#onSnapshot();
    return snapshot === null ? null : { ...snapshot, warning };
  }

  /** The renderer replays the events from before a snapshot on top of it, so they must lead up to its state. */
  #restartTopics(session: GroupSession | null): void {
    this.#emitTopics((topics) => topics.takeListChange());
    this.#emitTopics((topics) => topics.takeUnreadChange());
    this.#topics = session?.phase.kind === 'open' ? new TopicDiffer(session) : null;
  }

  #emitTopics(take: (topics: TopicDiffer) => TopicsUpdate | null): void {
    const topics = this.#topics;
    if (topics?.session.ref !== this.#selected || topics.session.phase.kind !== 'open') return;
    const payload = take(topics);
    if (payload !== null)
      this.#events.push({ kind: 'topics-changed', group: topics.session.ref, payload });
  }

  /** Returns a group's snapshot without changing any state. It omits the stored error that the user has not seen yet. */
  peekSnapshot(ref: GroupRef): GroupSnapshot | null {
    const { settingsStore, manager } = this.#deps;
    const view = manager.get(ref)?.snapshot();
    if (view === undefined) return null;
    const isOpen = view.phase.kind === 'open';
    const { topic } = view.conversation;
    const draft = isOpen || view.phase.kind === 'joining' ? this.drafts.textOf(ref, { topic }) : '';
    const draftTarget = isOpen ? settingsStore.draftTarget(ref, { topic }) : null;
    const threads = isOpen && this.drafts.threadDraftsOf(ref);
    return { ...view, ...threads, draft, draftTarget, warning: null };
  }

  /** Accepts a ref or an origin: a push notification names a direct chat by its origin, since the sender does not know the ref. */
  selectGroup({ group: refOrOrigin }: Args<'selectGroup'>): null {
    const { direct } = this.#deps.user.view();
    const invitation = direct?.invitations.find(({ chat }) => chat === refOrOrigin);
    if (invitation !== undefined) {
      this.select(null, invitation);
      return null;
    }
    const group =
      this.#deps.settingsStore.groups().find((stored) => stored.origin === refOrOrigin)?.ref ??
      refOrOrigin;
    if (group !== null) this.#deps.manager.get(group)?.groupListPreferences.onSelectedByUser();
    this.select(group);
    return null;
  }

  dismissDamage(): null {
    this.#deps.settingsStore.damage.dismiss();
    return null;
  }

  /** Selects a group, or the start screen for null. The other groups stay open. */
  select(ref: GroupRef | null, invitation: DirectChatView | null = null): void {
    const { settingsStore, manager } = this.#deps;
    const session = ref === null ? null : manager.get(ref);
    if ((ref !== null && session === null) || manager.isShutDown) return;
    if (session !== null && session.opener.failure !== null) {
      this.#backToForm(session);
      return;
    }
    this.#selected = ref;
    this.#isSelectedUnasked = false;
    this.#invitation = invitation;
    this.#pollStatus();
    if (ref === null) {
      void this.startScreen.refreshDefaults();
    } else {
      settingsStore.updateGroupLater(ref, { openedAt: wallNow() });
      session?.peerHandle?.newestInstance.reach.wake();
      this.startScreen.clearError();
    }
    this.#emitAppView();
  }

  /** Selects the group, but only if no group is selected and the user has no other group. */
  onJoinedAutomatically(ref: GroupRef): void {
    const hasOthers = this.#deps.settingsStore.groups().some((known) => known.ref !== ref);
    if (this.#selected !== null || hasOthers) return;
    this.select(ref);
    this.#isSelectedUnasked = this.#selected === ref;
  }

  /** A join that the app has selected gives way to the first group that opens, unless the user has written in it. */
  #onOpened(ref: GroupRef): void {
    const { manager } = this.#deps;
    this.startScreen.onGroupOpened();
    const shown = this.#isSelectedUnasked ? manager.get(this.#selected ?? '') : null;
    if (shown?.phase.kind !== 'joining' || manager.get(ref)?.directChat.isDirect !== false) return;
    const { earlyMessages, hasDraft } = this.drafts.cardFieldsOf(shown);
    if (!hasDraft && earlyMessages === undefined) this.select(ref);
  }

  /** Selects a group and jumps to a message in it. */
  async showMessage(ref: GroupRef, messageId: MessageId): Promise<void> {
    // The message may be in a topic other than the selected one. This comes first, so that the window never offers that topic's composer.
    const selecting = this.#deps.manager.get(ref)?.selectTopic({ topic: null });
    this.selectGroup({ group: ref });
    await selecting;
    this.onGroupEvent(ref, { kind: 'notification-clicked', payload: messageId });
  }

  /** The status is polled only while the window is visible. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    // Refresh the cards, because timers stop in a frozen browser tab and a mute may have ended meanwhile.
    if (isVisible) this.refreshSoon();
    this.#pollStatus();
  }

  /**
   * Forwards the selected group's events to the renderer. The last error of a hidden group is kept for its next
   * snapshot.
   */
  onGroupEvent(ref: GroupRef, event: GroupEvent): void {
    this.listings.onGroupEvent(event);
    if (ref !== this.#selected && this.#upToDate.delete(ref))
      this.#events.push({ kind: 'group-changed', group: ref, payload: null });
    if (event.kind === 'phase-changed' && event.payload.kind === 'open') this.#onOpened(ref);
    if (event.kind === 'error-reported' && !this.#isErrorShown(ref, event.payload)) {
      this.#unseenErrors.set(ref, event.payload);
      return;
    }
    // Clock skew affects all groups, so it is shown in the selected one.
    const group = event.kind === 'error-reported' ? this.#selected : ref;
    if (group === null || group !== this.#selected) return;
    if (event.kind === 'status-changed') {
      const { topics: _, ...payload } = event.payload;
      this.#emitTopics((topics) => topics.takeListChange());
      this.#events.push({ ...event, group, payload });
    } else this.#events.push({ ...event, group });
    if (event.kind === 'phase-changed') this.#events.flush();
    if (COUNT_CHANGING_EVENTS.has(event.kind) && this.#pollDue.isSet)
      this.#pollDue.within(POLL_SOON_MS);
  }

  #isErrorShown(ref: GroupRef, { code }: PeerError): boolean {
    const isOpen = this.#deps.manager.get(ref)?.phase.kind === 'open';
    return isOpen && (this.#selected === ref || (code === 'CLOCK' && this.#selected !== null));
  }

  onStateChanged(only?: GroupSession): void {
    // The window must know of a debt before the request's answer makes the action look done.
    if (!this.#showsDebt && only?.debt !== null && this.#deps.user.owed !== null)
      this.#emitAppView();
    this.refreshSoon(only?.ref === this.#selected ? 0 : this.#deps.manager.settlingMs);
  }

  /** Sends the `AppView` again, if it has changed. */
  refreshSoon(delayMs = 0): void {
    this.#cardsDue.within(Math.max(delayMs, CARD_UPDATE_DELAY_MS));
    this.#deselectEndedInvitation();
  }

  /** If the invitation on screen has been ignored or withdrawn, selects the group through which it arrived. */
  #deselectEndedInvitation(): void {
    const shown = this.#invitation;
    if (shown === null) return;
    const { chats = [], invitations = [] } = this.#deps.user.view().direct ?? {};
    if (![...invitations, ...chats].some(({ chat }) => chat === shown.chat))
      this.select(this.#deps.manager.get(shown.group)?.ref ?? null);
  }

  onOpenFailed(session: GroupSession): void {
    if (this.#selected === session.ref) this.#backToForm(session);
  }

  /** Returns to the form after a failed join. The error moves from the group's card to its field in one update. */
  #backToForm(session: GroupSession): void {
    const { failure } = session.opener;
    if (failure !== null) this.startScreen.fillForm(failure.prefill, failure.error);
    this.#selected = null;
    this.#invitation = null;
    void this.#deps.manager.removeAndStop(session);
    this.select(null);
  }

  onRemoved(ref: GroupRef): void {
    if (this.#selected === ref) this.select(this.#deps.manager.list()[0]?.ref ?? null);
    this.#emitAppView();
  }

  beforeShutdown(): undefined {
    this.#pollDue.clear();
  }

  /** Polls the selected group's status now, and then periodically while the window is visible. */
  #pollStatus(): void {
    const { manager } = this.#deps;
    this.#pollDue.clear();
    if (!this.#isVisible || this.#selected === null || manager.isShutDown) return;
    // Align the poll to a whole second, so that it shares a wake-up with the groups' timers. Adding 0.5 keeps a timer that fired slightly
    // early from being set for the same second again.
    this.#pollDue.set(Math.ceil(monotonicNow() / POLL_MS + 0.5) * POLL_MS);
    manager.get(this.#selected)?.pollStatus();
  }

  /** Updates the cards when the next timed mute ends. Notifications don't depend on this: they read the clock. */
  #scheduleUpdateAtMuteEnd({ groups }: AppView): void {
    const end = Math.min(...groups.map(({ mutedUntil = Infinity }) => mutedUntil));
    if (end !== Infinity) this.#cardsDue.within(Math.min(end - wallNow(), ALARM_MAX_MS));
  }

  #emitAppView(): void {
    this.#cardsDue.clear();
    if (this.#deps.manager.isShutDown) return;
    this.#emitTopics((topics) => topics.takeUnreadChange());
    const payload = this.view();
    this.#scheduleUpdateAtMuteEnd(payload);
    const text = JSON.stringify(payload);
    if (text === this.#lastSent) return;
    this.#lastSent = text;
    this.#showsDebt = payload.owed !== undefined;
    this.#events.push({ kind: 'app-changed', payload });
    this.#events.flush();
  }
}
