/** Decides when a due post goes out: batching, pauses between letters, and backoff after a failure. All times are monotonic. */
import { backoffMs } from '../util/backoff.ts';
import { HOUR_MS } from '../util/durations.ts';

/** Changes within this time share a letter, unless the user has written something. */
const BATCH_MS = 1_500;
/** The least time between two letters with records, unless the first letter was full. */
const PAUSE_MS = 3_000;
/** For this long after a message arrives by mail, its author probably awaits an answer: letters skip the pause and use a short batch. */
const LOW_LATENCY_MS = 300_000;
const LOW_LATENCY_BATCH_MS = 200;
/** The least time between two letters with nothing but a receipt. */
const RECEIPT_PAUSE_MS = 60_000;
/** The first two delays between receipts after startup are shorter, because a phone may keep the app open for less than a minute. */
const FIRST_RECEIPT_PAUSES_MS = [4_000, 15_000];
/** The initial backoff after a post that no relay has stored. It doubles up to {@link IDLE_REPLAN_INTERVAL_MS}. */
const RETRY_MS = 20_000;
/** How often an idle peer plans again, to notice mail that has expired. */
export const IDLE_REPLAN_INTERVAL_MS = HOUR_MS;

/** The kinds of things to post, the most urgent first. */
export type MailTask =
  | 'entries'
  | 'messages'
  | 'welcome'
  | 'claim'
  | 'subscriptions'
  | 'blobs'
  | 'resend'
  | 'copy'
  | 'receipt';

export class Pacing {
  /** This peer runs in a hidden browser tab, which may be stopped at any moment. */
  isPageHidden = false;
  readonly #dueSince = new Map<MailTask, number>();
  readonly #retries = new Map<MailTask, { at: number; readonly failures: number }>();
  #lowLatencyUntil = -Infinity;
  #pausedUntil = -Infinity;
  #writtenAt = -Infinity;
  #receipts = { count: 0, nextAt: -Infinity, wasHidden: false };
  #receiptBy = Infinity;

  /** When to plan, after a change at `now`. */
  planAt(now: number): number {
    if (this.isPageHidden) return now;
    if (now < this.#lowLatencyUntil) return now + LOW_LATENCY_BATCH_MS;
    // The user may put the phone away right after a tap.
    const batchMs = now < this.#writtenAt + BATCH_MS ? LOW_LATENCY_BATCH_MS : BATCH_MS;
    return Math.max(now + batchMs, this.#pausedUntil);
  }

  /**
   * The earliest time at which a due task may run, if it must first stay due for `delayMs`. The first call starts that wait, and
   * {@link clearDue} resets it.
   */
  readyAt(task: MailTask, delayMs: number, now: number): number {
    const since = this.#dueSince.get(task) ?? now;
    this.#dueSince.set(task, since);
    const hasMessages = task === 'entries' || task === 'messages';
    const isPaused = hasMessages && !this.isPageHidden && now >= this.#lowLatencyUntil;
    // A hidden tab may be frozen at any moment, so the first receipt after hiding skips the pause between receipts.
    const isLastChance = this.isPageHidden && !this.#receipts.wasHidden;
    return Math.max(
      since + delayMs,
      this.#retries.get(task)?.at ?? -Infinity,
      isPaused ? this.#pausedUntil : -Infinity,
      task === 'receipt' && !isLastChance
        ? Math.min(this.#receipts.nextAt, this.#receiptBy)
        : -Infinity,
    );
  }

  clearDue(task: MailTask): void {
    this.#dueSince.delete(task);
  }

  /** Ends the pause before the next receipt at `at`, if it would last longer. */
  hastenReceipt(at: number): void {
    this.#receiptBy = Math.min(this.#receiptBy, at);
  }

  /** Call it as a receipt is signed, not once it is posted: mail that arrives in between needs another one. */
  trackReceiptSigned(): void {
    this.#receiptBy = Infinity;
  }

  /** The user has written a record. */
  trackWritten(now: number): void {
    this.#writtenAt = now;
  }

  trackText(now: number): void {
    this.#lowLatencyUntil = now + LOW_LATENCY_MS;
  }

  /** Ends every task's backoff. Call it when a relay has been connected and read, since the cause of the failures may be gone. */
  resume(): void {
    for (const retry of this.#retries.values()) retry.at = -Infinity;
  }

  trackPosted(task: MailTask, isFull: boolean, now: number): void {
    this.#retries.delete(task);
    if (task === 'receipt') {
      const { count } = this.#receipts;
      const nextAt = now + (FIRST_RECEIPT_PAUSES_MS[count] ?? RECEIPT_PAUSE_MS);
      this.#receipts = { count: count + 1, nextAt, wasHidden: this.isPageHidden };
    } else if (task === 'entries' || task === 'messages')
      this.#pausedUntil = isFull ? now : now + PAUSE_MS;
  }

  hasFailed(task: MailTask): boolean {
    return this.#retries.has(task);
  }

  trackFailed(task: MailTask, now: number): void {
    const failures = this.#retries.get(task)?.failures ?? 0;
    const at = now + backoffMs(failures, RETRY_MS, IDLE_REPLAN_INTERVAL_MS);
    this.#retries.set(task, { at, failures: failures + 1 });
  }
}
