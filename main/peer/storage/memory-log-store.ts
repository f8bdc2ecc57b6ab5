/**
 * An in-memory fake of `LogStore` for tests. Its data lives in a {@link MemoryFolder}, so that a peer can be
 * "restarted" on it.
 */
import { assert } from '../../../shared/assert.ts';
import { decodeVoters, groupHash } from '../../../shared/protocol/wire/codec.ts';
import { framedBytes } from '../../../shared/protocol/wire/entry-codec.ts';
import type { KnownPeer, Write, WriteOp } from '../../../shared/protocol/ready.ts';
import type { Entry, Epoch, Message, MessageId, PeerKey } from '../../../shared/protocol/types.ts';
import { FILE, isControlRecord, isAddition, NOTE } from '../../../shared/record/record.ts';
import { sha256 } from '../keys/identity.ts';
import type {
  EntryRange,
  FolderMetadata,
  LogStore,
  StoredState,
  StoredGroup,
  StoreHandlers,
  TailLimits,
} from './log-store.ts';
import { packEntries } from './write-codec.ts';

/** The state that survives between openings. */
export interface MemoryFolder {
  facts: FolderMetadata | null;
  group: StoredGroup | null;
  log: Entry[];
  pending: Message[];
  promised: Epoch;
  mark: number;
  lastOwn: MessageId | null;
  known: Map<PeerKey, KnownPeer>;
}

export function memoryFolder(): MemoryFolder {
  return {
    facts: null,
    group: null,
    log: [],
    pending: [],
    promised: { number: 0, leader: 0 },
    mark: 0,
    lastOwn: null,
    known: new Map(),
  };
}

export function openMemoryLogStore(
  folder: MemoryFolder,
  tail: TailLimits,
  handlers: StoreHandlers,
): LogStore {
  let closed = false;
  const later = async <T>(work: () => T, otherwise: T): Promise<T> => {
    await Promise.resolve();
    return closed ? otherwise : work();
  };
  return {
    stored: storedIn(folder, tail),
    saveMetadata: (facts) =>
      later(() => {
        folder.facts = facts;
      }, undefined),
    saveGroup: (group, first) =>
      later(() => {
        folder.group = group;
        if (first === null) return;
        folder.promised = first.epoch;
        folder.log.push(first);
      }, undefined),
    branch: (group, keep, ops) =>
      later(() => {
        folder.group = group;
        folder.mark = keep;
        for (const op of ops) apply(folder, op);
      }, undefined),
    write: (write: Write) => {
      if (closed) return;
      for (const op of write.ops) apply(folder, op);
      queueMicrotask(() => {
        if (!closed) handlers.persisted(write.number);
      });
    },
    // This store erases nothing, whichever way a deletion comes.
    erase: () => undefined,
    findIds: (ids) => {
      const stored = new Set(
        folder.log.filter(({ kind }) => kind === 'message').map(({ id }) => id),
      );
      return later(() => ids.filter((id) => stored.has(id)), []);
    },
    readEntries: (range) => {
      const entries = slice(folder.log, range);
      return later(() => entries, []);
    },
    readPacked: (range) => {
      const entries = slice(folder.log, range);
      return later(() => packEntries(entries), new Uint8Array(0));
    },
    close: async () => {
      await Promise.resolve();
      closed = true;
    },
    abandon: () => {
      closed = true;
      return Promise.resolve();
    },
  };
}

function slice(log: readonly Entry[], { from, to, only, bytesMax }: EntryRange): Entry[] {
  const entries: Entry[] = [];
  let bytes = 0;
  for (const entry of log.slice(from - 1, to)) {
    if (only === 'voters' && entry.kind !== 'voters') continue;
    if (only === 'acts' && !(entry.kind === 'message' && isControlRecord(entry.body))) continue;
    if (only === 'files' && !(entry.kind === 'message' && entry.body[0] === FILE)) continue;
    if (only === 'notes' && !(entry.kind === 'message' && entry.body[0] === NOTE)) continue;
    if (typeof only === 'object' && !isMeant(entry, only)) continue;
    bytes += framedBytes(entry.body);
    if (bytes > bytesMax && entries.length > 0) break;
    entries.push(entry);
  }
  return entries;
}

function isMeant(
  { author, body, id, kind }: Entry,
  only: Extract<EntryRange['only'], object>,
): boolean {
  if (kind !== 'message') return false;
  if ('message' in only) return id === only.message;
  return author === only.editsBy && isAddition(body);
}

function apply(folder: MemoryFolder, op: WriteOp): void {
  switch (op.kind) {
    case 'cut':
      assert(op.after >= folder.mark, 'final entries are never cut');
      folder.log.length = Math.min(folder.log.length, op.after);
      return;
    case 'append':
      for (const entry of op.entries) {
        assert(entry.seq === folder.log.length + 1, 'stored entries have no gap');
        folder.log.push(entry);
      }
      folder.pending = folder.pending.filter(({ id }) =>
        op.entries.every((each) => each.kind !== 'message' || each.id !== id),
      );
      return;
    case 'add-pending': {
      const held = new Set(folder.pending.map(({ id }) => id));
      const added = op.messages.filter(({ id }) => !held.has(id));
      const { pending } = folder;
      folder.pending = op.at === 'front' ? [...added, ...pending] : [...pending, ...added];
      return;
    }
    case 'promise':
      folder.promised = op.epoch;
      return;
    case 'mark':
      folder.mark = op.seq;
      return;
    case 'last-own':
      folder.lastOwn = op.id;
      return;
    case 'know':
      folder.known.set(op.peer.member.key, op.peer);
      return;
  }
}

function storedIn(folder: MemoryFolder, tail: TailLimits): StoredState {
  const { facts, group, log, mark } = folder;
  if (group === null) return { metadata: facts, group, durable: null };
  let first = mark;
  let bytes = 0;
  while (first > 0 && mark - first < tail.entries) {
    bytes += (log[first - 1] as Entry).body.length;
    if (bytes > tail.bytes) break;
    first--;
  }
  const before = log[first - 1];
  const lists = log.flatMap(({ kind, seq, body }) => {
    const voters = kind === 'voters' ? decodeVoters(body) : null;
    return voters?.ok === true ? [{ seq, voters: voters.value }] : [];
  });
  return {
    metadata: facts,
    group,
    durable: {
      promised: folder.promised,
      commitIndex: mark,
      tail: log.slice(first),
      tailPrev: {
        position: { epoch: before?.epoch ?? { number: 0, leader: 0 }, seq: first },
        hash: before?.hash ?? new Uint8Array(groupHash(sha256, group.id)),
      },
      lists: lists.slice(-2),
      pending: [...folder.pending],
      lastOwn: folder.lastOwn,
      known: [...folder.known.values()].sort((a, b) => (a.member.key < b.member.key ? -1 : 1)),
    },
  };
}
