/**
 * Mutates valid inputs: bit flips, boundary values, and ranges that are deleted, duplicated, moved or spliced from
 * another input.
 */
import type { Random } from '../../shared/util/random.ts';
import type { FuzzInput } from './fuzz-target.ts';

/** Maximum number of mutations per input. */
const CHANGES_MAX = 4;

/** Half of all mutations hit the first bytes, where headers and counts are. */
const FRONT_BYTES = 64;

/** Longest part that one change repeats, removes or inserts, bytes. */
const PART_BYTES_MAX = 64;

const EDGE_BYTES = [0, 1, 2, 0x1f, 0x20, 0x7f, 0x80, 0xc0, 0xf0, 0xff];

/** Boundary values, at which a range ends or a cast overflows. */
export const BOUNDARY_VALUES = [
  0,
  1,
  2 ** 16,
  2 ** 31 - 1,
  2 ** 31,
  2 ** 32 - 1,
  2 ** 32,
  2 ** 48,
  2 ** 52,
]
  .flatMap((edge) => [edge, edge + 1])
  .concat(2 ** 53 - 1, 2 ** 53);

/** Seed material for mutation. */
export interface MutationSeeds {
  /** Valid inputs. */
  readonly valid: readonly FuzzInput[];
  /** Dictionary of tokens that the parser knows: field and option names, unusual numbers. */
  readonly words?: readonly string[];
}

/** Generates mutated inputs: mostly valid ones with a few mutations, and one in sixteen pure noise. */
export function mutatedInputs({ valid, words = [] }: MutationSeeds): (random: Random) => FuzzInput {
  const parts = words.map((word) => Buffer.from(word));
  return (random) => {
    if (random.below(16) === 0) return [randomNoise(random, random.below(300))];
    const pieces = [...random.pick(valid)];
    for (let change = random.below(CHANGES_MAX); change >= 0; change--) {
      const at = random.below(pieces.length);
      if (pieces.length > 1 && random.below(4) === 0) changeOrder(random, pieces, at);
      else
        pieces[at] = changed(random, pieces[at] as Uint8Array, () => other(random, valid, parts));
    }
    return pieces;
  };
}

export function randomNoise(random: Random, length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  for (let at = 0; at < length; at++) bytes[at] = random.below(256);
  return bytes;
}

/** Drops, duplicates or swaps a part. */
function changeOrder(random: Random, pieces: Uint8Array[], at: number): void {
  const piece = pieces[at] as Uint8Array;
  const to = random.below(pieces.length);
  switch (random.below(3)) {
    case 0:
      pieces.splice(at, 1);
      return;
    case 1:
      pieces.splice(to, 0, piece);
      return;
    default:
      pieces[at] = pieces[to] as Uint8Array;
      pieces[to] = piece;
  }
}

function other(
  random: Random,
  valid: readonly FuzzInput[],
  words: readonly Uint8Array[],
): Uint8Array {
  if (words.length > 0 && random.below(4) > 0) return random.pick(words);
  const piece = random.pick(random.pick(valid));
  const from = random.below(piece.length + 1);
  return piece.subarray(from, from + random.below(PART_BYTES_MAX));
}

/** Applies one mutation; `part` supplies bytes from another valid input. */
function changed(random: Random, bytes: Uint8Array, part: () => Uint8Array): Uint8Array {
  const reach = random.below(2) === 0 ? Math.min(FRONT_BYTES, bytes.length) : bytes.length;
  const at = random.below(reach + 1);
  const length = random.below(Math.min(PART_BYTES_MAX, bytes.length - at) + 1);
  switch (random.below(8)) {
    case 0:
    case 1:
      return withByte(bytes, at, (bytes[at] ?? 0) ^ (1 << random.below(8)));
    case 2:
      return withByte(bytes, at, random.pick(EDGE_BYTES));
    case 3:
      return withNumber(bytes, at, random);
    case 4:
      return spliced(bytes, at, length, new Uint8Array(0));
    case 5:
      return spliced(bytes, at, 0, bytes.subarray(at, at + length));
    case 6:
      return bytes.slice(0, at);
    default:
      return spliced(bytes, at, random.below(2) * length, part());
  }
}

function withByte(bytes: Uint8Array, at: number, value: number): Uint8Array {
  const copy = new Uint8Array(bytes);
  if (at < copy.length) copy[at] = value;
  return copy;
}

/** Overwrites 2, 4 or 8 bytes with a boundary value. */
function withNumber(bytes: Uint8Array, at: number, random: Random): Uint8Array {
  const copy = new Uint8Array(bytes);
  let rest = random.pick(BOUNDARY_VALUES);
  for (let place = at + random.pick([2, 4, 8]) - 1; place >= at; place--) {
    if (place < copy.length) copy[place] = rest % 256;
    rest = Math.floor(rest / 256);
  }
  return copy;
}

/** `bytes` with `length` of them at `at` replaced. */
function spliced(bytes: Uint8Array, at: number, length: number, by: Uint8Array): Uint8Array {
  const copy = new Uint8Array(bytes.length - length + by.length);
  copy.set(bytes.subarray(0, at));
  copy.set(by, at);
  copy.set(bytes.subarray(at + length), at + by.length);
  return copy;
}
