/**
 * The user's state across groups: their devices (multi-device sync), direct chats, people and recovery file. Each is a service
 * built on user/. This class loads the services lazily, and triggers their reconciliation.
 */
import type { AppView, GroupEvent, GroupRef } from '../../shared/ipc/contract.ts';
import { type ResponseTo, type Args, RECOVERY_REQUESTS } from '../../shared/ipc/requests.ts';
import type { Debt } from '../../shared/status/debt.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import { lazy } from '../../shared/util/lazy.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import { sleep, wallNow } from '../util/clock.ts';
import { waitAtMost } from '../util/wait-at-most.ts';
import type { ClubMover, ClubMoverDeps } from './club-mover.ts';
import type { DeviceServiceDeps } from './devices/device-service-deps.ts';
import { LazyDeviceService } from './devices/lazy-device-service.ts';
import type { DirectServiceDeps } from './direct/direct-service.ts';
import { LazyDirectService } from './direct/lazy-direct-service.ts';
import { forwardFile } from './forward-file.ts';
import type { GroupListener } from './group-manager.ts';
import { LazyPeopleService } from './people/lazy-people-service.ts';
import type { PeopleServiceDeps } from './people/people-context.ts';
import type { RecoveryService } from './recovery/recovery-service.ts';
import type { GroupSession } from './session/group-session.ts';
import type { GroupSettings } from './settings/settings-schema.ts';
import { forward, type LazyHandlers, LazyService } from './user/lazy-service.ts';
import type { DraftListener } from './draft-manager/draft-manager.ts';
import { OpenWindows } from './user/windows.ts';
import { relayUrlsOf } from '../../shared/mailbox/availability.ts';
import { isClubServerLost } from '../../shared/mailbox/server-member.ts';

/** Delay from the first open group to loading a service, so that the first screen renders first; milliseconds. */
const SERVICE_LOAD_DELAY_MS = 1_000;
/** Timeout for sending notes before leaving a group. */
const LEAVE_NOTES_TIMEOUT_MS = 5_000;

export type UserServicesDeps = Omit<DeviceServiceDeps, 'onJoining' | 'servePage'> &
  ClubMoverDeps &
  Pick<PeopleServiceDeps, 'notifier'> &
  Pick<DirectServiceDeps, 'capabilities' | 'drafts' | 'notifier' | 'pages'>;

export class UserServices implements GroupListener, DraftListener {
  readonly windows = new OpenWindows();
  readonly devices: LazyDeviceService;
  readonly direct: LazyDirectService['requests'];
  readonly people: LazyPeopleService;
  readonly recovery: LazyHandlers<typeof RECOVERY_REQUESTS>;
  readonly #logger: UserServicesDeps['logger'];
  readonly #manager: UserServicesDeps['manager'];
  readonly #pages: UserServicesDeps['pages'];
  readonly #direct: LazyDirectService;
  readonly #recovery: LazyService<RecoveryService>;
  readonly #clubMover: LazyService<ClubMover>;
  readonly #afterFirstScreen = lazy(() => sleep(SERVICE_LOAD_DELAY_MS));
  /** For each peer, the part of its last status that the services depend on. */
  readonly #summaries = new WeakMap<Peer, string>();

  readonly #unfinishedLeaves: Map<GroupRef, GroupSettings['leaving']>;

