/** Arrow key navigation in a list. */
import type { KeyboardEvent } from 'react';

/** On Up or Down, moves the focus to the adjacent one of the handler's descendants that match `selector`. */
export function moveFocusByArrow(event: KeyboardEvent<HTMLElement>, selector: string): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step === undefined) return;
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>(selector)];
  const at = stops.indexOf(event.target as HTMLElement);
  if (at === -1) return;
  event.preventDefault();
  stops[at + step]?.focus();
}
