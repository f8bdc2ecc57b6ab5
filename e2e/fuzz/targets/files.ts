/** Fuzzes file-transfer frames. Each decodes unambiguously or is rejected, and requests at most one chunk's bytes. */
import {
  decodeFileFrame,
  encodeFileFrame,
  type FileFrame,
  MANIFEST_INDEX,
  PART_BYTES_MAX,
} from '../../../shared/files/frames.ts';
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const digest = 'cd'.repeat(32);
const frames: readonly FileFrame[] = [
  { kind: 'find', digest },
  { kind: 'have', digest, bitmap: Uint8Array.of(0xff, 3) },
  { kind: 'want', digest, chunkIndex: 7, from: FILE_CHUNK_BYTES - 9, length: 9 },
  { kind: 'want', digest, chunkIndex: MANIFEST_INDEX, from: 0, length: 320 },
  { kind: 'part', digest, chunkIndex: 7, from: 64, bytes: Buffer.from('bytes') },
];
const valid = frames.map((frame) => [encodeFileFrame(frame).slice()]);

export function files(): FuzzTarget {
  return { draw: mutatedInputs({ valid }), check: checkFrame, shortRuns: 50_000, limitMs: 50 };
}

function checkFrame([bytes = new Uint8Array(0)]: FuzzInput): void {
  const frame = decodeFileFrame(bytes);
  if (frame === null) return;
  assertInvariant(
    Buffer.compare(encodeFileFrame(frame), bytes) === 0,
    `a ${frame.kind} has two encodings`,
  );
  if (frame.kind === 'have') assertInvariant(frame.bitmap.length <= 512, 'too many chunks');
  if (frame.kind !== 'want') return;
  assertInvariant(
    frame.length > 0 && frame.length <= PART_BYTES_MAX,
    'it asks for nothing or too much',
  );
  assertInvariant(
    frame.from + frame.length <= FILE_CHUNK_BYTES,
    'more is asked for than a chunkIndex has',
  );
}
