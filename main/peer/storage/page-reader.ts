/**
 * Reads rows from the pages of a damaged SQLite file (https://sqlite.org/fileformat2.html), which SQLite refuses once its header, its
 * schema or a page above the rows is bad. Each page is decoded by itself, so damage costs only the rows that it hits. Nothing is written,
 * and nothing is verified: a row may be garbage.
 */
import { files, type OpenFile } from '#platform/files';
import { decodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { fileErrorCode } from '../../util/file-error.ts';
import { FRAME_HEADER_BYTES, WAL_HEADER_BYTES } from './wal-frames.ts';

/** The default page sizes of better-sqlite3 and of sqlite-wasm. A backup brings either to any host. */
export const PAGE_SIZES = [4_096, 8_192] as const;

const INDEX_INTERIOR = 2;
const INDEX_LEAF = 10;
const TABLE_LEAF = 13;

/** Above any row that the log store writes. It bounds what a damaged length can allocate. */
const ROW_BYTES_MAX = 4 * 1024 * 1024;

const SECTOR_BYTES = 512;

/** Below those of the log's rows and the pending ones. Shorter records turn up by chance. */
const CARVED_BYTES_MIN = 64;
const CARVED_COLUMNS_MIN = 7;

/** The bytes of the serial types 0 to 9. */
const FIXED_BYTES = [0, 1, 2, 3, 4, 6, 8, 8, 0, 0] as const;

export type RawValue = Uint8Array | number | string | null;

export interface RawRow {
  /** The INTEGER PRIMARY KEY, whose own column is null. Null for an index, or a table WITHOUT ROWID. */
  readonly rowid: number | null;
  readonly values: readonly RawValue[];
  /** No cell pointer leads to it. Its pointer may be damaged, or it may be the leftover of a row that has moved or was deleted. */
  readonly isCarved: boolean;
}

export class PageReader {
  readonly #file: OpenFile;
  readonly #wal: OpenFile | null;
  readonly #pageBytes: number;
  /** The offset of each page's newest committed version in the WAL. */
  readonly #inWal = new Map<number, number>();
  #pageCount = 0;

  private constructor(file: OpenFile, wal: OpenFile | null, pageBytes: number) {
    this.#file = file;
    this.#wal = wal;
    this.#pageBytes = pageBytes;
  }

  /** Calls `work` with a reader of a closed database and its WAL. Throws the file system's errors. */
  static async with<Value>(
    path: string,
    pageBytes: number,
    work: (reader: PageReader) => Promise<Value>,
  ): Promise<Value> {
    const file = await files.open(path, 'read');
    let wal: OpenFile | null = null;
    try {
      wal = await files.open(`${path}-wal`, 'read').catch((error: unknown) => {
        if (fileErrorCode(error) !== 'ENOENT') throw error;
        return null;
      });
      const reader = new PageReader(file, wal, pageBytes);
      reader.#pageCount = Math.ceil((await file.size()) / pageBytes);
      if (wal !== null) await reader.#indexWal(wal);
      return await work(reader);
    } finally {
      await Promise.all([file.close(), wal?.close()]);
    }
  }

  /** Page 1 has the header and the schema, so the rows begin after it. */
  get pageNumbers(): readonly number[] {
    const inFile = Array.from({ length: Math.max(0, this.#pageCount - 1) }, (_, i) => i + 2);
    return [...inFile, ...[...this.#inWal.keys()].filter((page) => page > this.#pageCount)];
  }

  /** Unlike SQLite, this goes on after a frame with a bad checksum. The salts are also in the first frame, in case the header is bad. */
  async #indexWal(wal: OpenFile): Promise<void> {
    const start = viewOf(await read(wal, 0, WAL_HEADER_BYTES + FRAME_HEADER_BYTES));
    const salts = [start.getBigUint64(16), start.getBigUint64(WAL_HEADER_BYTES + 8)];
    const frameBytes = FRAME_HEADER_BYTES + this.#pageBytes;
    const size = await wal.size();
    const uncommitted: [page: number, at: number][] = [];
    for (let at = WAL_HEADER_BYTES; at + frameBytes <= size; at += frameBytes) {
      const header = viewOf(await read(wal, at, FRAME_HEADER_BYTES));
      if (!salts.includes(header.getBigUint64(8))) continue;
      uncommitted.push([header.getUint32(0), at + FRAME_HEADER_BYTES]);
      if (header.getUint32(4) === 0) continue;
      for (const [page, offset] of uncommitted.splice(0)) this.#inWal.set(page, offset);
    }
  }

  #page(number: number): Promise<Uint8Array> {
    const at = this.#inWal.get(number);
    return at === undefined || this.#wal === null
      ? read(this.#file, Math.max(0, number - 1) * this.#pageBytes, this.#pageBytes)
      : read(this.#wal, at, this.#pageBytes);
  }

  /** The rows of a page that can be decoded. */
  async rowsIn(number: number): Promise<readonly RawRow[]> {
    const page = await this.#page(number);
    const listed = await this.#decode(listedRows(page));
    if (!mayHaveTableRows(page)) return listed;
    const rowids = new Set(listed.map(({ rowid }) => rowid));
    return [...listed, ...(await this.#carvedRows(page)).filter(({ rowid }) => !rowids.has(rowid))];
  }

  async #decode<Value>(decoding: Decoding<Value>): Promise<Value> {
    let step = decoding.next();
    while (step.done !== true) step = decoding.next(await this.#page(step.value));
    return step.value;
  }

  /** Finds a table's cells without the page's header, as bytes whose record header adds up to their length. */
  async #carvedRows(page: Uint8Array): Promise<readonly RawRow[]> {
    const rows: RawRow[] = [];
    for (let at = 0; at < page.length; at++) {
      if (page[at] === 0) continue;
      const cell = new Cursor(page, at);
      const [length, rowid] = [cell.varint(), cell.varint()];
      if (length < CARVED_BYTES_MIN || recordLengthAt(page, cell.at) !== length) continue;
      const payload = await this.#decode(decodePayload(cell, length, true, page.length));
      const values = payload && valuesOf(payload);
      if (values === null || values.length < CARVED_COLUMNS_MIN) continue;
      rows.push({ rowid, values, isCarved: true });
      at = cell.at - 1;
    }
    return rows;
  }
}

/** The rows that cell pointers lead to, in the bytes of a whole database without a WAL. */
export function rowsInFile(bytes: Uint8Array, pageBytes: number): readonly RawRow[] {
  const pageOf = (number: number): Uint8Array => {
    const page = new Uint8Array(pageBytes);
    page.set(bytes.subarray(Math.max(0, number - 1) * pageBytes, number * pageBytes));
    return page;
  };
  return Array.from({ length: Math.ceil(bytes.length / pageBytes) - 1 }, (_, i) => {
    const decoding = listedRows(pageOf(i + 2));
    let step = decoding.next();
    while (step.done !== true) step = decoding.next(pageOf(step.value));
    return step.value;
  }).flat();
}

/** Yields the number of each page that it needs, and is given that page. */
type Decoding<Value> = Generator<number, Value, Uint8Array>;

function* listedRows(page: Uint8Array): Decoding<RawRow[]> {
  const [type] = page;
  if (type !== TABLE_LEAF && type !== INDEX_LEAF && type !== INDEX_INTERIOR) return [];
  const view = viewOf(page);
  const pointersAt = type === INDEX_INTERIOR ? 12 : 8;
  const end = Math.min(page.length, pointersAt + 2 * view.getUint16(3));
  const offsets = new Set<number>();
  for (let at = pointersAt; at < end; at += 2) offsets.add(view.getUint16(at));
  const rows: RawRow[] = [];
  for (const offset of offsets) {
    const cell = new Cursor(page, offset + (type === INDEX_INTERIOR ? 4 : 0));
    const length = cell.varint();
    const rowid = type === TABLE_LEAF ? cell.varint() : null;
    const payload = yield* decodePayload(cell, length, type === TABLE_LEAF, page.length);
    const values = payload && valuesOf(payload);
    if (values !== null) rows.push({ rowid, values, isCarved: false });
  }
  return rows;
}

/** The payload of a cell, with its overflow pages (section 1.6 of the format). */
function* decodePayload(
  cell: Cursor,
  length: number,
  isTable: boolean,
  size: number,
): Decoding<Uint8Array | null> {
  if (length < 0 || length > ROW_BYTES_MAX) return null;
  const localMax = isTable ? size - 35 : Math.floor(((size - 12) * 64) / 255) - 23;
  if (length <= localMax) return cell.bytes(length);
  const localMin = Math.floor(((size - 12) * 32) / 255) - 23;
  const fitting = localMin + ((length - localMin) % (size - 4));
  const local = cell.bytes(fitting <= localMax ? fitting : localMin);
  let link = cell.bytes(4);
  if (local === null || link === null) return null;
  const payload = new Uint8Array(length);
  payload.set(local);
  for (let at = local.length; at < length; at += size - 4) {
    link = yield viewOf(link).getUint32(0);
    payload.set(link.subarray(4, 4 + length - at), at);
  }
  return payload;
}

class Cursor {
  at: number;
  readonly #source: Uint8Array;

  constructor(source: Uint8Array, at: number) {
    this.#source = source;
    this.at = at;
  }

  /** Null if they reach beyond the end. */
  bytes(length: number): Uint8Array | null {
    this.at += length;
    return this.at > this.#source.length ? null : this.#source.subarray(this.at - length, this.at);
  }

  /** Signed, because a pending message at the front has a negative rowid. */
  varint(): number {
    const [first = 0, second = 0] = [this.#source[this.at], this.#source[this.at + 1]];
    // Nearly all are this short, and need no bigint.
    if (first < 0x80 || second < 0x80) {
      this.at += first < 0x80 ? 1 : 2;
      return first < 0x80 ? first : ((first & 0x7f) << 7) | second;
    }
    let value = 0n;
    for (let i = 0; i < 9; i++) {
      const byte = this.#source[this.at++] ?? 0;
      value = i === 8 ? (value << 8n) | BigInt(byte) : (value << 7n) | BigInt(byte & 0x7f);
      if (byte < 0x80) break;
    }
    return Number(BigInt.asIntN(64, value));
  }
}

/** False for an index, and for an overflow page, whose first byte is zero and whose other bytes a member may have chosen. */
function mayHaveTableRows(page: Uint8Array): boolean {
  const [type] = page;
  if (type === INDEX_LEAF || type === INDEX_INTERIOR) return false;
  return type !== 0 || page.subarray(0, SECTOR_BYTES).every((byte) => byte === 0);
}

function lengthOf(serialType: number): number | undefined {
  return serialType >= 12 ? Math.floor((serialType - 12) / 2) : FIXED_BYTES[serialType];
}

/** The length of the record that begins at `at`, by its header; NaN if none does. */
function recordLengthAt(page: Uint8Array, at: number): number {
  const header = new Cursor(page, at);
  let length = header.varint();
  const end = at + length;
  if (length > CARVED_BYTES_MIN) return Number.NaN;
  while (header.at < end) length += lengthOf(header.varint()) ?? Number.NaN;
  return length;
}

/** Decodes the record format (section 2.1); null if the bytes are none. The log's database has no floats. */
function valuesOf(payload: Uint8Array): RawValue[] | null {
  const header = new Cursor(payload, 0);
  const headerBytes = header.varint();
  if (headerBytes < 1 || headerBytes > payload.length) return null;
  const body = new Cursor(payload, headerBytes);
  const values: RawValue[] = [];
  while (header.at < headerBytes) {
    const type = header.varint();
    const length = lengthOf(type);
    const bytes = length === undefined ? null : body.bytes(length);
    if (bytes === null) return null;
    if (type >= 12) values.push(type % 2 === 0 ? bytes : decodeUtf8(bytes));
    else if (type >= 8) values.push(type - 8);
    else values.push(type === 0 ? null : integerOf(bytes));
  }
  return values;
}

/** Big-endian two's complement. */
function integerOf(bytes: Uint8Array): number {
  return bytes.reduce((sum, byte) => sum * 256 + byte, (bytes[0] ?? 0) < 0x80 ? 0 : -1);
}

/** Zeros stand for what lies beyond the end of the file. */
async function read(file: OpenFile, at: number, length: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(length);
  await file.read(bytes, at);
  return bytes;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
