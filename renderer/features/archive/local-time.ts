/** Converts between milliseconds since 1970 and an archive's times, in this device's time zone. */
import type { LocalTime } from '../../../shared/archive/calendar.ts';

export function localTimeOf(time: number): LocalTime {
  const local = new Date(time - new Date(time).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 16).replace('T', ' ');
}

export function timeOf(time: LocalTime): number {
  return Date.parse(time.replace(' ', 'T'));
}
