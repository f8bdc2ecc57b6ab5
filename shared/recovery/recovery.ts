/**
 * What a peer has observed against its own log: its doubt, the attesters' answers, a conflict with another history, and its user's
 * consent to a repair. The value is stored with the log, and only {@link reduce} changes it. stance.ts says what follows from it.
 */
import {
  isCurrentMember,
  type MessageId,
  type PeerKey,
  type ReplicaStatus,
  type Seq,
} from '../model.ts';
import { isQuorumOfEach } from '../quorum-view.ts';
import { STALLED_AFTER_MS } from '../succession.ts';
import { assertNever } from '../util/assert.ts';
import { DAY_MS } from '../util/durations.ts';
import { rangesCovering, type SeqRange } from '../util/seq-ranges.ts';

/**
 * Why this log may lack entries that are final elsewhere, from the weakest reason to the strongest:
 * - `away`: after a week the others may have taken over. A relay or a connected member would tell.
 * - `mail-expired`: the folder may be an old copy whose original's letters are gone. One letter that it has not seen, or a connection, answers.
 * - `behind`: a checkpoint exceeds the log of a sole voter.
 * - `restored`: the folder is known to be an old copy.
 *
 * For the last two only a connection answers, or a receipt for a record written since, like the nonce in Viewstamped Replication's
 * recovery. Letters as such don't: a relay may have been restored together with the folder.
 */
export const DOUBT_KINDS = ['away', 'mail-expired', 'behind', 'restored'] as const;

/** The challenge is not on the disk yet. */
export const UNWRITTEN = '';

export interface Doubt {
  readonly kind: (typeof DOUBT_KINDS)[number];
  /** This folder's last contact with the group before the doubt arose; 0 if unknown. */
  readonly since: number;
  /** The record whose receipts count as answers. */
  readonly challenge: MessageId | null;
  /** The commit index of each device that has answered. */
  readonly answers: Readonly<Record<PeerKey, Seq>>;
  readonly firstAnswerAt: number | null;
}

export interface Conflict {
  /** The lowest seq at which one of the devices `by` has another hash. */
  readonly seq: Seq;
  readonly by: readonly PeerKey[];
  /** They speak for the group, so it is this peer's history that differs. */
  readonly differs: boolean;
  /** Those of `by` that have since shown that they go on. */
  readonly rivals?: readonly PeerKey[];
  /** The departure records that devices of `by` have outlived, as old copies. By id, since a cut takes a record's seq. */
  readonly departures?: Readonly<Record<PeerKey, MessageId>>;
}

/** The user has asked for the group's order. */
export interface Repair {
  readonly askedAt: number;
  /** How often the log has been cut since, and after which seq it has last ended. */
  readonly cuts: number;
  readonly after: Seq;
  /** Set if other devices would bring back what was cut: they have done so before, or no quorum has stopped them. */
  readonly wanted?: Pick<Conflict, 'by' | 'departures' | 'seq'>;
  /** The ids of the last forks that this peer has left since. */
  readonly left?: readonly string[];
}

/** A damaged database was replaced with what could be verified of it. */
export interface Damage {
  /** When that has happened lately, the newest last. */
  readonly times: readonly number[];
  /** The members have yet to give back the rest. */
  readonly isOpen: boolean;
  /** The commit index after the damage. */
  readonly commit?: Seq;
  /** Messages that are lost here and have left no hole: unsent ones, and those at the end of the log. */
  readonly lost?: readonly MessageId[];
  /** The lost records that may have taken a right away: entries, and this device's records that were not final. */
  readonly suspects?: { readonly entries: readonly SeqRange[]; readonly own: readonly MessageId[] };
  /** The log has been forked since. Entries from the fork's first seq on are not the lost ones. */
  readonly hasForked?: true;
  /** The lost entries that were tombstones. A member that has missed their deletion must not fill them with the text. */
  readonly erased?: readonly Seq[];
}

export interface Recovery {
  readonly doubt: Doubt | null;
  /** The attesters that have not been connected since a restore. They may remember promises of the lost original. */
  readonly unmet: readonly PeerKey[];
  readonly conflict: Conflict | null;
  readonly repair: Repair | null;
  /** The original of this copy has left the group. */
  readonly hasLeft: boolean;
  /**
   * Set for good once a restored folder has gone on. `in-new-fork`: it has since followed a fork, of which its attesters have said
   * nothing, and has not caught up with a leader there (R9).
   */
  readonly oldCopy?: 'vouched' | 'in-new-fork';
  readonly damage?: Damage;
  /** This user has confirmed the members for these devices, which have lost these entries. */
  readonly confirmed?: Readonly<Record<PeerKey, readonly SeqRange[]>>;
}

