/** Wires up the multi-device components, answers the window's requests, and builds their view. lazy-device-service.ts loads this module lazily. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type {
  InstallationId,
  DevicesView,
  LeftOutGroup,
  PairingMedium,
} from '../../../shared/ipc/devices.ts';
import type { ResponseTo, Args, DEVICE_REQUESTS, Handlers } from '../../../shared/ipc/requests.ts';
import { truncateToBytes } from '../../../shared/markup/truncate.ts';
import { NAME_BYTES_MAX } from '../../../shared/model.ts';
import { ok } from '../../../shared/util/result.ts';
import { ALL_INTERFACES } from '../../util/addresses.ts';
import { notReady } from '../../groups/error-text.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { Row } from '../../groups/synced/synced-values.ts';
import { ValueSync } from './value-sync.ts';
import { aliasesOf, listDevices } from './device-list.ts';
import { type DeviceProfile, type GroupOffer, inviteKeyOf } from './device-note.ts';
import type { DeviceServiceDeps } from './device-service-deps.ts';
import { DeviceStore, freshDeviceState } from './device-store.ts';
import { DeviceSync } from './device-sync.ts';
import { announceLeaving } from './group-offers.ts';
import { pairingMediaOf } from './pairing-media.ts';
import { Linking, createLocalDevice } from './linking.ts';
import {
  type DeviceContext,
  joinObstacleFor,
  type SyncedGroup,
  SyncedGroups,
} from './synced-groups.ts';
import { addOffers } from './offered-groups.ts';
import { Pairing } from './pairing.ts';
import { DeviceRetirer } from './device-retirer.ts';

type TargetDevice = Partial<DeviceProfile> & Pick<DeviceProfile, 'kind'>;

/** What each medium says about the device that is being linked, before that device has sent its profile. */
const DEVICE_BY_MEDIUM: Readonly<Record<PairingMedium, TargetDevice>> = {
  computer: { kind: 'computer' },
  wifi: { kind: 'phone' },
  site: { kind: 'phone', isOnSite: true },
};

export class DeviceService implements Handlers<typeof DEVICE_REQUESTS> {
  readonly linking: Linking;
  readonly sync: DeviceSync;
  readonly valueSync: ValueSync;
  readonly #deps: DeviceContext;
  readonly #deviceStore: DeviceStore;
  readonly #retirer: DeviceRetirer;
  readonly #pairing: Pairing;

