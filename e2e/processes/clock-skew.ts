/** Injects clock skew into a headless peer. */
import { fileURLToPath } from 'node:url';

/** The environment of a headless peer whose wall clock is ahead by so much, milliseconds; behind if that is negative. */
export function clockAhead(byMs: number): Readonly<Record<string, string>> {
  const loaded = fileURLToPath(new URL('clock-ahead.mjs', import.meta.url));
  return { NODE_OPTIONS: `--import ${loaded}`, WALL_CLOCK_AHEAD_MS: String(byMs) };
}
