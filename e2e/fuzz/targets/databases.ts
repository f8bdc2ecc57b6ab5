/**
 * Fuzzes a peer's database files with bit flips and truncated, zeroed or misplaced ranges. Opening must either fail
 * with an error code or yield exactly the original content.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { messageOf } from '../../../shared/protocol/testing/entries.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';
import type { Random } from '../../../shared/util/random.ts';
import { CHECKED_AT_OPENING, checkInSteps } from '../../../main/peer/storage/integrity-check.ts';
import { LogDatabase } from '../../../main/peer/storage/database.ts';
import { storageError } from '../../../main/peer/storage/storage-errors.ts';
import { DATABASE_FILE } from '../../../main/peer/storage/file-names.ts';
import type { StoredState } from '../../../main/peer/storage/log-store.ts';
import { unpackStored } from '../../../main/peer/storage/stored-state.ts';
import { packIds, unpackEntries } from '../../../main/peer/storage/write-codec.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { packOps } from '../../../main/peer/storage/write-codec.ts';
import { chainHash, CHECKPOINTED, log, makeFolders } from '../peer-folder.ts';
import { scratchFolder } from '../scratch.ts';

const CHANGES_MAX = 3;
/** Write-ahead logs are generated rarely, because opening a corrupt one retries after a pause. */
const KILLED_ONE_IN = 50;
/** SQLite reads and writes whole pages; disks lose them. */
const PAGE_BYTES = 4_096;
const NOTHING = new Uint8Array(0);
const TAIL = { entries: 1_000, bytes: 1_000_000 };

const root = scratchFolder();
const folder = join(root, 'damaged');
mkdirSync(folder);

/**
 * An input is the intact files (the second is the write-ahead log, usually empty), then one textual mutation per part;
 * see {@link CHANGE}.
 */
export function databases(): FuzzTarget {
  const { closed, killed } = makeFolders(join(root, 'made'));
  for (const [database = NOTHING, wal = NOTHING] of [closed, killed]) {
    const content = contentOf(database, wal);
    assertInvariant(typeof content === 'object', 'a whole database is refused');
  }
  const used = new Map([...closed, ...killed].map((bytes) => [bytes, placesIn(bytes)]));
  return {
    draw: (random) => {
      const files = random.below(KILLED_ONE_IN) === 0 ? killed : closed;
      const file = files === killed ? random.below(2) : 0;
      const places = used.get(files[file] ?? NOTHING) ?? [];
      const changes = Array.from({ length: 1 + random.below(CHANGES_MAX) }, () =>
        Buffer.from(`${file} ${drawChange(random, random.pick(places), files[file]?.length ?? 0)}`),
      );
      return [...files, ...changes];
    },
    check: checkFiles,
    shortRuns: 400,
    limitMs: 1_000,
  };
}

/** Picks a position that holds data, since half of a database is empty. */
function placesIn(bytes: Uint8Array): readonly number[] {
  return [...bytes.keys()].filter((at) => bytes[at] !== 0);
}

function drawChange(random: Random, at: number, size: number): string {
  const page = at - (at % PAGE_BYTES);
  switch (random.below(8)) {
    case 0:
      return `cut ${random.pick([0, at, page])}`;
    case 1:
      return `empty ${at} ${random.pick([8, 512, PAGE_BYTES])}`;
    case 2:
      return `copy ${page} ${random.below(size / PAGE_BYTES) * PAGE_BYTES}`;
    case 3:
    case 4:
      return `set ${at} ${random.below(256)}`;
    default:
      return `flip ${at} ${random.below(8)}`;
  }
}

/** Syntax of a mutation: file, operation, position and argument. */
const CHANGE = /^([01]) (cut|empty|copy|set|flip) (\d+) ?(\d*)$/;

/** Applies a mutation to one of the files; an invalid mutation is a no-op. */
function change(files: Buffer[], text: string): void {
  const [, file, what, first, second] = CHANGE.exec(text) ?? [];
  const bytes = files[Number(file)];
  const [at, value] = [Number(first), Number(second)];
  if (bytes === undefined || at >= bytes.length) return;
  if (what === 'cut') files[Number(file)] = bytes.subarray(0, at);
  else if (what === 'empty') bytes.subarray(at, at + value).fill(0);
  else if (what === 'copy') bytes.copy(bytes, value, at, at + PAGE_BYTES);
  else if (what === 'set') bytes[at] = value;
  else bytes[at] = (bytes[at] ?? 0) ^ (1 << value);
}

