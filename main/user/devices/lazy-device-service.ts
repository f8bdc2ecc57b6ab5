/**
 * The user's devices across all groups (docs/devices.md): the part that is always loaded. Most users have one
 * device, so the code behind it (device-service.ts) is built only when it is needed, such as to link a second one.
 */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { DeviceLinks, DevicesView } from '../../../shared/ipc/devices.ts';
import { DEVICE_REQUESTS } from '../../../shared/ipc/requests.ts';
import { wallNow } from '../../util/clock.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import type { SuspendablePeers } from '../../groups/peer-handle/suspendable-peer.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import { isInUse } from '../../groups/store/losses.ts';
import { forward, type LazyHandlers, LazyService } from '../common/lazy-service.ts';
import { type DeviceServiceDeps, DEVICES_TABLE } from './device-service-deps.ts';
import type { DeviceService } from './device-service.ts';
import { pairingMediaOf } from './pairing-media.ts';

type Suspendable = Pick<SuspendablePeers, 'suspend' | 'resume'>;

/** How long writing a read-mark note may delay system sleep. */
const SLEEP_DELAY_MAX_MS = 500;
/** The minimum interval between two notes that are triggered by the browser tab becoming hidden. */
const HIDDEN_NOTE_INTERVAL_MS = 15 * 60_000;

export class LazyDeviceService extends LazyService<DeviceService> {
  readonly requests: LazyHandlers<typeof DEVICE_REQUESTS> = forward(DEVICE_REQUESTS, () =>
    this.load(),
  );
  readonly #deps: DeviceServiceDeps;
  #hiddenNoteSentAt = 0;

  constructor(deps: DeviceServiceDeps, make: () => Promise<DeviceService>) {
    super(deps.logger, make);
    this.#deps = deps;
    if (isInUse(deps.settingsStore.store, DEVICES_TABLE)) void this.load();
  }

  override async load(): Promise<DeviceService> {
    const isNew = this.loaded === null;
    const loaded = await super.load();
    if (isNew) this.#deps.manager.notifyChanged();
    return loaded;
  }

  view(): DevicesView {
    const media = pairingMediaOf(this.#deps);
    if (this.loaded !== null) return { ...this.loaded.view(), media };
    const { defaultName: name, kind } = this.#deps;
    const self = {
      id: '',
      name,
      kind,
      isSelf: true,
      isOnline: false,
      linkedAt: null,
      isVouched: false,
      groups: [],
      awaited: 0,
      descendants: [],
      openInvites: 0,
    };
    const idle = {
      leftOut: [],
      withheld: [],
      initiator: null,
      responder: null,
      retiringFrom: null,
    };
    return { list: [self], media, ...idle };
  }

  /** Whether the thief of a device may have fabricated this group. See trust.ts. */
  isUntrusted(ref: GroupRef): boolean {
    return this.loaded?.isUntrusted(ref) ?? false;
  }

  /** Whether the user had this group before the device was linked, and has not agreed to share it. */
  isWithheld(ref: GroupRef): boolean {
    return this.loaded?.isWithheld(ref) ?? false;
  }

  /** See `DeviceService.announceLeaving`. A user without the devices' table has no other device. */
  async announceLeaving(ref: GroupRef): Promise<void> {
    if (this.loaded !== null || isInUse(this.#deps.settingsStore.store, DEVICES_TABLE))
      await (await this.load()).announceLeaving(ref);
  }

  /** Makes device links for an iPhone's Home Screen app, which never runs at the same time as Safari's tab. */
  async makeLinks(): Promise<DeviceLinks> {
    return (await this.load()).linking.makeLinks();
  }

  /** Writes the read marks that the other devices may lack. Resolves with whether there were any. */
  async sendReadMarks(): Promise<boolean> {
    return (await this.loaded?.sync.sendReadMarks()) ?? false;
  }

  /** Resolves once the notes about changed synced values are written. */
  async sendChangedValues(): Promise<void> {
    await this.loaded?.valueSync.sendChanges();
  }

  /** Wraps `peers`, so that the read marks are sent before they are suspended. */
  withReadMarkFlush(peers: Suspendable): Suspendable {
    let isAsleep = false;
    return {
      suspend: async () => {
        isAsleep = true;
        if (this.loaded !== null) await waitAtMost(this.sendReadMarks(), SLEEP_DELAY_MAX_MS);
        if (isAsleep) await peers.suspend();
      },
      resume: async () => {
        isAsleep = false;
        await peers.resume();
      },
    };
  }

  /**
   * Sends the read marks, since a hidden browser tab may be frozen or closed without notice. Throttled, because on a phone the tab is
   * hidden very often.
   */
  async onHidden(): Promise<void> {
    if (Math.abs(wallNow() - this.#hiddenNoteSentAt) < HIDDEN_NOTE_INTERVAL_MS) return;
    if (await this.sendReadMarks()) this.#hiddenNoteSentAt = wallNow();
  }

  /** See `GroupListener.onStateChanged`. */
  scheduleReconcile(only?: GroupSession): void {
    const hasSibling = ({ readTracker }: GroupSession): boolean => readTracker.sync.hasOtherDevice;
    if (this.loaded !== null) this.loaded.sync.scheduleReconcile();
    else if ((only ? [only] : this.#deps.manager.list()).some(hasSibling)) void this.load();
  }
}
