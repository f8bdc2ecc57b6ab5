/**
 * The outbox: the user's messages from the request until they are durable. It queues them until the group is known,
 * then signs them and submits them to the replica in order. Every request gets exactly one answer, and every tap at most one message.
 */
import type {
  MessageId,
  PeerError,
  PeerKey,
  PersonKey,
  SendOutcome,
} from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import type { RecordType } from '../../../shared/record/declaration.ts';
import { HybridClock } from '../../../shared/record/hybrid-clock.ts';
import { type DecodedMessage, decodedMessageOf } from '../../../shared/record/payload.ts';
import { hasTrait } from '../../../shared/record/record-types.ts';
import { type TapId, TAPS_REMEMBERED } from '../../../shared/taps.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { CLOSED_BEFORE_STORED } from '../command-errors.ts';
import { type EncodedRecord, recordOf } from '../record/encoded-record.ts';
import type { RecordRequest, SignedSubmission } from '../record/record-writer.ts';
import type { TapReceipt } from '../storage/log-store.ts';

export interface SendCompletion {
  /** Receives the outcome, before the `durable` event. */
  readonly settle: (outcome: SendOutcome) => void;
  /** The tap whose receipt is stored with the record: see {@link Outbox.once}. */
  readonly tap?: TapId | undefined;
  /** No `durable` event is emitted for the record. */
  readonly omitsEvent?: true;
  /**
   * Records that need the id of this one or of an earlier one. The same flush submits them, so all are stored in one transaction. They
   * stay unless they name an expiry.
   */
  readonly followUps?: (id: MessageId) => readonly EncodedRecord[];
}

export interface OutboxOwner {
  /** True once the peer is leaving or closed. */
  readonly rejectsCommands: () => boolean;
  /** Why the user can't write a record of this type now; null if they can. */
  readonly refusalOf?: (type: number) => PeerError | null;
  /** Must schedule a call of {@link Outbox.flush}. */
  readonly scheduleFlush: () => void;
  /** The expiry of a record that comes without one. If it has to be read first, the record and all behind it wait. */
  readonly expiryFor?: (
    record: RecordRequest,
    now: number,
  ) => number | null | Promise<number | null>;
  readonly personOf: (device: PeerKey) => PersonKey;
  readonly submit: (submission: SignedSubmission) => void;
  readonly onDurable: (message: DecodedMessage) => void;
}

interface QueuedRecord {
  readonly record: RecordRequest;
  readonly completion: SendCompletion;
}

export class Outbox {
  readonly #owner: OutboxOwner;
  readonly #clock = new HybridClock();
  readonly #submitted = new Map<MessageId, SendCompletion>();
  #queue: QueuedRecord[] = [];
  #sign: ((records: readonly RecordRequest[]) => readonly SignedSubmission[]) | null = null;
  readonly #onDrained: (() => void)[] = [];
  /** The latest taps that are under way or durable, oldest first. */
  readonly #taps = new Map<TapId, Promise<SendOutcome>>();
  readonly #unwrittenReceipts: TapReceipt[] = [];

  constructor(owner: OutboxOwner, receipts: readonly TapReceipt[] = []) {
    this.#owner = owner;
    for (const { message, tap } of receipts) this.#taps.set(tap, Promise.resolve(ok(message)));
  }

  /**
   * Runs a command, which must pass `tap` on with its record. A repeated tap gets the first one's message without any check, since a
   * check may fail by now.
   */
  once(tap: TapId | undefined, command: () => Promise<SendOutcome>): Promise<SendOutcome> {
    if (tap === undefined) return command();
    const known = this.#taps.get(tap);
    if (known !== undefined) return known;
    const outcome = command();
    const forget = (): boolean => this.#taps.delete(tap);
    outcome.then((sent) => sent.ok || forget(), forget);
    this.#taps.set(tap, outcome);
    const [oldest = tap] = this.#taps.keys();
    if (this.#taps.size > TAPS_REMEMBERED) this.#taps.delete(oldest);
    return outcome;
  }

  /** Undefined unless the tap is under way or durable. */
  outcomeOf(tap: TapId): Promise<SendOutcome> | undefined {
    return this.#taps.get(tap);
  }

  /** The receipts of the messages submitted since the last call. They belong into the write of those messages. */
  takeTapReceipts(): readonly TapReceipt[] {
    return this.#unwrittenReceipts.splice(0);
  }

  /** True once the peer is leaving or closed. */
  get rejectsCommands(): boolean {
    return this.#owner.rejectsCommands();
  }

  /** Requests that are not durable yet. */
  get notYetDurableCount(): number {
    return this.#submitted.size + this.#queue.length;
  }

  /** Advances the hybrid clock, so that the user's later records are dated after this message. */
  observe({ sentAt }: Pick<Message, 'sentAt'>): void {
    this.#clock.observe(sentAt, wallNow());
  }

  /** Queues a record for the next {@link flush}. */
  enqueue(record: EncodedRecord & { readonly sentAt?: number }, completion: SendCompletion): void {
    this.#enqueue(record, completion);
  }

  #enqueue(
    unsigned: Omit<RecordRequest, 'sentAt'> & { readonly sentAt?: number },
    completion: SendCompletion,
  ): void {
    const { content, expiresAt, formerId, salt, type } = unsigned;
    const refusal = this.#owner.rejectsCommands()
      ? CLOSED_BEFORE_STORED
      : (this.#owner.refusalOf?.(type) ?? null);
    if (refusal !== null) return this.#reject(completion, refusal);
    const now = wallNow();
    const sentAt = unsigned.sentAt ?? (hasTrait(type, 'wall-time') ? now : this.#clock.next(now));
    const record = { sentAt, type, content, expiresAt, salt, formerId };
    this.#queue.push({ record, completion });
    if (expiresAt === undefined) this.#findExpiry(record, now);
    this.#owner.scheduleFlush();
  }

  #findExpiry(
    record: RecordRequest & { expiresAt: RecordRequest['expiresAt'] },
    now: number,
  ): void {
    const expiresAt = this.#owner.expiryFor?.(record, now) ?? null;
    if (!(expiresAt instanceof Promise)) record.expiresAt = expiresAt;
    else
      void expiresAt.then((found) => {
        record.expiresAt = found;
        this.#owner.scheduleFlush();
      });
  }

  /** Queues a record. Resolves once it is durable, or with the rejection. */
  send<Value>(type: RecordType<Value>, value: NoInfer<Value>, tap?: TapId): Promise<SendOutcome> {
    return this.sendEncoded(recordOf(type, value), tap);
  }

  /** Like {@link send}, for a caller that has encoded the record already, as to check its size. */
  sendEncoded(record: EncodedRecord, tap?: TapId): Promise<SendOutcome> {
    return new Promise((settle) => {
      this.#enqueue(record, { settle, tap });
    });
  }

  /**
   * For a record whose id no caller needs, such as an invite or what the peer writes by itself. Unlike {@link send} it emits no
   * `durable` event, takes wall-clock time, and resolves only with whether the record became durable.
   */
  sendWithoutEvent<Value>(
    type: RecordType<Value>,
    value: NoInfer<Value>,
    sentAt = wallNow(),
    tap?: TapId,
  ): Promise<boolean> {
    return this.#sendWithoutEvent({ ...recordOf(type, value), sentAt }, tap);
  }

  /** Like {@link sendWithoutEvent}, with the very bytes of a record in the log. */
  repeat(
    { content, type }: Pick<RecordRequest, 'type' | 'content'>,
    sentAt: number,
  ): Promise<boolean> {
    return this.#sendWithoutEvent({ type, content, sentAt });
  }

  #sendWithoutEvent(record: RecordRequest, tap?: TapId): Promise<boolean> {
    return new Promise((resolve) => {
      const settle = (outcome: SendOutcome): void => resolve(outcome.ok);
      this.#enqueue(record, { settle, omitsEvent: true, tap });
    });
  }

