/** The faults under which a tap is cut, and which of them each tap meets. Like tap.ts, this loads nothing of the host. */
import { hash } from 'node:crypto';
import { isJournalled } from './tap.ts';
import type { Case } from './taps.ts';

/** The last two are futures, which exclude each other. */
export const FAULTS = ['failed-write', 'offline', 'slow-disk', 'month', 'recovery-file'] as const;
export type Fault = (typeof FAULTS)[number];

/** What comes on top of the kill. */
export type Faults = readonly Fault[];

export function fits({ tap }: Case, faults: Faults): boolean {
  return !faults.includes('recovery-file') || !(faults.includes('month') || tap.hasNoFile === true);
}

/** Each fault alone, and each pair. */
const COMBINATIONS: readonly Faults[] = FAULTS.flatMap((one, at) => [
  [one],
  ...FAULTS.slice(at + 1).map((other) => [one, other]),
]);

/** An order in which no item's place depends on the others, so that a new tap leaves the other draws as they are. */
export function shuffled<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  const rankOf = (item: Item): string => hash('sha256', keyOf(item));
  return items.toSorted((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1));
}

/** The journal of a tap is the way from page to worker, and makes a pair with each fault. */
function kindOf({ tap }: Case, faults: Faults): string {
  return [...faults, ...(faults.length === 1 && isJournalled(tap) ? ['journal'] : [])].join();
}

/** Draws one combination for each case. A combination that no case has drawn goes to one more. */
export function planOf(cases: readonly Case[], seed: number): ReadonlyMap<Case, readonly Faults[]> {
  const all = cases.flatMap((one) =>
    COMBINATIONS.filter((faults) => fits(one, faults)).map((faults) => ({ one, faults })),
  );
  const plan = new Map(cases.map((one): [Case, Faults[]] => [one, []]));
  const met = new Set<string>();
  const order = shuffled(all, ({ faults, one }) => `${seed} ${one.name} ${faults.join()}`);
  for (const isFirstPass of [true, false])
    for (const { faults, one } of order) {
      const drawn = plan.get(one) ?? [];
      if (isFirstPass ? drawn.length > 0 : met.has(kindOf(one, faults))) continue;
      drawn.push(faults);
      met.add(kindOf(one, faults));
    }
  return plan;
}
