/**
 * The main process's state for one window: the selected group or the start screen, and the events queued for the
 * renderer. It answers the requests about that state. A second window would get its own session on the same groups.
 */
import { t } from '../../../../shared/i18n/texts.ts';
import { linksDevice } from '../../../../shared/invites/pairing-link.ts';
import { type Capabilities, DESKTOP_CAPABILITIES } from '../../../../shared/ipc/capabilities.ts';
import type {
  AppView,
  AvailableUpdate,
  FormError,
  GroupEvent,
  GroupRef,
  GroupSnapshot,
  InvitePreview,
  JoinForm,
  NewIdentity,
  RendererEvent,
  StartForm,
  StartView,
} from '../../../../shared/ipc/contract.ts';
import type { Answer, Handlers, Args, WINDOW_REQUESTS } from '../../../../shared/ipc/requests.ts';
import type { MessageId, PeerError } from '../../../../shared/model.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import { hexOf } from '../../bytes.ts';
import { Alarm } from '../../clock.ts';
import { parseInvite } from '../../keys/invite.ts';
import { FIRST_PROPOSED_PORT } from '../../addresses.ts';
import type { SharedTimer } from '../../network/shared-timer.ts';
import type { AppDiscovery } from '../discovery.ts';
import { dropDeletedEdits, mayBringDeletion } from '../drafts/edit-drafts.ts';
import { forwardFile } from '../forwarding.ts';
import type { GroupListener, GroupManager } from '../group-manager.ts';
import type { JoinRoute } from '../opening/join-route.ts';
import type { GroupSession } from '../group-session.ts';
import {
  inviteGroupId,
  inviteHasRelays,
  inviteSeeds,
  isSameInvite,
  joinParams,
  type OpenParams,
  startParams,
} from '../opening/opening.ts';
import { MessageListings } from '../overview/message-listings.ts';
import type { StoredJoin } from '../settings-schema.ts';
import type { SettingsStore } from '../settings-store.ts';
import type { UserState } from '../user-state.ts';
import { ComposerState } from './composer-state.ts';
import { warningText } from '../error-text.ts';
import { EventBatcher } from './event-batcher.ts';
import { ALL_INTERFACES, type Prefill, proposeIdentity } from '../opening/onboarding-defaults.ts';
import { StatusPoller } from './status-poller.ts';

export interface WindowSessionOptions {
  readonly manager: GroupManager;
  readonly store: SettingsStore;
  readonly user: UserState;
  /** Local discovery. */
  readonly discovery: Pick<
    AppDiscovery,
    'answer' | 'ask' | 'cancelRequest' | 'hide' | 'search' | 'show' | 'view'
  >;
  readonly version: string;
  /** The user's login name; empty if there is no usable one. */
  readonly accountName: () => string;
  /** The available update, if any. */
  readonly update: () => AvailableUpdate | null;
  /** The locale of the system's regional settings. */
  readonly region: string;
  /** Defaults to the desktop app's capabilities. */
  readonly capabilities?: Capabilities;
  /** See `AppView.download`. */
  readonly download?: () => string | null;
  /** See `AppView.isTile`. */
  readonly isTile?: boolean;
  /** Form values from the command line. */
  readonly prefill: Prefill;
  /** Ticks when the status panel's latency, phi and lag should be refreshed. */
  readonly statusPolls: Pick<SharedTimer, 'add'>;
  /** Sends an event to the renderer, if there is one. */
  readonly send: (event: RendererEvent) => void;
}

/** Card updates are delayed by this long, milliseconds, so that the renderer can mark messages as read first. */
const cardsMs = 100;

/** A longer delay would overflow a timer, milliseconds. */
const alarmMaxMs = 2 ** 30;

/** Events after which the counts in the peer's status have changed without a status event. */
const ENTRY_EVENTS: ReadonlySet<GroupEvent['kind']> = new Set([
  'message-accepted',
  'message-provisional',
  'rows-changed',
]);

function notAnInvitation(): FormError {
  return { field: 'invite', code: 'DEVICE_LINK', message: t.devices.request.notInvitation };
}

export class WindowSession implements Handlers<typeof WINDOW_REQUESTS>, GroupListener {
  readonly composer: ComposerState;
  readonly listings: MessageListings;
  readonly #options: WindowSessionOptions;
  readonly #events: EventBatcher;
  readonly #poller: StatusPoller;
  /** Errors that came while their group was not on screen. */
  readonly #unseenErrors = new Map<GroupRef, PeerError>();
  #selected: GroupRef | null;
  #prefill: Prefill;
  #start: StartView;
  #decided: Promise<void> = Promise.resolve();
  /** The last `AppView` sent to the renderer, as JSON. */
  #lastSent = '';
  #isVisible = true;
  readonly #cardsDue = new Alarm(() => this.#emitAppView());