  /** Queues records that were stored or signed before, ahead of all others. Resolves once they are durable or rejected. */
  sendFirst(records: readonly RecordRequest[]): Promise<readonly SendOutcome[]> {
    const later = this.#queue.splice(0);
    const sent = records.map(
      (record) => new Promise<SendOutcome>((settle) => this.#enqueue(record, { settle })),
    );
    this.#queue = [...this.#queue, ...later];
    return Promise.all(sent);
  }

  /** Supplies the record signer once the replica runs. Until then, {@link flush} does nothing. */
  setSigner(sign: (records: readonly RecordRequest[]) => readonly SignedSubmission[]): void {
    this.#sign = sign;
  }

  /** Submits the queued records, signed as one batch. */
  flush(): void {
    if (this.#sign === null || this.#queue.length === 0) return;
    const waiting = this.#queue.findIndex(({ record }) => record.expiresAt === undefined);
    if (waiting === 0) return;
    const queued = this.#queue.splice(0, waiting === -1 ? this.#queue.length : waiting);
    const followUps: QueuedRecord[] = [];
    for (const [i, submission] of this.#sign(queued.map(({ record }) => record)).entries()) {
      const completion = queued[i]?.completion;
      if (completion !== undefined) this.#submitted.set(submission.id, completion);
      if (completion?.tap !== undefined)
        this.#unwrittenReceipts.push({ tap: completion.tap, message: submission.id });
      this.#owner.submit(submission);
      if (completion?.followUps === undefined) continue;
      for (const unsigned of completion.followUps(submission.id)) {
        const record = { expiresAt: null, ...unsigned, sentAt: this.#clock.next(wallNow()) };
        followUps.push({ record, completion: { settle: () => undefined } });
      }
    }
    this.#queue = [...followUps, ...this.#queue];
    this.flush();
  }

  /** Called when a submitted message is durable. */
  markDurable(message: Message): void {
    const { id } = message;
    const completion = this.#submitted.get(id);
    if (completion === undefined) return;
    this.#submitted.delete(id);
    completion.settle(ok(id));
    if (completion.omitsEvent !== true)
      this.#owner.onDurable(decodedMessageOf(message, null, () => true, this.#owner.personOf));
    this.#notifyIfDrained();
  }

  /** Resolves once every request is durable or rejected. */
  async whenDrained(): Promise<void> {
    if (this.notYetDurableCount === 0) return;
    await new Promise<void>((resolve) => {
      this.#onDrained.push(resolve);
    });
  }

  #notifyIfDrained(): void {
    if (this.notYetDurableCount > 0) return;
    for (const resolve of this.#onDrained.splice(0)) resolve();
  }

  /** Rejects the requests that are not submitted yet. */
  rejectQueued(error: PeerError): void {
    for (const { completion } of this.#queue.splice(0)) this.#reject(completion, error);
  }

  /** Rejects every open request. */
  rejectAll(error: PeerError): void {
    this.rejectQueued(error);
    for (const id of this.#submitted.keys()) this.reject(id, error);
  }

  /** Rejects one submitted message, unless it is durable already. */
  reject(id: MessageId, error: PeerError): void {
    const completion = this.#submitted.get(id);
    this.#submitted.delete(id);
    if (completion !== undefined) this.#reject(completion, error);
  }

  #reject(completion: SendCompletion, error: PeerError): void {
    completion.settle(err(error));
    this.#notifyIfDrained();
  }
}
