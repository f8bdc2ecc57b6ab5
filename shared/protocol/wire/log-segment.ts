/** A part of a final log, as letters, sealed histories and the answers about holes carry it. */
import type { Entry, Position } from '../types.ts';
import type { ByteReader } from './byte-reader.ts';
import type { ByteWriter } from './byte-writer.ts';
import {
  HASH_BYTES,
  readEntries,
  readPosition,
  writeEntries,
  writePosition,
} from './entry-codec.ts';

/** Consecutive committed entries. */
export interface LogSegment {
  readonly prev: Position;
  readonly prevHash: Uint8Array;
  readonly entries: readonly Entry[];
}

export function writeSegment(w: ByteWriter, { entries, prev, prevHash }: LogSegment): void {
  writePosition(w, prev);
  w.bytes(prevHash);
  writeEntries(w, prev, entries);
}

export function readSegment(r: ByteReader): LogSegment {
  const prev = readPosition(r);
  return { prev, prevHash: r.bytes(HASH_BYTES), entries: readEntries(r, prev) };
}
