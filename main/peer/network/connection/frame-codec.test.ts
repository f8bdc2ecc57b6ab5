/** Any split of a stream yields the same frames, and a bad header ends it. */
import { FRAME_BYTES_MAX } from '../limits.ts';
import { FrameDecoder, FRAME_HEADER_BYTES, writeFrameHeader } from './frame-codec.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

function frameOf(payload: Uint8Array): Uint8Array {
  const frame = new Uint8Array(FRAME_HEADER_BYTES + payload.length);
  frame.set(payload, FRAME_HEADER_BYTES);
  return writeFrameHeader(frame);
}

/**
 * Decodes the stream in chunks split at `cuts`. Payloads whose first byte is odd are copied, and their buffer is
 * released.
 */
function decode(stream: Uint8Array, cuts: readonly number[], limit = 1_000): string[] {
  const decoder = new FrameDecoder(limit);
  const places = [0, ...cuts.map((c) => c % (stream.length + 1)).sort((a, b) => a - b)];
  const payloads: Uint8Array[] = [];
  for (const [i, from] of places.entries()) {
    decoder.push(stream.subarray(from, places[i + 1] ?? stream.length));
    for (let p = decoder.next(); p !== null; p = decoder.next()) {
      const isNeeded = (p[0] ?? 0) % 2 === 0;
      payloads.push(isNeeded ? p : p.slice());
      if (!isNeeded) decoder.reuse();
    }
  }
  const decoded = payloads.map((p) => Buffer.from(p).toString('hex'));
  return decoder.error === null ? decoded : [...decoded, decoder.error];
}

test('any split of the bytes decodes the same', () => {
  const payloads = fc.array(fc.uint8Array({ minLength: 1, maxLength: 60 }), { maxLength: 12 });
  fc.assert(
    fc.property(payloads, fc.array(fc.nat(), { maxLength: 30 }), (list, cuts) => {
      const stream = Buffer.concat(list.map(frameOf));
      expect(decode(stream, cuts)).toEqual(list.map((p) => Buffer.from(p).toString('hex')));
    }),
    { numRuns: 2_000 },
  );
});

test('a stream that arrives byte by byte decodes the same', () => {
  const stream = Buffer.concat([frameOf(new Uint8Array(300).fill(1)), frameOf(Uint8Array.of(2))]);
  const everywhere = Array.from({ length: stream.length }, (_, i) => i);
  expect(decode(stream, everywhere)).toEqual(['01'.repeat(300), '02']);
});

test('an incomplete frame’s memory depends on the bytes received, not on its header or its chunks', () => {
  const frame = frameOf(new Uint8Array(FRAME_BYTES_MAX));
  const decoder = new FrameDecoder(FRAME_BYTES_MAX);
  for (let at = 0; at < 10_000; at++) {
    // Each read has its own buffer, which the decoder must not retain.
    decoder.push(frame.slice(at, at + 1));
    expect(decoder.next()).toBeNull();
    expect(decoder.heldBytes).toBeLessThanOrEqual(2 * (at + 1));
  }
  decoder.push(frame.subarray(10_000));
  expect(decoder.next()).toEqual(frame.subarray(FRAME_HEADER_BYTES));
  expect(decoder.heldBytes).toBe(0);
});

test('a frame over the limit ends the stream, wherever the header was cut', () => {
  const stream = Buffer.concat([frameOf(Uint8Array.of(7)), frameOf(new Uint8Array(11))]);
  for (let cut = 0; cut <= stream.length; cut++) {
    expect(decode(stream, [cut], 10)).toEqual(['07', 'frame of 11 bytes']);
  }
});

test('an empty frame ends the stream', () => {
  expect(decode(new Uint8Array(8), [])).toEqual(['empty frame']);
});

test('a raised limit applies from the next header', () => {
  const decoder = new FrameDecoder(1);
  decoder.push(Buffer.concat([frameOf(Uint8Array.of(1)), frameOf(new Uint8Array(9))]));
  expect(decoder.next()).toEqual(Buffer.of(1));
  decoder.setLimit(9);
  expect(decoder.next()?.length).toBe(9);
});

test('writeFrameHeader rejects an empty or oversized payload', () => {
  expect(() => writeFrameHeader(new Uint8Array(FRAME_HEADER_BYTES))).toThrow('0 bytes');
  expect(() => writeFrameHeader(new Uint8Array(FRAME_HEADER_BYTES + FRAME_BYTES_MAX + 1))).toThrow(
    'bytes',
  );
});
