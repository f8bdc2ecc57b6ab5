/** The periods of a Slack channel that archives hold, so that a later import brings only the rest. Pure. */

/** From one message's `ts` to another's, both included. Seconds since 1970. */
export type Period = readonly [first: number, last: number];

/** So many fit into a line of an archive's head. */
const PERIODS_MAX = 20;

export function covers(periods: readonly Period[], from: number, to = from): boolean {
  return periods.some(([first, last]) => first <= from && to <= last);
}

/** Collects the periods of an import's messages. None spans an earlier archive's period, so deleting that archive uncovers it. */
export class CoverageBuilder {
  readonly #earlier: readonly Period[];
  /** By the number of earlier periods that precede them. */
  readonly #periods = new Map<number, Period>();

  constructor(earlier: readonly Period[]) {
    this.#earlier = earlier;
  }

  add(seconds: number): void {
    const gap = this.#earlier.filter(([, last]) => last < seconds).length;
    const [first, last] = this.#periods.get(gap) ?? [seconds, seconds];
    this.#periods.set(gap, [Math.min(first, seconds), Math.max(last, seconds)]);
  }

  get periods(): readonly Period[] {
    const periods = [...this.#periods.values()].sort(([a], [b]) => a - b);
    const surplus = periods.splice(PERIODS_MAX - 1);
    const [first, last] = [surplus[0], surplus.at(-1)];
    return first && last ? [...periods, [first[0], last[1]]] : periods;
  }
}

export function formatPeriods(periods: readonly Period[]): string {
  return periods.map((period) => period.join('/')).join(' ');
}

/** Skips what is no period. */
export function parsePeriods(text: string): readonly Period[] {
  return text.split(' ', PERIODS_MAX).flatMap((period): Period[] => {
    const [first = Number.NaN, last = Number.NaN] = period.split('/').map(Number);
    return first <= last ? [[first, last]] : [];
  });
}
