/**
 * The client side of the SQLite log store. It packs writes, and sends them and all reads to the storage server in one
 * FIFO queue. A write that is not urgent is buffered until an urgent one, a read or a timer flushes it.
 */
import { type StoragePort, workers } from '#platform/workers';
import type { PeerError, Seq } from '../../../shared/model.ts';
import type { WriteOp } from '../../../shared/protocol/ready.ts';
import type { Entry, Message, MessageId } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';
import type { Recovery } from '../../../shared/recovery/recovery.ts';
import { assert } from '../../../shared/util/assert.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { Alarm } from '../../util/clock.ts';
import type {
  EntryRange,
  FolderMetadata,
  LogStore,
  StoredState,
  StoredGroup,
  LogStoreHandlers,
  LogStoreOptions,
  StoreOp,
  StoreWrite,
} from './log-store.ts';
import type { StorageReply, StorageRequest } from './storage-messages.ts';
import { type PackedStoredState, unpackStored } from './stored-state.ts';
import {
  EXPIRE,
  packErasure,
  packReplacement,
  packRestoration,
  packIds,
  packOp,
  packOps,
  unpackEntries,
} from './write-codec.ts';

/** How long a write that is not urgent may be buffered. */
const LAZY_MS = 50;

/** Lookups by message id in one request, which bounds its answer to 20 MiB. */
const LOOKUPS_MAX = 256;

/** Freezes the database file for a backup: it holds every write from before the pin, and does not change until the pin is released. */
export interface DatabasePin {
  /** Resolves to false if the store closed or failed first: the file may then have changed. */
  readonly release: () => Promise<boolean>;
}

/** The stores of this process, by the absolute paths of their folders. */
const openStores = new Map<string, SqliteLogStore>();

/** Pins the database file of a folder, after any earlier pin is released; null unless this process has the folder open. */
export async function pinDatabase(folder: string): Promise<DatabasePin | null> {
  return (await openStores.get(workers.absolutePath(folder))?.pin()) ?? null;
}

/** Opens a data folder. Codes: BAD_OPTION, DATA_IN_USE, CORRUPT, VERSION, DISK. */
export async function openSqliteLogStore(
  options: LogStoreOptions,
): Promise<Result<LogStore, PeerError>> {
  const { folder, tail, handlers } = options;
  const port = await workers.startStorage(folder, tail);
  const reply = await new Promise<StorageReply>((resolve) => port.listen(resolve));
  if (reply.kind === 'refused') return port.closed.then(() => err(reply.error));
  assert(reply.kind === 'opened', 'the first reply says whether the folder is open');
  const path = workers.absolutePath(folder);
  const store = new SqliteLogStore(port, reply.stored, handlers);
  openStores.set(path, store);
  void port.closed.then(() => openStores.get(path) === store && openStores.delete(path));
  return ok(store);
}

class SqliteLogStore implements LogStore {
  readonly stored: StoredState;
  readonly #port: StoragePort;
  readonly #handlers: LogStoreHandlers;
  readonly #packer = new ByteWriter();
  readonly #pendingRequests = new Map<number, (bytes: Uint8Array) => void>();
  /** The lookups by message id that are not sent yet. They go to the server together, since a request costs more than its read. */
  readonly #lookups: { readonly id: MessageId; readonly resolve: (found: Entry[]) => void }[] = [];
  #lastToken = 0;
  /** Highest write number in the buffer; null if it is empty. */
  #packedUpTo: number | null = null;
  #lastWrite = 0;
  readonly #lazyFlush = new Alarm(() => this.#flush());
  /** Resolves when the last pin is released. */
  #unpinned: Promise<void> = Promise.resolve();
  #ended = false;
  #closing: Promise<void> | null = null;

  constructor(port: StoragePort, stored: PackedStoredState, handlers: LogStoreHandlers) {
    this.stored = unpackStored(stored);
    this.#port = port;
    this.#handlers = handlers;
    port.listen((reply) => this.#onReply(reply));
  }

  get #isOpen(): boolean {
    return !this.#ended && this.#closing === null;
  }

  async saveMetadata(metadata: FolderMetadata): Promise<void> {
    await this.#request((token) => ({ kind: 'save-metadata', token, metadata }));
  }

  async saveGroup(group: StoredGroup, first: Entry | null): Promise<void> {
    const ops: readonly WriteOp[] =
      first === null
        ? []
        : [
            { kind: 'promise', epoch: first.epoch },
            { kind: 'append', entries: [first] },
          ];
    await this.saveFork(group, null, ops);
  }

  async saveFork(
    group: StoredGroup,
    keep: Seq | null,
    changes: readonly StoreOp[],
    recovery?: Recovery,
  ): Promise<void> {
    const ops = packOps(changes);
    await this.#request((token) => ({ kind: 'save-group', token, group, keep, ops, recovery }));
  }

  async saveRecovery(recovery: Recovery): Promise<void> {
    await this.#request((token) => ({ kind: 'save-recovery', token, recovery }));
  }

