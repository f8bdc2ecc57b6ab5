/** Arrow key navigation in a list. */
import type { KeyboardEvent } from 'react';

const STEPS: Readonly<Record<'vertical' | 'horizontal', Readonly<Record<string, number>>>> = {
  vertical: { ArrowDown: 1, ArrowUp: -1 },
  horizontal: { ArrowRight: 1, ArrowLeft: -1 },
};

/** On an arrow key along `axis`, moves the focus to the adjacent one of the handler's descendants that match `selector`. */
export function moveFocusByArrow(
  event: KeyboardEvent<HTMLElement>,
  selector: string,
  axis: keyof typeof STEPS = 'vertical',
): void {
  const step = STEPS[axis][event.key];
  if (step === undefined) return;
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>(selector)];
  const at = stops.indexOf(event.target as HTMLElement);
  if (at === -1) return;
  event.preventDefault();
  stops[at + step]?.focus();
}
