/** The persistent state of the mailbox's state machine, and its view of the group. Neither holds the text of a message. */
import { MESSAGE_ID, PEER_KEY, type PeerKey, type Seq } from '../model.ts';
import type { SignedSubscription } from '../push/section.ts';
import { DAY_MS, HOUR_MS } from '../util/durations.ts';
import { mapValues } from '../util/rename-keys.ts';
import type { MailDevice, ReplacedRelays } from './directory.ts';
import { rangesBefore, secondsOf } from '../util/time-ranges.ts';
import * as v from 'valibot';

/** Relays are assumed to keep an event for this long after its timestamp. */
export const RETENTION_MS = 14 * DAY_MS;
/** Relays are asked to keep a letter for this long, so that it outlasts a holiday during which no member renews it. */
export const LETTER_EXPIRY_MS = 42 * DAY_MS;
/** An event is posted to this many relay addresses. A message is *left for* a member once that many serve it. */
export const COPIES = 2;
/** A clock may be off by this much, in either direction. */
export const CLOCK_ERROR_MS = 7 * DAY_MS;
/** An event may reach a relay after a read although it is dated up to this long before it: its clock is behind, or its post was slow. */
export const LATE_MS = 2 * HOUR_MS;

export type MailDeviceInfo = Pick<
  MailDevice,
  'member' | 'nostr' | 'publishedAt' | 'publishedBy' | 'record' | 'seq'
>;

export interface MailGroup {
  readonly self: PeerKey;
  /** This peer's commit index. */
  readonly commit: Seq;
  /** All devices, including this peer, in the directory's order. */
  readonly devices: readonly MailDeviceInfo[];
  /** The devices that only mail reaches now. */
  readonly absent: readonly MailDeviceInfo[];
  readonly relays: readonly string[];
  /** Oldest first. */
  readonly replaced: readonly ReplacedRelays[];
  /** When a member's invite was made. The member may be reading any list of relays that has been current since then. */
  readonly invitedAt: (member: PeerKey) => number;
  /** The time of the oldest open invite; Infinity if there is none. */
  readonly oldestInviteAt: number;
  /** A relay's network address. Relays that share an address fail together, so they count as only one copy. */
  readonly addressOf: (relay: string) => string;
}

export const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
export const hex = v.pipe(v.string(), v.regex(/^(?:[0-9a-f]{2})*$/));
export const key = v.pipe(v.string(), v.regex(PEER_KEY));
export const id = v.pipe(v.string(), v.regex(MESSAGE_ID));

/** Fields with a default are missing in the files of older versions. */
const zero = v.optional(count, 0);
const counts = listOf(count);
const strings = listOf(v.string());

/** The schema of a read-only array. */
function listOf<Item>(
  item: v.GenericSchema<unknown, Item>,
): v.GenericSchema<unknown, readonly Item[]> {
  return v.array(item);
}

/**
 * What this peer knows about another device. A *letter time* is a letter's `sentAt`, from the hybrid logical clock
 * {@link MailState.clock}.
 */
export type DeviceProgress = v.InferOutput<typeof DEVICE_PROGRESS>;
export const DEVICE_PROGRESS = v.object({
  /** The letter time of its newest receipt; 0 before the first. */
  letterAt: count,
  /** The commit index that it has reported last; 0 if none. */
  commit: count,
  /** The device needs no entries up to this seq by mail. */
  coveredTo: count,
  /** For each author, the range of pending records that the device holds. */
  ackRanges: listOf(v.object({ author: key, first: v.nullable(id), last: id })),
  /** The devices whose letters it fetches, by `shortKeyOf`. */
  knownSenders: v.optional(counts, []),
  /** When a relay last stored an introduction of this peer that the device's app can read; 0 if never. */
  introducedAt: zero,
  /** When the device last reported a gap; 0 if never. */
  refillAt: count,
  /** Letters up to this letter time count as missed by the device, so their records are retransmitted. */
  missedUpTo: zero,
  /** When this peer last saw activity of the device, on this peer's clock; 0 if never. */
  heardAt: zero,
  /** Like `heardAt`, but a letter counts from when it was written, not read. Missing in the files of older versions. */
  activeAt: v.optional(count),
  /** The time of its newest join request, on its own clock. */
  askedAt: zero,
  /**
   * The relays that have served that join request. The device's invite link may name other relays than this peer uses, so it is sure to
   * read only these.
   */
  askedOn: v.optional(strings, []),
  /** Whether the device has finished joining: it has connected or posted a letter, so it needs no welcome. */
  hasJoined: v.boolean(),
  /** The push section of the device's newest letter. Null before its first letter, and if that letter is an old one without it. */
  push: v.nullish(v.object({ canPush: v.optional(v.boolean(), false), held: counts }), null),
});

