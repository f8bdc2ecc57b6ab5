/** What this device knows about the user's other devices. An app that was never linked has no such table. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { key } from '../../../shared/ipc/schemas.ts';
import { StoredDocument } from '../../groups/store/stored-document.ts';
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
  /** The synced values that the table has about this group have yet to be applied to this membership. */
  isFresh: v.optional(v.boolean()),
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

/** A field gets a new value, and is never changed in place: the values are shared with notes and snapshots. */
type Assignable<State> = { -readonly [Field in keyof State]: State[Field] };

export type GroupSyncState = Assignable<Inferred<typeof groupStateSchema>>;
export type DeviceState = Assignable<Inferred<typeof stateSchema>>;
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

/** Changes take effect at once, and are on disk after {@link save}. */
export class DeviceStore extends StoredDocument<DeviceState> {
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
      savesEmpty: true,
      failSafe,
    });
    const { id, kind, name, version = 0 } = this.data.self;
    // A backup has moved this device between the app and a browser.
    if ((kind === 'computer') !== (self.self.kind === 'computer'))
      this.data.self = { ...self.self, id, name, version: version + 1 };
  }

  replace(state: DeviceState): void {
    Object.assign(this.data, state);
  }

  /** Adds another of the user's devices, or replaces what is known of it. */
  putDevice(device: KnownDevice): void {
    this.data.devices = { ...this.data.devices, [device.id]: device };
  }

  /** Does nothing if a newer offer has replaced this one. */
  dropOffer(offer: GroupOffer): void {
    const others = Object.entries(this.data.arrivals).filter(([, queued]) => queued !== offer);
    this.data.arrivals = Object.fromEntries(others);
  }

  spendInvite(key: string): void {
    this.data.spent = [...new Set([...this.data.spent, key])].slice(-SPENT_MAX);
  }

  /** A group's state, created if missing. The object stays the same, and its changes are stored until the group is forgotten. */
  group(ref: GroupRef): GroupSyncState {
    const known = this.data.groups[ref];
    if (known !== undefined) return known;
    const told = { keys: [], version: 0, marks: { readTo: 0 }, activeAt: 0 };
    const fresh = { notesFrom: 1, keys: {}, issued: {}, offeredBy: [], isFresh: true, told };
    this.data.groups = { ...this.data.groups, [ref]: fresh };
    return fresh;
  }

  forgetGroup(ref: GroupRef): void {
    const { [ref]: _forgotten, ...groups } = this.data.groups;
    this.data.groups = groups;
    this.data.withheld = this.data.withheld.filter((otherRef) => otherRef !== ref);
  }
}