export const HEALTHY: Recovery = {
  doubt: null,
  unmet: [],
  conflict: null,
  repair: null,
  hasLeft: false,
};

/** Times are milliseconds since 1970. */
export type RecoveryEvent =
  /** `isNewCopy`: the first start of a restored folder. */
  | { readonly kind: 'started'; readonly isNewCopy: boolean; readonly commit: Seq }
  | { readonly kind: 'doubted'; readonly why: Doubt['kind']; readonly since: number }
  /** A member remembers a higher promise of this peer than its folder holds (S7), or a fork has a vote of its lost original (R9). */
  | { readonly kind: 'refused' }
  | { readonly kind: 'challenged'; readonly challenge: Doubt['challenge'] }
  /** `isFresh`: over a connection, or with a receipt for the challenge. */
  | {
      readonly kind: 'answered';
      readonly by: PeerKey;
      readonly commit: Seq;
      readonly isFresh: boolean;
      readonly isAttester: boolean;
      readonly now: number;
    }
  /** The stance has found that the doubt is over. */
  | { readonly kind: 'reassured'; readonly unmet: readonly PeerKey[] }
  | { readonly kind: 'met'; readonly by: PeerKey }
  /** This peer has all that an established leader has. */
  | { readonly kind: 'led' }
  /** A device's HELLO or letter shows whether it has given up its own history. */
  | { readonly kind: 'heard'; readonly by: PeerKey; readonly hasYielded: boolean }
  | Contradiction
  | Agreement
  /** The log has a departure of this device, which this folder has not written. */
  | { readonly kind: 'left' }
  /** See {@link Damage}. */
  | ({ readonly kind: 'damaged'; readonly now: number } & Omit<Damage, 'isOpen' | 'times'>)
  | { readonly kind: 'healed' }
  /** The suspect records have come back, or an admin's confirmation has replaced them. */
  | { readonly kind: 'rights-known' }
  | { readonly kind: 'confirmed'; readonly lost: NonNullable<Recovery['confirmed']> }
  /** The log was rewritten, while no peer ran: for an own fork, for another member's, or for a repair. */
  | { readonly kind: 'forked' }
  | Following
  | { readonly kind: 'cut'; readonly after: Seq; readonly now: number };

/** A device has another hash at a seq that is final for both. */
interface Contradiction {
  readonly kind: 'contradicted';
  readonly by: PeerKey;
  /** The record by which the device has left, according to this log. */
  readonly departure: MessageId | null;
  readonly seq: Seq;
  /** `signer`: a present or former voter (M3). `decisive`: the quorum is known to be on its side. */
  readonly weight: 'member' | 'signer' | 'decisive';
  readonly status: Pick<ReplicaStatus, 'commit' | 'members' | 'voterSets'>;
  readonly now: number;
}

/** A device has this log's hash at the end of its own final log. */
interface Agreement {
  readonly kind: 'agreed';
  readonly by: PeerKey;
  readonly seq: Seq;
  /** It is a signer's own word, and no checkpoint that the device has forwarded. */
  readonly isSigned: boolean;
}

interface Following {
  readonly kind: 'followed';
  /** The fork's author. */
  readonly by: PeerKey;
  /** The group id that this peer has had until now. */
  readonly left: string;
  readonly keptTo: Seq;
  /** The hash at `keptTo` is not the one from which the fork begins. */
  readonly differs: boolean;
  /** When the user has chosen to follow; null if nobody was asked. */
  readonly askedAt: number | null;
}

const FIRST_CUT_ENTRIES = 32;
const CUT_GROWTH = 8;
const LEFT_FORKS_MAX = 16;
/** A disk that keeps damaging the log would otherwise restart the peer for ever. */
const HEALINGS_PER_DAY = 3;
/** Bounds {@link Damage.lost}, of which the user only learns whether any stays lost. */
const LOST_MAX = 64;
/**
 * The user's request covers this many cuts within this time. By mail, each waits for another member's visit. It doesn't end sooner, since
 * no agreement shows that a repair is over: another device may have brought back the history that was cut.
 */
const CONSENT = { cuts: 64, ms: 14 * DAY_MS };

