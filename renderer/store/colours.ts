/**
 * Assigns avatar colours to members and groups deterministically, so that all screens agree. Pure. The palette is
 * `--face-0` and following, in tokens.css.
 */
import { skeletonOf } from '../../shared/confusables.ts';
import { foldCaseAndDiacritics } from '../../shared/markup/fold-case.ts';

/** Few enough to be told apart at a glance. */
export const COLOURS = 8;

/** Probe step after a collision; adjacent colours look alike. */
const STEP = 3;

/**
 * Assigns a colour to each id, oldest first. Each id hashes to a preferred colour. On a collision the later id takes
 * another, so adding an id never changes existing colours.
 */
export function coloursOf(ids: readonly string[]): ReadonlyMap<string, number> {
  const colours = new Map<string, number>();
  const taken = new Set<number>();
  for (const id of ids) {
    let colour = preferredColourOf(id);
    while (taken.size < COLOURS && taken.has(colour)) colour = (colour + STEP) % COLOURS;
    taken.add(colour);
    colours.set(id, colour);
  }
  return colours;
}

/**
 * Assigns colours by name, so that a person has the same colour in all groups despite different keys. Look-alike names
 * get different colours, and the first keeps the name's preferred one.
 */
export function coloursOfNames(names: readonly string[]): readonly number[] {
  const namesakes = new Map<string, number>();
  return names.map((name) => {
    const look = foldCaseAndDiacritics(skeletonOf(name));
    const before = namesakes.get(look) ?? 0;
    namesakes.set(look, before + 1);
    return (preferredColourOf(look) + before * STEP) % COLOURS;
  });
}

/** An id's preferred colour, ignoring collisions. */
export function preferredColourOf(id: string): number {
  let hash = 0;
  for (let at = 0; at < id.length; at += 1) hash = (hash * 31 + id.charCodeAt(at)) % 1_000_003;
  return hash % COLOURS;
}
