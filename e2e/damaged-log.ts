/** Ways to damage the database in a data folder whose peer is not running. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DATABASE_FILE } from '../main/peer/storage/file-names.ts';
import { must } from '../shared/util/assert.ts';

const PAGE_BYTES = 4_096;

function change(path: string, edit: (bytes: Buffer) => Buffer): void {
  writeFileSync(path, edit(readFileSync(path)));
}

function offsetOf(bytes: Buffer, text: string): number {
  const at = bytes.indexOf(text);
  return must(at === -1 ? null : at, `the database has "${text}"`);
}

function pageOf(bytes: Buffer, text: string): number {
  return offsetOf(bytes, text) - (offsetOf(bytes, text) % PAGE_BYTES);
}

/** Each takes the folder, and a stored text that says where. */
export const DAMAGE = {
  bytes: (folder: string, text: string): void =>
    change(join(folder, DATABASE_FILE), (bytes) =>
      Buffer.from(bytes.toString('latin1').replaceAll(text, `#${text.slice(1)}`), 'latin1'),
    ),
  page: (folder: string, text: string): void =>
    change(join(folder, DATABASE_FILE), (bytes) =>
      bytes.fill(0x5a, pageOf(bytes, text), pageOf(bytes, text) + PAGE_BYTES),
    ),
  /** The header, the schema, and the root of the log's b-tree. */
  header: (folder: string): void =>
    change(join(folder, DATABASE_FILE), (bytes) => bytes.fill(0x5a, 0, 2 * PAGE_BYTES)),
  truncation: (folder: string, text: string): void =>
    change(join(folder, DATABASE_FILE), (bytes) => bytes.subarray(0, offsetOf(bytes, text))),
} as const;

/** Flips a bit in the first frame of the write-ahead log. */
export function damageWal(folder: string): void {
  change(join(folder, `${DATABASE_FILE}-wal`), (bytes) =>
    bytes.fill(bytes.readUInt8(1_000) ^ 1, 1_000, 1_001),
  );
}
