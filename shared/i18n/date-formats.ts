/** Formatters are slow to create, so they are cached. One is bound to the time zone at its creation, so all use UTC, and callers shift the time. */
import { locale } from './texts.ts';

const formats = new Map<string, Intl.DateTimeFormat>();

export function utcFormatOf(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = locale() + JSON.stringify(options);
  const format =
    formats.get(key) ?? new Intl.DateTimeFormat(locale(), { ...options, timeZone: 'UTC' });
  formats.set(key, format);
  return format;
}

/** This device's offset from UTC. */
export function zoneMsAt(at: number): number {
  // oxlint-disable-next-line no-restricted-globals -- With an argument it reads no clock.
  return -new Date(at).getTimezoneOffset() * 60_000;
}

/** Shifts a timestamp so that its time in UTC is the local time. */
export function shiftToLocal(at: number): number {
  return at + zoneMsAt(at);
}