/** Returns `state` itself if the event changes nothing. */
export function reduce(state: Recovery, event: RecoveryEvent): Recovery {
  const { doubt, unmet } = state;
  switch (event.kind) {
    case 'started': {
      // A backup may have been made during an earlier doubt, whose answers must not count again.
      const kept = event.isNewCopy ? null : doubt && withoutUnwritten(doubt);
      // A browser may have lost the log that differed.
      const conflict = event.commit === 0 ? null : state.conflict;
      if (kept === doubt && conflict === state.conflict) return state;
      return { ...state, doubt: kept, conflict };
    }
    case 'doubted': {
      const { why: kind } = event;
      const since = Math.min(event.since, doubt?.since ?? Infinity);
      if (doubt !== null && DOUBT_KINDS.indexOf(doubt.kind) >= DOUBT_KINDS.indexOf(kind))
        return state;
      return {
        ...state,
        doubt: { kind, since, challenge: null, answers: {}, firstAnswerAt: null },
      };
    }
    case 'refused':
      // The copy may have run since it came back, so its last contact doesn't tell its age.
      return reduce(state, { kind: 'doubted', why: 'restored', since: 0 });
    case 'challenged':
      return doubt === null ? state : { ...state, doubt: { ...doubt, challenge: event.challenge } };
    case 'answered': {
      const { by, commit, isFresh, isAttester, now } = event;
      if (doubt === null || doubt.answers[by] === commit) return state;
      if (!isFresh && !(by in doubt.answers) && needsChallenge(doubt.kind)) return state;
      const firstAnswerAt = doubt.firstAnswerAt ?? (isAttester && commit > 0 ? now : null);
      return { ...state, doubt: { ...withAnswer(doubt, by, commit), firstAnswerAt } };
    }
    case 'reassured':
      if (doubt?.kind !== 'restored') return { ...state, doubt: null };
      return { ...state, doubt: null, unmet: event.unmet, oldCopy: 'vouched' };
    case 'led':
      return state.oldCopy === 'in-new-fork' ? { ...state, oldCopy: 'vouched' } : state;
    case 'met':
      return unmet.includes(event.by) ? { ...state, unmet: without(unmet, event.by) } : state;
    case 'heard':
      if (state.conflict?.differs !== false) return state;
      return event.hasYielded ? withoutRival(state, event.by) : withRival(state, event.by);
    case 'contradicted':
      return onContradicted(state, event);
    case 'agreed':
      return onAgreed(state, event);
    case 'left':
      return state.hasLeft ? state : { ...state, hasLeft: true };
    case 'damaged':
      return { ...state, damage: damageAfter(state.damage, event) };
    case 'healed': {
      if (state.damage?.isOpen !== true) return state;
      const { erased = [], times } = state.damage;
      return { ...state, damage: { times, isOpen: false, ...(erased.length > 0 && { erased }) } };
    }
    case 'rights-known': {
      const { damage } = state;
      const isKnown = damage?.suspects?.entries.length === 0 && damage.suspects.own.length === 0;
      if (damage?.isOpen !== true || isKnown) return state;
      return { ...state, damage: { ...damage, suspects: { entries: [], own: [] } } };
    }
    case 'confirmed':
      return { ...state, confirmed: { ...state.confirmed, ...event.lost } };
    case 'forked': {
      // The author of a fork has its whole history. An earlier tap still covers a rival that prevails (R7).
      const repair = state.repair && { askedAt: state.repair.askedAt, cuts: 0, after: 0 };
      const isOldCopy = wasRestored(state) || doubt?.kind === 'restored';
      return {
        ...afterFork(state),
        doubt: null,
        conflict: null,
        repair,
        ...(isOldCopy && { oldCopy: 'vouched' }),
      };
    }
    case 'followed':
      return afterFork(onFollowed(state, event));
    case 'cut': {
      const { after, now } = event;
      const last = runningRepairOf(state, now);
      const cuts = (last?.cuts ?? 0) + 1;
      const repair = { askedAt: last?.askedAt ?? now, cuts, after, left: last?.left ?? [] };
      const isRepeated = last !== null && last.cuts > 0 && after >= last.after;
      const isContested = isRepeated || state.conflict?.differs === false;
      const wanted = (isContested || last?.wanted !== undefined) && state.conflict;
      return { ...state, conflict: null, repair: wanted ? { ...repair, wanted } : repair };
    }
    default:
      return assertNever(event, 'recovery event');
  }
}

function afterFork(state: Recovery): Recovery {
  const { damage } = state;
  return damage?.isOpen === true ? { ...state, damage: { ...damage, hasForked: true } } : state;
}

