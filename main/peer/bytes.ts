/** Bytes in Node's own clothes. */

/** The same memory as a buffer. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Lower-case hex. */
export function hexOf(bytes: Uint8Array): string {
  return asBuffer(bytes).toString('hex');
}
