/** Writes records to the journal (journal.ts), one at a time. The wait for the disk takes place in Node's pool of threads. */
import { randomInt } from 'node:crypto';
import { close, constants, fdatasync, open, write } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assert } from '../../shared/assert.ts';
import type { NodeError } from '../../shared/model.ts';
import { JOURNAL_BYTES, JOURNAL_FILE, RECORD_HEAD_BYTES, recordOf } from './journal.ts';
import { diskError, identityOfFiles, vanished } from './place.ts';

/** A larger write has many messages, which share the cost of a transaction. */
const WRITE_BYTES_MAX = 16 * 1024;

/** On Linux one call can write and wait for the disk. On macOS that call would stop at the drive's cache. */
const IS_ONE_CALL = process.platform === 'linux';

/**
 * How long a look at the folder's files counts, milliseconds. A look costs more than a record, and a folder that is deleted
 * just before a write loses no more than one that is deleted just after it.
 */
const LOOK_MS = 20;

/** Hears that the disk has the bytes, or why not. */
type Done = (error: NodeError | null) => void;

/** Journals of this process that wait for a disk. Node's pool has four threads, and a disk that hangs must not take them all. */
let waiting = 0;

export class JournalWriter {
  readonly #folder: string;
  readonly #file: number;
  /** Of the folder's files when they were opened. */
  readonly #identity: string;
  #lookedAt = -Infinity;
  #key = randomInt(2 ** 47, 2 ** 48 - 1);
  /** Where the next record goes. The journal counts as full until the database has a key of this writer. */
  #at = JOURNAL_BYTES;
  /** The file has only zeros from here on. */
  #usedTo = 0;
  #isBusy = false;
  #whenIdle: (() => void) | null = null;
  #closing: Promise<void> | null = null;

  private constructor(folder: string, file: number, identity: string) {
    this.#folder = folder;
    this.#file = file;
    this.#identity = identity;
  }

  /** The storage thread has made and emptied the file. */
  static async open(folder: string): Promise<JournalWriter> {
    const flags = constants.O_WRONLY | (IS_ONE_CALL ? constants.O_DSYNC : 0);
    const file = await promisify(open)(join(folder, JOURNAL_FILE), flags);
    return new JournalWriter(folder, file, await identityOfFiles(folder, JOURNAL_FILE));
  }

  get isBusy(): boolean {
    return this.#isBusy;
  }

  /** Whether the next record may have so many bytes of operations. */
  takes(bytes: number): boolean {
    const hasRoom = this.#at + RECORD_HEAD_BYTES + bytes <= JOURNAL_BYTES;
    return hasRoom && bytes > 0 && bytes <= WRITE_BYTES_MAX && (this.#isBusy || waiting === 0);
  }

  append(packed: Uint8Array, done: Done): void {
    const [record, at] = [recordOf(this.#key, packed), this.#at];
    this.#at += record.length;
    this.#usedTo = Math.max(this.#usedTo, this.#at);
    void this.#store(record, at, done);
  }

  /** The key for the next records. They overwrite the earlier ones, so the database must have stored this key first. */
  renew(): number {
    this.#at = 0;
    this.#key += 1;
    return this.#key;
  }

  /** Overwrites all earlier records with zeros. */
  wipe(done: Done): void {
    assert(this.#at === 0, 'the database has all that is wiped');
    const zeros = Buffer.alloc(this.#usedTo);
    this.#usedTo = 0;
    void this.#store(zeros, 0, done);
  }

  /** Waits for a write that is under way. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    if (this.#isBusy) {
      await new Promise<void>((resolve) => {
        this.#whenIdle = resolve;
      });
    }
    // Every write has had its own answer, so an error here says nothing new.
    await new Promise((resolve) => close(this.#file, resolve));
  }

  async #store(bytes: Buffer, at: number, done: Done): Promise<void> {
    assert(!this.#isBusy, 'a record is on disk before the next one begins');
    this.#isBusy = true;
    waiting += 1;
    const written = new Promise<Error | null>((resolve) =>
      writeDurably(this.#file, bytes, at, resolve),
    );
    const isInPlace = !this.#isLookDue() || (await this.#look());
    const refusal = await written;
    this.#isBusy = false;
    waiting -= 1;
    this.#whenIdle?.();
    if (refusal !== null) done(diskError(this.#folder, refusal.message));
    else done(isInPlace ? null : vanished(this.#folder));
  }

  #isLookDue(): boolean {
    return performance.now() - this.#lookedAt >= LOOK_MS;
  }

  /** False if somebody has taken the folder's files away. */
  async #look(): Promise<boolean> {
    this.#lookedAt = performance.now();
    return (await identityOfFiles(this.#folder, JOURNAL_FILE)) === this.#identity;
  }
}

function writeDurably(
  file: number,
  bytes: Buffer,
  at: number,
  done: (error: Error | null) => void,
): void {
  write(file, bytes, 0, bytes.length, at, (error, count) => {
    if (error !== null) done(error);
    else if (count < bytes.length) writeDurably(file, bytes.subarray(count), at + count, done);
    else if (IS_ONE_CALL) done(null);
    else fdatasync(file, done);
  });
}
