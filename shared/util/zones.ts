/** Converts between instants and the clock of a named time zone. A *wall time* is that clock's reading, as if it were in UTC. */
import { DAY_MS } from './durations.ts';

const FORMATS_MAX = 64;
/** Null for a zone that this engine doesn't know. */
const formats = new Map<string, Intl.DateTimeFormat | null>();

function formatOf(timeZone: string): Intl.DateTimeFormat | null {
  if (!formats.has(timeZone)) {
    if (formats.size >= FORMATS_MAX) formats.clear();
    try {
      formats.set(
        timeZone,
        new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }),
      );
    } catch {
      formats.set(timeZone, null);
    }
  }
  return formats.get(timeZone) ?? null;
}

export function isKnownZone(zone: string): boolean {
  return formatOf(zone) !== null;
}

/** This device's zone. */
export function ownZone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone;
}

/** An unknown zone counts as UTC. */
export function wallTimeOf(instant: number, zone: string): number {
  const [, sign = '+', hours = 0, minutes = 0] =
    /GMT([+-])(\d\d):(\d\d)/.exec(formatOf(zone)?.format(instant) ?? '') ?? [];
  return instant + Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

/** As RFC 5545 has it, a time that occurs twice is the first, and a skipped one has the offset from before the change. */
export function instantOf(wallTime: number, zone: string): number {
  const withOffsetAt = (near: number): number => wallTime - (wallTimeOf(near, zone) - near);
  const [before, after] = [withOffsetAt(wallTime - DAY_MS), withOffsetAt(wallTime + DAY_MS)];
  return [before, after].find((instant) => wallTimeOf(instant, zone) === wallTime) ?? before;
}
