/** The roster's rulings on final records, as plain data: the fold needs them, and may run on another thread. */
import {
  type ForkPoint,
  type MessageId,
  type PeerKey,
  type PersonKey,
  personKeyFrom,
  type Seq,
} from '../../model.ts';

/** A device's time in the group: the seq of its admission, and that of its retirement or Infinity. */
export interface DeviceSpan {
  readonly person: PersonKey;
  readonly from: Seq;
  readonly until: Seq;
}

/** Outcomes that depend on the group's state, and cannot be read from a single entry. */
export interface Rulings {
  readonly forks: readonly ForkPoint[];
  /** The removals that took effect. Others came too late, or their authors were not admins. */
  readonly removals: readonly MessageId[];
  /** Who has inherited each removed person's seats (inheritances.ts). */
  readonly heirs: ReadonlyMap<PersonKey, PersonKey>;
  /** The seqs of admin-only records whose author was an admin, and of the appointments that made a new admin. */
  readonly adminRecordSeqs: ReadonlySet<Seq>;
  /** Every person ever admitted: the seq of the admission, and that of the removal or Infinity. */
  readonly members: ReadonlyMap<PersonKey, readonly [from: Seq, until: Seq]>;
  /** The devices that were linked or retired. Every other key is a person of its own. */
  readonly devices: ReadonlyMap<PeerKey, DeviceSpan>;
  /** The seqs of departure records whose author is not the last device of its person, who therefore stays a member. */
  readonly deviceOnlyDepartures: ReadonlySet<Seq>;
}

/**
 * The person for whom a device wrote the entry at `seq`. It depends on no later entry, so that the result is the same
 * however much of the log has been read.
 */
export function personAt({ devices }: Rulings, device: PeerKey, seq: Seq): PersonKey {
  const span = devices.get(device);
  return span !== undefined && span.from <= seq ? span.person : personKeyFrom(device);
}

/** Whether the entry at `seq` follows this device's retirement. */
export function isRetiredAt({ devices }: Rulings, device: PeerKey, seq: Seq): boolean {
  return (devices.get(device)?.until ?? Infinity) < seq;
}