  constructor(options: WindowSessionOptions) {
    const { store, manager, prefill, send, version } = options;
    this.#options = options;
    this.#events = new EventBatcher(send);
    this.#poller = new StatusPoller(options.statusPolls, () => this.#pollStatus());
    this.composer = new ComposerState({
      manager,
      store,
      onDraftChanged: () => this.onGroupsChanged(),
      onEarlyChanged: () => {
        options.user.onEarlyChanged();
        this.#emitAppView();
      },
    });
    this.listings = new MessageListings({
      manager,
      store,
      onOutdated: () => this.onGroupsChanged(),
    });
    this.#selected = [...store.groups(), ...store.joins()][0]?.ref ?? null;
    this.#prefill = prefill;
    const proposed = { id: null, name: '', host: ALL_INTERFACES, port: FIRST_PROPOSED_PORT };
    this.#start = { proposed, invite: '', isCopied: false, error: null, version };
    manager.subscribe(this);
    store.damage.subscribe(() => this.onGroupsChanged());
  }

  /** Delays the answer to `getApp` until the startup action has decided the first screen. */
  wait(decided: Promise<void>): void {
    this.#decided = decided;
  }

  /** The selected group; null for the start screen. */
  get selected(): GroupRef | null {
    return this.#selected;
  }

  /** The app-wide state, independent of the selected group. */
  view(): AppView {
    const { store, manager, discovery } = this.#options;
    const download = this.#options.download?.() ?? null;
    const damage = store.damage.warnings.map(warningText);
    return {
      groups: manager
        .list()
        .map((group) => ({ ...group.card(), ...this.composer.cardFieldsOf(group) })),
      selected: this.#selected,
      settings: store.settings(),
      region: this.#options.region,
      capabilities: this.#options.capabilities ?? DESKTOP_CAPABILITIES,
      ...(this.#options.isTile === true && { isTile: true }),
      start: this.#start,
      nearby: discovery.view(),
      ...this.#options.user.view(),
      ...(damage.length > 0 && { damage }),
      update: this.#options.update(),
      ...(this.listings.version > 0 && { listingVersion: this.listings.version }),
      ...(download !== null && { download }),
    };
  }

  /** The renderer's initial state; later events apply on top of it. */
  async getApp(): Promise<AppView> {
    await this.#decided;
    // The renderer applies the events that it got meanwhile on top of the answer, so the last one must not be older.
    if (this.#lastSent !== '') this.#emitAppView();
    const view = this.view();
    this.#lastSent = JSON.stringify(view);
    this.#awaitMuteEnd(view);
    return view;
  }

  async getSnapshot({ group: ref }: Args<'getSnapshot'>): Promise<GroupSnapshot | null> {
    const { store, manager } = this.#options;
    const before = manager.get(ref);
    await Promise.all([before?.recountUnread(), dropDeletedEdits(store, before)]);
    this.#events.flush();
    const group = manager.get(ref);
    if (group === null) return null;
    const view = group.snapshot();
    const notice = this.#unseenErrors.get(ref) ?? null;
    this.#unseenErrors.delete(ref);
    const isOpen = view.phase.kind === 'open';
    const { topic } = view.conversation;
    if (view.status !== null && topic === undefined)
      this.composer.adoptOrphans(ref, view.status.topics);
    const draft = isOpen || view.phase.kind === 'joining' ? this.composer.textOf(ref, topic) : '';
    return { ...view, draft, draftTarget: isOpen ? store.draftTarget(ref, topic) : null, notice };
  }

  /** Accepts a ref or a group id: a push notification names a direct chat by its id, since the sender does not know the ref. */
  selectGroup({ group: named }: Args<'selectGroup'>): null {
    const group = this.#options.store.groups().find((one) => one.group === named)?.ref ?? named;
    if (group !== null) this.#options.manager.get(group)?.marks.onOpened();
    this.select(group);
    return null;
  }

  forwardFile(args: Args<'forwardFile'>): Promise<Answer<'forwardFile'>> {
    return forwardFile(this.#options.manager, args);
  }

  startGroup(form: StartForm): Promise<Result<null, FormError>> {
    return this.#enter(startParams(form));
  }

  /**
   * Joins with the form's values, and succeeds once the peer is up and dialling. An invite to one of the user's groups
   * selects that group instead of creating a second membership.
   */
  async joinGroup({
    seed,
    invite,
    code,
    ...requested
  }: JoinForm): Promise<Result<null, FormError>> {
    if (linksDevice(invite)) return err(notAnInvitation());
    if ((await this.#showGroupOf(invite)) || this.#showMailJoin(invite)) return ok(null);
    const route: JoinRoute = {
      seeds: seed === '' ? [] : [seed],
      invite: invite === '' ? null : invite,
      code: code === '' ? null : code,
    };
    return this.#joinAndRemember(requested, route);
  }

  async #joinAndRemember(
    requested: NewIdentity,
    route: JoinRoute,
  ): Promise<Result<null, FormError>> {
    const { store, manager } = this.#options;
    const waiting = this.#joinsTo(route.invite).find(
      ({ id, invite, isDevice }) =>
        inviteHasRelays(invite) && isDevice !== true && (requested.id ?? id) === id,
    );
    const renewed = waiting && manager.renewJoin({ ...waiting, ...route, name: requested.name });
    if (waiting && renewed) {
      this.select(waiting.ref);
      return renewed;
    }
    const ref = store.newRef();
    const opening = joinParams(requested, route);
    const joined = await this.#enter(opening, ref);
    if (joined.ok) this.#endJoins(route.invite);
    const isJoining = manager.get(ref)?.phase.kind === 'joining';
    const picked = inviteHasRelays(route.invite) && { pickedId: opening.identity.id };
    if (isJoining) store.rememberJoin({ ref, ...requested, ...route, ...picked });
    return joined;
  }

  /** Selects the join whose request with this invite may be in the mailbox: a second one would admit the user twice. */
  #showMailJoin(invite: string | null): boolean {
    const join = this.#options.store.joins().find((each) => isSameInvite(each.invite, invite));
    if (join === undefined || !inviteHasRelays(join.invite)) return false;
    this.select(join.ref);
    return true;
  }

  /**
   * Joins a group from the command line. Unlike `joinGroup`, an unfinished join is not resumed at the next start,
   * unless it goes by mail: the next command line decides.
   */
  async join(requested: NewIdentity, route: JoinRoute): Promise<Result<null, FormError>> {
    if (this.#showMailJoin(route.invite)) return ok(null);
    if (inviteHasRelays(route.invite)) return this.#joinAndRemember(requested, route);
    return this.#enter(joinParams(requested, route));
  }

  /** Returns to the start screen with the values that the user had entered. */
  async cancelJoin({ group: ref }: Args<'cancelJoin'>): Promise<null> {
    const group = this.#options.manager.get(ref);
    if (group?.phase.kind !== 'joining') return null;
    this.composer.discardEarly(group);
    if (this.#selected === ref) this.showForm(group.opener.prefill ?? {});
    await this.#options.manager.drop(group);
    return null;
  }

  /** Prefills the start screen to rejoin a group as a new member. */
  joinAgain({ group }: Args<'joinAgain'>): null {
    const link = this.#options.manager.get(group)?.commands?.rejoinLink() ?? null;
    if (link !== null) this.showForm({ invite: link });
    return null;
  }

  async leaveGroup({ group: ref }: Args<'leaveGroup'>): Promise<null> {
    const group = this.#options.manager.get(ref);
    if (group !== null) await this.#options.user.leave(group);
    return null;
  }

  /** Parses an invite link for the form. */
  readInvite({ link }: Args<'readInvite'>): Result<InvitePreview, FormError> {
    if (linksDevice(link)) return err(notAnInvitation());
    const invite = parseInvite(link);
    if (!invite.ok) {
      const message = /lockstep:/i.test(link) ? t.invitation.damaged : t.invitation.none;
      return err({ field: 'invite', code: 'BAD_INVITE', message });
    }
    const { by = '', group, name, people, relays, seeds } = invite.value;
    const known = this.#options.manager.findByInvite(link)?.ref ?? null;
    return ok({
      group: hexOf(group),
      name,
      by,
      seeds,
      known,
      ...(people && { people }),
      ...(relays && { usesMailbox: true }),
    });
  }

  async showNearby({ group, isOn }: Args<'showNearby'>): Promise<null> {
    const { manager, discovery } = this.#options;
    const name = manager.get(group)?.card().name;
    if (!isOn) discovery.hide(group);
    else if (name !== undefined) await discovery.show(group, name);
    return null;
  }

  askNearby({ id, name }: Args<'askNearby'>): null {
    if (id === null) this.#options.discovery.cancelRequest();
    else void this.#options.discovery.ask(id, name);
    return null;
  }

  searchNearby(): null {
    this.#options.discovery.search();
    return null;
  }

  dismissDamage(): null {
    this.#options.store.damage.dismiss();
    return null;
  }

  answerJoinRequest({ asker, isWelcome }: Args<'answerJoinRequest'>): null {
    this.#options.discovery.answer(asker, isWelcome);
    return null;
  }

  /** Selects a group, or the start screen for null. The other groups stay open. */
  select(ref: GroupRef | null): void {
    const { store, manager } = this.#options;
    const group = ref === null ? null : manager.get(ref);
    if ((ref !== null && group === null) || manager.hasEnded) return;
    if (group !== null && group.opener.refusal !== null) {
      this.#backToForm(group);
      return;
    }
    this.#selected = ref;
    this.#watch();
    if (ref === null) {
      void this.propose();
    } else {
      store.updateGroupLater(ref, { openedAt: Date.now() });
      this.#start = { ...this.#start, error: null };
    }
    this.#emitAppView();
  }

  /** Selects a group that the app has joined by itself, unless the user is in another one. */
  selectIfIdle(ref: GroupRef): void {
    if (this.#selected === null && this.#options.store.groups().every((known) => known.ref === ref))
      this.select(ref);
  }

  /** Selects a group and jumps to a message in it. */
  async showMessage(ref: GroupRef, message: MessageId): Promise<void> {
    this.selectGroup({ group: ref });
    // The message may be in a topic other than the selected one.
    await this.#options.manager.get(ref)?.readState.showTopic({ topic: null });
    this.onGroupEvent(ref, { kind: 'message-wanted', payload: message });
  }

  /** The status is polled only while the window is visible. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    // Timers stand still in a frozen page, so a mute may have ended meanwhile.
    if (isVisible) this.onGroupsChanged();
    this.#watch();
  }

  /** Shows the start screen with prefilled values and the last attempt's error. */
  showForm(prefill: Prefill, error: FormError | null = null): void {
    this.#prefill = { ...this.#prefill, isCopied: false, ...prefill };
    const { invite = '', isCopied = false } = this.#prefill;
    this.#start = { ...this.#start, invite, isCopied, error };
    this.select(null);
  }

  /**
   * Handles a link from outside the app. An invite selects its group, or prefills the start screen. A device or pairing
   * link only opens a confirmation.
   */
  async showInvite(invite: string): Promise<void> {
    if (linksDevice(invite)) {
      const opened = await this.#options.user.devices.openDeviceLink({ link: invite });
      if (!opened.ok) this.showForm({}, { ...opened.error, field: null });
      else if (this.#selected === null) this.showForm({});
      return;
    }
    if ((await this.#showGroupOf(invite)) || this.#showMailJoin(invite)) return;
    // Reuses the name from an unfinished join to the same group.
    const [older] = this.#joinsTo(invite);
    this.showForm({ invite, ...(older && { name: older.name }) });
  }

  /**
   * Joins without the form, for a user who has agreed already: by asking a nearby member, or on the site's invitation page.
   * Both have explained what joining implies.
   */
  async enterAs(invite: string, name: string): Promise<void> {
    if (name === '') {
      if (!(await this.#showGroupOf(invite))) this.showForm({ name, invite });
      return;
    }
    const asked = { ...this.#start.proposed, name, seed: '', invite, code: '' };
    const joined = await this.joinGroup(asked);
    if (!joined.ok) this.showForm({ name, invite }, joined.error);
  }

  /**
   * Forwards the selected group's events to the renderer. The last error of a hidden group is kept for its next
   * snapshot.
   */
  onGroupEvent(ref: GroupRef, event: GroupEvent): void {
    const { store, manager } = this.#options;
    this.listings.onGroupEvent(event);
    if (event.kind === 'phase-changed') this.composer.flushEarly(ref);
    if (mayBringDeletion(event)) void dropDeletedEdits(store, manager.get(ref));
    if (event.kind === 'error-reported' && !this.#isSeen(ref, event.payload)) {
      this.#unseenErrors.set(ref, event.payload);
      return;
    }
    // Clock skew affects all groups, so it is shown in the selected one.
    const group = event.kind === 'error-reported' ? this.#selected : ref;
    if (group === null || group !== this.#selected) return;
    this.#events.push({ ...event, group });
    if (event.kind === 'phase-changed') this.#events.flush();
    if (ENTRY_EVENTS.has(event.kind)) this.#poller.pollSoon();
  }

  #isSeen(ref: GroupRef, { code }: PeerError): boolean {
    const isOpen = this.#options.manager.get(ref)?.phase.kind === 'open';
    return isOpen && (this.#selected === ref || (code === 'CLOCK' && this.#selected !== null));
  }

  /** Schedules a card update. */
  onGroupsChanged(): void {
    this.#cardsDue.within(cardsMs);
  }

  onRefused(group: GroupSession): void {
    if (this.#selected === group.ref) this.#backToForm(group);
  }

  onRemoved(ref: GroupRef): void {
    if (this.#selected === ref) this.select(this.#options.manager.list()[0]?.ref ?? null);
    this.#emitAppView();
  }

  /** Opens a new group. The form stays on screen until the peer has started. */
  async #enter(
    opening: OpenParams,
    ref = this.#options.store.newRef(),
  ): Promise<Result<null, FormError>> {
    const before = this.#selected;
    const { port } = opening.identity;
    // If the app proposed the port and it is in use by now, another one is chosen silently.
    const isAnyPort = port === this.#start.proposed.port && port !== this.#options.prefill.port;
    const entered = await this.#options.manager.enter(ref, opening, isAnyPort);
    if (!entered.ok) return entered;
    // A group that answers at once opens before it is listed, so `onGroupEvent` could not send its early messages.
    this.composer.flushEarly(ref);
    this.#prefill = {};
    this.#start = { ...this.#start, invite: '', error: null };
    // If the user has selected another group meanwhile, it stays selected.
    if (this.#selected === before) this.select(ref);
    return entered;
  }

  /**
   * Selects the group of an invite; false if the user is not a member. If no member is connected, reopens the group
   * with the invite's seeds.
   */
  async #showGroupOf(invite: string): Promise<boolean> {
    const group = this.#options.manager.findByInvite(invite);
    if (group === null) return false;
    this.select(group.ref);
    if (!group.hasConnectedPeer) await group.opener.reopen({ seeds: inviteSeeds(invite) });
    return true;
  }

  /** Cancels older joins to the same group: two joins would make the user two members. */
  #endJoins(link: string | null): void {
    const { manager } = this.#options;
    for (const { ref } of this.#joinsTo(link)) {
      const group = manager.get(ref);
      if (group !== null) void manager.drop(group);
    }
  }

  /** The unfinished joins to the group of this link. */
  #joinsTo(link: string | null): readonly StoredJoin[] {
    const id = inviteGroupId(link);
    if (id === null) return [];
    return this.#options.store.joins().filter(({ invite }) => inviteGroupId(invite) === id);
  }

  /** Returns to the form after a failed join, with the error at its field. */
  #backToForm(group: GroupSession): void {
    const { refusal } = group.opener;
    if (refusal !== null) this.showForm(refusal.prefill, refusal.error);
    void this.#options.manager.drop(group);
  }

  /** Refreshes the start screen's defaults. A proposed port is replaced silently if it is in use later. */
  async propose(): Promise<NewIdentity> {
    const { accountName, store } = this.#options;
    const proposed = await proposeIdentity(store.groups(), this.#prefill, accountName);
    this.#start = { ...this.#start, proposed };
    this.onGroupsChanged();
    return proposed;
  }

  /** Polls the selected group's status while the window is visible. */
  #watch(): void {
    if (this.#isVisible && this.#selected !== null) this.#poller.start();
    else this.#poller.stop();
  }

  #pollStatus(): void {
    const { manager } = this.#options;
    if (manager.hasEnded) this.#poller.stop();
    else if (this.#selected !== null) manager.get(this.#selected)?.pollStatus();
  }

  /** Updates the cards when the next timed mute ends. Notifications don't depend on this: they read the clock. */
  #awaitMuteEnd({ groups }: AppView): void {
    const end = Math.min(...groups.map(({ mutedUntil = Infinity }) => mutedUntil));
    if (end !== Infinity) this.#cardsDue.within(Math.min(end - Date.now(), alarmMaxMs));
  }

  #emitAppView(): void {
    this.#cardsDue.clear();
    if (this.#options.manager.hasEnded) return;
    const payload = this.view();
    this.#awaitMuteEnd(payload);
    const text = JSON.stringify(payload);
    if (text === this.#lastSent) return;
    this.#lastSent = text;
    this.#events.push({ kind: 'app-changed', payload });
    this.#events.flush();
  }
}
