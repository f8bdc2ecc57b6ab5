/** Tells the user that a message of theirs has expired before any other device confirmed it. */
import type { MessageId, PeerError, Seq } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { isExpiredForm } from '../../../shared/record/expiry.ts';
import { expiryOf, isAmendment, isErased } from '../../../shared/record/record.ts';
import type { MailDelivery } from '../../../shared/status/mailbox.ts';
import { soleVoterOf } from '../../../shared/succession.ts';
import { wallNow } from '../../util/clock.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { GroupParts } from './parts.ts';

/** A device that has an author's message has the earlier ones too, so the newest ones suffice. */
const WATCHED_MAX = 64;

const UNDELIVERED: PeerError = {
  code: 'UNDELIVERED',
  message: 'A message of yours has disappeared before any other device confirmed that it had it.',
  fatal: false,
};

interface Watched {
  readonly id: MessageId;
  /** Null unless it has become final before its expiry. */
  readonly seq: Seq | null;
  readonly expiresAt: number;
}

export interface UndeliveredNoticeDeps extends GroupParts {
  readonly isOnlyHere: (record: Watched) => boolean;
  /** Null until a relay is read, on which receipts may wait. */
  readonly mailDeliveries: () => readonly MailDelivery[] | null;
}

export class UndeliveredNotice implements MessageListener {
  readonly wantsPlainTexts = true;
  readonly #deps: UndeliveredNoticeDeps;
  /** The user's messages that will expire, oldest first. */
  readonly #watched = new Map<MessageId, Watched>();
  /** No watched message expires earlier. */
  #next = Infinity;
  #hasReadMail = false;
  /** The user was told, and has written nothing since. */
  #hasWarned = false;

  constructor(deps: UndeliveredNoticeDeps) {
    this.#deps = deps;
  }

  apply(message: Message, { entry, isReplay }: MessageArrival): void {
    if (message.author !== this.#deps.group.self) return;
    if (isReplay || !isErased(message.body)) this.#watch(message, entry?.seq ?? null);
  }

  /** Of the expired messages, only those count that this start has erased. */
  #watch({ body, id }: Message, seq: Seq | null): void {
    const expiresAt = expiryOf(body);
    const { expiredFrom = Infinity } = this.#deps.store.stored;
    if (expiresAt === null || isAmendment(body)) return;
    if (isErased(body) && !(isExpiredForm(body) && expiresAt >= expiredFrom)) return;
    if (!this.#watched.has(id)) this.#hasWarned = false;
    const [oldest = id] = this.#watched.set(id, { id, seq, expiresAt }).keys();
    if (this.#watched.size > WATCHED_MAX) this.#watched.delete(oldest);
    this.#next = Math.min(this.#next, expiresAt);
  }

  afterTurn(): void {
    if (!this.#hasReadMail) {
      const deliveries = this.#deps.mailDeliveries();
      if (deliveries === null) return;
      this.#hasReadMail = true;
      this.#deps.guard(() => this.#watchUndelivered(deliveries));
    }
    if (this.#next !== Infinity && wallNow() >= this.#next) this.#check();
  }

  /** No start replays the final messages, but the mailbox remembers those that nobody has confirmed. */
  async #watchUndelivered(deliveries: readonly MailDelivery[]): Promise<void> {
    const { directories, group, history, runner } = this.#deps;
    if (directories.lifetime.choice(group.roster)?.seconds === undefined) return;
    const undelivered = deliveries.filter(({ deliveredTo }) => deliveredTo.length === 0);
    for (const { message } of undelivered.slice(-WATCHED_MAX)) {
      const found = await history.find(message);
      if (found !== null && 'seq' in found) this.#watch(found, found.seq as Seq);
    }
    runner.schedule();
  }

  #check(): void {
    const { group, isOnlyHere, lifecycle, status } = this.#deps;
    const now = wallNow();
    const due = [...this.#watched.values()].filter(({ expiresAt }) => expiresAt <= now);
    for (const { id } of due) this.#watched.delete(id);
    this.#next = Math.min(...[...this.#watched.values()].map(({ expiresAt }) => expiresAt));
    const last = due.at(-1);
    if (last === undefined || this.#hasWarned) return;
    // Unless this device is a quorum by itself, a final message is on another device too.
    if (last.seq !== null && soleVoterOf(status.current()) !== group.self) return;
    this.#hasWarned = isOnlyHere(last);
    if (this.#hasWarned) lifecycle.emit({ kind: 'error', error: UNDELIVERED });
  }
}
