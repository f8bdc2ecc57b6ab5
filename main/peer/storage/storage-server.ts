/**
 * What the storage thread does with requests. Group commit: the writes of a batch go into one
 * transaction, and one reply covers them all. After the first failure nothing is written any more, and
 * nothing is called stored.
 */
import { assertNever } from '../../../shared/assert.ts';
import type { NodeError, Seq } from '../../../shared/model.ts';
import { asBuffer } from '../../platform/buffer.ts';
import { BackgroundCheck } from './integrity-check.ts';
import { corrupt, type LogDatabase, readingError, storageError } from './database.ts';
import type { EntryRange, FolderMetadata, StoredGroup } from './log-store.ts';
import type { PackedStored } from './stored-state.ts';

/** Requests, in the one FIFO queue. `token` comes back with the answer. */
export type Request =
  | { readonly kind: 'write'; readonly upTo: number; readonly packed: Uint8Array }
  | { readonly kind: 'save-facts'; readonly token: number; readonly facts: FolderMetadata }
  | {
      readonly kind: 'save-group';
      readonly token: number;
      readonly group: StoredGroup;
      /** Only entries up to here stay final; null for all that are. */
      readonly keep: Seq | null;
      /** Changes that belong to it, packed: a founder's first entry and its promise, for example. */
      readonly ops: Uint8Array;
    }
  | { readonly kind: 'find-ids'; readonly token: number; readonly ids: Uint8Array }
  | { readonly kind: 'read-entries'; readonly token: number; readonly range: EntryRange }
  /** Checkpoints, and then leaves the database file unchanged until `unpin`. */
  | { readonly kind: 'pin'; readonly token: number }
  | { readonly kind: 'unpin'; readonly token: number }
  | { readonly kind: 'close' };

/** Answers. */
export type Reply =
  | { readonly kind: 'opened'; readonly stored: PackedStored }
  | { readonly kind: 'refused'; readonly error: NodeError }
  | { readonly kind: 'persisted'; readonly upTo: number }
  | { readonly kind: 'answered'; readonly token: number; readonly bytes: Uint8Array }
  | { readonly kind: 'failed'; readonly error: NodeError };

/** The background check begins when the conversation is on screen, milliseconds after opening. */
const CHECK_AFTER_MS = 2_000;
/** Pause between two steps of it, milliseconds. */
const CHECK_PAUSE_MS = 10;
/** After so many steps, 20,000 entries, it rests for five minutes: a long log must not keep a computer busy. */
const CHECK_STEPS = 80;
const CHECK_REST_MS = 300_000;

/**
 * Within this time what was erased leaves the write-ahead log too, milliseconds. Not with every write: then a flood of
 * deletions would cost a copy of that log for each.
 */
const TRACES_MS = 500;

const NOTHING = new Uint8Array(0);

/** What it needs of a database. */
export type ServedDatabase = Pick<
  LogDatabase,
  | 'transaction'
  | 'apply'
  | 'checkpoint'
  | 'setPinned'
  | 'hasTraces'
  | 'saveFacts'
  | 'saveGroup'
  | 'findIds'
  | 'readEntries'
  | 'handle'
  | 'lastSeq'
  | 'close'
>;

/** Serves one database until `close`. */
export class StorageServer {
  readonly #db: ServedDatabase;
  readonly #folder: string;
  readonly #reply: (message: Reply) => void;
  #checkTimer: NodeJS.Timeout | null = null;
  #tracesTimer: NodeJS.Timeout | null = null;
  #failed = false;

  constructor(db: ServedDatabase, folder: string, reply: (message: Reply) => void) {
    this.#db = db;
    this.#folder = folder;
    this.#reply = reply;
  }

  /** Carries out a batch: its writes in one transaction, and answers once that is durable. */
  run(batch: readonly Request[]): 'open' | 'closed' {
    const answers: Extract<Reply, { kind: 'answered' }>[] = [];
    let upTo = 0;
    const work = (): void => {
      for (const request of batch) {
        if (request.kind === 'write') {
          this.#db.apply(asBuffer(request.packed));
          // A peer that ends makes a write of its own, with the number 0.
          upTo = Math.max(upTo, request.upTo);
        } else if (request.kind !== 'close') {
          const bytes = this.#answer(request);
          answers.push({ kind: 'answered', token: request.token, bytes });
        }
      }
    };
    const closes = batch.some(({ kind }) => kind === 'close');
    if (!this.#failed) this.#perform(batch.some(isWrite), work);
    if (!this.#failed && batch.some(isIdentity)) this.#checkpoint();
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
    if (!closes) {
      if (this.#db.hasTraces) this.#tracesTimer ??= setTimeout(() => this.#checkpoint(), TRACES_MS);
      return 'open';
    }
    this.#close();
    return 'closed';
  }

  /** Looks through the older part of the log, a little at a time. It begins anywhere, so short runs reach all entries, too. */
  checkInBackground(): void {
    const check = new BackgroundCheck(this.#db, Math.random());
    let steps = 0;
    const step = (): void => {
      let damage: string | null = null;
      try {
        const result = check.step();
        if (result.kind === 'done') return;
        if (result.kind === 'damaged') damage = result.what;
      } catch (error) {
        this.#fail(readingError(error, this.#folder));
        return;
      }
      steps += 1;
      const pauseMs = steps % CHECK_STEPS === 0 ? CHECK_REST_MS : CHECK_PAUSE_MS;
      if (damage !== null) this.#fail(corrupt(this.#folder, damage));
      else this.#checkTimer = setTimeout(step, pauseMs);
    };
    this.#checkTimer = setTimeout(step, CHECK_AFTER_MS);
  }

  #perform(writes: boolean, work: () => void): void {
    if (writes) {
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

  #answer(request: Exclude<Request, { kind: 'write' | 'close' }>): Uint8Array {
    switch (request.kind) {
      case 'save-facts':
        this.#db.saveFacts(request.facts);
        return NOTHING;
      case 'save-group':
        this.#db.saveGroup(request.group, request.keep);
        this.#db.apply(asBuffer(request.ops));
        return NOTHING;
      case 'find-ids':
        return this.#db.findIds(asBuffer(request.ids));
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
    if (this.#tracesTimer !== null) clearTimeout(this.#tracesTimer);
    this.#tracesTimer = null;
    const error = this.#failed ? null : this.#db.checkpoint();
    if (error !== null) this.#fail(error);
  }

  #fail(error: NodeError): void {
    if (this.#failed) return;
    this.#failed = true;
    this.#reply({ kind: 'failed', error });
  }

  #close(): void {
    if (this.#checkTimer !== null) clearTimeout(this.#checkTimer);
    if (this.#tracesTimer !== null) clearTimeout(this.#tracesTimer);
    this.#db.close();
  }
}

function isWrite(request: Request): boolean {
  return request.kind === 'write' || isIdentity(request);
}

/** The write names this peer, or its group. */
function isIdentity({ kind }: Request): boolean {
  return kind === 'save-facts' || kind === 'save-group';
}
