/**
 * Reads the journal that data layouts 10 and 11 kept beside the database. After a crash it holds acknowledged writes
 * that the database lacks; `LogDatabase` replays them once.
 *
 * Records are contiguous from the start of the file: key 8 · length 4 · CRC 4 · packed operations. Only records whose
 * key matches the database's `journal_key` are valid.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { retryWhileBusySync } from '../fs/retry-busy.ts';
import { JOURNAL_FILE } from '../../peer/storage/file-names.ts';

/** The fixed size of a complete journal. */
export const JOURNAL_BYTES = 256 * 1024;

const KEY_BYTES = 8;
const RECORD_HEAD_BYTES = KEY_BYTES + 8;

/** Empty if the folder has no journal. */
export function readJournal(folder: string): Buffer {
  const file = join(folder, JOURNAL_FILE);
  return existsSync(file) ? readFileSync(file) : Buffer.alloc(0);
}

/** Call only after the database's `journal_key` is cleared. */
export function removeJournal(folder: string): void {
  retryWhileBusySync(() => rmSync(join(folder, JOURNAL_FILE), { force: true }));
}

/**
 * The packed writes in a journal, or a description of its corruption. Each record was synced before the next one began,
 * so a crash can tear only the last; a bad record followed by another is corruption.
 */
export function parseJournal(journal: Buffer, key: number): Result<readonly Uint8Array[], string> {
  const keyBytes = Buffer.alloc(KEY_BYTES);
  keyBytes.writeDoubleBE(key);
  const writes: Uint8Array[] = [];
  let at = 0;
  for (
    let next = packedAt(journal, at, keyBytes);
    next !== null;
    next = packedAt(journal, at, keyBytes)
  ) {
    writes.push(new Uint8Array(next));
    at += RECORD_HEAD_BYTES + next.length;
  }
  const hasLaterRecord = journal.includes(keyBytes, at + 1);
  return hasLaterRecord ? err(`record ${writes.length + 1} of the journal is corrupt`) : ok(writes);
}

/** The packed operations of the record at this offset; null unless a valid record with this key starts there. */
function packedAt(journal: Buffer, at: number, keyBytes: Buffer): Buffer | null {
  const from = at + RECORD_HEAD_BYTES;
  if (from > journal.length || !keyBytes.equals(journal.subarray(at, at + KEY_BYTES))) return null;
  const packed = journal.subarray(from, from + journal.readUInt32BE(at + KEY_BYTES));
  const isValid = packed.length > 0 && crc32(packed) === journal.readUInt32BE(at + KEY_BYTES + 4);
  return isValid ? packed : null;
}
