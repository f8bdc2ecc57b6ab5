/** The times that *Remind me* offers, on this device's clock. */
import { HOUR_MS } from '../../../shared/util/durations.ts';

export const REMINDER_CHOICES = ['hour', 'tomorrow', 'nextWeek'] as const;

const MORNING_HOUR = 9;

/** Next week begins on Monday. */
export function reminderTimeOf(choice: (typeof REMINDER_CHOICES)[number], now: number): number {
  if (choice === 'hour') return now + HOUR_MS;
  const date = new Date(now);
  const days = choice === 'tomorrow' ? 1 : 7 - ((date.getDay() + 6) % 7);
  return new Date(
    date.getFullYear(),
    date.getMonth(),
    date.getDate() + days,
    MORNING_HOUR,
  ).getTime();
}
