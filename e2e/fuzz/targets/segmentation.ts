/**
 * Fuzzes stream segmentation: one session split into single bytes, mid-frame, several frames per read, or at random.
 * The connection must emit the same events as for a single read.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Random } from '../../../shared/util/random.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { damagedFrames, playSession } from './sessions.ts';

/** Maximum number of one-byte reads: an unauthenticated connection that is more fragmented is closed. */
const SINGLE_BYTES_MAX = 900;
/** Longest read in a random split, bytes. */
const READ_BYTES_MAX = 100;

export function pieces(): FuzzTarget {
  const draw = damagedFrames();
  return {
    draw: (random) => random.pick([inSingleBytes, inHalves, anywhere])(draw(random), random),
    check: async (reads) => {
      const [whole, cut] = [await playSession([Buffer.concat(reads)]), await playSession(reads)];
      assertInvariant(
        isDeepStrictEqual(cut, whole),
        'the same bytes in other reads say something else',
      );
    },
    shortRuns: 1_000,
    limitMs: 200,
  };
}

function inSingleBytes(frames: FuzzInput): FuzzInput {
  const stream = Buffer.concat(frames);
  const single = stream.subarray(0, SINGLE_BYTES_MAX);
  return [...Array.from(single, (byte) => Buffer.of(byte)), stream.subarray(single.length)];
}

/** Each read ends within a frame; some have whole frames before that. */
function inHalves(frames: FuzzInput, random: Random): FuzzInput {
  const reads: Uint8Array[] = [];
  let read: Uint8Array[] = [];
  for (const frame of frames) {
    const middle = random.below(frame.length + 1);
    read.push(frame.subarray(0, middle));
    if (random.below(3) > 0) {
      reads.push(Buffer.concat(read));
      read = [];
    }
    read.push(frame.subarray(middle));
  }
  return [...reads, Buffer.concat(read)];
}

function anywhere(frames: FuzzInput, random: Random): FuzzInput {
  const stream = Buffer.concat(frames);
  const reads: Uint8Array[] = [];
  for (let at = 0; at < stream.length; at += reads.at(-1)?.length ?? 1) {
    reads.push(stream.subarray(at, at + 1 + random.below(READ_BYTES_MAX)));
  }
  return reads;
}
