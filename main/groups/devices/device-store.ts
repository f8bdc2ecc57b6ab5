/** `devices.json`: what this device knows of the user's other ones. An app that was never linked has no such file. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { key } from '../../../shared/ipc/schemas.ts';
import { JsonDocument } from '../../util/json-document.ts';
import type { Logger } from '../../util/logger.ts';
import type { SettingsStore } from '../settings/settings-store.ts';
import {
  claimSchema,
  deviceId,
  groupOfferSchema,
  profileSchema,
  readMarksSchema,
  vouchedSchema,
} from './device-note.ts';
import { DEVICES_FILE } from './device-service-deps.ts';
import { syncedMutesSchema, NO_MUTES } from './synced-mutes.ts';
import * as v from 'valibot';

const knownDeviceSchema = v.object({
  ...vouchedSchema.entries,
  /** The device is a phone that loads the web app from this app's page server. */
  isAtPage: v.optional(v.boolean()),
});

const groupStateSchema = v.object({
  /** `notesFrom` and `fork` are the `NoteCursor`. */
  notesFrom: v.number(),
  fork: v.optional(v.string()),
  /** The verified claims to the user's keys. */
  keys: v.record(v.string(), claimSchema),
  /** Maps the key of each invite that this device has made to the device that it was made for. */
  issued: v.record(v.string(), deviceId),
  /** See `GroupOffer.offeredBy`. Empty if the user has asked for the group, here or on a device that has linked this one. */
  offeredBy: v.array(deviceId),
  choices: syncedMutesSchema,
  /** The state that was last sent to the other devices. */
  told: v.object({
    keys: v.array(v.string()),
    version: v.number(),
    choices: syncedMutesSchema,
    marks: readMarksSchema,
    /** The group's `activeAt` when the other devices last had all read marks. */
    activeAt: v.number(),
  }),
});

const stateSchema = v.object({
  self: profileSchema,
  /** The private half of `self.id`. */
  secret: key,
  devices: v.record(deviceId, knownDeviceSchema),
  /** The devices that the user has retired here. */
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
   * The groups that this device had before it was linked, or before this file was damaged. They are not shared with the user's other
   * devices until the user agrees.
   */
  withheld: v.array(v.string()),
  /** This device is retiring: it hands its groups over to the user's other devices, and leaves them. */
  isMoving: v.boolean(),
});

export type DeviceState = v.InferOutput<typeof stateSchema>;
export type SharedGroup = v.InferOutput<typeof groupStateSchema>;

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

/** Callers change `state` in place, and then call {@link save}. */
export class DeviceStore extends JsonDocument<DeviceState> {
  /**
   * Without a readable file, the device starts with the new identity `self`. It keeps its group keys, so the other devices find it again.
   * If the file is damaged, all groups are withheld, because the lost file may have withheld any of them.
   */
  constructor(
    settingsStore: Pick<SettingsStore, 'damage' | 'folder' | 'refs'>,
    self: LocalDevice,
    logger: Logger,
  ) {
    const { damage, folder } = settingsStore;
    const empty = freshDeviceState(self);
    const cautious = (): DeviceState => ({ ...empty, withheld: settingsStore.refs() });
    const file = { folder, name: DEVICES_FILE, schema: stateSchema, logger };
    super({ ...file, empty, savesEmpty: true, cautious, damage });
  }

  get state(): DeviceState {
    return this.data;
  }

  /** Replaces the state in place, and returns the previous one. */
  replace(state: DeviceState): DeviceState {
    const before = { ...this.data };
    Object.assign(this.data, state);
    return before;
  }

  group(ref: GroupRef): SharedGroup {
    const told = { keys: [], version: 0, choices: NO_MUTES, marks: { readTo: 0 }, activeAt: 0 };
    const fresh = { notesFrom: 1, keys: {}, issued: {}, offeredBy: [], choices: NO_MUTES, told };
    return (this.state.groups[ref] ??= fresh);
  }
}
