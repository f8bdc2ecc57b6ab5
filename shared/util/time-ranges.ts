/** Sets of event times, as sorted lists of disjoint ranges. */

/** The first and the last second, since 1970. An open end is Infinity. */
export type TimeRange = readonly [since: number, until: number];

export function secondsOf(ms: number): number {
  return Math.max(0, Math.floor(ms / 1_000));
}

export function allSince(ms: number): TimeRange {
  return [secondsOf(ms), Infinity];
}

/** The union. An empty range adds nothing. */
export function withRange(ranges: readonly TimeRange[], added: TimeRange): readonly TimeRange[] {
  if (added[0] > added[1]) return ranges;
  const union: [number, number][] = [];
  for (const [since, until] of [...ranges, added].sort(([a], [b]) => a - b)) {
    const before = union.at(-1);
    if (before !== undefined && since <= before[1] + 1) before[1] = Math.max(before[1], until);
    else union.push([since, until]);
  }
  return union;
}

export function rangesBefore(ranges: readonly TimeRange[], end: number): readonly TimeRange[] {
  return ranges
    .filter(([since]) => since < end)
    .map(([since, until]) => [since, Math.min(until, end - 1)]);
}

/** The complement. */
export function gapsOf(ranges: readonly TimeRange[]): readonly TimeRange[] {
  return [...ranges, [Infinity] as const]
    .map(([next], index): TimeRange => [(ranges[index - 1]?.[1] ?? -1) + 1, next - 1])
    .filter(([since, until]) => since <= until && since < Infinity);
}
