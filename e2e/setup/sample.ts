/**
 * Samples volume: seeds, mutants, sizes. The suites set LOCKSTEP_SAMPLE to the commit's hash, so that each commit runs another
 * part. Without it, as with `--all` or a file that is run by its name, everything runs.
 */
import { hash } from 'node:crypto';

/** `count` of the cases, in their order. Offer only cases that are known to pass, or an old fault stops an unrelated change. */
export function sampleOf<Case>(cases: readonly Case[], count: number): readonly Case[] {
  const commit = process.env['LOCKSTEP_SAMPLE'] ?? '';
  if (commit === '') return cases;
  const ranks = cases.map((_, at) => hash('sha256', `${commit} ${cases.length} ${at}`));
  const chosen = new Set(ranks.toSorted().slice(0, count));
  return cases.filter((_, at) => chosen.has(ranks[at] ?? ''));
}
