/**
 * Loads a replica's initial state (`DurableState` in ready.ts) and the folder's metadata from an open database. The
 * log's tail stays packed, because it is sent to the main thread.
 */
import type { SqlDatabase } from '#platform/sql';
import type { DurableState, KnownPeer } from '../../../shared/protocol/ready.ts';
import {
  type Message,
  type PeerKey,
  POSITION_ZERO,
  type VoterSet,
} from '../../../shared/protocol/types.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { decodeVoters, groupHash } from '../../../shared/protocol/wire/codec.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { readUuid } from '../../../shared/protocol/wire/uuid.ts';
import { HEALTHY, type Recovery } from '../../../shared/recovery/recovery.ts';
import { must } from '../../../shared/util/assert.ts';
import { hexOf } from '../../util/bytes.ts';
import { sha256 } from '../keys/identity.ts';
import { LOG_COLUMNS, type LogRow, unreadable, validLogRow } from './log-row.ts';
import type {
  FolderMetadata,
  StoredState,
  StoredGroup,
  TailLimits,
  TapReceipt,
} from './log-store.ts';
import { type StateRow, STORED_NAT_TRAVERSAL } from './state-row.ts';
import { packRow, unpackEntries } from './write-codec.ts';

/** {@link StoredState} with the tail as packed entries. */
export type PackedStoredState = Omit<StoredState, 'durable'> & {
  readonly durable: (Omit<DurableState, 'tail'> & { readonly tail: Uint8Array }) | null;
};

/** Decodes the result of {@link loadStored}, on the main thread. */
export function unpackStored({ durable, ...rest }: PackedStoredState): StoredState {
  if (durable === null) return { ...rest, durable };
  return { ...rest, durable: { ...durable, tail: unpackEntries(durable.tail) } };
}

/** The database must have passed the integrity checks. */
export function loadStored(db: SqlDatabase, limits: TailLimits): PackedStoredState {
  const state = db.prepare('SELECT * FROM state').get() as StateRow;
  const { group, metadata, recovery } = identityIn(state);
  if (group === null) return { metadata, group, durable: null, recovery };
  const first = firstOfTail(db, state.mark, limits);
  const tailPrev = must(loadChainPoint(db, first - 1), 'the entry before the tail is stored');
  const taps = db.prepare('SELECT tap, message FROM taps ORDER BY ord').all() as TapReceipt[];
  return {
    metadata,
    group,
    recovery,
    ...(taps.length > 0 && { taps }),
    durable: {
      promised: { number: state.promised_number, leader: state.promised_leader },
      commitIndex: state.mark,
      tail: packTail(db, first),
      tailPrev: { ...tailPrev, hash: plainCopy(tailPrev.hash) },
      voterSets: lastVoterSets(db),
      pending: loadPending(db),
      lastOwn: state.last_own === null ? null : messageIdOf(state.last_own),
      known: loadKnown(db),
      ...(state.stale !== null && { isStale: true }),
    },
  };
}

/** The parts of the stored state that the state row holds by itself. */
export function identityIn(state: StateRow): Omit<StoredState, 'durable'> {
  const metadata = state.self_id === null ? null : metadataOf(state, state.self_id);
  const recovery = state.recovery === null ? HEALTHY : (JSON.parse(state.recovery) as Recovery);
  const group: StoredGroup | null = state.group_id && {
    id: plainCopy(state.group_id),
    roots: plainCopy(must(state.group_roots, 'state.group_roots is set')),
    credentials: plainCopy(must(state.credentials, 'state.credentials is set')),
  };
  return { metadata, group, recovery };
}

function metadataOf(state: StateRow, selfId: number): FolderMetadata {
  return {
    selfId,
    privateKey: plainCopy(must(state.identity_seed, 'state.identity_seed is set')),
    name: must(state.name, 'state.name is set'),
    host: must(state.host, 'state.host is set'),
    port: must(state.port, 'state.port is set'),
    usesNatTraversal: STORED_NAT_TRAVERSAL[state.anywhere ?? 0] ?? 'never',
    createdAt: must(state.created_at, 'state.created_at is set'),
    ...(state.stale !== null && { stale: state.stale }),
  };
}

