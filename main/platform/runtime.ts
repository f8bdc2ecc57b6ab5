/** `Runtime` on Node's own primitives. */
import { crc32 } from 'node:zlib';
import { TIME_SLICE_MS } from '../../shared/util/durations.ts';
import type { Runtime } from '../peer/platform/runtime.ts';
import { asBuffer } from './buffer.ts';

/** The immediates that are due, oldest first. Each has a call of {@link runNext} waiting. */
const due: (() => void)[] = [];
/** The time that the immediates have in this turn of the event loop. */
let slice = { endsAt: 0 };

/**
 * Node runs all waiting immediates before any timer or I/O, so a change in hundreds of groups would hold up every heartbeat. Those beyond
 * the slice wait for the next turn. A call that was scheduled during the newest slice is the first of its turn.
 */
function runNext(scheduledIn: typeof slice): void {
  const now = performance.now();
  if (scheduledIn === slice) slice = { endsAt: now + TIME_SLICE_MS };
  if (now < slice.endsAt) due.shift()?.();
  else setImmediate(runNext, slice);
}

export const runtime: Runtime = {
  setImmediate(task) {
    const scheduledIn = slice;
    setImmediate(() => {
      due.push(task);
      runNext(scheduledIn);
    });
  },
  nextTick: (task) => process.nextTick(task),
  unref: (timer) => timer.unref(),
  allocUnsafe: (length) => Buffer.allocUnsafe(length),
  crc32,
  toHex: (bytes) => asBuffer(bytes).toString('hex'),
  utf8Length: (text) => Buffer.byteLength(text),
  toUtf8: (text) => Buffer.from(text),
};
