/** Writes records to the journal (journal.ts), one at a time. The wait for the disk takes place in Node's pool of threads. */
import { randomInt } from 'node:crypto';
import { close, constants, fdatasync, open, write } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assert } from '../../shared/assert.ts';
import { JOURNAL_BYTES, JOURNAL_FILE, RECORD_HEAD_BYTES, recordOf } from './journal.ts';

/** A larger write has many messages, which share the cost of a transaction. */
const WRITE_BYTES_MAX = 16 * 1024;

/** On Linux one call can write and wait for the disk. On macOS that call would stop at the drive's cache. */
const IS_ONE_CALL = process.platform === 'linux';

/** Hears that the disk has the bytes, or why not. */
type Done = (error: Error | null) => void;

export class JournalWriter {
  readonly #file: number;
  #key = randomInt(2 ** 47, 2 ** 48 - 1);
  /** Where the next record goes. It has no place until the database names a key of this writer. */
  #at = JOURNAL_BYTES;
  /** The file has only zeros from here on. */
  #usedTo = 0;
  #isBusy = false;
  #whenIdle: (() => void) | null = null;

  private constructor(file: number) {
    this.#file = file;
  }

  /** The storage thread has made and emptied the file. */
  static async open(folder: string): Promise<JournalWriter> {
    const flags = constants.O_WRONLY | (IS_ONE_CALL ? constants.O_DSYNC : 0);
    return new JournalWriter(await promisify(open)(join(folder, JOURNAL_FILE), flags));
  }

  get isBusy(): boolean {
    return this.#isBusy;
  }

  hasRoomFor(bytes: number): boolean {
    return bytes <= WRITE_BYTES_MAX && this.#at + RECORD_HEAD_BYTES + bytes <= JOURNAL_BYTES;
  }

  append(packed: Uint8Array, done: Done): void {
    const [record, at] = [recordOf(this.#key, packed), this.#at];
    this.#at += record.length;
    this.#usedTo = Math.max(this.#usedTo, this.#at);
    this.#store(record, at, done);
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
    this.#store(zeros, 0, done);
  }

  /** Waits for a write that is under way. */
  async close(): Promise<void> {
    if (this.#isBusy) {
      await new Promise<void>((resolve) => {
        this.#whenIdle = resolve;
      });
    }
    // Every write has had its own answer, so an error here says nothing new.
    await new Promise((resolve) => close(this.#file, resolve));
  }

  #store(bytes: Buffer, at: number, done: Done): void {
    assert(!this.#isBusy, 'a record is on disk before the next one begins');
    this.#isBusy = true;
    writeDurably(this.#file, bytes, at, (error) => {
      this.#isBusy = false;
      this.#whenIdle?.();
      done(error);
    });
  }
}

function writeDurably(file: number, bytes: Buffer, at: number, done: Done): void {
  write(file, bytes, 0, bytes.length, at, (error, count) => {
    if (error !== null) done(error);
    else if (count < bytes.length) writeDurably(file, bytes.subarray(count), at + count, done);
    else if (IS_ONE_CALL) done(null);
    else fdatasync(file, done);
  });
}
