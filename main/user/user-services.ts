/**
 * The user's state across groups: their devices (multi-device sync), direct chats, people and recovery file. Each is a service
 * built on user/. This class loads the services lazily, and triggers their reconciliation.
 */
import type { AppView, GroupEvent, GroupRef } from '../../shared/ipc/contract.ts';
import {
  type Args,
  DIRECT_REQUESTS,
  PEOPLE_REQUESTS,
  RECOVERY_REQUESTS,
  type ResponseTo,
} from '../../shared/ipc/requests.ts';
import type { Debt } from '../../shared/status/debt.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import { lazy } from '../../shared/util/lazy.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import { sleep, wallNow } from '../util/clock.ts';
import { waitAtMost } from '../util/wait-at-most.ts';
import type { ClubMover, ClubMoverDeps } from './club-mover.ts';
import type { DeviceServiceDeps } from './devices/device-service-deps.ts';
import { LazyDeviceService } from './devices/lazy-device-service.ts';
import { DIRECT_FILE } from './direct/direct-file.ts';
import type { DirectService, DirectServiceDeps } from './direct/direct-service.ts';
import { forwardFile } from './forward-file.ts';
import type { GroupListener } from '../groups/group-manager.ts';
import { PEOPLE_FILE, PROFILE_FILE } from './people/people-files.ts';
import type { PeopleService } from './people/people-service.ts';
import type { RecoveryService } from './recovery/recovery-service.ts';
import type { GroupSession } from '../groups/session/group-session.ts';
import type { GroupSettings } from '../groups/settings/settings-schema.ts';
import { documentExists } from './common/document-exists.ts';
import { forward, type LazyHandlers, LazyService } from './common/lazy-service.ts';
import type { DraftListener } from '../groups/draft-manager/draft-manager.ts';
import { OpenWindows } from './common/windows.ts';
import { relayUrlsOf } from '../../shared/mailbox/availability.ts';
import { isClubServerLost } from '../../shared/mailbox/server-member.ts';

/** Delay from the first open group to loading a service, so that the first screen renders first; milliseconds. */
const SERVICE_LOAD_DELAY_MS = 1_000;
/** Timeout for sending notes before leaving a group. */
const LEAVE_NOTES_TIMEOUT_MS = 5_000;

export type UserServicesDeps = Omit<DeviceServiceDeps, 'windows'> &
  ClubMoverDeps &
  Pick<DirectServiceDeps, 'capabilities' | 'drafts' | 'notifier'>;

export class UserServices implements GroupListener, DraftListener {
  readonly windows = new OpenWindows();
  readonly devices: LazyDeviceService;
  readonly direct: LazyHandlers<typeof DIRECT_REQUESTS>;
  readonly people: LazyHandlers<typeof PEOPLE_REQUESTS>;
  readonly recovery: LazyHandlers<typeof RECOVERY_REQUESTS>;
  readonly #deps: UserServicesDeps;
  readonly #direct: LazyService<DirectService>;
  readonly #people: LazyService<PeopleService>;
  readonly #recovery: LazyService<RecoveryService>;
  readonly #clubMover: LazyService<ClubMover>;
  readonly #afterFirstScreen = lazy(() => sleep(SERVICE_LOAD_DELAY_MS));
  /** For each peer, the part of its last status that the services depend on. */
  readonly #summaries = new WeakMap<Peer, string>();

  readonly #unfinishedLeaves: Map<GroupRef, GroupSettings['leaving']>;
  #blockedCount = 0;