/**
 * The records that one relay stores for a set of devices. Letters of the same day with the same relay, sender and recipients are merged
 * into one deposit.
 */
export type Deposit = v.InferOutput<typeof DEPOSIT>;
const DEPOSIT = v.object({
  /** Null once no relay has the deposit. It then only shows that the records were once posted for these devices. */
  relay: v.nullable(v.string()),
  /** The id and the time (`createdAt`) of its oldest event, which expires first. */
  event: v.string(),
  createdAt: count,
  /** The events that it rests on, oldest first. A fragment names its relay, if that is another. Older versions have only `event`. */
  events: v.optional(
    listOf(v.object({ id: v.string(), createdAt: count, relay: v.optional(v.string()) })),
  ),
  /** The `sentAt` of its oldest letter. */
  sentAt: count,
  /** The sender, by `shortKeyOf`. Null if unknown: for a welcome that this peer can't open, and in older versions' files. */
  from: v.nullable(count),
  /** The recipients, by `shortKeyOf`. */
  to: counts,
  /** Whether the records were posted in a welcome. */
  isWelcome: v.boolean(),
  /** The records, final or not, and the push subscriptions. */
  ids: strings,
  /** The entries that it makes final, as inclusive ranges. */
  seqRanges: listOf(v.pipe(v.tuple([count, count]), v.readonly())),
});

/** What has been read of one author or tag at one relay. Event times are in seconds. */
export type KeyCursor = Readonly<v.InferOutput<typeof KEY_CURSOR>>;
const KEY_CURSOR = v.object({
  /** The time ranges whose events have all been read. */
  read: listOf(v.pipe(v.tuple([count, count]), v.readonly())),
  /** The times of an author's newest events, oldest first. */
  recent: counts,
  /** For an invite's tag: the times of the served events that `read` does not cover for good. The host holds those events. */
  held: v.optional(counts),
  /** When a read of it last began with nothing, on this peer's clock. */
  sweptAt: count,
});

/** How far one relay has been read. The files of older versions have only `at`, so their relays are read anew. */
export type Cursor = Readonly<v.InferOutput<typeof CURSOR>>;
const CURSOR = v.object({
  /** When the last complete read began, on this peer's clock; 0 if there was none. */
  at: count,
  /** A read has begun since then. */
  isUnfinished: v.optional(v.boolean(), false),
  /** By the first hex digits of the author's key or of the tag. */
  byKey: v.optional(v.record(v.string(), KEY_CURSOR), {}),
});

/** One of the user's records, in author order. */
export type OwnRecord = v.InferOutput<typeof OWN_RECORD>;
const OWN_RECORD = v.object({
  id,
  /** False for a record that the app writes for its own bookkeeping. */
  isContent: v.boolean(),
  /** Null while the record is pending. */
  seq: v.nullable(count),
  /** The devices that have acknowledged the record, as `shortKeyOf` numbers. */
  deliveredTo: counts,
});

/** A stored `ClaimState`. */
const CLAIM_STATE = v.object({
  claimed: counts,
  since: count,
  owed: v.optional(listOf(id)),
  announced: v.optional(counts),
});

/** A stored {@link SignedSubscription}. */
const SUBSCRIPTION = v.object({
  owner: key,
  version: count,
  content: v.string(),
  signature: v.pipe(hex, v.length(128)),
});