/** The first seq of the tail: all entries after the commit index, and as many before it as `limits` allow. */
function firstOfTail(db: SqlDatabase, commitIndex: number, limits: TailLimits): number {
  let bytes = 0;
  let first = commitIndex + 1;
  const sizes = db
    .prepare('SELECT length(body) FROM log WHERE seq <= ? ORDER BY seq DESC LIMIT ?')
    .pluck()
    .iterate(commitIndex, limits.entries) as IterableIterator<number>;
  for (const size of sizes) {
    bytes += size;
    if (bytes > limits.bytes) break;
    first--;
  }
  return first;
}

function packTail(db: SqlDatabase, first: number): Uint8Array {
  const w = new ByteWriter();
  const select = db.prepare(`SELECT ${LOG_COLUMNS} FROM log WHERE seq >= ? ORDER BY seq`);
  const rows = select.raw().iterate(first) as IterableIterator<LogRow>;
  for (const row of rows) packRow(w, validLogRow(row));
  return w.take();
}

/** The position and chain hash of an entry; for seq 0, those that precede the first entry. Null if the entry or the group is missing. */
export function loadChainPoint(db: SqlDatabase, seq: number): DurableState['tailPrev'] | null {
  if (seq === 0) {
    const groupId = db.prepare('SELECT group_id FROM state').pluck().get() as Uint8Array | null;
    return groupId === null ? null : { position: POSITION_ZERO, hash: groupHash(sha256, groupId) };
  }
  const row = db
    .prepare('SELECT epoch_number, epoch_leader, hash FROM log WHERE seq = ?')
    .raw()
    .get(seq) as [number, number, Uint8Array] | undefined;
  if (row === undefined) return null;
  const [number, leader, hash] = row;
  return { position: { epoch: { number, leader }, seq }, hash };
}

function lastVoterSets(db: SqlDatabase): VoterSet[] {
  const rows = db
    .prepare('SELECT seq, body FROM log WHERE kind = 1 ORDER BY seq DESC LIMIT 2')
    .raw()
    .all() as [number, Uint8Array][];
  return rows.reverse().map(([seq, body]) => {
    const voters = decodeVoters(body);
    if (!voters.ok) throw unreadable(`the list of voters at ${seq}: ${voters.error}`);
    return { seq, voters: voters.value };
  });
}

/** A message as stored in `log` and `pending`. */
export type MessageColumns = readonly [
  id: Uint8Array,
  author: Uint8Array,
  after: Uint8Array | null,
  sentAt: number,
  body: Uint8Array,
];

export function messageOfRow([id, author, after, sentAt, body]: MessageColumns): Message {
  return {
    id: messageIdOf(id),
    author: keyOf(author),
    after: after === null ? null : messageIdOf(after),
    sentAt,
    body: plainCopy(body),
  };
}

/** The highest seq in the log; 0 if it is empty. */
export function loadLastSeq(db: SqlDatabase): number {
  return (db.prepare('SELECT max(seq) FROM log').pluck().get() as number | null) ?? 0;
}

/** The pending messages, in order. */
export function loadPending(db: SqlDatabase): Message[] {
  const rows = db
    .prepare('SELECT id, author, after, sent_at, body FROM pending ORDER BY ord')
    .raw()
    .all() as MessageColumns[];
  return rows.map(messageOfRow);
}

/** The known peers, ordered by public key. */
export function loadKnown(db: SqlDatabase): KnownPeer[] {
  const rows = db.prepare('SELECT * FROM known ORDER BY key').all() as {
    readonly id: number;
    readonly key: Uint8Array;
    readonly name: string;
    readonly address: string;
    readonly bound: number;
    readonly promised_number: number;
    readonly promised_leader: number;
    readonly nonce: number;
  }[];
  return rows.map((row) => ({
    member: { id: row.id, key: keyOf(row.key), name: row.name, address: row.address },
    bound: row.bound === 1,
    promised: { number: row.promised_number, leader: row.promised_leader },
    nonce: row.nonce,
  }));
}

/**
 * Copies to a plain Uint8Array with its own memory. A subclass, as the SQLite driver may return, does not survive
 * structured cloning.
 */
function plainCopy(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}

function keyOf(bytes: Uint8Array): PeerKey {
  if (bytes.length !== KEY_BYTES) throw unreadable('an identity key');
  return hexOf(bytes);
}

function messageIdOf(bytes: Uint8Array): string {
  const text = bytes.length === 16 ? readUuid(bytes, 0) : null;
  if (text === null) throw unreadable('a message id');
  return text;
}
