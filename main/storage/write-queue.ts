/**
 * Takes each write to the disk by one of two ways. A small write that comes while the database has nothing to do goes to
 * the journal (journal.ts). Every other write goes to the database, together with all that the journal holds. A write that
 * nothing waits for stays in memory until an urgent one comes.
 */
import type { NodeError } from '../../shared/model.ts';
import { ByteWriter } from '../../shared/protocol/byte-writer.ts';
import type { Write, WriteOp } from '../../shared/protocol/ready.ts';
import type { Message, MessageId } from '../../shared/protocol/types.ts';
import { DELETION } from '../../shared/record/record.ts';
import type { JournalWriter } from './journal-writer.ts';
import type { Request } from './storage-server.ts';
import { packOp } from './write-codec.ts';

/** The database gets everything after this long without an urgent write, milliseconds. Also if the journal hangs. */
export const LAZY_MS = 50;

export interface WriteQueueOptions {
  readonly journal: Pick<JournalWriter, 'append' | 'isBusy' | 'renew' | 'takes' | 'wipe'>;
  /** No message in the log has a higher id. */
  readonly highestId: MessageId;
  /** The database works on a request that is no write of this queue. */
  readonly isAsked: () => boolean;
  readonly toDatabase: (request: Extract<Request, { kind: 'write' }>) => void;
  readonly persisted: (upTo: number) => void;
  readonly failed: (error: NodeError) => void;
}

export class WriteQueue {
  readonly #options: WriteQueueOptions;
  /** All that the database has not been given, and how many of these bytes the journal has been given. */
  readonly #packer = new ByteWriter();
  #journaledBytes = 0;
  /** How many writes were taken, given to the database, stored there, and reported. */
  readonly #last = { taken: 0, handed: 0, stored: 0, reported: 0 };
  /** The numbers of those that are not reported. A peer that ends or starts makes writes of its own, and these may repeat one. */
  readonly #numbers: number[] = [];
  #highestId: MessageId;
  /** Something waits for a write that neither journal nor database has been given. */
  #isUrgent = false;
  /** The packed writes have something that only the database can do. */
  #needsDatabase = false;
  /** The first write that has deleted a message whose text may still stand in an old record. */
  #deletedIn: number | null = null;
  #timer: NodeJS.Timeout | null = null;
  #hasEnded = false;
  /** Wakes {@link finish}. */
  #moved: (() => void) | null = null;

  constructor(options: WriteQueueOptions) {
    this.#options = options;
    this.#highestId = options.highestId;
  }

  write({ number, ops, urgent }: Write): void {
    if (this.#hasEnded) return;
    this.#last.taken += 1;
    this.#numbers.push(number);
    for (const op of ops) {
      this.#note(op);
      packOp(this.#packer, op);
    }
    this.#isUrgent ||= urgent;
    this.#timer ??= setTimeout(() => this.handOver(), LAZY_MS);
    this.#goOn();
  }

  /**
   * Only the database can erase a message, or refuse one that it has already. Ids grow with the time, so most messages are
   * known to be new by their ids.
   */
  #note(op: WriteOp): void {
    if (op.kind === 'add-pending') for (const message of op.messages) this.#noteDeletion(message);
    if (op.kind !== 'append') return;
    for (const entry of op.entries) {
      if (entry.kind !== 'message') continue;
      this.#noteDeletion(entry);
      if (entry.id > this.#highestId) this.#highestId = entry.id;
      else this.#needsDatabase = true;
    }
  }

  #noteDeletion({ body }: Message): void {
    if (body[0] !== DELETION) return;
    this.#needsDatabase = true;
    this.#deletedIn ??= this.#last.taken;
  }

  /** Gives the database every write that it lacks. */
  handOver(): void {
    const last = this.#last;
    this.#clearTimer();
    if (this.#hasEnded || last.handed === last.taken) return;
    const packed = this.#packer.take();
    this.#packer.reset();
    this.#journaledBytes = 0;
    this.#isUrgent = false;
    this.#needsDatabase = false;
    last.handed = last.taken;
    const journalKey = this.#options.journal.renew();
    this.#options.toDatabase({ kind: 'write', upTo: last.handed, packed, journalKey });
  }

  /** The database has stored the writes of the request with this `upTo`. */
  stored(upTo: number): void {
    this.#last.stored = upTo;
    this.#goOn();
    this.#report(upTo);
  }

  /** Resolves once the database has every write and no deleted text is in the journal, or the queue has ended. */
  async finish(): Promise<void> {
    this.handOver();
    while (!this.#hasEnded && (this.#last.stored < this.#last.taken || this.#deletedIn !== null)) {
      await new Promise<void>((resolve) => {
        this.#moved = resolve;
      });
    }
    this.end();
  }

  /** Writes and reports nothing from now on. */
  end(): void {
    this.#hasEnded = true;
    this.#moved?.();
    this.#clearTimer();
  }

  #goOn(): void {
    const { isAsked, journal } = this.#options;
    const last = this.#last;
    if (this.#hasEnded) return;
    this.#moved?.();
    if (this.#deletedIn !== null && this.#deletedIn <= last.stored && !journal.isBusy) {
      this.#deletedIn = null;
      journal.wipe((error) => this.#afterJournal(error, 0));
    }
    if (!this.#isUrgent) return;
    const isBehind = last.stored < last.handed || isAsked();
    // The database has overtaken the journal's last write, which may hang.
    const isLate = journal.isBusy && this.#journaledBytes === 0;
    const fits = journal.takes(this.#packer.length - this.#journaledBytes);
    if (isBehind || isLate || this.#needsDatabase || !fits) this.handOver();
    else if (!journal.isBusy) this.#append();
  }

  #append(): void {
    const upTo = this.#last.taken;
    const packed = this.#packer.peek().subarray(this.#journaledBytes);
    this.#journaledBytes = this.#packer.length;
    this.#isUrgent = false;
    this.#timer?.refresh();
    this.#options.journal.append(packed, (error) => this.#afterJournal(error, upTo));
  }

  #afterJournal(error: NodeError | null, upTo: number): void {
    if (error !== null) {
      this.#options.failed(error);
      return;
    }
    this.#goOn();
    this.#report(upTo);
  }

  /** Journal and database may both be storing a write, and either can be faster. */
  #report(upTo: number): void {
    if (this.#hasEnded || upTo <= this.#last.reported) return;
    const number = this.#numbers.splice(0, upTo - this.#last.reported).at(-1) ?? 0;
    this.#last.reported = upTo;
    if (number > 0) this.#options.persisted(number);
  }

  #clearTimer(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }
}
