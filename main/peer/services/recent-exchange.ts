/**
 * Recent messages first: a peer that is far behind asks a member for the newest messages, and keeps them as detached ones while
 * its history loads. The request goes out before the catch-up's first FETCH, so the answer does not queue behind the history.
 * A peer that has just joined asks as soon as it is connected, one round trip before it learns how long the history is.
 */
import type { PeerId, PeerKey, Seq } from '../../../shared/model.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { framedBytes } from '../../../shared/protocol/wire/entry-codec.ts';
import { KeyedTokenBuckets } from '../../../shared/util/token-bucket.ts';
import { monotonicNow, sleep } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import { SUBPROTOCOL } from '../network/connection/subprotocol.ts';
import { FRAME_BYTES_MAX } from '../network/limits.ts';
import { decodeRecentFrame, encodeRecentFrame, type RecentFrame } from './recent-frames.ts';
import { ANSWER_BYTES_MAX, type RecentMessagesSource } from './recent-source.ts';

/** A peer that lacks more entries than this requests the recent messages. */
export const LAG_THRESHOLD = 2_000;
/** Delay before the request is repeated, if there are newer messages or no answer has come; milliseconds. */
const ASK_AGAIN_MS = 2_500;
/** How long catch-up is delayed after the first request, so that a phone can fetch, verify and render the answer; milliseconds. */
const HEAD_START_MS = 2_500;
/** Rate limit on the answers to one member. Further requests are ignored. */
const ANSWER_RATE_LIMIT = { rate: 0.5, capacity: 2 };
/** Backpressure: a member's requests are ignored while more than this is queued for it. */
const QUEUED_BYTES_MAX = 2 * ANSWER_BYTES_MAX;
const REPLY_BYTES_MAX = FRAME_BYTES_MAX / 2;

export interface RecentMessagesExchangeDeps extends Pick<
  GroupParts,
  'detachedMessages' | 'group' | 'guard' | 'network' | 'runner'
> {
  readonly recentSource: Pick<RecentMessagesSource, 'select'>;
}

interface Partner {
  readonly key: PeerKey;
  /** The bytes of replies that this partner may still send. Unsolicited replies are dropped before any signature check. */
  expectedBytes: number;
}

export class RecentMessagesExchange {
  readonly #deps: RecentMessagesExchangeDeps;
  /** The connected peers. */
  readonly #partners = new Map<PeerId, Partner>();
  /** The rate limit on answers to each member. Indexed by key, so that reconnecting does not refill a bucket. */
  readonly #answerBuckets = new KeyedTokenBuckets<PeerKey>(ANSWER_RATE_LIMIT);
  /** The local commit index plus {@link LAG_THRESHOLD}, as last computed. A remote commit index up to this triggers no request. */
  #lagLimit: Seq = LAG_THRESHOLD;
  #answeredUpToSeq: Seq = 0;
  #askedAt = -Infinity;
  #firstAskedAt: number | null = null;
  /** The next peer that connects is the member that has let this peer in. */
  #hasJustJoined = false;
  /** That member, until the first frame from it has shown whether it answers. */
  #askedAtJoin: PeerId | null = null;

  constructor(deps: RecentMessagesExchangeDeps) {
    this.#deps = deps;
  }

  onGroupLearned(): void {
    this.#hasJustJoined = true;
  }

  onConnected({ id, key }: ConnectedPeer): void {
    const partner = { key, expectedBytes: 0 };
    this.#partners.set(id, partner);
    if (!this.#hasJustJoined) return;
    this.#hasJustJoined = false;
    this.#askedAtJoin = id;
    this.#ask(id, partner, 0);
  }

  onDisconnected(id: PeerId): void {
    this.#partners.delete(id);
    if (this.#askedAtJoin === id) this.#askedAtJoin = null;
  }

  /** Call with the commit index in each frame from a peer, before the replica sees that frame. */
  trackCommit(from: PeerId, remoteCommit: Seq): void {
    const wasAsked = this.#askedAtJoin === from;
    if (wasAsked) this.#askedAtJoin = null;
    if (remoteCommit <= this.#lagLimit || remoteCommit <= this.#answeredUpToSeq) return;
    const commit = this.#deps.runner.commitIndex;
    const partner = this.#partners.get(from);
    const now = monotonicNow();
    this.#lagLimit = commit + LAG_THRESHOLD;
    if (
      remoteCommit <= this.#lagLimit ||
      partner === undefined ||
      now - this.#askedAt < ASK_AGAIN_MS
    )
      return;
    this.#askedAt = now;
    this.#firstAskedAt ??= now;
    if (!wasAsked) this.#ask(from, partner, Math.max(commit, this.#answeredUpToSeq));
  }

  #ask(to: PeerId, partner: Partner, after: Seq): void {
    partner.expectedBytes = ANSWER_BYTES_MAX;
    this.#send(to, { kind: 'request', after });
  }

  /** Resolves {@link HEAD_START_MS} after the first request. Null if that time has passed, or if no request was sent. */
  headStart(): Promise<void> | null {
    const leftMs = (this.#firstAskedAt ?? -Infinity) + HEAD_START_MS - monotonicNow();
    return leftMs <= 0 ? null : sleep(leftMs);
  }

  /** False for a malformed frame, which closes the connection. */
  readonly handleFrame = (from: PeerId, content: Uint8Array): boolean => {
    const frame = decodeRecentFrame(content);
    const partner = this.#partners.get(from);
    if (frame === null || partner === undefined) return frame !== null;
    if (frame.kind === 'request') {
      this.#deps.guard(() => this.#answer(from, partner.key, frame.after));
      return true;
    }
    for (const { body } of frame.messages) partner.expectedBytes -= framedBytes(body);
    if (partner.expectedBytes < 0) return true;
    const { detachedMessages, group } = this.#deps;
    if (!frame.messages.every((message) => group.isIntact(message))) return false;
    this.#answeredUpToSeq = frame.commit;
    // The answer to the request at a join may precede the member's first commit index.
    this.#firstAskedAt ??= monotonicNow();
    // Drop badly signed records without disconnecting, because an honest sender's log may contain them.
    this.#deps.guard(() =>
      detachedMessages.addUnlessLogged(frame.messages.filter(group.hasValidSignature)),
    );
    return true;
  };

  async #answer(to: PeerId, key: PeerKey, after: Seq): Promise<void> {
    const { group, network, recentSource } = this.#deps;
    if (!group.roster.isAuthorised(key)) return;
    const commit = this.#deps.runner.commitIndex;
    // A joining peer gets a short history just as fast by its catch-up.
    if (after === 0 && commit <= LAG_THRESHOLD) return;
    const isCongested = (network.connections?.queuedBytes(to) ?? 0) > QUEUED_BYTES_MAX;
    if (isCongested || !this.#answerBuckets.tryTake(key, 1, monotonicNow())) return;
    const selected = await recentSource.select(after, commit);
    if (this.#partners.get(to)?.key !== key) return;
    for (const messages of batchesOf(selected)) this.#send(to, { kind: 'reply', commit, messages });
  }

  #send(to: PeerId, frame: RecentFrame): void {
    this.#deps.network.connections?.sendFrame(to, SUBPROTOCOL.recent, encodeRecentFrame(frame));
  }
}

function* batchesOf(messages: readonly Message[]): Generator<readonly Message[]> {
  let from = 0;
  let bytes = 0;
  for (const [at, { body }] of messages.entries()) {
    bytes += framedBytes(body);
    if (bytes < REPLY_BYTES_MAX && at < messages.length - 1) continue;
    yield messages.slice(from, at + 1);
    [from, bytes] = [at + 1, 0];
  }
}
