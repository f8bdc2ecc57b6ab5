/** The touch gestures of a message: a long press, and a swipe to the right. */
import { type PointerEvent, type TouchEvent, useEffect, useRef, useState } from 'react';

/** Duration of a long press. Safari fires no `contextmenu` event for one. */
const LONG_PRESS_MS = 450;

/** Touch slop: a smaller movement is ignored, px. */
const SLOP = 10;

/** Distance at which a swipe triggers its action, px. The row follows the finger only up to this distance. */
const SWIPE_DISTANCE = 56;

/** Controls on which a finger rests or drags to operate them. */
const CONTROLS = 'input, video, [role="slider"]';

/** Content that a horizontal drag scrolls. */
const SCROLLERS = 'pre, .table, .formula[data-display="true"]';

interface Gesture {
  readonly x: number;
  readonly y: number;
  readonly timer: number;
  readonly canSwipe: boolean;
  kind: 'resting' | 'long-press' | 'swipe' | 'scroll';
}

/** Returns the row's event handlers, and whether it is being swiped. A null callback disables its gesture. */
export function useRowGestures(onLongPress: (() => void) | null, onSwipe: (() => void) | null) {
  const gesture = useRef<Gesture | null>(null);
  const [isSwiped, setSwiped] = useState(false);
  useEffect(() => () => clearTimeout(gesture.current?.timer), []);

  function end({ currentTarget: row }: PointerEvent<HTMLElement>): void {
    clearTimeout(gesture.current?.timer);
    // Keep a long press for `onTouchEnd`, which runs after this handler.
    if (gesture.current?.kind !== 'long-press') gesture.current = null;
    row.style.removeProperty('--swiped');
    delete row.dataset['swipe'];
    setSwiped(false);
  }

  return {
    isSwiped,
    onPointerDown({
      clientX: x,
      clientY: y,
      pointerType,
      target,
    }: PointerEvent<HTMLElement>): void {
      clearTimeout(gesture.current?.timer);
      gesture.current = null;
      // No long press with a mouse: it has a right button instead, and its `pointerup` may fire on another element.
      if (onLongPress === null || pointerType === 'mouse') return;
      const isIn = (selector: string): boolean =>
        target instanceof Element && target.closest(selector) !== null;
      if (isIn(CONTROLS)) return;
      const timer = window.setTimeout(() => {
        started.kind = 'long-press';
        onLongPress();
      }, LONG_PRESS_MS);
      const started: Gesture = {
        x,
        y,
        timer,
        canSwipe: onSwipe !== null && !isIn(SCROLLERS),
        kind: 'resting',
      };
      gesture.current = started;
    },
    onPointerMove({ clientX, clientY, currentTarget: row }: PointerEvent<HTMLElement>): void {
      const active = gesture.current;
      if (active === null) return;
      const right = clientX - active.x;
      const down = clientY - active.y;
      if (active.kind === 'resting' && Math.hypot(right, down) > SLOP) {
        clearTimeout(active.timer);
        active.kind = active.canSwipe && right > 2 * Math.abs(down) ? 'swipe' : 'scroll';
      }
      if (active.kind !== 'swipe') return;
      setSwiped(true);
      row.style.setProperty('--swiped', `${Math.max(0, Math.min(right, SWIPE_DISTANCE))}px`);
      row.dataset['swipe'] = right >= SWIPE_DISTANCE ? 'far' : 'near';
    },
    onPointerUp(event: PointerEvent<HTMLElement>): void {
      if (event.currentTarget.dataset['swipe'] === 'far') onSwipe?.();
      end(event);
    },
    onPointerCancel: end,
    onTouchEnd(event: TouchEvent): void {
      // Lifting the finger would otherwise tap the sheet that has opened below it.
      if (gesture.current?.kind === 'long-press' && event.cancelable) event.preventDefault();
    },
  };
}