/** Expected content of the intact files, keyed by the first file. */
const wholes = new Map<Uint8Array, Content | string>();

function checkFiles([database = NOTHING, wal = NOTHING, ...changes]: FuzzInput): void {
  const whole = wholes.get(database) ?? contentOf(database, wal);
  wholes.set(database, whole);
  // Shrinking may produce arbitrary input.
  if (typeof whole === 'string') return;
  const files: Buffer[] = [Buffer.from(database), Buffer.from(wal)];
  for (const bytes of changes) change(files, Buffer.from(bytes).toString());
  const [changed = NOTHING, changedWal = NOTHING] = files;
  const content = contentOf(changed, changedWal);
  if (typeof content === 'string') {
    assertInvariant(/^(CORRUPT|VERSION|DISK)$/.test(content), `refused as ${content}`);
    return;
  }
  // A crash during the first start leaves an empty file. SQLite treats a one-byte file as empty, too.
  if (changed.length <= 1) return;
  const { length } = content.entries;
  // Damage to a write-ahead log is indistinguishable from a torn write.
  const mayBeTorn = wal.length > 0 && length >= CHECKPOINTED;
  const expected = mayBeTorn ? without(whole, length) : whole;
  const [found, had] = [fieldsOf(content), fieldsOf(expected)];
  const other = Object.keys(had).filter((name) => !isDeepStrictEqual(found[name], had[name]));
  assertInvariant(other.length === 0, `opened with another content: ${other.join(', ')}`);
}

/** A folder with an emptied write-ahead log is marked stale, which does not count as different content. */
function fieldsOf({
  durable,
  metadata: facts,
  ...rest
}: Content): Readonly<Record<string, unknown>> {
  return { ...rest, ...durable, facts: facts && { ...facts, stale: null } };
}

/** The content before the entries behind `length` were written. */
function without({ durable, ...whole }: Content, length: number): Content {
  const entries = whole.entries.slice(0, length);
  const tail = entries;
  return {
    ...whole,
    durable: durable === null ? null : { ...durable, tail },
    entries,
    found: UUID_BYTES * entries.filter(({ kind }) => kind === 'message').length,
  };
}

/** A folder's content, and how many bytes of ids its index returns. */
type Content = StoredState & { readonly entries: readonly Entry[]; readonly found: number };

/** Reads the whole content of a folder with these files, or returns the error code. */
function contentOf(database: Uint8Array, wal: Uint8Array): Content | string {
  const file = join(folder, DATABASE_FILE);
  writeFileSync(file, database);
  if (wal.length > 0) writeFileSync(`${file}-wal`, wal);
  else rmSync(`${file}-wal`, { force: true });
  const opened = LogDatabase.open(folder);
  if (!opened.ok) return opened.error.code;
  const db = opened.value;
  try {
    const stored = db.load(TAIL);
    if (!stored.ok) return stored.error.code;
    for (const damage of checkInSteps(db, db.lastSeq - CHECKED_AT_OPENING)) {
      if (damage !== null) return 'CORRUPT';
    }
    const entries = unpackEntries(db.readEntries({ from: 1, to: 1_000, bytesMax: 1_000_000 }));
    const found = db.findIds(Buffer.from(packIds(log.map(({ id }) => id))));
    const problem = goOn(db, entries);
    if (problem !== null) return problem;
    return { ...unpackStored(stored.value), entries, found: found.length };
  } catch (error) {
    // Like the storage thread: corruption found by a read gives an error code, and a bug throws.
    return storageError(error, folder).code;
  } finally {
    db.close();
  }
}

/** Appends an entry, which must not change any other; returns an error code if the write is refused. */
function goOn(db: LogDatabase, entries: readonly Entry[]): string | null {
  const last = entries.at(-1);
  if (last === undefined) return null;
  const unhashed = { ...last, ...messageOf(99, 1), kind: 'message', seq: last.seq + 1 } as const;
  const next = { ...unhashed, hash: new Uint8Array(chainHash(last.hash, unhashed)) };
  const error = db.transaction(() => db.apply(packOps([{ kind: 'append', entries: [next] }])));
  if (error !== null) return error.code;
  const now = unpackEntries(db.readEntries({ from: 1, to: 1_000, bytesMax: 1_000_000 }));
  assertInvariant(
    isDeepStrictEqual(now, [...entries, next]),
    'another entry changes what was there',
  );
  return null;
}
