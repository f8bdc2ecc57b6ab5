/** Comparisons of bytes that fail, for runner.long.test.ts. */
import { expect, test as differs } from 'vitest';

const [ones, twos] = [Buffer.alloc(1_000_000, 1), Buffer.alloc(900_000, 2)];

differs('a file', () => expect(ones).toEqual(twos));
differs('a file in a field', () => expect([{ bytes: ones }]).toMatchObject([{ bytes: twos }]));
differs('a file that is polled', () => expect.poll(() => ones, { timeout: 1 }).toEqual(twos));
differs('a key', () => expect(ones.subarray(0, 32)).toEqual(twos.subarray(0, 32)));