export type MailState = v.InferOutput<typeof MAIL_STATE>;
export const MAIL_STATE = v.object({
  /** Each device's newest push subscription. They are posted and resent like records, but never enter the log. */
  subscriptions: v.optional(v.record(key, SUBSCRIPTION), () => ({})),
  /** Which messages need no push notification from this peer. */
  claims: CLAIM_STATE,
  /** How far each relay has been read, by its URL. */
  cursors: v.record(v.string(), CURSOR),
  /** What this peer knows about each other device. */
  members: v.record(key, DEVICE_PROGRESS),
  /** Which records the relays store for whom. */
  deposits: v.optional(v.array(DEPOSIT), []),
  /** The user's records whose delivery is tracked. */
  own: v.array(OWN_RECORD),
  /**
   * A hybrid logical clock: the newest letter time that this peer has read or written. It gives a reply a later letter time than the
   * letter that caused it, however wrong the wall clocks are.
   */
  clock: zero,
  /** The time of this device's newest stored event. */
  stamp: zero,
  /** When this peer last posted its receipt, on its own clock. */
  postedAt: count,
  /** The letter time at which this device returned from an absence of more than {@link RETENTION_MS}; 0 once another device has answered. */
  returnedAt: zero,
  /** Whether this peer has to post a receipt. With `refill`, that receipt also asks for everything that this peer lacks. */
  receipt: v.picklist(['none', 'due', 'refill']),
  /** A letter has shown a gap, which mail that is not read yet may fill. */
  hasGap: v.optional(v.boolean(), false),
  /** How much of the daily budget for retransmissions is spent: `bytes` were posted on `day`, counted since 1970. */
  refill: v.object({ day: count, bytes: count }),
});

export function freshState(wall: number): MailState {
  return {
    subscriptions: {},
    claims: { claimed: [], since: wall },
    cursors: {},
    members: {},
    deposits: [],
    own: [],
    clock: 0,
    stamp: 0,
    postedAt: wall,
    returnedAt: 0,
    receipt: 'none',
    hasGap: false,
    refill: { day: 0, bytes: 0 },
  };
}

/** The state kept for a device, created if missing. A new one assumes that the device has the log up to `coveredTo`. */
export function ensureProgress(state: MailState, key: PeerKey, coveredTo: Seq): DeviceProgress {
  return (state.members[key] ??= {
    letterAt: 0,
    commit: 0,
    coveredTo,
    ackRanges: [],
    knownSenders: [],
    introducedAt: 0,
    refillAt: 0,
    missedUpTo: 0,
    heardAt: 0,
    askedAt: 0,
    askedOn: [],
    hasJoined: false,
    push: null,
  });
}

/**
 * Like {@link ensureProgress}. A new device is assumed to have the log up to the record of its mail keys or, while that record is
 * pending, up to this peer's commit index.
 */
export function ensureProgressFor(
  state: MailState,
  group: MailGroup,
  device: MailDeviceInfo,
): DeviceProgress {
  return ensureProgress(state, device.member.key, device.seq ?? group.commit);
}

/** The push subscriptions of the current devices. */
export function subscriptionsOf(state: MailState, group: MailGroup): readonly SignedSubscription[] {
  return group.devices.flatMap(({ member }) => state.subscriptions[member.key] ?? []);
}

function rewound(cursor: Cursor, to: number): Cursor {
  const at = Math.min(cursor.at, to);
  const end = secondsOf(at - LATE_MS);
  const byKey = mapValues(cursor.byKey, ({ read, recent, sweptAt }) => ({
    read: rangesBefore(read, end),
    recent: recent.filter((second) => second < end),
    sweptAt,
  }));
  return { ...cursor, at, byKey };
}

/** The cursors with which the mail since this time is read again. */
export function cursorsRewoundTo({ cursors }: MailState, time: number): MailState['cursors'] {
  return mapValues(cursors, (cursor) => rewound(cursor, time));
}

/**
 * The state for a fork that shares the entries up to `sharedTo`. The letters so far carry another group id, so they no longer count as
 * stored. The mail since `unappliedSince` is read again, because the fork's letters among it were applied only in part.
 */
export function stateAfterFork(state: MailState, sharedTo: Seq, unappliedSince: number): MailState {
  const shared = (seq: Seq): Seq => Math.min(seq, sharedTo);
  return {
    ...state,
    cursors: cursorsRewoundTo(state, unappliedSince),
    members: mapValues(state.members, (progress) => ({
      ...progress,
      letterAt: 0,
      introducedAt: 0,
      commit: shared(progress.commit),
      coveredTo: shared(progress.coveredTo),
    })),
    deposits: state.deposits.map((deposit) => ({
      ...deposit,
      relay: null,
      ids: [],
      seqRanges: deposit.seqRanges
        .filter(([first]) => first <= sharedTo)
        .map(([first, last]) => [first, shared(last)]),
    })),
    own: state.own.map((record) =>
      (record.seq ?? 0) > sharedTo ? { ...record, seq: null } : record,
    ),
    receipt: state.receipt === 'none' ? 'due' : state.receipt,
  };
}