function damageAfter(
  before: Damage | undefined,
  event: Extract<RecoveryEvent, { kind: 'damaged' }>,
): Damage {
  const { commit = 0, erased = [], lost = [], now, suspects } = event;
  const open = before?.isOpen === true ? before : undefined;
  const union = <Item>(a: readonly Item[] = [], b: readonly Item[] = []): readonly Item[] => [
    ...new Set([...a, ...b]),
  ];
  return {
    times: [...(before?.times ?? []), now].slice(-HEALINGS_PER_DAY),
    isOpen: true,
    commit: Math.min(commit, open?.commit ?? commit),
    lost: union(open?.lost, lost).slice(0, LOST_MAX),
    suspects: {
      entries: rangesCovering(union(open?.suspects?.entries, suspects?.entries)),
      own: union(open?.suspects?.own, suspects?.own),
    },
    erased: union(before?.erased, erased),
    ...(open?.hasForked && { hasForked: true }),
  };
}

/** An older version stored only `unmet`. */
function wasRestored({ oldCopy, unmet }: Recovery): boolean {
  return oldCopy !== undefined || unmet.length > 0;
}

export function mayHeal({ damage }: Recovery, now: number): boolean {
  const recent = (damage?.times ?? []).filter((at) => Math.abs(now - at) < DAY_MS);
  return recent.length < HEALINGS_PER_DAY;
}

function withoutUnwritten(doubt: Doubt): Doubt {
  return doubt.challenge === UNWRITTEN ? { ...doubt, challenge: null } : doubt;
}

function withAnswer(doubt: Doubt, by: PeerKey, commit: Seq): Doubt {
  return { ...doubt, answers: { ...doubt.answers, [by]: commit } };
}

function without(keys: readonly PeerKey[], key: PeerKey): readonly PeerKey[] {
  return keys.filter((other) => other !== key);
}

function onContradicted(state: Recovery, event: Contradiction): Recovery {
  const { departure, now, status, weight } = event;
  const { conflict } = state;
  // Its numbers mean other entries.
  const doubt =
    state.doubt !== null && (state.doubt.answers[event.by] ?? 0) > 0
      ? withAnswer(state.doubt, event.by, 0)
      : state.doubt;
  if (weight === 'member' && conflict?.differs === true)
    return doubt === state.doubt ? state : { ...state, doubt };
  const by = [...new Set([...(conflict?.by ?? []), event.by])];
  const seq = Math.min(event.seq, conflict?.seq ?? event.seq);
  const ids = status.members.flatMap(({ id, key }) => (by.includes(key) ? id : []));
  // A log that was cut, or that ends before its fork begins, doesn't know the present quorum.
  const isCut = isRepairing(state, status.commit, now) || status.voterSets.length === 0;
  const isOutvoted =
    weight === 'decisive' ||
    (weight === 'signer' && isCut) ||
    isQuorumOfEach(ids, status.voterSets);
  const differs = conflict?.differs === true || isOutvoted;
  const isKnown =
    conflict?.seq === seq && conflict.differs === differs && conflict.by.includes(event.by);
  if (isKnown && doubt === state.doubt) return state;
  const outlived = departure && { departures: { ...conflict?.departures, [event.by]: departure } };
  return { ...state, doubt, conflict: { ...conflict, seq, by, differs, ...outlived } };
}

function onAgreed(state: Recovery, { by, isSigned, seq }: Agreement): Recovery {
  const { conflict } = state;
  if (conflict === null || seq < conflict.seq || !conflict.by.includes(by)) return state;
  if (!conflict.differs) return withoutRival(state, by);
  // The others may be no quorum without it. If they are, they show that again.
  return isSigned ? { ...state, conflict: null } : state;
}

function withRival(state: Recovery, key: PeerKey): Recovery {
  const { conflict } = state;
  const rivals = conflict?.rivals ?? [];
  if (conflict?.by.includes(key) !== true || rivals.includes(key)) return state;
  return { ...state, conflict: { ...conflict, rivals: [...rivals, key] } };
}

function withoutRival(state: Recovery, key: PeerKey): Recovery {
  const { conflict } = state;
  if (conflict?.by.includes(key) !== true) return state;
  const [by, rivals] = [without(conflict.by, key), without(conflict.rivals ?? [], key)];
  return { ...state, conflict: by.length === 0 ? null : { ...conflict, by, rivals } };
}

