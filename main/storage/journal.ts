/**
 * The journal: a small file beside the database, for writes that come one at a time. For a transaction, another
 * thread has to run SQLite and write four pages of the database; a record here takes one call to the system. A write in the
 * journal is durable. The database gets it a moment later, or at the next opening after a crash.
 *
 * Records stand one behind the other from the start of the file: key 8 · length 4 · CRC 4 · packed operations. Only records
 * with the key that the database names count. Each write to the database names a new key, so older records count no more.
 * The key is secret, so nobody can send a text that looks like a record.
 */
import { closeSync, constants, fsyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { NodeError } from '../../shared/model.ts';
import { err, ok, type Result } from '../../shared/result.ts';

/** Name of the journal in its data folder. */
export const JOURNAL_FILE = 'lockstep.journal';

/** Room for 600 short messages. The file always has this size: the disk overwrites faster than it appends. */
export const JOURNAL_BYTES = 256 * 1024;

const KEY_BYTES = 8;
export const RECORD_HEAD_BYTES = KEY_BYTES + 8;

/** The record of these packed operations. */
export function recordOf(key: number, packed: Uint8Array): Buffer {
  const record = Buffer.allocUnsafe(RECORD_HEAD_BYTES + packed.length);
  record.writeDoubleBE(key);
  record.writeUInt32BE(packed.length, KEY_BYTES);
  record.writeUInt32BE(crc32(packed), KEY_BYTES + 4);
  record.set(packed, RECORD_HEAD_BYTES);
  return record;
}

/**
 * The packed operations in a journal, or its damage in words. Each record is on disk before the next one begins. So a crash
 * can tear only the last one, and a bad record before another one is damage.
 */
export function writesIn(journal: Buffer, key: number): Result<readonly Buffer[], string> {
  const mark = recordOf(key, new Uint8Array(0)).subarray(0, KEY_BYTES);
  const writes: Buffer[] = [];
  let at = 0;
  for (let next = packedAt(journal, at, mark); next !== null; next = packedAt(journal, at, mark)) {
    writes.push(next);
    at += RECORD_HEAD_BYTES + next.length;
  }
  const goesOn = journal.includes(mark, at + 1);
  return goesOn ? err(`record ${writes.length + 1} of the journal does not hold`) : ok(writes);
}

/** The operations of the record at this place; null if no whole record with this key stands there. */
function packedAt(journal: Buffer, at: number, mark: Buffer): Buffer | null {
  const from = at + RECORD_HEAD_BYTES;
  if (from > journal.length || !mark.equals(journal.subarray(at, at + KEY_BYTES))) return null;
  const packed = journal.subarray(from, from + journal.readUInt32BE(at + KEY_BYTES));
  const holds = packed.length > 0 && crc32(packed) === journal.readUInt32BE(at + KEY_BYTES + 4);
  return holds ? packed : null;
}

/**
 * Gives `take` the bytes of a folder's journal, and then fills the file with zeros. If `take` returns an error, the file stays
 * as it is. A folder without a journal gets one.
 */
export function emptyJournal(
  folder: string,
  take: (journal: Buffer) => NodeError | null,
): NodeError | null {
  const file = openSync(join(folder, JOURNAL_FILE), constants.O_RDWR | constants.O_CREAT, 0o600);
  try {
    const [journal, empty] = [readFileSync(file), Buffer.alloc(JOURNAL_BYTES)];
    const failure = take(journal);
    if (failure !== null || journal.equals(empty)) return failure;
    for (let at = 0; at < empty.length;) at += writeSync(file, empty, at, empty.length - at, at);
    fsyncSync(file);
    if (journal.length < JOURNAL_BYTES) syncFolder(folder);
    return null;
  } finally {
    closeSync(file);
  }
}

/** Makes the name of a new file durable. Windows does that with the file. */
function syncFolder(folder: string): void {
  if (process.platform === 'win32') return;
  const file = openSync(folder, 'r');
  try {
    fsyncSync(file);
  } catch (error) {
    // Some file systems can't do it for a folder.
    if ((error as NodeJS.ErrnoException).code !== 'EINVAL') throw error;
  } finally {
    closeSync(file);
  }
}
