/**
 * The part of the user's layer that is always loaded: the list of jobs, and leaving groups. It loads the services (services.ts), passes
 * requests to them, and triggers their reconciliation.
 */
import type { AppView, GroupEvent, GroupRef } from '../../shared/ipc/contract.ts';
import {
  type Args,
  DIRECT_REQUESTS,
  PEOPLE_REQUESTS,
  RECOVERY_REQUESTS,
  type ResponseTo,
} from '../../shared/ipc/requests.ts';
import { relayUrlsOf } from '../../shared/mailbox/availability.ts';
import { isClubServerLost } from '../../shared/mailbox/server-member.ts';
import type { MessageId, PeerError, PersonKey } from '../../shared/model.ts';
import { type Debt, weightiestOf } from '../../shared/status/debt.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import type { TapId } from '../../shared/taps.ts';
import { lazy } from '../../shared/util/lazy.ts';
import { ok, type Result } from '../../shared/util/result.ts';
import type { DraftListener } from '../groups/draft-manager/draft-manager.ts';
import type { GroupListener } from '../groups/group-manager.ts';
import { runCommand } from '../groups/peer-handle/run-command.ts';
import type { GroupSession } from '../groups/session/group-session.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import { sleep, wallNow } from '../util/clock.ts';
import type { CallServerFinderDeps } from './call-servers.ts';
import type { CallServiceDeps } from './calls/call-service.ts';
import { LazyCallService } from './calls/lazy-call-service.ts';
import { isInUse } from '../groups/store/losses.ts';
import { forward, type LazyHandlers, LazyService } from './common/lazy-service.ts';
import { OpenWindows } from './common/windows.ts';
import type { DeviceServiceDeps } from './devices/device-service-deps.ts';
import { LazyDeviceService } from './devices/lazy-device-service.ts';
import { holdChats } from './direct/held-chats.ts';
import { forwardFile } from './forward-file.ts';
import { mayLackRecordsFor, workerTable } from './job-workers.ts';
import { JobList } from './jobs/job-list.ts';
import { Leaving } from './leaving.ts';
import { PROFILE_TABLE } from './people/profile-table.ts';
import type { Services, ServicesDeps } from './services.ts';

/** Delay from the first open group to loading the services, so that the first screen renders first; milliseconds. */
const LOAD_DELAY_MS = 1_000;

export type UserServicesDeps = Omit<
  CallServiceDeps & CallServerFinderDeps & DeviceServiceDeps & ServicesDeps,
  'devices' | 'jobs' | 'leaving' | 'recoveryBoxesOf' | 'startedAt' | 'windows'
>;

export class UserServices implements GroupListener, DraftListener {
  readonly windows = new OpenWindows();
  readonly leaving: Leaving;
  readonly calls: LazyCallService;
  readonly devices: LazyDeviceService;
  readonly direct: LazyHandlers<typeof DIRECT_REQUESTS>;
  readonly people: LazyHandlers<typeof PEOPLE_REQUESTS>;
  readonly recovery: LazyHandlers<typeof RECOVERY_REQUESTS>;
  readonly #deps: UserServicesDeps;
  readonly #jobs: JobList;
  readonly #services: LazyService<Services>;
  readonly #afterFirstScreen = lazy(() => sleep(LOAD_DELAY_MS));
  readonly #callServers = lazy(
    async () => new (await import('./call-servers.ts')).CallServerFinder(this.#deps),
  );
  /** For each peer, the part of its last status that the services depend on. */
  readonly #summaries = new WeakMap<Peer, string>();
  #blockedCount = 0;

