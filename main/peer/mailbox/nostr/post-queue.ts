/** Queues posts by priority until the relays' rate limits allow them, and sends each event to two relays with different addresses. */
import { crypto } from '#platform/crypto';
import { COPIES } from '../../../../shared/mailbox/state.ts';
import { Alarm } from '../../../util/clock.ts';
import type { PostPriority, PostRequest, PostResult } from '../../network/nostr-relays.ts';
import { addressOf, distinctBy } from './address.ts';
import { coalesced } from './coalesced.ts';
import { EPHEMERAL_KIND, eventOf, type NostrEvent, STORED_KIND } from './event.ts';
import type { RelayConnection } from './relay-connection.ts';
import { relayRefusalOf } from './reply.ts';

const RANKS: Readonly<Record<PostPriority, number>> = { answer: 0, text: 1, offer: 2, receipt: 3 };

/**
 * WebRTC offers leave this many rate-limit tokens for chat messages: a browser peer repeats its offers in each of its groups, even when no
 * computer is online to answer.
 */
const OFFER_RESERVE = 2;

interface WaitingPost {
  readonly request: PostRequest;
  readonly relays: readonly RelayConnection[];
  readonly settle: (result: Promise<PostResult | null> | null) => void;
}

export class PostQueue {
  readonly dispatchSoon = coalesced(
    (run) => queueMicrotask(run),
    () => this.#dispatch(),
  );
  /** In order of arrival. */
  readonly #waiting = new Set<WaitingPost>();
  /**
   * For round-robin: the serial number of the last token taken from each relay. An unused relay has a random negative number, so it goes
   * first.
   */
  readonly #lastSerials = new Map<RelayConnection, number>();
  /** Each relay's latest write. The next one waits for it, so that a burst stops at the first refusal. */
  readonly #writes = new Map<RelayConnection, Promise<boolean>>();
  readonly #alarm = new Alarm(() => this.#dispatch());
  #serial = 0;
  #isClosed = false;

