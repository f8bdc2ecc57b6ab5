/**
 * Storage receipts on connections: once a message is on this peer's disk, its author's connected devices are told so. The tick
 * “Delivered” rests on them. A heartbeat does not suffice: it covers no pending message, and its commit index may be ahead of the fsync.
 */
import type { Letter } from '../../../shared/mailbox/letter.ts';
import {
  CONFIRMED_PENDING_MAX,
  type MessageId,
  type PeerId,
  type PeerKey,
  type Seq,
} from '../../../shared/model.ts';
import type { ConnectedPeer, Ready } from '../../../shared/protocol/ready.ts';
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import { KeyedTokenBuckets } from '../../../shared/util/token-bucket.ts';
import { monotonicNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import { SUBPROTOCOL } from '../network/connection/subprotocol.ts';
import type { Debts } from './debts.ts';
import type { Handoffs } from './handoffs.ts';
import { decodeStorageReceipt, encodeStorageReceipt } from './storage-receipt-frame.ts';

/** The pause after a round of receipts. It grows with the connections, so a whole group's followers send at most 50 receipts a second. */
const PAUSE_MS_MIN = 100;
const PAUSE_MS_PER_CONNECTION = 20;
/** Rate limit on one member's receipts, each of which may cost a disk read. An honest peer stays below it. */
const RATE_LIMIT = { rate: 20, capacity: 1_000 };

type StorageReceiptsDeps = Pick<
  GroupParts,
  'group' | 'guard' | 'history' | 'lifecycle' | 'metadata' | 'network' | 'runner'
> & {
  readonly debts: Pick<Debts, 'onStored'>;
  readonly handoffs: Pick<Handoffs, 'onStored' | 'storedTo'>;
};

interface Recipient {
  readonly id: PeerId;
  readonly key: PeerKey;
  /** The pending messages that this connection's receipts have named. */
  named: ReadonlySet<MessageId>;
}

/** A device's statement that it has stored the log that has this hash at this seq. */
interface StoredLog {
  readonly seq: Seq;
  readonly hash: Uint8Array;
}

export class StorageReceipts {
  readonly #deps: StorageReceiptsDeps;
  /** The connected peers. */
  readonly #recipients = new Map<PeerId, Recipient>();
  /** In the order in which they became due. */
  readonly #due = new Set<Recipient>();
  /** The statements that reach beyond this peer's commit index. */
  readonly #ahead = new Map<PeerKey, StoredLog>();
  readonly #buckets = new KeyedTokenBuckets<PeerKey>(RATE_LIMIT);
  /** A round waits for the disk, or its pause is running. */
  #isInRound = false;

  constructor(deps: StorageReceiptsDeps) {
    this.#deps = deps;
  }

  /** The peer's messages may have come another way, or an earlier connection may have lost their receipt. */
  onConnected({ id, key }: ConnectedPeer): void {
    this.onDisconnected(id);
    const recipient = { id, key, named: new Set<MessageId>() };
    this.#recipients.set(id, recipient);
    this.#due.add(recipient);
  }

  onDisconnected(id: PeerId): void {
    const recipient = this.#recipients.get(id);
    if (recipient !== undefined) this.#due.delete(recipient);
    this.#recipients.delete(id);
  }

  afterTurn({ committed, events }: Ready): void {
    if (committed.length + events.length > 0) {
      const authors = new Set<PeerKey>();
      for (const { author, kind } of committed) if (kind === 'message') authors.add(author);
      for (const event of events)
        if (event.kind === 'provisional' || event.kind === 'mailed')
          authors.add(event.message.author);
      this.#makeDue(authors);
    }
    if (committed.length > 0) for (const [key, stored] of this.#ahead) this.#compare(key, stored);
    this.#startRound();
  }

  #makeDue(authors: ReadonlySet<PeerKey>): void {
    const { personOf } = this.#deps.group;
    const persons = new Set([...authors].map((author) => personOf(author)));
    for (const recipient of this.#recipients.values())
      if (persons.has(personOf(recipient.key))) this.#due.add(recipient);
  }

  #startRound(): void {
    if (this.#due.size === 0 || this.#isInRound) return;
    this.#isInRound = true;
    this.#deps.guard(() => this.#sendRound());
  }

  /** One receipt is enough for a tick. So the leader, which gets each message first, serves all authors at once, and a follower one. */
  async #sendRound(): Promise<void> {
    const { lifecycle, metadata, network, runner } = this.#deps;
    const isLeader = runner.replica?.leader === metadata.current.selfId;
    const round = [...this.#due].slice(0, isLeader ? Infinity : 1);
    for (const recipient of round) this.#due.delete(recipient);
    const receipts = this.#receiptsFor(round);
    await runner.whenDurable();
    for (const [recipient, content] of receipts)
      if (this.#recipients.get(recipient.id) === recipient)
        network.connections?.sendFrame(recipient.id, SUBPROTOCOL.storageReceipts, content);
    const pauseMs = Math.max(PAUSE_MS_MIN, PAUSE_MS_PER_CONNECTION * this.#recipients.size);
    lifecycle.timeouts.after(pauseMs, () => {
      this.#isInRound = false;
      this.#startRound();
    });
  }

  #receiptsFor(round: readonly Recipient[]): readonly (readonly [Recipient, Uint8Array])[] {
    const { group, history, runner } = this.#deps;
    const seq = runner.commitIndex;
    const hash = history.recentHashAt(seq);
    if (hash === undefined) return [];
    // With a quorum the pending messages are about to become final, and the seq then covers them all.
    const pending: readonly Message[] =
      runner.replica?.status().established === true ? [] : (history.snapshot()?.uncommitted ?? []);
    return round.map((recipient) => {
      const person = group.personOf(recipient.key);
      const theirs = pending.filter(({ author }) => group.personOf(author) === person);
      const all = theirs.slice(-CONFIRMED_PENDING_MAX).map(({ id }) => id);
      const ids = all.filter((id) => !recipient.named.has(id));
      recipient.named = new Set(all);
      return [recipient, encodeStorageReceipt({ seq, hash, ids })];
    });
  }

  /** False for a malformed frame, which closes the connection. */
  readonly handleFrame = (_: PeerId, content: Uint8Array, from: PeerKey): boolean => {
    const receipt = decodeStorageReceipt(content);
    if (receipt === null) return false;
    if (!this.#buckets.tryTake(from, 1, monotonicNow())) return true;
    const { hash, ids, seq } = receipt;
    if (ids.length > 0) this.#report(from, 0, ids);
    this.#compare(from, { seq, hash });
    return true;
  };

  /** Call with a member's newest letter, once its numbers are checked. Its entries may not be applied yet. */
  onLetter({ receipt, segment, sender }: Letter): void {
    this.#confirm(sender.key, receipt.commit);
    const last = segment?.entries.at(-1);
    if (last !== undefined && last.seq <= receipt.commit)
      this.#compare(sender.key, { seq: last.seq, hash: last.hash });
  }

  /** In another history the seq would mean other messages. */
  #compare(key: PeerKey, stored: StoredLog): void {
    const { guard, history, runner } = this.#deps;
    const { hash, seq } = stored;
    if (seq <= this.#deps.handoffs.storedTo(key)) return void this.#ahead.delete(key);
    const isFinal = seq <= runner.commitIndex;
    if (isFinal) this.#ahead.delete(key);
    else this.#ahead.set(key, stored);
    const confirmIfSame = (own: Uint8Array | undefined): void => {
      if (own !== undefined && bytesEqual(own, hash)) this.#confirm(key, seq);
    };
    const own = runner.replica?.inspect().hashAt(seq);
    if (own === undefined && isFinal)
      guard(async () => confirmIfSame(await history.finalHashAt(seq)));
    else confirmIfSame(own);
  }

  /** A seq that is not final here may yet go to another message. */
  #confirm(from: PeerKey, storedTo: Seq): void {
    const seq = Math.min(storedTo, this.#deps.runner.commitIndex);
    if (seq > this.#deps.handoffs.storedTo(from)) this.#report(from, seq, []);
  }

  #report(from: PeerKey, seq: Seq, ids: readonly MessageId[]): void {
    this.#deps.handoffs.onStored(from, seq, ids);
    this.#deps.debts.onStored(from);
    this.#deps.lifecycle.emit({ kind: 'stored-by', from, seq, ids });
  }
}
