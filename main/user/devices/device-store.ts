/** What this device knows about the user's other devices. An app that was never linked has no such table. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { key } from '../../../shared/ipc/schemas.ts';
import { SplitTable } from '../../groups/store/split-table.ts';
import type { Rows } from '../../groups/store/table.ts';
import { PROGRESS_DELAY_MS } from '../../groups/store/user-store.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import {
  deviceProofSchema,
  installationId,
  type GroupOffer,
  groupOfferSchema,
  profileSchema,
  readMarksSchema,
  vouchedSchema,
} from './device-note.ts';
import { DEVICES_TABLE } from './device-service-deps.ts';
import * as v from 'valibot';
import type { Inferred } from '../../../shared/util/inferred.ts';

const knownDeviceSchema = v.object({
  ...vouchedSchema.entries,
  /** The device is a phone that loads the web app from this app's page server. */
  isAtPage: v.optional(v.boolean()),
});

const groupStateSchema = v.object({
  /** `notesFrom` and `fork` are the `NoteCursor`. */
  notesFrom: v.number(),
  fork: v.optional(v.string()),
  /** The verified proofs of the user's keys. */
  keys: v.record(v.string(), deviceProofSchema),
  /** Maps the key of each invite that this device has made to the device that it was made for. */
  issued: v.record(v.string(), installationId),
  /** See `GroupOffer.offeredBy`. Empty if the user has asked for the group, here or on a device that has linked this one. */
  offeredBy: v.array(installationId),
  /** The state that was last sent to the other devices. */
  told: v.object({
    keys: v.array(v.string()),
    version: v.number(),
    marks: readMarksSchema,
    /** The group's `activeAt` when the other devices last had all read marks. */
    activeAt: v.number(),
  }),
  /** By the key of a device or a recovery file: the digests of the synced values that it has got through this group. */
  toldValues: v.optional(
    v.record(
      v.string(),
      v.object({ group: v.optional(v.string()), person: v.optional(v.string()) }),
    ),
  ),
});

const stateSchema = v.object({
  self: profileSchema,
  /** The private half of `self.id`. */
  secret: key,
  devices: v.record(installationId, knownDeviceSchema),
  /** The devices that the user has retired on this device. */
  retired: v.array(v.string()),
  /** By `GroupRef`. */
  groups: v.record(v.string(), groupStateSchema),
  /** The offers of groups that this device has yet to join, by group id. */
  arrivals: v.record(v.string(), groupOfferSchema),
  /** The keys of the newest invites that were used or declined. A redelivered note must not cause a second join. */
  spent: v.array(v.string()),
  /** This device's keys in groups that the user has left on another device. */
  leaving: v.array(v.string()),
  /**
   * The groups that this device had before it was linked, or before its state was damaged. They are not shared with the user's other
   * devices until the user agrees.
   */
  withheld: v.array(v.string()),
  /** This device is retiring: it hands its groups over to the user's other devices, and leaves them. */
  isMoving: v.boolean(),
});

export type GroupSyncState = Inferred<typeof groupStateSchema>;
export type DeviceState = Inferred<typeof stateSchema>;
type KnownDevice = Inferred<typeof knownDeviceSchema>;

/** Maximum number of spent invites that are remembered. It exceeds the number of groups that a person has. */
const SPENT_MAX = 1_000;

/** This device, with its private key. */
export type LocalDevice = Pick<DeviceState, 'secret' | 'self'>;

export function freshDeviceState({ secret, self }: LocalDevice): DeviceState {
  return {
    self,
    secret,
    devices: {},
    retired: [],
    groups: {},
    arrivals: {},
    spent: [],
    leaving: [],
    withheld: [],
    isMoving: false,
  };
}

const FRESH_GROUP: GroupSyncState = {
  notesFrom: 1,
  keys: {},
  issued: {},
  offeredBy: [],
  told: { keys: [], version: 0, marks: { readTo: 0 }, activeAt: 0 },
};

export class DeviceStore extends SplitTable<DeviceState, 'groups'> {
  readonly #groups: Rows<GroupSyncState> = this.rowsOf('groups');
  readonly #settingsStore: ServiceDeps['settingsStore'];

  /**
   * Without its head, the device starts with the new identity `self`. It keeps its group keys, so the other devices find it again. A group is
   * withheld if the head or its own row is lost, because either may have kept it from the other devices.
   */
  constructor({ settingsStore }: ServiceDeps, self: LocalDevice) {
    const empty = freshDeviceState(self);
    const failSafe = (left: DeviceState, isHeadLost: boolean): DeviceState => {
      const kept = isHeadLost ? freshDeviceState(self) : left;
      const unknown = settingsStore.refs().filter((ref) => kept.groups[ref] === undefined);
      return { ...kept, withheld: [...new Set([...kept.withheld, ...unknown])] };
    };
    const split = { groups: 'entries' } as const;
    super(settingsStore.store, {
      name: DEVICES_TABLE,
      schema: stateSchema,
      split,
      empty,
      failSafe,
    });
    this.#settingsStore = settingsStore;
    // With a table, the next start loads `DeviceService`, which removes any pairing that a crash has left.
    this.storeHead();
    const { id, kind, name, version = 0 } = this.head.self;
    // A backup has moved this device between the app and a browser.
    if ((kind === 'computer') !== (self.self.kind === 'computer'))
      this.change({ self: { ...self.self, id, name, version: version + 1 } });
  }

  /** Adds another of the user's devices, or replaces what is known of it. */
  putDevice(device: KnownDevice): void {
    this.change({ devices: { ...this.head.devices, [device.id]: device } });
  }

  /** Does nothing if a newer offer has replaced this one. */
  dropOffer(offer: GroupOffer): void {
    const others = Object.entries(this.head.arrivals).filter(([, queued]) => queued !== offer);
    this.change({ arrivals: Object.fromEntries(others) });
  }

  spendInvite(key: string): void {
    this.change({ spent: [...new Set([...this.head.spent, key])].slice(-SPENT_MAX) });
  }

  group(ref: GroupRef, ifMissing = FRESH_GROUP): GroupSyncState {
    return this.#groups.get(ref) ?? ifMissing;
  }

  /** Does nothing for a group that has been removed meanwhile. */
  changeGroup(ref: GroupRef, fields: Partial<GroupSyncState>): void {
    if ((this.#settingsStore.group(ref) ?? this.#settingsStore.join(ref)) !== null)
      this.#groups.set(ref, { ...this.group(ref), ...fields });
  }

  /** Like {@link changeGroup}, for the marks of what has been sent. If a crash loses one, its note is sent again. */
  trackProgress(ref: GroupRef, fields: Partial<GroupSyncState>): void {
    this.store.later(PROGRESS_DELAY_MS, () => this.changeGroup(ref, fields));
  }

  forgetGroup(ref: GroupRef): void {
    this.#groups.delete(ref);
    this.change({ withheld: this.head.withheld.filter((other) => other !== ref) });
  }
}