  constructor(deps: UserServicesDeps) {
    const { logger, settingsStore } = deps;
    this.#deps = deps;
    this.#unfinishedLeaves = new Map(
      settingsStore.groups().map(({ leaving, ref }) => [ref, leaving]),
    );
    this.devices = new LazyDeviceService({ ...deps, windows: this.windows });
    const shared = { ...deps, devices: this.devices, windows: this.windows, startedAt: wallNow() };
    this.#direct = new LazyService(logger, async () => {
      const { DirectService } = await import('./direct/direct-service.ts');
      return new DirectService(shared);
    });
    this.#people = new LazyService(logger, async () => {
      const { PeopleService } = await import('./people/people-service.ts');
      return new PeopleService({ ...shared, direct: this.#direct });
    });
    this.#recovery = new LazyService(logger, async () => {
      const { RecoveryService } = await import('./recovery/recovery-service.ts');
      return new RecoveryService(shared);
    });
    this.#clubMover = new LazyService(logger, async () => {
      const { ClubMover } = await import('./club-mover.ts');
      return new ClubMover(deps);
    });
    if (settingsStore.groups().some(({ clubMove }) => clubMove?.stage === 'running'))
      void this.#clubMover.tryLoad();
    this.direct = forward(DIRECT_REQUESTS, this.#direct);
    this.people = forward(PEOPLE_REQUESTS, this.#people);
    this.recovery = forward(RECOVERY_REQUESTS, this.#recovery);
  }

  /** See `AppView.owed`. */
  get owed(): Debt | null {
    const isBusy = [this.#direct, this.#people].some(({ loaded }) => loaded?.reconciler.isBusy);
    return isBusy ? 'actions' : this.#deps.manager.debt;
  }

  view(): Pick<AppView, 'devices' | 'direct' | 'owed' | 'people' | 'recovery' | 'servedGroups'> {
    const direct = unlessEmpty(this.#direct.loaded?.view);
    const people = unlessEmpty(this.#people.loaded?.view);
    const recovery = this.#recovery.loaded?.view;
    const refs = this.#deps.manager.list().map(({ ref }) => ref);
    const servedGroups = refs.filter((ref) => this.#deps.pages?.isServing(ref) === true);
    const { owed } = this;
    return {
      devices: this.devices.view(),
      ...(owed && { owed }),
      ...(direct && { direct }),
      ...(people && { people }),
      ...(recovery && { recovery }),
      ...(servedGroups.length > 0 && { servedGroups }),
    };
  }

  /** Undefined if the user has set none, and no two groups could differ. */
  async profileName(): Promise<string | undefined> {
    const { settingsStore } = this.#deps;
    if (settingsStore.groups().length < 2 && !documentExists(settingsStore, PROFILE_FILE))
      return undefined;
    return (await this.#people.tryLoad())?.ownName;
  }

  /**
   * Leaves a group permanently. The departure record reaches only online members, so notes inform the user's other devices
   * and a direct chat's partner.
   */
  async leaveGroup({ group }: Args<'leaveGroup'>): Promise<null> {
    const { manager } = this.#deps;
    const session = manager.get(group);
    if (session === null) return null;
    await manager.markLeaving(session);
    const toDevices = this.devices.loaded?.announceLeaving(session.ref);
    const toPartner =
      session.directChat.isDirect &&
      this.#direct.tryLoad().then((direct) => direct?.announceLeaving(session));
    await waitAtMost(Promise.all([toDevices, toPartner]), LEAVE_NOTES_TIMEOUT_MS);
    if (manager.get(session.ref) === session) await manager.leavePermanently(session);
    return null;
  }

  forwardFile(args: Args<'forwardFile'>): Promise<ResponseTo<'forwardFile'>> {
    return forwardFile(this.#deps.manager, args);
  }

  async moveClub(args: Args<'moveClub'>): Promise<ResponseTo<'moveClub'>> {
    return (await this.#clubMover.load()).moveClub(args);
  }

  onEarlyMessagesChanged(): void {
    this.#direct.loaded?.reconciler.reconcile();
  }

  onGroupEvent(ref: GroupRef, event: GroupEvent): void {
    this.#direct.loaded?.onGroupEvent(ref, event);
    if (event.kind !== 'status-changed') return;
    const peer = this.#deps.manager.get(ref)?.peerHandle?.newestInstance;
    if (peer === undefined) return;
    const before = this.#summaries.get(peer);
    const summary = summaryOf(event.payload);
    if (summary === before) return;
    this.#summaries.set(peer, summary);
    if (before === undefined) void this.#finishLeaving(ref);
    void this.#reconcileRecovery();
    void this.#reconcileDirect(peer, event.payload, before === undefined);
    void this.#reconcilePeople(peer, before === undefined);
  }

  /** Goes on with a departure that the app's end has interrupted. */
  async #finishLeaving(ref: GroupRef): Promise<void> {
    const mode = this.#unfinishedLeaves.get(ref);
    const session = this.#deps.manager.get(ref);
    if (mode === undefined || session === null) return;
    this.#unfinishedLeaves.delete(ref);
    // The notes go through the other groups too.
    await Promise.all(this.#deps.manager.list().map(({ opener }) => opener.whenStarted()));
    if (mode === 'depart') await this.#deps.manager.leavePermanently(session, mode);
    else await this.leaveGroup({ group: ref });
  }

  async #reconcileRecovery(): Promise<void> {
    if (this.#recovery.loaded === null) await this.#afterFirstScreen();
    if (!this.#deps.manager.isShutDown) (await this.#recovery.tryLoad())?.reconciler.reconcile();
  }

  /** Loads the service only once the user has a direct chat or a note has arrived. `isFirst`: this is the peer's first status. */
  async #reconcileDirect(peer: Peer, status: PeerStatus, isFirst: boolean): Promise<void> {
    const { manager, settingsStore } = this.#deps;
    const { isMissing, loaded } = this.#direct;
    const isNeeded = loaded !== null || isMissing || status.direct !== undefined;
    if (!isNeeded && !isFirst) return;
    // Load without delay while a chat is being joined: its screen shows the inviter's first texts, which the service holds.
    const isJoining = settingsStore
      .joins()
      .some(({ ref }) => manager.get(ref)?.directChat.isDirect);
    if (loaded === null && !isJoining) await this.#afterFirstScreen();
    if (!isNeeded && !manager.isShutDown && !documentExists(settingsStore, DIRECT_FILE))
      await peer.notes.whenAnyStored();
    if (!manager.isShutDown) (await this.#direct.tryLoad())?.reconciler.reconcile();
  }

  /** Loads the service only once the user has a second group or a note has arrived. */
  async #reconcilePeople(peer: Peer, isFirst: boolean): Promise<void> {
    const { manager, settingsStore } = this.#deps;
    if (this.#people.loaded === null && !this.#people.isMissing) {
      if (!isFirst) return;
      await this.#afterFirstScreen();
      const isNeeded =
        settingsStore.groups().length > 1 ||
        [PEOPLE_FILE, PROFILE_FILE].some((name) => documentExists(settingsStore, name));
      if (!isNeeded && !manager.isShutDown) await peer.notes.whenAnyStored();
    }
    if (!manager.isShutDown) (await this.#people.tryLoad())?.reconciler.reconcile();
  }

  /** The services are level-triggered: one that waits for something, such as a catch-up, checks again after every change. */
  onStateChanged(): void {
    this.devices.scheduleReconcile();
    const blockedCount = this.#direct.loaded?.view.blocked.length ?? 0;
    if (blockedCount !== this.#blockedCount) this.#people.loaded?.reconciler.reconcile();
    this.#blockedCount = blockedCount;
    for (const { loaded } of [this.#direct, this.#recovery])
      if (loaded?.needsReconcile) loaded.reconciler.reconcile();
  }

  /** Removes the card of a group that has refused a device link. */
  onOpenFailed(session: GroupSession): void {
    const failure = session.opener.failure;
    const link = failure?.deviceLink ?? null;
    if (failure === null || link === null) return;
    void this.#deps.manager.removeAndStop(session);
    this.devices.loaded?.linking.onOpenFailed(link, failure.error);
    void this.#recovery.tryLoad().then((recovery) => recovery?.onOpenFailed(link));
  }

  onRemoved(ref: GroupRef): void {
    this.devices.loaded?.forget(ref);
    for (const { loaded } of [this.#direct, this.#people, this.#recovery])
      loaded?.reconciler.reconcile();
  }

  beforeShutdown(): Promise<void> | undefined {
    return this.devices.loaded?.close();
  }
}

/** Null unless one of the view's lists has something to show. */
function unlessEmpty<View extends object>(view: View | undefined): View | null {
  return view && Object.values(view).some(({ length }: []) => length > 0) ? view : null;
}

const SUMMARY_FIELDS = [
  'key',
  'name',
  'person',
  'picture',
  'colour',
  'features',
  'deviceId',
  'admin',
  'departed',
  'excluded',
  'replacedBy',
  'claimsToBe',
] as const;

function summaryOf(status: PeerStatus): string {
  const { direct, mailbox, members, progress } = status;
  const people = members.map((member) => SUMMARY_FIELDS.map((field) => member[field]));
  const relays = [relayUrlsOf(status), isClubServerLost(status), mailbox?.fileServers];
  const reach = [status.reach?.at, status.staysOut, status.natTraversal === 'off'];
  return JSON.stringify([direct, mailbox?.state, relays, reach, progress === null, people]);
}
