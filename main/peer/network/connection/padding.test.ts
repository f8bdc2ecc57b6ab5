import { FRAME_BYTES_MAX } from '../limits.ts';
import { FrameDecoder } from './frame-codec.ts';
import { paddedFrame, paddingFor } from './padding.ts';
import { SUBPROTOCOL } from './subprotocol.ts';
import { expect, test } from 'vitest';

const padded = (bytes: number): number => bytes + (paddingFor(bytes)?.length ?? 0);

test('writes are padded to a few fixed sizes', () => {
  const lengths = Array.from({ length: 100_000 }, (_, i) => padded(i + 1));
  expect(new Set(lengths).size).toBeLessThan(120);
  expect(Math.min(...lengths)).toBe(128);
});

test('padding adds at most an eighth to a long text, and a thirtieth to a file chunk', () => {
  for (let bytes = 1_024; bytes <= 16_384; bytes++) {
    expect(padded(bytes)).toBeLessThanOrEqual(bytes * 1.125 + 6);
  }
  expect(padded(65_550)).toBeLessThan(65_550 * 1.034);
});

test('a padded frame needs no further padding, also in a reused buffer', () => {
  let memory: Uint8Array | null = null;
  for (const length of [1, 118, 121, 122, 123, 40_000, 65_000, 65_001]) {
    memory = paddedFrame(SUBPROTOCOL.files, new Uint8Array(length).fill(length), memory);
    expect(paddingFor(memory.length)).toBe(null);
    const decoder = new FrameDecoder(FRAME_BYTES_MAX);
    decoder.push(memory);
    const frames = [decoder.next(), decoder.next()];
    expect(frames[0]?.subarray(1)).toEqual(
      Uint8Array.of(SUBPROTOCOL.files, ...new Uint8Array(length).fill(length)),
    );
    expect(frames[1]?.[1] ?? SUBPROTOCOL.padding).toBe(SUBPROTOCOL.padding);
    expect(decoder.next()).toBe(null);
  }
});
