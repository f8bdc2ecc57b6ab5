/**
 * Shrinks a failing input: drops whole parts, then halves, quarters and so on of each, and finally replaces single
 * bytes with a filler. The result still fails.
 */
import type { FuzzInput } from './fuzz-target.ts';

/** Limits the granularity of cuts in a long part to this fraction, to bound the time. */
const PARTS_MAX = 1_000;

/** Filler for irrelevant bytes. */
const PLAIN = [0x00, 0x30];

/** Longest part whose bytes are replaced one by one. */
const SMALL_BYTES = 200;

/** The smallest input found before `tries` attempts or `limitMs` milliseconds are over. */
export async function shrink(
  input: FuzzInput,
  fails: (input: FuzzInput) => Promise<boolean>,
  { tries, limitMs }: { readonly tries: number; readonly limitMs: number },
): Promise<FuzzInput> {
  const end = performance.now() + limitMs;
  let best = input;
  let left = tries;
  const attempt = async (smaller: FuzzInput): Promise<boolean> => {
    if (left <= 0 || performance.now() > end) return false;
    left -= 1;
    if (!(await fails(smaller))) return false;
    best = smaller;
    return true;
  };
  for (let before = -1; before !== sizeOf(best);) {
    before = sizeOf(best);
    await leaveOut(
      () => best.length,
      (at, count) => attempt(best.toSpliced(at, count)),
    );
    for (let piece = 0; piece < best.length; piece++) {
      const bytes = (): Uint8Array => best[piece] ?? new Uint8Array(0);
      await leaveOut(
        () => bytes().length,
        (at, count) => attempt(best.with(piece, without(bytes(), at, count))),
      );
    }
  }
  for (const [piece, { length }] of best.entries()) {
    for (let at = 0; at < length && length <= SMALL_BYTES; at++) {
      await simplify(
        at,
        () => best[piece] as Uint8Array,
        (bytes) => attempt(best.with(piece, bytes)),
      );
    }
  }
  return best;
}

async function leaveOut(
  length: () => number,
  attempt: (at: number, count: number) => Promise<boolean>,
): Promise<void> {
  const least = Math.ceil(length() / PARTS_MAX);
  for (let size = Math.ceil(length() / 2); size >= least && size > 0; size = Math.floor(size / 2)) {
    for (let at = 0; at < length();) {
      if (!(await attempt(at, Math.min(size, length() - at)))) at += size;
    }
  }
}

async function simplify(
  at: number,
  bytes: () => Uint8Array,
  attempt: (bytes: Uint8Array) => Promise<boolean>,
): Promise<void> {
  for (const plain of PLAIN) {
    if (PLAIN.includes(bytes()[at] ?? 0)) return;
    if (await attempt(new Uint8Array(bytes()).with(at, plain))) return;
  }
}

function without(bytes: Uint8Array, at: number, count: number): Uint8Array {
  return new Uint8Array([...bytes.subarray(0, at), ...bytes.subarray(at + count)]);
}

function sizeOf(input: FuzzInput): number {
  return input.reduce((size, { length }) => size + length + 1, 0);
}
