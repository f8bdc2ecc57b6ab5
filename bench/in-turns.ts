/** Alternates measurements between two builds, so that background load affects both equally, and prints a table. */
import { percentilesOf } from './measure.ts';

/** One measurement's results, by name. */
export type Figures = Readonly<Record<string, number>>;

export function printHeading(pairs: number): void {
  console.log(`${`medians of ${pairs}`.padEnd(52)}      other       this  ratio`);
}

/** Measures both sides `pairs` times, alternating which goes first. Prints the medians, and the median of the ratios. */
export async function inTurns<Side>(
  sides: readonly [other: Side, own: Side],
  pairs: number,
  measure: (side: Side, turn: number) => Promise<Figures>,
): Promise<void> {
  const found = new Map<Side, Figures[]>(sides.map((side) => [side, []]));
  for (let turn = 0; turn < pairs; turn++) {
    for (const side of turn % 2 === 0 ? sides : [...sides].reverse()) {
      found.get(side)?.push(await measure(side, turn));
    }
  }
  const [others, ours] = sides.map((side) => found.get(side) ?? []) as [Figures[], Figures[]];
  for (const what of Object.keys(ours[0] ?? {})) {
    const of = (figures: readonly Figures[]): number[] => figures.map((each) => each[what] ?? 0);
    const ratios = of(ours).map((value, i) => value / (of(others)[i] ?? Number.NaN));
    const [other, own, ratio] = [of(others), of(ours), ratios].map((all) => percentilesOf(all).p50);
    console.log(
      `${what.padEnd(52)} ${cell(other)} ${cell(own)} ${(ratio ?? Number.NaN).toFixed(2).padStart(6)}`,
    );
  }
}

function cell(value: number | undefined): string {
  return (value ?? Number.NaN).toFixed(1).padStart(10);
}
