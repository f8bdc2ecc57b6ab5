/** What the user has read in one group, here or on another device, and who hears of it: other members, own devices and the notifier. */
import type { GroupEvent, GroupRef } from '../../../../shared/ipc/contract.ts';
import type { PendingMessage } from '../../../../shared/model.ts';
import type { Entry } from '../../../../shared/protocol/types.ts';
import type { Notifier } from '../notifier.ts';
import type { PeerHandle } from '../peer-handle.ts';
import type { PresenceTracker } from '../presence.ts';
import type { ReportedStatus } from '../reported-status.ts';
import { ReadMarkSync } from './read-mark-sync.ts';
import { ReadState, type ReadStateDeps } from './read-state.ts';

export interface ReadingDeps extends Omit<ReadStateDeps, 'onRead'> {
  readonly notifier: Pick<Notifier, 'onRead'>;
  readonly peer: () => PeerHandle | null;
  readonly presences: Pick<PresenceTracker, 'onRead'>;
  readonly reported: ReportedStatus;
  readonly emit: (event: GroupEvent) => void;
  readonly onCardChanged: () => void;
}

export class Reading {
  readonly state: ReadState;
  readonly sync: ReadMarkSync;
  readonly #deps: ReadingDeps;

  constructor(ref: GroupRef, deps: ReadingDeps) {
    const { emit, notifier, onCardChanged, peer, presences, reported, store } = deps;
    this.#deps = deps;
    this.state = new ReadState(ref, {
      ...deps,
      onRead: () => {
        presences.onRead();
        this.sync.onReadHere();
        notifier.onRead(ref);
        onCardChanged();
      },
    });
    this.sync = new ReadMarkSync({
      lastStatus: () => reported.last,
      pollStatus: () => peer()?.status(),
      readTo: () => store.group(ref)?.readTo ?? 0,
      send: (seq, to) => peer()?.sendPresence({ kind: 'has-read', seq }, to),
      raise: (marks) => this.state.raise(marks),
      onReadElsewhere: (unread) => {
        if (unread === 0) notifier.onRead(ref, 'elsewhere');
        emit({ kind: 'read-elsewhere', payload: unread });
      },
    });
  }

  markAllRead(): void {
    const seq = this.#deps.conversation()?.allTopics.seq;
    if (seq !== undefined) this.state.markRead({ seq });
  }

  /** A text that the user has written on another device shows that the messages before it were read. */
  trackFinal(entries: readonly Entry[]): void {
    const sentElsewhere = this.sync.lastSentElsewhereIn(entries);
    if (sentElsewhere === undefined) return;
    this.state.trackSentElsewhere(sentElsewhere);
    this.sync.onSentElsewhere();
  }

  trackPending(message: PendingMessage): void {
    if (this.sync.isSentElsewhere(message)) this.sync.onSentElsewhere();
  }

  /** The conversation has counted its unread messages. */
  onCounted(): void {
    this.sync.onCounted(() => this.#deps.conversation()?.unread.total.count ?? 0);
    this.#deps.onCardChanged();
  }
}