  write({ number, ops, urgent }: StoreWrite): void {
    if (!this.#isOpen) return;
    // A lookup must not see a later write, such as a cut.
    void this.#sendLookups();
    for (const op of ops) packOp(this.#packer, op);
    this.#packedUpTo = Math.max(this.#packedUpTo ?? 0, number);
    this.#lastWrite = number;
    if (urgent) this.#flush();
    else this.#lazyFlush.within(LAZY_MS);
  }

  erase(deletion: Message): void {
    if (!this.#isOpen) return;
    packErasure(this.#packer, deletion);
    this.write({ number: this.#lastWrite, ops: [], urgent: false });
  }

  restore(message: Message): void {
    if (!this.#isOpen) return;
    packRestoration(this.#packer, message);
    this.write({ number: this.#lastWrite, ops: [], urgent: false });
  }

  expire(now: number): void {
    if (!this.#isOpen) return;
    this.#packer.u8(EXPIRE);
    this.#packer.u53(now);
    this.write({ number: this.#lastWrite, ops: [], urgent: false });
  }

  async nextExpiry(): Promise<number> {
    const found = await this.#request((token) => ({ kind: 'next-expiry', token }));
    return found.length === 0 ? Infinity : new ByteReader(found).u53();
  }

  async replace(entries: readonly Entry[]): Promise<void> {
    if (!this.#isOpen) return;
    packReplacement(this.#packer, entries);
    this.write({ number: this.#lastWrite, ops: [], urgent: true });
    // A read waits for the writes before it.
    await this.findIds([]);
  }

  async findIds(ids: readonly MessageId[]): Promise<readonly MessageId[]> {
    const packed = packIds(ids);
    const found = await this.#request((token) => ({ kind: 'find-ids', token, ids: packed }));
    const r = new ByteReader(found);
    return Array.from({ length: found.length / UUID_BYTES }, () => r.uuid());
  }

  async readEntries(range: EntryRange): Promise<readonly Entry[]> {
    const { from, only, to } = range;
    if (typeof only !== 'object' || !('message' in only))
      return unpackEntries(await this.readPacked(range));
    const found = await new Promise<Entry[]>((resolve) => {
      const count = this.#lookups.push({ id: only.message, resolve });
      if (count === 1) queueMicrotask(() => void this.#sendLookups());
      else if (count === LOOKUPS_MAX) void this.#sendLookups();
    });
    return found.filter(({ seq }) => seq >= from && seq <= to);
  }

  async #sendLookups(): Promise<void> {
    const lookups = this.#lookups.splice(0);
    if (lookups.length === 0) return;
    const ids = packIds([...new Set(lookups.map(({ id }) => id))]);
    const packed = await this.#request((token) => ({ kind: 'read-messages', token, ids }));
    const byId = new Map(unpackEntries(packed).map((entry) => [entry.id, [entry]]));
    for (const { id, resolve } of lookups) resolve(byId.get(id) ?? []);
  }

  readPacked(range: EntryRange): Promise<Uint8Array> {
    return this.#request((token) => ({ kind: 'read-entries', token, range }));
  }

  async pin(): Promise<DatabasePin | null> {
    const earlier = this.#unpinned;
    let wakeNext = (): void => {};
    this.#unpinned = new Promise((resolve) => {
      wakeNext = resolve;
    });
    await earlier;
    await this.#request((token) => ({ kind: 'pin', token }));
    const release = async (): Promise<boolean> => {
      await this.#request((token) => ({ kind: 'unpin', token }));
      wakeNext();
      return this.#isOpen;
    };
    if (this.#isOpen) return { release };
    wakeNext();
    return null;
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async abandon(): Promise<void> {
    this.#end();
    this.#port.terminate();
    await this.close();
  }

  async #close(): Promise<void> {
    void this.#sendLookups();
    this.#flush();
    this.#port.post({ kind: 'close' });
    await this.#port.closed;
    this.#end();
  }

  #request(request: (token: number) => StorageRequest): Promise<Uint8Array> {
    if (!this.#isOpen) return Promise.resolve(new Uint8Array(0));
    this.#flush();
    const token = ++this.#lastToken;
    return new Promise((resolve) => {
      this.#pendingRequests.set(token, resolve);
      this.#port.post(request(token));
    });
  }

  #flush(): void {
    this.#lazyFlush.clear();
    if (this.#ended || this.#packedUpTo === null) return;
    const packed = this.#packer.take();
    this.#packer.reset();
    const transfer = [packed.buffer as ArrayBuffer];
    this.#port.post({ kind: 'write', upTo: this.#packedUpTo, packed }, transfer);
    this.#packedUpTo = null;
  }

  #onReply(reply: StorageReply): void {
    switch (reply.kind) {
      case 'persisted':
        if (!this.#ended) this.#handlers.persisted(reply.upTo);
        return;
      case 'answered': {
        const resolve = this.#pendingRequests.get(reply.token);
        this.#pendingRequests.delete(reply.token);
        resolve?.(reply.bytes);
        return;
      }
      case 'failed':
        this.#fail(reply.error);
        return;
      case 'opened':
      case 'refused':
        return;
    }
  }

  #fail(error: PeerError): void {
    if (this.#ended) return;
    this.#end();
    queueMicrotask(() => this.#handlers.failed(error));
  }

  /** Stops accepting writes, and resolves all outstanding requests with empty results. */
  #end(): void {
    this.#ended = true;
    for (const resolve of this.#pendingRequests.values()) resolve(new Uint8Array(0));
    this.#pendingRequests.clear();
  }
}
