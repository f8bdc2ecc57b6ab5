/** The current day and minute, for components that show dates and times. */
import { useSyncExternalStore } from 'react';
import { dayOf } from '../text/dates.ts';

/**
 * Polling interval for the current day, milliseconds. A timer set for midnight would pause during system sleep and miss
 * changes of the clock or time zone.
 */
const DAY_POLL_MS = 10_000;

/** Start of the current local day. Re-renders when the day or the time zone changes. */
export function useToday(): number {
  return useSyncExternalStore(subscribeClock, today);
}

/** Start of the current minute. */
export function useMinute(): number {
  return useSyncExternalStore(subscribeClock, minute);
}

/** The time to within a poll, for a countdown in minutes. */
export function useRoughNow(): number {
  return useSyncExternalStore(subscribeClock, roughNow);
}

function roughNow(): number {
  const now = Date.now();
  return now - (now % DAY_POLL_MS);
}

function minute(): number {
  const now = Date.now();
  return now - (now % 60_000);
}

function today(): number {
  return dayOf(Date.now());
}

function subscribeClock(onChange: () => void): () => void {
  const timer = setInterval(onChange, DAY_POLL_MS);
  return () => clearInterval(timer);
}
