/**
 * When somebody has clicked in a page. The system tells this to the main process, and no script can pretend it: so a
 * page that was taken over can't do what takes a click.
 */
import type { WebContents } from 'electron';

/** A page that is busy answers a click this much later at most, milliseconds. */
const ANSWER_MS = 5_000;

/** When the last click came that nothing has used, by the monotonic clock. */
const unused = new WeakMap<WebContents, number>();

/** The same for the space bar. It presses buttons, and stands in every text. */
const unusedSpace = new WeakMap<WebContents, number>();

/** When the mouse button went down, while it is held. People hold it on the microphone for as long as they speak. */
const held = new WeakMap<WebContents, number>();

/** Pages that have used the button while it was down: letting it go is no further click. */
const spent = new WeakSet<WebContents>();

/** Notes every click, tap, Enter and space in a page from now on. */
export function noteClicks(page: WebContents): void {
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

/** Whether somebody has just clicked in the page. Each click counts once. */
export function takeClick(page: WebContents): boolean {
  return takeFrom(unused, page);
}

/** Whether somebody may just have pressed a button of the page, also with the space bar, or holds it. */
export function takePress(page: WebContents): boolean {
  if (takeFrom(held, page)) {
    spent.add(page);
    return true;
  }
  return takeFrom(unusedSpace, page) || takeClick(page);
}

/** Whether the mouse button is down in the page. Each press counts once: a drag of the system swallows its release. */
export function takeHold(page: WebContents): boolean {
  return held.delete(page);
}

function takeFrom(map: WeakMap<WebContents, number>, page: WebContents): boolean {
  const at = map.get(page) ?? -Infinity;
  map.delete(page);
  return performance.now() - at <= ANSWER_MS;
}
