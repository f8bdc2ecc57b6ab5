/**
 * Which colour people and groups have: the same on every screen. Pure. The colours themselves are `--face-0` and on, in
 * tokens.css.
 */
import { lookOf } from '../../shared/confusables.ts';
import { plainLetters } from '../../shared/markup/fold-case.ts';

/** Few enough to be told apart at a glance. */
export const COLOURS = 8;

/** The step from one colour to the next that is tried: neighbours look alike. */
const STEP = 3;

/**
 * A colour for each of these keys or other ids, the oldest first. Everybody has a favourite. Where two have the same one,
 * the second takes another: so nobody's colour changes when somebody comes.
 */
export function coloursOf(ids: readonly string[]): ReadonlyMap<string, number> {
  const colours = new Map<string, number>();
  const taken = new Set<number>();
  for (const id of ids) {
    let colour = favouriteOf(id);
    while (taken.size < COLOURS && taken.has(colour)) colour = (colour + STEP) % COLOURS;
    taken.add(colour);
    colours.set(id, colour);
  }
  return colours;
}

/**
 * A colour for each of these people, by their names: somebody has another key in each group, and keeps the colour. Of those
 * whose names look the same each has another one; the first keeps the colour of the name.
 */
export function coloursOfNames(names: readonly string[]): readonly number[] {
  const namesakes = new Map<string, number>();
  return names.map((name) => {
    const look = plainLetters(lookOf(name));
    const before = namesakes.get(look) ?? 0;
    namesakes.set(look, before + 1);
    return (favouriteOf(look) + before * STEP) % COLOURS;
  });
}

/** The colour of somebody who is compared with nobody. */
export function favouriteOf(id: string): number {
  let hash = 0;
  for (let at = 0; at < id.length; at += 1) hash = (hash * 31 + id.charCodeAt(at)) % 1_000_003;
  return hash % COLOURS;
}
