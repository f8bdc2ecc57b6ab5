/** The roster's rulings on final records, as plain data: the fold needs them, and may run on another thread. */
import {
  type ForkPoint,
  type MessageId,
  type PeerKey,
  type PersonKey,
  personKeyFrom,
  type Seq,
  type TopicId,
} from '../../model.ts';
import { barredTopicsOf, type TopicState, type WriterRights } from '../../topic-rights.ts';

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
  /** Missing if no topic was ever closed. */
  readonly topics?: TopicRulings;
}

/** The values of something over the log, ascending by the seq from which each holds. */
export type Timeline<Value> = readonly (readonly [from: Seq, value: Value])[];

export interface TopicRulings {
  /** The states of each topic that was ever closed. */
  readonly states: ReadonlyMap<TopicId, Timeline<TopicState>>;
  readonly admins: Timeline<ReadonlySet<PersonKey>>;
}

function valueAt<Value>(timeline: Timeline<Value> | undefined, seq: Seq): Value | undefined {
  // A binary search: any member can close and reopen their topic at will.
  let [low, high] = [0, timeline?.length ?? 0];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((timeline?.[middle]?.[0] ?? 0) <= seq) low = middle + 1;
    else high = middle;
  }
  return timeline?.[low - 1]?.[1];
}

/** What the author of a final entry could write in the topics, or in one of them. */
export function writerRightsAt(
  rulings: Rulings,
  { author: device, seq }: { readonly author: PeerKey; readonly seq: Seq },
  only: TopicId | undefined,
): WriterRights {
  if (rulings.topics === undefined) return { topics: [], isAdmin: false };
  const { admins, states } = rulings.topics;
  const timelines = only === undefined ? [...states.values()] : [states.get(only)];
  const person = personAt(rulings, device, seq);
  const isRemoved = (rulings.members.get(person)?.[1] ?? Infinity) <= seq;
  const isFormer = isRemoved || isRetiredAt(rulings, device, seq);
  return {
    topics: timelines.flatMap((timeline) => valueAt(timeline, seq) ?? []),
    isAdmin: !isFormer && valueAt(admins, seq)?.has(person) === true,
  };
}

/** The topic of a final message that was written into `assigned`; undefined if its author could not write there. */
export function allowedTopicAt(
  rulings: Rulings,
  entry: { readonly author: PeerKey; readonly seq: Seq },
  assigned: TopicId,
): TopicId | undefined {
  const rights = (): WriterRights => writerRightsAt(rulings, entry, assigned);
  return barredTopicsOf({ kind: 'text' }, assigned, rights).barredTopics ? undefined : assigned;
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
