/**
 * Tracks user activation in the main process. Input events come from the operating system and scripts cannot forge
 * them, so a compromised renderer cannot trigger actions that require a click.
 */
import type { WebContents } from 'electron';

/** How long a click stays valid; a busy renderer may react this late. */
const ACTIVATION_MS = 5_000;

/** Monotonic time of the last unconsumed click. */
const clickedAt = new WeakMap<WebContents, number>();

/** Time of the last unconsumed space key, tracked separately because it activates buttons but also occurs in all typing. */
const spacePressedAt = new WeakMap<WebContents, number>();

/** When the mouse button went down, while it is held. Users hold it on the microphone button while they speak. */
const mouseDownAt = new WeakMap<WebContents, number>();

/** Renderers whose mouse press was consumed while the button was still down. The release must not count as another click. */
const consumedPresses = new WeakSet<WebContents>();

/** Starts tracking clicks, taps, Enter and space in a renderer. */
export function trackUserActivation(page: WebContents): void {
  const track = (map = clickedAt): void => void map.set(page, performance.now());
  page.on('input-event', (_event, { type }) => {
    if (type === 'mouseDown') track(mouseDownAt);
    else if (type === 'mouseUp') {
      mouseDownAt.delete(page);
      if (!consumedPresses.delete(page)) track();
    } else if (type === 'gestureTap') track();
  });
  page.on('before-input-event', (_event, { isAutoRepeat, key, type }) => {
    if (type !== 'keyDown' || isAutoRepeat) return;
    if (key === 'Enter') track();
    else if (key === ' ') track(spacePressedAt);
  });
}

/** Consumes a recent click; false if there is none. */
export function takeClick(page: WebContents): boolean {
  return takeFrom(clickedAt, page);
}

/** Consumes a recent click, space key or held mouse button; false if there is none. */
export function takeActivation(page: WebContents): boolean {
  if (takeFrom(mouseDownAt, page)) {
    consumedPresses.add(page);
    return true;
  }
  return takeFrom(spacePressedAt, page) || takeClick(page);
}

/** Whether the mouse button is down. Each press counts once, because a native drag swallows the release event. */
export function takeMousePress(page: WebContents): boolean {
  return mouseDownAt.delete(page);
}

function takeFrom(map: WeakMap<WebContents, number>, page: WebContents): boolean {
  const at = map.get(page) ?? -Infinity;
  map.delete(page);
  return performance.now() - at <= ACTIVATION_MS;
}