  constructor(options: DeviceServiceDeps) {
    const { defaultName, host = ALL_INTERFACES } = options;
    this.#deviceStore = new DeviceStore(options, createLocalDevice(options, defaultName));
    const base = { ...options, host, deviceStore: this.#deviceStore };
    const syncedGroups = new SyncedGroups(base);
    this.valueSync = new ValueSync({ ...base, syncedGroups });
    this.#deps = { ...base, syncedGroups, valueSync: this.valueSync };
    this.#retirer = new DeviceRetirer(this.#deps);
    this.sync = new DeviceSync(this.#deps, this.#retirer);
    this.#pairing = new Pairing(this.#deps);
    this.linking = new Linking({
      ...this.#deps,
      sync: this.sync,
      pairing: this.#pairing,
      listedNames: () => this.view().list.map(({ name }) => name),
    });
    // Deletes any temporary pairing group that a crash has left on disk.
    void this.#pairing.close();
  }

  view(): Omit<DevicesView, 'media'> {
    const { manager, syncedGroups } = this.#deps;
    const state = this.#deviceStore.head;
    const includingUnshared = syncedGroups.allIncludingUnshared();
    const shared = includingUnshared.filter(({ ref }) => syncedGroups.isShared(ref));
    const { retired } = syncedGroups.trust(shared);
    const list = listDevices(state, includingUnshared, retired);
    const { initiator, responder } = this.linking.view;
    const isBeforeGrant = initiator !== null && initiator.kind !== 'linked';
    const targets = isBeforeGrant
      ? [DEVICE_BY_MEDIUM[initiator.medium]]
      : list.flatMap(({ id }) => state.devices[id] ?? []);
    return {
      list,
      initiator,
      responder,
      leftOut: this.#leftOut(shared, targets),
      withheld: state.withheld.flatMap((ref) => manager.get(ref)?.card().name ?? []),
      retiringFrom: state.isMoving
        ? this.#groupsToHandOver().map((session) => session.card().name)
        : null,
    };
  }

  isUntrusted(ref: GroupRef): boolean {
    return !this.offeredBy(ref).every(this.#deps.syncedGroups.trust().trusts);
  }

  isWithheld(ref: GroupRef): boolean {
    return !this.#deps.syncedGroups.isShared(ref);
  }

  /** See `GroupOffer.offeredBy`. */
  offeredBy(ref: GroupRef): readonly InstallationId[] {
    return this.#deviceStore.group(ref).offeredBy;
  }

  /** Joins groups as a further device of the user, in the background. Call it within a transaction or a batch, which it becomes part of. */
  joinGroups(offers: readonly GroupOffer[]): void {
    if (offers.length === 0) return;
    const offered = offers.map(({ invite }) => inviteKeyOf(invite));
    const { spent } = this.#deviceStore.head;
    // Invites that were used here before are accepted too: a recovery file can be restored twice.
    this.#deviceStore.change({ spent: spent.filter((key) => !offered.includes(key)) });
    addOffers(this.#deps, offers);
    this.#deps.settingsStore.store.afterwards(() => this.sync.scheduleReconcile(0));
  }

  /** Takes over the values that a group holds for the recovery file. */
  applyRecovered({ session }: ActiveMembership, rows: readonly Row[]): void {
    const membership = this.#deps.syncedGroups.get(session.ref);
    if (membership === null || rows.length === 0) return;
    this.valueSync.receive(rows, membership);
    this.#deps.manager.notifyChanged();
  }

  /** Gives this device a new id and device key. Call when its data folder is a copy of another device's. */
  renewId(): void {
    this.#deviceStore.change(createLocalDevice(this.#deps, this.#deps.defaultName));
    this.#deps.manager.notifyChanged();
  }

  async createPairingLink({ medium }: Args<'createPairingLink'>): Promise<null> {
    if (pairingMediaOf(this.#deps).includes(medium)) await this.linking.startPairing(medium);
    return null;
  }

  async confirmDevice({ number }: Args<'confirmDevice'>): Promise<null> {
    await this.linking.confirm(number);
    return null;
  }

  beginLinking({ link }: Args<'beginLinking'>): ResponseTo<'beginLinking'> {
    return this.linking.open(link);
  }

  async acceptLinking({ name }: Args<'acceptLinking'>): Promise<null> {
    await this.linking.accept(this.#nameFrom(name));
    return null;
  }

  async endLinking(): Promise<null> {
    await this.linking.end();
    return null;
  }

  async shareGroups(): Promise<ResponseTo<'shareGroups'>> {
    const saved = await this.#deps.settingsStore.store.transactDurably(() => {
      this.#deviceStore.change({ withheld: [] });
    });
    if (!saved.ok) return saved;
    void this.linking.end();
    // The answer waits until a reconciliation has written what is due now.
    this.sync.reconciler.reconcile();
    await this.sync.reconciler.command(() => null);
    return ok(null);
  }

  renameDevice({ name }: Args<'renameDevice'>): null {
    const { self } = this.#deviceStore.head;
    this.#deviceStore.change({
      self: { ...self, name: this.#nameFrom(name), version: (self.version ?? 0) + 1 },
    });
    this.#deps.manager.notifyChanged();
    return null;
  }

  async retireDevices({ ids }: Args<'retireDevices'>): Promise<ResponseTo<'retireDevices'>> {
    const failed = await this.sync.reconciler.command(() => {
      const all = this.#deps.syncedGroups.allIncludingUnshared();
      return this.#retirer.retire(ids.flatMap((id) => aliasesOf(id, all)));
    });
    this.#deps.manager.notifyChanged();
    if (!failed.ok) return failed;
    if (failed.value.length === 0) return ok(null);
    return notReady(
      t.devices.retire.failed(failed.value.map(({ session }) => session.card().name)),
    );
  }

  async retireSelf({ isOn }: Args<'retireSelf'>): Promise<ResponseTo<'retireSelf'>> {
    const saved = await this.#deps.settingsStore.store.transactDurably(() => {
      this.#deviceStore.change({ isMoving: isOn });
      this.#retirer.stopRetiringSelf();
    });
    this.#deps.manager.notifyChanged();
    return saved.ok ? ok(null) : saved;
  }

  /** Call before the user leaves a group permanently, so that their other devices leave it too. */
  announceLeaving(ref: GroupRef): Promise<void> {
    return this.sync.reconciler.command(() => announceLeaving(this.#deps, ref));
  }

  #groupsToHandOver(): readonly GroupSession[] {
    const { manager, syncedGroups } = this.#deps;
    return manager
      .list()
      .filter(({ hasMembershipEnded, ref }) => !hasMembershipEnded && syncedGroups.isShared(ref));
  }

  /** Forgets a group that was removed from the list. A device that has handed over its last group gets a fresh identity. */
  forget(ref: GroupRef): void {
    const { isMoving, self } = this.#deviceStore.head;
    this.#deps.settingsStore.store.batch(() => {
      this.#deviceStore.forgetGroup(ref);
      if (isMoving && this.#groupsToHandOver().length === 0)
        this.#deviceStore.replace(freshDeviceState(createLocalDevice(this.#deps, self.name)));
    });
    this.#deps.manager.notifyChanged();
  }

  async close(): Promise<void> {
    this.sync.close();
    await Promise.all([this.sync.sendReadMarks(), this.linking.close()]);
    await this.#pairing.close();
  }

  #nameFrom(typed: string): string {
    return truncateToBytes(typed.trim(), NAME_BYTES_MAX) || this.#deps.defaultName;
  }

  /** The groups that can't be shared: a device in `targets` is no member and can't join, or the group has failed to open on this device. */
  #leftOut(
    shared: readonly SyncedGroup[],
    targets: readonly TargetDevice[],
  ): readonly LeftOutGroup[] {
    if (targets.length === 0) return [];
    const blocked = shared.flatMap((membership) =>
      targets
        .filter(({ id }) => !membership.ownDevices.some(({ device }) => device === id))
        .flatMap((device) => joinObstacleFor(device, membership) ?? [])
        .slice(0, 1),
    );
    const closed = this.#deps.manager
      .list()
      .filter(({ hasMembershipEnded, phase }) => phase.kind === 'ended' && !hasMembershipEnded)
      .map((session) => ({ name: session.card().name, why: 'not-open' }) as const);
    return [...blocked, ...closed];
  }
}
