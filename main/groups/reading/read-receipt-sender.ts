/**
 * The user's read receipt in one group: what it says, and when the connected members get a new one. The peer also sends it on each new
 * connection and in each letter (main/peer/services/read-receipts.ts).
 */
import { runtime, type Timer } from '#platform/runtime';
import { readReceiptOf } from '../../../shared/protocol/ephemeral.ts';
import { pendingReadsOf } from '../../../shared/protocol/pending-reads.ts';
import { RECEIPT_MARKS_MAX } from '../../../shared/protocol/topic-reads.ts';
import { marksAbove, newestMarks } from '../../../shared/read-marks.ts';
import type { OwnReadMark } from '../../peer/peer-options.ts';
import type { SessionContext } from '../session-context.ts';
import { readMarksOf } from './read-state.ts';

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
    const marks = newestMarks(readMarksOf(this.#context), RECEIPT_MARKS_MAX);
    const hasMarks = marksAbove(marks, { readTo: 0 }).length > 0;
    return { readTo, receipt: readReceiptOf(readTo, pending, hasMarks ? marks.readIn : undefined) };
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
