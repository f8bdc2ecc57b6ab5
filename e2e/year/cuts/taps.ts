/** The taps that are cut. */
import type { Tap, World } from './tap.ts';
import { DEVICE_TAPS } from './taps/devices.ts';
import { MESSAGE_TAPS } from './taps/messages.ts';
import { PEOPLE_TAPS } from './taps/people.ts';
import { REACH_TAPS } from './taps/reach.ts';

export const TAPS = { ...MESSAGE_TAPS, ...PEOPLE_TAPS, ...DEVICE_TAPS, ...REACH_TAPS };

/** A tap in one world. */
export interface Case {
  /** As in `text@server`. */
  readonly name: string;
  readonly tap: Tap;
  readonly world: World;
}

export const CASES: readonly Case[] = Object.entries<Tap>(TAPS).flatMap(([name, tap]) =>
  (tap.worlds ?? ['phones']).map((world) => ({ name: `${name}@${world}`, tap, world })),
);

/** `text` names that tap in all its worlds, `text@server` in one, and `@server` all taps of that world. */
export function casesNamed(wanted: string): readonly Case[] {
  return CASES.filter(({ name, world }) =>
    [name, `@${world}`, name.slice(0, name.indexOf('@'))].includes(wanted),
  );
}
