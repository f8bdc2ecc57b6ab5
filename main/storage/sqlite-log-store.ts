/** The main thread's side of the SQLite store. Writes (write-queue.ts) and questions go to the storage thread in one FIFO queue. */
import { once } from 'node:events';
import { assert } from '../../shared/assert.ts';
import type { NodeError, Seq } from '../../shared/model.ts';
import type { Write, WriteOp } from '../../shared/protocol/ready.ts';
import type { Entry, MessageId } from '../../shared/protocol/types.ts';
import { readUuid, UUID_BYTES } from '../../shared/protocol/uuid.ts';
import { err, ok, type Result } from '../../shared/result.ts';
import { JournalWriter } from './journal-writer.ts';
import type {
  EntryRange,
  FolderFacts,
  LogStore,
  Stored,
  StoredGroup,
  StoreHandlers,
  StoreOptions,
} from './log-store.ts';
import { diskError } from './place.ts';
import { type PackedStored, unpackStored } from './stored-state.ts';
import type { Reply, Request } from './storage-server.ts';
import { diskOf, type Line, openLine } from './storage-threads.ts';
import { packIds, packOps, unpackEntries } from './write-codec.ts';
import { WriteQueue } from './write-queue.ts';

const NOTHING = new Uint8Array(0);

/** Opens a data folder. Codes: BAD_OPTION, DATA_IN_USE, CORRUPT, VERSION, DISK. */
export async function openSqliteLogStore(
  options: StoreOptions,
): Promise<Result<LogStore, NodeError>> {
  const { folder, tail, handlers } = options;
  const line = openLine(folder, tail, await diskOf(folder));
  const [reply] = (await once(line.port, 'message')) as [Reply];
  if (reply.kind === 'refused') return line.closed.then(() => err(reply.error));
  assert(reply.kind === 'opened', 'the first reply says whether the folder is open');
  try {
    const journal = await JournalWriter.open(folder);
    return ok(new SqliteLogStore({ handlers, line, journal }, reply.stored));
  } catch (error) {
    line.port.postMessage({ kind: 'close' } satisfies Request, []);
    return line.closed.then(() => err(diskError(folder, (error as Error).message)));
  }
}

interface Opened {
  readonly handlers: StoreHandlers;
  readonly line: Line;
  readonly journal: JournalWriter;
}

class SqliteLogStore implements LogStore {
  readonly stored: Stored;
  readonly #line: Line;
  readonly #journal: JournalWriter;
  readonly #handlers: StoreHandlers;
  readonly #writes: WriteQueue;
  readonly #answers = new Map<number, (bytes: Uint8Array) => void>();
  #tokens = 0;
  #ended = false;
  #closing: Promise<void> | null = null;

  constructor({ handlers, journal, line }: Opened, stored: PackedStored) {
    this.stored = unpackStored(stored);
    this.#line = line;
    this.#journal = journal;
    this.#handlers = handlers;
    this.#writes = new WriteQueue({
      journal,
      highestId: stored.highestId,
      isAsked: () => this.#answers.size > 0,
      toDatabase: (request) => this.#post(request, request.packed),
      persisted: handlers.persisted,
      failed: (error) => this.#fail(error),
    });
    line.port.on('message', (reply: Reply) => this.#onReply(reply));
  }

  async saveFacts(facts: FolderFacts): Promise<void> {
    await this.#ask((token) => ({ kind: 'save-facts', token, facts }));
  }

  async saveGroup(group: StoredGroup, first: Entry | null): Promise<void> {
    const ops: readonly WriteOp[] =
      first === null
        ? []
        : [
            { kind: 'promise', epoch: first.epoch },
            { kind: 'append', entries: [first] },
          ];
    await this.#changeGroup(group, null, ops);
  }

  async branch(group: StoredGroup, keep: Seq, ops: readonly WriteOp[]): Promise<void> {
    await this.#changeGroup(group, keep, ops);
  }

  async #changeGroup(
    group: StoredGroup,
    keep: Seq | null,
    changes: readonly WriteOp[],
  ): Promise<void> {
    const ops = packOps(changes);
    await this.#ask((token) => ({ kind: 'save-group', token, group, keep, ops }));
  }

  write(write: Write): void {
    if (this.#closing === null) this.#writes.write(write);
  }

  async findIds(ids: readonly MessageId[]): Promise<readonly MessageId[]> {
    const packed = packIds(ids);
    const found = await this.#ask((token) => ({ kind: 'find-ids', token, ids: packed }));
    const texts: MessageId[] = [];
    for (let at = 0; at < found.length; at += UUID_BYTES) {
      const text = readUuid(found, at);
      if (text !== null) texts.push(text);
    }
    return texts;
  }

  async readEntries(range: EntryRange): Promise<readonly Entry[]> {
    return unpackEntries(await this.readPacked(range));
  }

  readPacked(range: EntryRange): Promise<Uint8Array> {
    return this.#ask((token) => ({ kind: 'read-entries', token, range }));
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async abandon(): Promise<void> {
    this.#end();
    await this.#journal.close();
    this.#line.cut();
    await this.close();
  }

  async #close(): Promise<void> {
    await this.#writes.finish();
    // The next process may use the journal as soon as the database is closed.
    await this.#journal.close();
    this.#post({ kind: 'close' });
    await this.#line.closed;
    this.#end();
  }

  #ask(request: (token: number) => Request): Promise<Uint8Array> {
    if (this.#ended || this.#closing !== null) return Promise.resolve(NOTHING);
    this.#writes.handOver();
    this.#tokens += 1;
    const token = this.#tokens;
    return new Promise((resolve) => {
      this.#answers.set(token, resolve);
      this.#post(request(token));
    });
  }

  #post(request: Request, owned?: Uint8Array): void {
    const transfer = owned === undefined ? [] : [owned.buffer as ArrayBuffer];
    this.#line.port.postMessage(request, transfer);
  }

  #onReply(reply: Reply): void {
    switch (reply.kind) {
      case 'persisted':
        this.#writes.stored(reply.upTo);
        return;
      case 'answered': {
        const resolve = this.#answers.get(reply.token);
        this.#answers.delete(reply.token);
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

  #fail(error: NodeError): void {
    if (this.#ended) return;
    this.#end();
    queueMicrotask(() => this.#handlers.failed(error));
  }

  /** Nothing is stored from now on. Every caller that waits for an answer gets an empty one. */
  #end(): void {
    this.#ended = true;
    this.#writes.end();
    for (const resolve of this.#answers.values()) resolve(NOTHING);
    this.#answers.clear();
  }
}
