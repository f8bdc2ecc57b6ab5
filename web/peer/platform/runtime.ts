/** `Runtime` in a browser's worker. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Runtime } from '../../../main/peer/platform/runtime.ts';
import { crc32 } from '../../../shared/files/crc32.ts';

const encoder = new TextEncoder();

// `setImmediate` uses a MessageChannel: a message is the only task that browsers neither delay nor throttle;
// nested timers wait 4 ms at least.
const immediates: (() => void)[] = [];
const { port1, port2 } = new MessageChannel();
port2.addEventListener('message', () => immediates.shift()?.());
port2.start();

export const runtime: Runtime = {
  setImmediate(task) {
    immediates.push(task);
    port1.postMessage(null);
  },
  nextTick: (task) => queueMicrotask(task),
  unref: (timer) => timer,
  allocUnsafe: (length) => new Uint8Array(length),
  crc32,
  toHex: bytesToHex,
  utf8Length: (text) => encoder.encode(text).length,
  toUtf8: (text) => encoder.encode(text),
};