function onFollowed(state: Recovery, { askedAt, by, differs, keptTo, left }: Following): Recovery {
  const { doubt, repair } = state;
  // The fork decides the order now, and not the devices that a repair has waited for.
  const running = repair && {
    askedAt: repair.askedAt,
    cuts: repair.cuts,
    after: repair.after,
    left: [...(repair.left ?? []), left].slice(-LEFT_FORKS_MAX),
  };
  return {
    ...state,
    // Answers about another fork count for nothing.
    doubt: doubt && { ...doubt, answers: {}, firstAnswerAt: null },
    ...(wasRestored(state) && { oldCopy: 'in-new-fork' }),
    conflict: differs ? { seq: keptTo, by: [by], differs } : null,
    // Who chooses a fork chooses its order, however far back that differs.
    repair: askedAt === null ? running : { askedAt, cuts: 0, after: keptTo, left: [left] },
  };
}

/** `awayMs`: how long a peer that relies on the mailbox has had no contact with its group. */
export function doubtsAtStart(facts: {
  readonly isStale: boolean;
  readonly awayMs: number;
  readonly hasMailExpired: boolean;
}): readonly Doubt['kind'][] {
  if (facts.isStale) return ['restored'];
  if (facts.hasMailExpired) return ['mail-expired'];
  return facts.awayMs >= STALLED_AFTER_MS ? ['away'] : [];
}

/** The members that go on with another history, while nothing shows that this one has to yield. An admin may then keep it, by a fork. */
export function rivalsOf(
  { conflict }: Recovery,
  { key: self, members }: Pick<ReplicaStatus, 'key' | 'members'>,
): readonly PeerKey[] {
  if (conflict === null || conflict.differs) return [];
  const others = members.filter((member) => member.key !== self && isCurrentMember(member));
  return others.flatMap(({ key }) => (conflict.rivals?.includes(key) === true ? key : []));
}

/** Whether this peer has stopped, or has cut its log for a repair. */
export function hasYielded(state: Recovery, commit: Seq, now: number): boolean {
  return state.conflict?.differs === true || isRepairing(state, commit, now);
}

export function needsChallenge(kind: Doubt['kind']): boolean {
  return kind === 'behind' || kind === 'restored';
}

/** The repair that may go on without asking again; null if there is none. */
export function runningRepairOf({ repair }: Recovery, now: number): Repair | null {
  if (repair === null || repair.cuts >= CONSENT.cuts) return null;
  return Math.abs(now - repair.askedAt) < CONSENT.ms ? repair : null;
}

/** Whether the log still ends where a repair has left it. */
export function isRepairing(state: Recovery, commit: Seq, now: number): boolean {
  return commit <= (runningRepairOf(state, now)?.after ?? -1);
}

/** Who has gone, by this log. It doesn't ask who is admitted: a cut log may lack a member's admission. */
export interface FormerMembers {
  readonly excluded: Pick<ReadonlySet<PeerKey>, 'has'>;
  readonly departureOf: (key: PeerKey) => MessageId | null;
}

/** Whether a repair keeps away from a device: until it has the order that it was asked for, or each source is removed or has left since. */
export function avoids(
  state: Recovery,
  key: PeerKey,
  { commit, now, roster }: { commit: Seq; now: number; roster: FormerMembers },
): boolean {
  const wanted = runningRepairOf(state, now)?.wanted;
  if (wanted === undefined || commit >= wanted.seq) return false;
  const remains = (source: PeerKey): boolean =>
    !roster.excluded.has(source) &&
    [null, wanted.departures?.[source]].includes(roster.departureOf(source));
  return !wanted.by.includes(key) && wanted.by.some(remains);
}

/**
 * The seq after which a repair cuts the log; null if nothing shows that it differs. A hash shows that two logs differ, but not from where.
 * So the cut lies a little below the conflict, and further back each time. `voterSeqs`: where the log has voter sets, ascending.
 */
export function cutOf(
  state: Recovery,
  { commit, now, voterSeqs }: { commit: Seq; now: number; voterSeqs: readonly Seq[] },
): Seq | null {
  if (state.conflict === null) return null;
  const last = Math.min(state.conflict.seq - 1, commit);
  const cuts = runningRepairOf(state, now)?.cuts ?? 0;
  // A voter set goes only once it is known to differ: the sets decide whom this peer believes, and whether it leads.
  const voterSeq = voterSeqs.findLast((seq) => seq <= last) ?? 0;
  return Math.max(voterSeq, last - FIRST_CUT_ENTRIES * CUT_GROWTH ** cuts);
}
