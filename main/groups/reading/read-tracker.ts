/** Tracks the user's reading in one group, on any device, and reports it to the members, the user's other devices and the notifier. */
import type { Entry } from '../../../shared/protocol/types.ts';
import { wallNow } from '../../util/clock.ts';
import type { SettledMarks } from '../../view/view-messages.ts';
import type { StoredReadState } from '../conversation/unread-counter.ts';
import type { Notifier } from '../notifier.ts';
import type { SessionContext } from '../session-context.ts';
import { ReadMarkSync } from './read-mark-sync.ts';
import { ReadState } from './read-state.ts';
import { ReadReceiptSender } from './read-receipt-sender.ts';
import { parseOwnWords } from '../../../shared/view/own-words.ts';

export class ReadTracker {
  readonly state: ReadState;
  readonly receipts: ReadReceiptSender;
  readonly sync: ReadMarkSync;
  readonly #context: SessionContext;

  constructor(context: SessionContext, notifier: Pick<Notifier, 'onRead'>) {
    this.#context = context;
    this.receipts = new ReadReceiptSender(context);
    this.state = new ReadState(context, () => {
      this.receipts.sendSoon();
      this.sync.onReadHere();
      notifier.onRead(context.ref);
      context.onCardChanged();
    });
    this.sync = new ReadMarkSync(context, {
      raise: (marks) => this.state.raise(marks),
      onReadElsewhere: (unread) => {
        if (unread === 0) notifier.onRead(context.ref, 'elsewhere');
        context.emit({
          kind: 'read-elsewhere',
          payload: context.conversation?.unread.countInView ?? 0,
        });
      },
    });
  }

  /** The stored read marks, from which a new `Conversation` counts unread messages. */
  storedState(): StoredReadState {
    const context = this.#context;
    const { activeAt, readPending } = context.groupSettings ?? {};
    return {
      activeAt,
      readPending,
      marks: () => this.state.marks,
      readAsGuestUntil: context.readAsGuestUntil,
      readBeforeCut: () => context.groupSettings?.readBeforeCut,
      readIds: () => this.state.readIds,
      blocked: () => context.groupSettings?.blocked ?? [],
      words: () => parseOwnWords(context.settingsStore.settings().ownWords),
      joinedAt: () => context.groupSettings?.joinedAt ?? wallNow(),
      sentElsewhere: () => context.groupSettings?.lastSentElsewhere,
      isSentElsewhere: (message) => this.sync.isSentElsewhere(message),
      topics: () => this.state.topics,
    };
  }

  /** Treats the messages before the user's newest message from another device as read. */
  onFinal(entries: readonly Entry[]): void {
    const sentElsewhere = this.sync.trackFinal(entries);
    if (sentElsewhere !== undefined) this.state.trackSentElsewhere(sentElsewhere);
  }

  /** The conversation has counted its unread messages. */
  onCounted(settled: SettledMarks | null): void {
    if (settled !== null) {
      const hasRisen = this.state.settle(settled);
      if (hasRisen && !this.sync.wasLastReadElsewhere) this.receipts.sendSoon();
      this.sync.onSettled();
    }
    this.sync.onCounted(() => this.#context.conversation?.unread.total.count ?? 0);
    this.#context.onCardChanged();
  }
}
