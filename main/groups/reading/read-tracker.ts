/** Tracks the user's reading in one group, on any device, and reports it to the members, the user's other devices and the notifier. */
import { announcementScopeOf } from '../../../shared/announcements.ts';
import type { Seq } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { wallNow } from '../../util/clock.ts';
import type { StoredReadState } from '../conversation/unread-counter.ts';
import type { Notifier } from '../notifier.ts';
import type { SessionContext } from '../session-context.ts';
import { ReadMarkSync } from './read-mark-sync.ts';
import { marksWithMuted, mutedTopicsOf, ReadState } from './read-state.ts';
import { ReadReceiptSender } from './read-receipt-sender.ts';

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
        const aside = context.conversation?.unread.aside.length ?? 0;
        if (unread === 0) notifier.onRead(context.ref, 'elsewhere');
        context.emit({ kind: 'read-elsewhere', payload: unread - aside });
      },
    });
  }

  /** The stored read marks, from which a new `Conversation` counts unread messages. */
  storedState(): StoredReadState {
    const context = this.#context;
    const { activeAt, readPending, readTo = null } = context.groupSettings ?? {};
    return {
      activeAt,
      readPending,
      readTo,
      readAsGuestUntil: context.readAsGuestUntil,
      readBeforeCut: () => context.groupSettings?.readBeforeCut,
      readAside: () => context.groupSettings?.readAside ?? [],
      blocked: () => context.groupSettings?.blocked ?? [],
      joinedAt: () => context.groupSettings?.joinedAt ?? wallNow(),
      sentElsewhere: () => context.groupSettings?.lastSentElsewhere,
      isSentElsewhere: (message) => this.sync.isSentElsewhere(message),
      topics: () => {
        const muted = mutedTopicsOf(context);
        const readIn = marksWithMuted(context);
        const topics = context.lastStatus?.topics?.map(({ id }) => id) ?? [];
        return { topics, readIn, muted, announcements: announcementScopeOf(context.lastStatus) };
      },
    };
  }

  /** Treats the messages before the user's newest message from another device as read. */
  onFinal(entries: readonly Entry[]): void {
    const sentElsewhere = this.sync.trackFinal(entries);
    if (sentElsewhere !== undefined) this.state.trackSentElsewhere(sentElsewhere);
  }

  /** The conversation has counted its unread messages. */
  onCounted(threadsReadTo: Seq): void {
    this.state.trackThreadsRead(threadsReadTo);
    this.sync.onCounted(() => this.#context.conversation?.unread.total.count ?? 0);
    this.#context.onCardChanged();
  }
}
