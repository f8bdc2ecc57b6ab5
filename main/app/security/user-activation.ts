/**
 * Tracks user activation in the main process. Input events come from the operating system and scripts cannot forge
 * them, so a compromised renderer cannot trigger actions that require a click.
 */
import type { WebContents } from 'electron';

/** How long a click stays valid; a busy renderer may react this late. */
const ACTIVATION_MS = 5_000;

/** Monotonic time of the last unconsumed click. */
const unused = new WeakMap<WebContents, number>();

/** Time of the last unconsumed space key, tracked separately because it activates buttons but also occurs in all typing. */
const unusedSpace = new WeakMap<WebContents, number>();

/** When the mouse button went down, while it is held. Users hold it on the microphone button while they speak. */
const held = new WeakMap<WebContents, number>();

/** Renderers whose mouse press was consumed while the button was still down. The release must not count as another click. */
const spent = new WeakSet<WebContents>();

/** Starts tracking clicks, taps, Enter and space in a renderer. */
export function trackUserActivation(page: WebContents): void {
  const note = (map = unused): void => void map.set(page, performance.now());
  page.on('input-event', (_event, { type }) => {
    if (type === 'mouseDown') note(held);
    else if (type === 'mouseUp') {
      held.delete(page);
      if (!spent.delete(page)) note();
    } else if (type === 'gestureTap') note();
  });
  page.on('before-input-event', (_event, { isAutoRepeat, key, type }) => {
    if (type !== 'keyDown' || isAutoRepeat) return;
    if (key === 'Enter') note();
    else if (key === ' ') note(unusedSpace);
  });
}

/** Consumes a recent click; false if there is none. */
export function takeClick(page: WebContents): boolean {
  return takeFrom(unused, page);
}

/** Consumes a recent click, space key or held mouse button; false if there is none. */
export function takePress(page: WebContents): boolean {
  if (takeFrom(held, page)) {
    spent.add(page);
    return true;
  }
  return takeFrom(unusedSpace, page) || takeClick(page);
}

/** Whether the mouse button is down. Each press counts once, because a native drag swallows the release event. */
export function takeHold(page: WebContents): boolean {
  return held.delete(page);
}

function takeFrom(map: WeakMap<WebContents, number>, page: WebContents): boolean {
  const at = map.get(page) ?? -Infinity;
  map.delete(page);
  return performance.now() - at <= ACTIVATION_MS;
}
