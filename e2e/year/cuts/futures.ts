/** Lets a cut live on, and collects what everybody sees in the end. */
import { DAY_MS } from '../../../shared/util/durations.ts';
import type { Cut, Setting } from './recording.ts';
import { pushesOf, restoreSnapshot } from './snapshot.ts';
import { ROUNDS } from './worlds.ts';

const SEED = 4;

/** `back`: the app is opened a day later, before all others. `never`: only the others are. */
export type Future = 'back' | 'never';

export interface End {
  /** What everybody sees, and whose phone had rung before they first looked. */
  readonly facts: ReadonlySet<string>;
  /** The name of the phone for each of those pushes. */
  readonly rings: readonly string[];
}

/** Empty if there is none. */
export function differenceOf({ facts: expected }: End, { facts: actual }: End): string {
  return [
    ...[...expected.difference(actual)].map((fact) => `not: ${fact}`),
    ...[...actual.difference(expected)].map((fact) => `but: ${fact}`),
  ].join('; ');
}

/** A fact that shows twice, such as a doubled text, is another fact. */
function numbered(facts: readonly string[]): readonly string[] {
  return facts.map((fact, at) => {
    const count = facts.slice(0, at + 1).filter((other) => other === fact).length;
    return count === 1 ? fact : `${fact} ×${count}`;
  });
}

/** Ends after the first round of visits that gives `expected`. */
export async function liveOn(
  { scene, tap }: Setting,
  { answer, snapshot }: Pick<Cut, 'answer' | 'snapshot'>,
  future: Future,
  expected?: End,
): Promise<End> {
  const { club } = scene;
  await restoreSnapshot(club, snapshot, SEED);
  club.log(`the future "${future}"`);
  const actor = scene.device(tap.by);
  const lost = future === 'never' ? actor : undefined;
  await club.pass(future === 'back' ? DAY_MS : 60_000);
  if (future === 'back') await scene.visit(actor.name);
  await tap.probe?.(scene, answer);
  const others = scene.devices.filter((device) => device !== actor);
  const rings: string[] = [];
  for (let round = 1; ; round++) {
    const facts: string[] = [];
    for (const { name, pushTarget } of future === 'back' ? [...others, actor] : others) {
      const pushed = round === 1 ? [...snapshot.pushed, ...pushesOf(club)] : [];
      rings.push(...pushed.filter((to) => to === pushTarget?.endpoint).map(() => name));
      facts.push(...(await scene.visit(name, undefined, lost)));
    }
    const rung = rings.map((name) => `${name} rings`);
    const end = { facts: new Set([...rung, ...numbered(facts)]), rings };
    if (round === ROUNDS || (expected !== undefined && differenceOf(expected, end) === ''))
      return end;
  }
}
