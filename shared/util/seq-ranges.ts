/** Sets of sequence numbers, as ascending ranges. */

/** Both ends are included. */
export type SeqRange = readonly [from: number, to: number];

/** The most ranges that a device stores or sends. */
export const RANGES_MAX = 256;

/** Adds a seq that is higher than all others. */
export function withSeq(ranges: readonly SeqRange[], seq: number): readonly SeqRange[] {
  const last = ranges.at(-1);
  return last?.[1] === seq - 1 ? [...ranges.slice(0, -1), [last[0], seq]] : [...ranges, [seq, seq]];
}

/** The parts of `ranges` that are not in `others`, which must ascend. */
export function rangesWithout(
  ranges: readonly SeqRange[],
  others: readonly SeqRange[],
): readonly SeqRange[] {
  return ranges.flatMap(([first, last]) => {
    const left: SeqRange[] = [];
    let from = first;
    for (const [start, end] of others) {
      if (start > last || end < from) continue;
      if (start > from) left.push([from, start - 1]);
      from = end + 1;
    }
    return from > last ? left : [...left, [from, last] as const];
  });
}

/** Ascending ranges that cover all of these. Beyond {@link RANGES_MAX}, the last one also covers what lies between its parts. */
export function rangesCovering(ranges: readonly SeqRange[]): readonly SeqRange[] {
  const merged: SeqRange[] = [];
  for (const [from, to] of ranges.toSorted(([a], [b]) => a - b)) {
    const last = merged.at(-1);
    if (last === undefined || (from > last[1] + 1 && merged.length < RANGES_MAX))
      merged.push([from, to]);
    else merged[merged.length - 1] = [last[0], Math.max(last[1], to)];
  }
  return merged;
}
