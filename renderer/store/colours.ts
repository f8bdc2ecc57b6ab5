/**
 * Assigns avatar colours to groups and to the peers of a diagram deterministically, so that all screens agree. Pure. The palette is
 * `--face-0` and following, in tokens.css.
 */

/** Few enough to be told apart at a glance. */
export const COLOUR_COUNT = 8;

/** The colour of a waiting guest. A person's own colour follows from the order of admission. */
export const GUEST_COLOUR = 7;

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
    while (taken.size < COLOUR_COUNT && taken.has(colour)) colour = (colour + STEP) % COLOUR_COUNT;
    taken.add(colour);
    colours.set(id, colour);
  }
  return colours;
}

/** An id's preferred colour, ignoring collisions. */
export function preferredColourOf(id: string): number {
  let hash = 0;
  for (let at = 0; at < id.length; at += 1) hash = (hash * 31 + id.charCodeAt(at)) % 1_000_003;
  return hash % COLOUR_COUNT;
}
