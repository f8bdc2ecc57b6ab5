/** `Runtime` in a browser's worker. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Runtime } from '../../../main/peer/platform/runtime.ts';

/** The reflected polynomial of zlib's CRC-32. */
const POLYNOMIAL = 0xedb88320;

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? POLYNOMIAL ^ (crc >>> 1) : crc >>> 1;
  return crc;
});

const encoder = new TextEncoder();

// A message is the only task that browsers neither delay nor throttle; nested timers wait 4 ms at least.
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
  crc32(bytes, previous = 0) {
    let crc = ~previous;
    for (const byte of bytes) crc = (CRC_TABLE[(crc ^ byte) & 0xff] as number) ^ (crc >>> 8);
    return ~crc >>> 0;
  },
  toHex: bytesToHex,
  toUtf8: (text) => encoder.encode(text),
};