  constructor(deps: UserServicesDeps) {
    const { logger, manager, pages, settingsStore } = deps;
    this.#unfinishedLeaves = new Map(
      settingsStore.groups().map(({ leaving, ref }) => [ref, leaving]),
    );
    const devices = new LazyDeviceService({
      ...deps,
      ...(pages && { servePage: (ref) => pages.serve(ref) }),
      onJoining: (ref) => this.windows.reportAutomaticJoin(ref),
    });
    this.#logger = logger;
    this.#manager = manager;
    this.#pages = pages;
    this.#direct = new LazyDirectService({
      ...deps,
      devices,
      windows: this.windows,
      afterFirstScreen: this.#afterFirstScreen,
    });
    this.people = new LazyPeopleService({
      ...deps,
      devices,
      direct: this.#direct,
      windows: this.windows,
      startedAt: wallNow(),
      afterFirstScreen: this.#afterFirstScreen,
    });
    this.#recovery = new LazyService(async () => {
      const { RecoveryService } = await import('./recovery/recovery-service.ts');
      return new RecoveryService({ manager, settingsStore, devices, logger });
    });
    this.#clubMover = new LazyService(
      async () => new (await import('./club-mover.ts')).ClubMover(deps),
    );
    if (settingsStore.groups().some(({ clubMove }) => clubMove?.stage === 'running'))
      void this.#clubMover.tryLoad(logger);
    this.devices = devices;
    this.direct = this.#direct.requests;
    this.recovery = forward(RECOVERY_REQUESTS, this.#recovery);
  }

  /** See `AppView.owed`. */
  get owed(): Debt | null {
    const isBusy = [this.#direct.loaded, this.people.loaded].some((service) => service?.isBusy);
    return isBusy ? 'actions' : this.#manager.debt;
  }

  view(): Pick<AppView, 'devices' | 'direct' | 'owed' | 'people' | 'recovery' | 'servedGroups'> {
    const direct = this.#direct.view();
    const people = this.people.view();
    const recovery = this.#recovery.loaded?.view;
    const refs = this.#manager.list().map(({ ref }) => ref);
    const servedGroups = refs.filter((ref) => this.#pages?.isServing(ref) === true);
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

  /**
   * Leaves a group permanently. The departure record reaches only online members, so notes inform the user's other devices
   * and a direct chat's partner.
   */
  async leaveGroup({ group }: Args<'leaveGroup'>): Promise<null> {
    const session = this.#manager.get(group);
    if (session === null) return null;
    await this.#manager.markLeaving(session);
    const toDevices = this.devices.loaded?.announceLeaving(session.ref);
    const toPartner = this.#direct.announceLeaving(session);
    await waitAtMost(Promise.all([toDevices, toPartner]), LEAVE_NOTES_TIMEOUT_MS);
    if (this.#manager.get(session.ref) === session) await this.#manager.leavePermanently(session);
    return null;
  }

  forwardFile(args: Args<'forwardFile'>): Promise<ResponseTo<'forwardFile'>> {
    return forwardFile(this.#manager, args);
  }

  async moveClub(args: Args<'moveClub'>): Promise<ResponseTo<'moveClub'>> {
    return (await this.#clubMover.load()).moveClub(args);
  }

  onEarlyMessagesChanged(): void {
    this.#direct.loaded?.reconcile();
  }

  onGroupEvent(ref: GroupRef, event: GroupEvent): void {
    this.#direct.onGroupEvent(ref, event);
    if (event.kind !== 'status-changed') return;
    const peer = this.#manager.get(ref)?.peerHandle?.newestInstance;
    if (peer === undefined) return;
    const before = this.#summaries.get(peer);
    const summary = summaryOf(event.payload);
    if (summary === before) return;
    this.#summaries.set(peer, summary);
    if (before === undefined) void this.#finishLeaving(ref);
    void this.#reconcileRecovery();
    void this.#direct.onMembersChanged(peer, event.payload, before === undefined);
    void this.people.onMembersChanged(peer, before === undefined);
  }

  /** Goes on with a departure that the app's end has interrupted. */
  async #finishLeaving(ref: GroupRef): Promise<void> {
    const mode = this.#unfinishedLeaves.get(ref);
    const session = this.#manager.get(ref);
    if (mode === undefined || session === null) return;
    this.#unfinishedLeaves.delete(ref);
    // The notes go through the other groups too.
    await Promise.all(this.#manager.list().map(({ opener }) => opener.whenStarted()));
    if (mode === 'depart') await this.#manager.leavePermanently(session, mode);
    else await this.leaveGroup({ group: ref });
  }

  async #reconcileRecovery(): Promise<void> {
    if (this.#recovery.loaded === null) await this.#afterFirstScreen();
    if (!this.#manager.isShutDown) (await this.#recovery.tryLoad(this.#logger))?.reconcile();
  }

  /** The services are level-triggered: one that waits for something, such as a catch-up, checks again after every change. */
  onStateChanged(): void {
    this.devices.scheduleReconcile();
    this.people.onStateChanged();
    for (const { loaded } of [this.#direct, this.#recovery])
      if (loaded?.needsReconcile) loaded.reconcile();
  }

  /** Removes the card of a group that has refused a device link. */
  onOpenFailed(session: GroupSession): void {
    const failure = session.opener.failure;
    const link = failure?.deviceLink ?? null;
    if (failure === null || link === null) return;
    void this.#manager.removeAndStop(session);
    this.devices.loaded?.linking.onOpenFailed(link, failure.error);
    void this.#recovery.tryLoad(this.#logger).then((recovery) => recovery?.onOpenFailed(link));
  }

  onRemoved(ref: GroupRef): void {
    this.devices.loaded?.forget(ref);
    for (const { loaded } of [this.#direct, this.people, this.#recovery]) loaded?.reconcile();
  }

  beforeShutdown(): Promise<void> | undefined {
    return this.devices.loaded?.close();
  }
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
