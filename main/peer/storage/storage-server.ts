/**
 * The storage server: executes the requests for one data folder. Group commit: requests queued during one transaction
 * go into the next, and one reply acknowledges all its writes. After the first failure nothing is written or
 * acknowledged.
 */
import { runtime, type Timer } from '#platform/runtime';
import type { PeerError } from '../../../shared/model.ts';
import { assertNever } from '../../../shared/util/assert.ts';
import { Alarm } from '../../util/clock.ts';
import type { WorkerPort } from '../platform/workers.ts';
import { LogDatabase } from './database.ts';
import { CHECKED_AT_OPENING, checkInSteps } from './integrity-check.ts';
import type { TailLimits } from './log-store.ts';
import { corrupt, readingError, storageError } from './storage-errors.ts';
import type { StorageReply, StorageRequest } from './storage-messages.ts';

/** A batch ends after this many bytes of writes, even if more are queued. This bounds one fsync. */
const TRANSACTION_BYTES_MAX = 4 * 1024 * 1024;

/** Delay from opening to the background check, so that the conversation is on screen first. */
const CHECK_AFTER_MS = 2_000;
/**
 * Pause between two steps of the check, milliseconds. The check coincides with the user's first scrolling, and must leave it
 * CPU time.
 */
const CHECK_PAUSE_MS = 50;
/**
 * After this many steps (20,000 entries) the check pauses for five minutes, so that a long log does not keep the CPU
 * busy.
 */
const CHECK_STEPS = 80;
const CHECK_LONG_PAUSE_MS = 300_000;

/**
 * Erased data is purged from the WAL within this time, milliseconds. Purging at every write would cost one checkpoint
 * per deletion in a flood of them.
 */
const WAL_PURGE_MS = 500;

const NOTHING = new Uint8Array(0);

/** Opens a folder and serves its requests until `close`. */
export function serveStorage(
  port: WorkerPort<StorageReply, StorageRequest> & { readonly close: () => void },
  folder: string,
  tail: TailLimits,
): void {
  const reply = (message: StorageReply): void => port.post(message, transferListOf(message));
  const refuse = (error: PeerError): void => {
    reply({ kind: 'refused', error });
    port.close();
  };
  const opened = LogDatabase.open(folder);
  if (!opened.ok) return refuse(opened.error);
  const stored = opened.value.load(tail);
  if (!stored.ok) {
    opened.value.close();
    return refuse(stored.error);
  }
  const server = new StorageServer(opened.value, folder, reply);
  const queue: StorageRequest[] = [];
  let isClosed = false;
  const runTurn = (): void => {
    isClosed = server.run(takeBatch(queue)) === 'closed';
    if (isClosed) port.close();
    else if (queue.length > 0) runtime.setImmediate(runTurn);
  };
  // The listener only queues: Node drains one port for as long as it has messages, which would starve the other
  // folders.
  port.listen((request) => {
    if (isClosed) return;
    if (queue.length === 0) runtime.setImmediate(runTurn);
    queue.push(request);
  });
  reply({ kind: 'opened', stored: stored.value });
  server.checkInBackground();
}

/** Takes the requests for one transaction out of the queue. */
function takeBatch(queue: StorageRequest[]): readonly StorageRequest[] {
  let bytes = 0;
  let count = 0;
  for (const request of queue) {
    if (bytes >= TRANSACTION_BYTES_MAX) break;
    if (request.kind === 'write') bytes += request.packed.length;
    count += 1;
  }
  return queue.splice(0, count);
}

/** Read results are transferred, not copied. */
function transferListOf(reply: StorageReply): ArrayBuffer[] {
  const hasBytes = reply.kind === 'answered' && reply.bytes.length > 0;
  return hasBytes ? [reply.bytes.buffer as ArrayBuffer] : [];
}

/** Serves one database until `close`. */
export class StorageServer {
  readonly #db: LogDatabase;
  readonly #folder: string;
  readonly #reply: (message: StorageReply) => void;
  #checkTimer: Timer | null = null;
  readonly #purge = new Alarm(() => this.#checkpoint());
  #failed = false;

  constructor(db: LogDatabase, folder: string, reply: (message: StorageReply) => void) {
    this.#db = db;
    this.#folder = folder;
    this.#reply = reply;
  }