  async post(request: PostRequest, relays: readonly RelayConnection[]): Promise<PostResult | null> {
    if (this.#isClosed || request.signal.aborted) return null;
    for (const relay of relays)
      if (!this.#lastSerials.has(relay))
        this.#lastSerials.set(relay, -crypto.randomInt(1, 2 ** 30));
    const releases = relays.map((relay) => relay.retain());
    const onAbort = (): void => this.dispatchSoon();
    request.signal.addEventListener('abort', onAbort);
    try {
      return await new Promise((settle) => {
        this.#waiting.add({ request, relays, settle });
        this.dispatchSoon();
      });
    } finally {
      request.signal.removeEventListener('abort', onAbort);
      for (const release of releases) release();
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#dispatch();
  }

  #dispatch(): void {
    this.#alarm.clear();
    for (const post of this.#waiting) {
      if (!this.#isClosed && !post.request.signal.aborted) continue;
      this.#waiting.delete(post);
      post.settle(null);
    }
    const ranked = [...this.#waiting].map((post) => ({ post, priority: post.request.priority() }));
    ranked.sort((a, b) => RANKS[a.priority] - RANKS[b.priority]);
    // A post that must wait reserves a token on each of its relays, so that later ones can't starve it.
    const reserved = new Map<RelayConnection, number>();
    for (const { post, priority } of ranked) {
      const kind = priority === 'offer' || priority === 'answer' ? EPHEMERAL_KIND : STORED_KIND;
      const usable = post.relays.filter((relay) => relay.isUsable && accepts(relay, kind));
      const spare = priority === 'offer' ? OFFER_RESERVE : 0;
      const ready = this.#readyRelays(usable, (relay) => spare + (reserved.get(relay) ?? 0));
      const targets = distinctBy(addressOf, ready).slice(0, COPIES);
      const copiesNeeded = Math.min(COPIES, distinctBy(addressOf, usable).length);
      if (targets.length > 0 && targets.length >= copiesNeeded) {
        this.#waiting.delete(post);
        for (const relay of targets) this.#takeToken(relay);
        post.settle(this.#send(post, targets, kind));
        continue;
      }
      for (const relay of usable) reserved.set(relay, (reserved.get(relay) ?? 0) + 1);
      for (const relay of post.relays) {
        const { ephemeralBackoff, nextTokenAt } = relay.limiter;
        this.#alarm.set(accepts(relay, kind) ? nextTokenAt : ephemeralBackoff.resumeAt);
      }
    }
  }

  /** The open relays with a spare token, least recently used first. */
  #readyRelays(
    relays: readonly RelayConnection[],
    reservedAt: (relay: RelayConnection) => number = () => 0,
  ): RelayConnection[] {
    return relays
      .filter((relay) => relay.session !== null && relay.limiter.tokens > reservedAt(relay))
      .toSorted((a, b) => (this.#lastSerials.get(a) ?? 0) - (this.#lastSerials.get(b) ?? 0));
  }

  #takeToken(relay: RelayConnection): void {
    relay.limiter.take();
    this.#lastSerials.set(relay, ++this.#serial);
  }

  async #send(
    { relays, request }: WaitingPost,
    targets: readonly RelayConnection[],
    kind: number,
  ): Promise<PostResult | null> {
    let built: { readonly event: NostrEvent; readonly signer: Uint8Array } | null = null;
    try {
      const outgoing = request.signal.aborted ? null : await request.build();
      if (outgoing !== null) built = { event: eventOf(outgoing, kind), signer: outgoing.signer };
    } finally {
      if (built === null) {
        for (const relay of targets) relay.limiter.refund();
        this.dispatchSoon();
      }
    }
    if (built === null) return null;
    const { event, signer } = built;
    const tried = new Set(targets);
    /** The addresses that hold a copy, or are being given one. */
    const usedAddresses = new Set(targets.map(({ url }) => addressOf(url)));
    const writeCopy = async (relay: RelayConnection): Promise<string[]> => {
      const previous = this.#writes.get(relay) ?? Promise.resolve(true);
      const written = previous.then(() => write(relay, event, signer));
      this.#writes.set(relay, written);
      const isPlaced =
        (await written) && (kind === EPHEMERAL_KIND || (await readBack(relay, event)));
      if (isPlaced) return [relay.url];
      usedAddresses.delete(addressOf(relay.url));
      const [substitute] = this.#readyRelays(
        relays.filter(
          (other) =>
            other.isUsable &&
            !tried.has(other) &&
            !usedAddresses.has(addressOf(other.url)) &&
            accepts(other, kind),
        ),
      );
      if (substitute === undefined) return [];
      tried.add(substitute);
      usedAddresses.add(addressOf(substitute.url));
      this.#takeToken(substitute);
      return writeCopy(substitute);
    };
    const holders = new Set((await Promise.all(targets.map(writeCopy))).flat());
    return {
      id: event.id,
      storedAt: relays.map(({ url }) => url).filter((url) => holders.has(url)),
    };
  }
}

function accepts({ limiter }: RelayConnection, kind: number): boolean {
  return kind === STORED_KIND || !limiter.ephemeralBackoff.isOn;
}

/** Whether the relay has acknowledged the event. */
async function write(
  relay: RelayConnection,
  event: NostrEvent,
  signer: Uint8Array,
): Promise<boolean> {
  const { limiter, session } = relay;
  const answer =
    session === null || limiter.isBackingOff || !accepts(relay, event.kind)
      ? null
      : await session.publish(event, signer);
  if (answer === null) return false;
  const isEphemeral = event.kind === EPHEMERAL_KIND;
  if (answer.isAccepted || answer.reason.startsWith('duplicate:')) {
    if (isEphemeral) limiter.ephemeralBackoff.report(false);
    if (isEphemeral && limiter.fault?.state === 'refusing') relay.reportWrite(null);
    return true;
  }
  // `mute` only says that no subscription matched.
  if (isEphemeral && answer.reason.startsWith('mute:')) return false;
  const detail = relayRefusalOf(answer.reason);
  // A rate limit counts events of all kinds.
  if (isEphemeral && detail !== 'rate-limit') limiter.ephemeralBackoff.report(true);
  else relay.reportWrite({ state: 'refusing', detail });
  return false;
}

/** Whether the relay serves an event that it has acknowledged. */
async function readBack(relay: RelayConnection, { content, id }: NostrEvent): Promise<boolean> {
  const { session } = relay;
  if (session === null) return false;
  const isStored = await session.readBack(id, content.length);
  if (isStored === null) return false;
  if (isStored) relay.lastStored = id;
  relay.reportWrite(isStored ? null : { state: 'dropping' });
  return isStored;
}
