/** Fuzzes file-transfer frames. Each decodes unambiguously or is rejected, and requests at most one chunk's bytes. */
import {
  decodeFileFrame,
  encodeFileFrame,
  type FileFrame,
  LIST,
  PART_BYTES_MAX,
} from '../../../shared/files/frames.ts';
import { PIECE_BYTES } from '../../../shared/files/pieces.ts';
import { demand, type Input, type Kind } from '../kind.ts';
import { damaged } from '../mutate.ts';

const digest = 'cd'.repeat(32);
const frames: readonly FileFrame[] = [
  { kind: 'find', digest },
  { kind: 'have', digest, pieces: Uint8Array.of(0xff, 3) },
  { kind: 'want', digest, piece: 7, from: PIECE_BYTES - 9, length: 9 },
  { kind: 'want', digest, piece: LIST, from: 0, length: 320 },
  { kind: 'part', digest, piece: 7, from: 64, bytes: Buffer.from('bytes') },
];
const valid = frames.map((frame) => [encodeFileFrame(frame).slice()]);

export function files(): Kind {
  return { draw: damaged({ valid }), check: checkFrame, shortRuns: 50_000, limitMs: 50 };
}

function checkFrame([bytes = new Uint8Array(0)]: Input): void {
  const frame = decodeFileFrame(bytes);
  if (frame === null) return;
  demand(Buffer.compare(encodeFileFrame(frame), bytes) === 0, `a ${frame.kind} has two encodings`);
  if (frame.kind === 'have') demand(frame.pieces.length <= 512, 'no file has so many pieces');
  if (frame.kind !== 'want') return;
  demand(frame.length > 0 && frame.length <= PART_BYTES_MAX, 'it asks for nothing or too much');
  demand(frame.from + frame.length <= PIECE_BYTES, 'more is asked for than a piece has');
}
