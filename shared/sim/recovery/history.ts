/** The model's logs: lists of shared entries, so that two logs have the same hash at a seq if they hold the same object there. */
import type { PeerId, PeerKey, Seq } from '../../model.ts';
import type { ForkOrder } from '../../recovery/forks.ts';
import type { Decision } from '../../recovery/overruled.ts';
import { must } from '../../util/assert.ts';

/** She removes, appoints and dismisses, and stays an admin. */
export const FOUNDER = 'Ada';

export type Content =
  | { readonly kind: 'text' | 'challenge' | 'departure' }
  | { readonly kind: 'admission' | 'removal'; readonly who: PeerKey }
  /** The subject is `name`, or a member whose value is `admin` or `member`. */
  | ({ readonly kind: 'decision'; readonly isRepeat: boolean } & Pick<
      Decision,
      'subject' | 'value'
    >);

export interface ModelRecord {
  readonly id: string;
  readonly author: PeerKey;
  readonly sentAt: number;
  readonly content: Content;
}

export interface Voter {
  readonly id: PeerId;
  readonly key: PeerKey;
}

/** What follows from a list of records. */
export interface Roster {
  /** Each admitted device, with the member that has admitted it. */
  readonly admitted: ReadonlyMap<PeerKey, PeerKey | null>;
  readonly removed: ReadonlySet<PeerKey>;
  readonly departed: ReadonlySet<PeerKey>;
  readonly values: ReadonlyMap<string, string>;
}

export interface ModelEntry {
  readonly seq: Seq;
  /** The leader that has made it final, and when. */
  readonly by: PeerKey;
  readonly at: number;
  /** Null for an election or a voter set. */
  readonly record: ModelRecord | null;
  /** The rest describes the log up to this entry. */
  readonly roster: Roster;
  readonly voters: readonly Voter[];
  readonly votersSeq: Seq;
  /** All who have ever had a vote. */
  readonly signers: ReadonlySet<PeerKey>;
  readonly lastMessageSeq: Seq;
}

export type Log = readonly ModelEntry[];

export interface Fork {
  readonly id: number;
  readonly weight: number | null;
  readonly by: PeerKey;
  readonly from: Seq;
  /** The entry before the fork; null for the founder's group. */
  readonly base: ModelEntry | null;
  /** The forks from which it descends. */
  readonly former: readonly Fork[];
}

export function foundedLog(founder: Voter, at: number): Log {
  const roster: Roster = {
    admitted: new Map([[founder.key, null]]),
    removed: new Set(),
    departed: new Set(),
    values: new Map([[founder.key, 'admin']]),
  };
  const electorate = { voters: [founder], votersSeq: 1, signers: new Set([founder.key]) };
  return [{ seq: 1, by: founder.key, at, record: null, roster, lastMessageSeq: 0, ...electorate }];
}

export function endOf(log: Log): ModelEntry {
  return must(log.at(-1), 'entry 1 is never cut');
}

/** `what` is a record, a voter set, or null for an election. */
export function appended(
  log: Log,
  what: ModelRecord | readonly Voter[] | null,
  { at, by }: Pick<ModelEntry, 'at' | 'by'>,
): Log {
  const last = endOf(log);
  const entry = { ...last, seq: last.seq + 1, by, at, record: null };
  if (what === null) return [...log, entry];
  if ('content' in what) {
    const roster = rosterAfter(last.roster, what);
    return [...log, { ...entry, record: what, roster, lastMessageSeq: entry.seq }];
  }
  const signers = new Set([...last.signers, ...what.map(({ key }) => key)]);
  return [...log, { ...entry, voters: what, votersSeq: entry.seq, signers }];
}

export function rosterAfter(roster: Roster, { author, content }: ModelRecord): Roster {
  if (roster.removed.has(author)) return roster;
  switch (content.kind) {
    case 'admission':
      return roster.admitted.has(content.who)
        ? roster
        : { ...roster, admitted: new Map([...roster.admitted, [content.who, author]]) };
    case 'removal':
      return { ...roster, removed: new Set([...roster.removed, content.who]) };
    case 'departure':
      return { ...roster, departed: new Set([...roster.departed, author]) };
    case 'decision':
      return { ...roster, values: new Map([...roster.values, [content.subject, content.value]]) };
    case 'text':
    case 'challenge':
      return roster;
  }
}

export function isMemberIn({ admitted, departed, removed }: Roster, key: PeerKey): boolean {
  return admitted.has(key) && !removed.has(key) && !departed.has(key);
}

export function isAdminIn(roster: Roster, key: PeerKey): boolean {
  return roster.values.get(key) === 'admin' && isMemberIn(roster, key);
}

/** Whether one log is the beginning of the other. */
export function agree(a: Log, b: Log): boolean {
  const at = Math.min(a.length, b.length) - 1;
  return a[at] === b[at];
}

export function descends(fork: Fork, from: Fork): boolean {
  return fork.former.includes(from);
}

export const FORK_ORDER: ForkOrder<Fork> = {
  descends,
  weightOf: ({ weight }) => weight,
  hasLowerId: (fork, other) => fork.id < other.id,
};

/** The last seq that two forks claim to have in common. */
export function lastSharedSeq(a: Fork, b: Fork): Seq {
  const [ours, theirs] = [
    [...a.former, a],
    [...b.former, b],
  ];
  const apart = [...ours, ...theirs].filter(
    (fork) => ours.includes(fork) !== theirs.includes(fork),
  );
  return Math.min(...apart.map(({ from }) => from - 1));
}
