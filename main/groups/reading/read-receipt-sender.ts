/**
 * The user's read receipt in one group: what it says, and when the connected members get a new one. The peer also sends it on each new
 * connection and in each letter (main/peer/services/read-receipts.ts).
 */
import { runtime, type Timer } from '#platform/runtime';
import { readReceiptOf } from '../../../shared/protocol/ephemeral.ts';
import { pendingReadsOf } from '../../../shared/protocol/pending-reads.ts';
import { topicReadsOf } from '../../../shared/protocol/topic-reads.ts';
import { ALL_THREADS } from '../../../shared/thread-marks.ts';
import type { OwnReadMark } from '../../peer/peer-options.ts';
import type { SessionContext } from '../session-context.ts';
import { laggingTopicsOf, marksWithMuted } from './read-state.ts';

/** Minimum interval between the user's read receipts. */
const RECEIPT_INTERVAL_MS = 1_000;

export class ReadReceiptSender {
  readonly #context: SessionContext;
  /** The last receipt that was sent, as JSON. */
  #sent = JSON.stringify(readReceiptOf(0));
  #sentAt = -Infinity;
  #timer: Timer | null = null;

  constructor(context: SessionContext) {
    this.#context = context;
  }

  get readMark(): OwnReadMark {
    const { selfPerson, groupSettings, settingsStore } = this.#context;
    const readTo = groupSettings?.readTo ?? 0;
    if (!settingsStore.settings().readReceipts) return { readTo, receipt: readReceiptOf(0) };
    const others = Object.entries(groupSettings?.readPending ?? {}).filter(
      ([author]) => author !== selfPerson,
    );
    const pending = others.length > 0 ? pendingReadsOf(Object.fromEntries(others)) : undefined;
    const { [ALL_THREADS]: _, ...marks } = marksWithMuted(this.#context);
    const lagging = laggingTopicsOf(this.#context);
    const topics = topicReadsOf(marks, readTo, lagging);
    // The seq speaks for every topic whose mark has no room.
    const leftOut = lagging.flatMap((topic) =>
      topics?.[topic] === undefined ? (marks[topic] ?? []) : [],
    );
    return { readTo, receipt: readReceiptOf(Math.min(readTo, ...leftOut), pending, topics) };
  }

  sendSoon(): void {
    const wait = Math.max(0, this.#sentAt + RECEIPT_INTERVAL_MS - performance.now());
    this.#timer ??= runtime.unref(setTimeout(() => this.sendIfChanged(), wait));
  }

  sendIfChanged(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    const { receipt } = this.readMark;
    if (JSON.stringify(receipt) === this.#sent) return;
    this.#sent = JSON.stringify(receipt);
    this.#sentAt = performance.now();
    this.#context.openGroup?.peerHandle.sendReadReceipt(receipt);
  }
}
