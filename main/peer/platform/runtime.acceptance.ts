/** The acceptance suite of `Runtime`. */
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import type { Runtime } from './runtime.ts';
import { expect, test } from 'vitest';

export function describeRuntimeContract(runtime: Runtime): void {
  test('tasks run after the caller has returned: nextTick first, each kind in order', async () => {
    const ran: string[] = [];
    await new Promise<void>((resolve) => {
      runtime.setImmediate(() => ran.push('immediate 1'));
      runtime.nextTick(() => ran.push('tick 1'));
      runtime.setImmediate(() => ran.push('immediate 2'));
      runtime.nextTick(() => ran.push('tick 2'));
      runtime.setImmediate(resolve);
      ran.push('caller');
    });
    expect(ran).toEqual(['caller', 'tick 1', 'tick 2', 'immediate 1', 'immediate 2']);
  });

  test('a chain of setImmediate does not starve timers', async () => {
    const timer = { hasFired: false };
    setTimeout(() => (timer.hasFired = true), 1);
    for (let turns = 0; !timer.hasFired && turns < 1_000_000; turns++) {
      await new Promise<void>((resolve) => runtime.setImmediate(resolve));
    }
    expect(timer.hasFired).toBe(true);
  });

  test('an unreferenced timer still fires, and can be cleared', async () => {
    const fired: string[] = [];
    clearTimeout(runtime.unref(setTimeout(() => fired.push('cleared'), 0)));
    runtime.unref(setTimeout(() => fired.push('kept'), 0));
    await expect.poll(() => fired).toEqual(['kept']);
  });

  test('allocUnsafe returns regions that do not overlap', () => {
    const lengths = [0, 1, 100, 100, 100_000];
    const regions = lengths.map((length, i) => runtime.allocUnsafe(length).fill(i));
    expect(regions.map((region, i) => region.filter((byte) => byte === i).length)).toEqual(lengths);
  });

  test('crc32 has the check value of zlib, also when it is continued', () => {
    const bytes = encodeUtf8('123456789');
    expect(runtime.crc32(bytes)).toBe(0xcb_f4_39_26);
    expect(runtime.crc32(bytes.subarray(4), runtime.crc32(bytes.subarray(0, 4)))).toBe(
      0xcb_f4_39_26,
    );
  });

  test('toHex encodes a view in lower case', () => {
    expect(runtime.toHex(Uint8Array.of(1, 0, 0x0a, 0xff, 1).subarray(1, 4))).toBe('000aff');
  });

  test('a lone surrogate is encoded and counted as a replacement character', () => {
    const texts = ['', 'a', 'ë', '€', '😀', '\ud83d'];
    expect(texts.map((text) => runtime.utf8Length(text))).toEqual([0, 1, 2, 3, 4, 3]);
    expect(texts.map((text) => runtime.toUtf8(text).length)).toEqual([0, 1, 2, 3, 4, 3]);
  });
}