  /** Executes a batch, with all its writes in one transaction, and replies once that is durable. */
  run(batch: readonly StorageRequest[]): 'open' | 'closed' {
    const answers: Extract<StorageReply, { kind: 'answered' }>[] = [];
    let upTo = 0;
    const work = (): void => {
      for (const request of batch) {
        if (request.kind === 'write') {
          this.#db.apply(request.packed);
          // Take the maximum, because a peer that shuts down may make a last write with the number 0.
          upTo = Math.max(upTo, request.upTo);
        } else if (request.kind !== 'close') {
          const bytes = this.#answer(request);
          answers.push({ kind: 'answered', token: request.token, bytes });
        }
      }
    };
    const hasCloseRequest = batch.some(({ kind }) => kind === 'close');
    if (!this.#failed) this.#perform(batch.some(isWrite), work);
    if (!this.#failed && batch.some(storesIdentity)) this.#checkpoint();
    for (const { kind } of batch) {
      if (kind === 'pin' || kind === 'unpin') this.#db.setPinned(false);
      if (kind !== 'pin') continue;
      this.#checkpoint();
      this.#db.setPinned(true);
    }
    if (!this.#failed) {
      if (upTo > 0) this.#reply({ kind: 'persisted', upTo });
      for (const answer of answers) this.#reply(answer);
    }
    if (!hasCloseRequest) {
      if (this.#db.hasErasedDataInWal) this.#purge.within(WAL_PURGE_MS);
      return 'open';
    }
    this.#close();
    return 'closed';
  }

  /**
   * Verifies the older part of the log incrementally. It starts at a random entry, so that short sessions also cover
   * all entries over time.
   */
  checkInBackground(): void {
    const check = checkInSteps(this.#db, this.#db.lastSeq - CHECKED_AT_OPENING, Math.random());
    let steps = 0;
    const step = (): void => {
      steps += 1;
      const pauseMs = steps % CHECK_STEPS === 0 ? CHECK_LONG_PAUSE_MS : CHECK_PAUSE_MS;
      try {
        const { done, value: damage } = check.next();
        if (done === true) return;
        if (damage === null) this.#checkTimer = setTimeout(step, pauseMs);
        else this.#fail(corrupt(this.#folder, damage));
      } catch (error) {
        this.#fail(readingError(error, this.#folder));
      }
    };
    this.#checkTimer = setTimeout(step, CHECK_AFTER_MS);
  }

  #perform(hasWrites: boolean, work: () => void): void {
    if (hasWrites) {
      const error = this.#db.transaction(work);
      if (error !== null) this.#fail(error);
      return;
    }
    try {
      work();
    } catch (error) {
      this.#fail(storageError(error, this.#folder));
    }
  }

  #answer(request: Exclude<StorageRequest, { kind: 'write' | 'close' }>): Uint8Array {
    switch (request.kind) {
      case 'save-metadata':
        this.#db.saveMetadata(request.metadata);
        return NOTHING;
      case 'save-group':
        this.#db.saveGroup(request.group, request.keep);
        this.#db.apply(request.ops);
        if (request.recovery !== undefined) this.#db.saveRecovery(request.recovery);
        return NOTHING;
      case 'save-recovery':
        this.#db.saveRecovery(request.recovery);
        return NOTHING;
      case 'next-expiry':
        return this.#db.nextExpiry();
      case 'find-ids':
        return this.#db.findIds(request.ids);
      case 'read-messages':
        return this.#db.readMessages(request.ids);
      case 'read-entries':
        return this.#db.readEntries(request.range);
      case 'pin':
      case 'unpin':
        return NOTHING;
      default:
        return assertNever(request, 'request');
    }
  }

  #checkpoint(): void {
    this.#purge.clear();
    const error = this.#failed ? null : this.#db.checkpoint();
    if (error !== null) this.#fail(error);
  }

  #fail(error: PeerError): void {
    if (this.#failed) return;
    this.#failed = true;
    this.#reply({ kind: 'failed', error });
  }

  #close(): void {
    if (this.#checkTimer !== null) clearTimeout(this.#checkTimer);
    this.#purge.clear();
    this.#db.close();
  }
}

function isWrite(request: StorageRequest): boolean {
  return request.kind === 'write' || request.kind === 'save-recovery' || storesIdentity(request);
}

/** Whether the request stores the identity of the peer or of its group. */
function storesIdentity({ kind }: StorageRequest): boolean {
  return kind === 'save-metadata' || kind === 'save-group';
}
