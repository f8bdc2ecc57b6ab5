/** The limit on the time of a whole submission. */
import { availableMs } from './processor-use.ts';

/** A busy machine extends the limit, up to this factor. */
const EXTENSION_MAX = 10;
const LOOK_EVERY_MS = 1_000;

const CLOCKS = { real: (): number => performance.now(), available: availableMs };

/** Returns whether time is left. Once that is false, it stays so. */
export function startTimeLimit(limitMs: number, clocks = CLOCKS): () => boolean {
  if (limitMs === Infinity) return () => true;
  const [began, beganAvailable] = [clocks.real(), clocks.available()];
  let lookAtMs = limitMs;
  let hasTime = true;
  return () => {
    const realMs = clocks.real() - began;
    if (hasTime && realMs >= lookAtMs) {
      lookAtMs = realMs + LOOK_EVERY_MS;
      hasTime = realMs < limitMs * EXTENSION_MAX && clocks.available() - beganAvailable < limitMs;
    }
    return hasTime;
  };
}
