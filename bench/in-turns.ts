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
  const others: Figures[] = [];
  const ours: Figures[] = [];
  for (let turn = 0; turn < pairs; turn++) {
    if (turn % 2 === 0) others.push(await measure(sides[0], turn));
    ours.push(await measure(sides[1], turn));
    if (turn % 2 === 1) others.push(await measure(sides[0], turn));
  }
  for (const name of Object.keys(ours[0] ?? {})) {
    const other = others.map((figures) => figures[name] ?? 0);
    const own = ours.map((figures) => figures[name] ?? 0);
    const ratio = percentilesOf(own.map((value, i) => value / (other[i] ?? Number.NaN))).p50;
    console.log(`${name.padEnd(52)} ${cell(other)} ${cell(own)} ${ratio.toFixed(2).padStart(6)}`);
  }
}

function cell(sample: readonly number[]): string {
  return percentilesOf(sample).p50.toFixed(1).padStart(10);
}