  constructor(deps: UserServicesDeps) {
    const { logger, manager, settingsStore } = deps;
    this.#deps = deps;
    const jobs = (this.#jobs = new JobList({
      ...deps,
      workers: workerTable({
        manager,
        services: () => this.#services.load(),
        calls: () => this.calls.load(),
        leaving: () => Promise.resolve(this.leaving),
      }),
      mayLackRecords: (job) => mayLackRecordsFor(manager, job),
      onChange: () => manager.notifyChanged(),
    }));
    this.calls = new LazyCallService({ ...deps, jobs });
    const announce = (session: GroupSession): Promise<unknown> => this.#announceLeaving(session);
    this.leaving = new Leaving({ ...deps, announce, jobs });
    const recoveryBoxesOf = (ref: GroupRef): readonly string[] =>
      this.#services.loaded?.recovery.boxesOf(ref) ?? [];
    const shared = { ...deps, jobs, leaving: this.leaving, recoveryBoxesOf, windows: this.windows };
    this.devices = new LazyDeviceService(
      shared,
      async () => new (await import('./services.ts')).DeviceService(shared),
    );
    const all = { ...shared, devices: this.devices, startedAt: wallNow() };
    this.#services = new LazyService(
      logger,
      async () => new (await import('./services.ts')).Services(all),
    );
    this.direct = forward(DIRECT_REQUESTS, async () => (await this.#services.load()).direct);
    this.people = forward(PEOPLE_REQUESTS, async () => (await this.#services.load()).people);
    this.recovery = forward(RECOVERY_REQUESTS, async () => (await this.#services.load()).recovery);
    if (holdChats(deps)) void this.#services.tryLoad();
    // A restore may have no open group, whose status would load the services.
    if (settingsStore.joins().some(({ isDevice }) => isDevice)) void this.#reconcile();
  }

  /** See `AppView.owed`. */
  get owed(): Debt | null {
    const { direct, people } = this.#services.loaded ?? {};
    const isBusy = [direct, people].some((service) => service?.reconciler.isBusy);
    return isBusy ? 'actions' : weightiestOf([this.#deps.manager.debt, this.leaving.debt]);
  }

  view(): Pick<
    AppView,
    | 'calls'
    | 'devices'
    | 'direct'
    | 'failedJobs'
    | 'leaving'
    | 'owed'
    | 'people'
    | 'recovery'
    | 'servedGroups'
  > {
    const { loaded } = this.#services;
    const direct = unlessEmpty(loaded?.direct.view);
    const people = unlessEmpty(loaded?.people.view);
    const recovery = loaded?.recovery.view;
    const refs = this.#deps.manager.list().map(({ ref }) => ref);
    const servedGroups = refs.filter((ref) => this.#deps.pages?.isServing(ref) === true);
    const { owed } = this;
    const calls = this.calls.view;
    const leaving = this.leaving.waiting;
    const failedJobs = this.#jobs.failures.texts;
    return {
      devices: this.devices.view(),
      ...(owed && { owed }),
      ...(calls && { calls }),
      ...(leaving.length > 0 && { leaving }),
      ...(failedJobs.length > 0 && { failedJobs }),
      ...(direct && { direct }),
      ...(people && { people }),
      ...(recovery && { recovery }),
      ...(servedGroups.length > 0 && { servedGroups }),
    };
  }

  /** Undefined if the user has set none, and no two groups could differ. */
  async profileName(): Promise<string | undefined> {
    const { settingsStore } = this.#deps;
    if (settingsStore.groups().length < 2 && !isInUse(settingsStore.store, PROFILE_TABLE))
      return undefined;
    return (await this.#services.tryLoad())?.people.ownName;
  }

  /** It bears being repeated: a membership that is being left has one job, and a new membership has a new ref. */
  async leaveGroup({
    group,
    successor,
    tap,
    wasOpen,
  }: Args<'leaveGroup'>): Promise<ResponseTo<'leaveGroup'>> {
    const session = this.#deps.manager.get(group);
    if (session === null || this.leaving.has(group)) return ok(null);
    if (successor !== undefined) {
      const appointed = await appoint(session, successor, tap);
      if (!appointed.ok) return appointed;
    }
    // The dialog says what a group loses that can't be opened.
    const needsProof = wasOpen === true || session.phase.kind === 'open';
    const terms = needsProof ? ({ stage: 'announcing' } as const) : { isProofWaived: true };
    return this.leaving.leaveByTap(session, terms);
  }

  async giveUpLeftGroup({ ref }: Args<'giveUpLeftGroup'>): Promise<null> {
    await this.leaving.giveUp(ref);
    return null;
  }

  dismissFailedJobs(): null {
    this.#jobs.failures.dismiss();
    this.#deps.manager.notifyChanged();
    return null;
  }

  /** A departure reaches only the members that read the group's log, so notes inform the user's other devices and a chat's partner. */
  async #announceLeaving(session: GroupSession): Promise<unknown> {
    const services = session.directChat.isDirect ? await this.#services.load() : null;
    return Promise.all([
      this.devices.announceLeaving(session.ref),
      services?.direct.announceLeaving(session),
    ]);
  }

  forwardFile(args: Args<'forwardFile'>): Promise<ResponseTo<'forwardFile'>> {
    return forwardFile(this.#deps.manager, args);
  }

  async getCallServers({ group }: Args<'getCallServers'>): Promise<ResponseTo<'getCallServers'>> {
    return (await this.#callServers()).find(group);
  }

  async moveClub(args: Args<'moveClub'>): Promise<ResponseTo<'moveClub'>> {
    return (await this.#services.load()).clubMover.moveClub(args);
  }

  onEarlyMessagesChanged(): void {
    this.#services.loaded?.direct.reconciler.reconcile();
  }

  onGroupEvent(ref: GroupRef, event: GroupEvent): void {
    this.#services.loaded?.direct.onGroupEvent(ref, event);
    if (event.kind !== 'status-changed') return;
    const session = this.#deps.manager.get(ref);
    const peer = session?.peerHandle?.newestInstance;
    if (session === null || peer === undefined) return;
    this.calls.listen(session);
    const summary = summaryOf(event.payload);
    if (summary === this.#summaries.get(peer)) return;
    this.#summaries.set(peer, summary);
    void this.#reconcile();
  }

  async #reconcile(): Promise<void> {
    const { manager, settingsStore } = this.#deps;
    // Load without delay while a chat is being joined: its screen shows the inviter's first texts, which the service holds.
    const isJoiningChat = ({ ref }: { ref: GroupRef }): boolean =>
      manager.get(ref)?.directChat.isDirect === true;
    if (this.#services.loaded === null && !settingsStore.joins().some(isJoiningChat))
      await this.#afterFirstScreen();
    if (!manager.isShutDown) (await this.#services.tryLoad())?.reconcile();
    // After the reconciliations, which read the notes: one may withdraw an invitation that a job would accept.
    this.#jobs.wake('all');
  }

  /** The services are level-triggered: one that waits for something, such as a catch-up, checks again after every change. */
  onStateChanged(only?: GroupSession): void {
    this.calls.onStateChanged();
    this.devices.scheduleReconcile(only);
    this.#jobs.wake('eager');
    if (this.#services.loaded === null) return;
    const { direct, people, recovery } = this.#services.loaded;
    const blockedCount = direct.view.blocked.length;
    if (blockedCount !== this.#blockedCount) people.reconciler.reconcile();
    this.#blockedCount = blockedCount;
    for (const service of [direct, recovery])
      if (service.needsReconcile) service.reconciler.reconcile();
  }

  /** Removes the card of a group that has refused a device link. */
  onOpenFailed(session: GroupSession): void {
    const failure = session.opener.failure;
    const link = failure?.deviceLink ?? null;
    if (failure === null || link === null) return;
    void this.#deps.manager.removeAndStop(session);
    this.devices.loaded?.linking.onOpenFailed(link, failure.error);
    void this.#services.tryLoad().then((services) => services?.recovery.onOpenFailed(link));
  }

  onRemoved(ref: GroupRef): void {
    this.devices.loaded?.forget(ref);
    this.calls.onStateChanged();
    if (this.#services.loaded === null) return;
    this.#services.loaded.reconcile();
    this.#jobs.wake('all');
  }

  beforeShutdown(): Promise<void> | undefined {
    this.#jobs.close();
    this.leaving.close();
    const closing = [this.calls.close() ?? [], this.devices.loaded?.close() ?? []].flat();
    return closing.length === 0 ? undefined : Promise.all(closing).then(() => undefined);
  }
}

async function appoint(
  session: GroupSession,
  who: PersonKey,
  tap?: TapId,
): Promise<Result<MessageId, PeerError>> {
  return session.opener.betweenRestarts(() =>
    runCommand(session.openGroup?.peerHandle ?? null, ({ membership, outbox }) =>
      outbox.once(tap, () => membership.setAdmin({ who, isAdmin: true, tap })),
    ),
  );
}

/** Null unless one of the view's lists has something to show. */
function unlessEmpty<View extends object>(view: View | undefined): View | null {
  return view && Object.values(view).some(({ length }: []) => length > 0) ? view : null;
}

const SUMMARY_FIELDS = [
  'key',
  'name',
  'label',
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
  const reach = [
    status.reach?.at,
    status.staysOut,
    status.awaitsConsent,
    status.natTraversal === 'off',
  ];
  return JSON.stringify([
    status.groupName,
    direct,
    mailbox?.state,
    relays,
    reach,
    progress === null,
    people,
    status.closed,
  ]);
}
