/** `Runtime` on Node's own primitives. */
import { crc32 } from 'node:zlib';
import type { Runtime } from '../peer/platform/runtime.ts';
import { asBuffer } from './buffer.ts';

export const runtime: Runtime = {
  setImmediate: (task) => void setImmediate(task),
  nextTick: (task) => process.nextTick(task),
  unref: (timer) => timer.unref(),
  allocUnsafe: (length) => Buffer.allocUnsafe(length),
  crc32,
  toHex: (bytes) => asBuffer(bytes).toString('hex'),
  utf8Length: (text) => Buffer.byteLength(text),
  toUtf8: (text) => Buffer.from(text),
};
