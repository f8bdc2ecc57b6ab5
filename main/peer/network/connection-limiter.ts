/**
 * Limits inbound connections that are not authenticated yet, per source address and in total, against connection
 * floods. Over the concurrency limit the oldest is closed, since an honest handshake takes a fraction of a second. Over
 * the rate limit (token buckets) a new one is refused before any key exchange. The more attempts a source has made
 * recently, the sooner it is refused, so first-time peers get through a flood from a thousand addresses. Established
 * connections are not affected.
 */
import { TokenBucket } from '../../../shared/util/token-bucket.ts';
import { isIPv6 } from '../../util/ip.ts';
import {
  TOKENS_RESERVED_FOR_KNOWN,
  KNOWN_AFTER_MS,
  KNOWN_ADDRESSES_MAX,
  ATTEMPT_DECAY_MS,
  TRACKED_SOURCES_MAX,
  UNAUTHENTICATED_BYTES_PER_TOKEN,
  UNAUTHENTICATED_TOKENS_MAX,
  HANDSHAKES_PER_SECOND,
  HANDSHAKES_A_SECOND_PER_SOURCE,
  CONCURRENT_HANDSHAKES_MAX,
  CONCURRENT_HANDSHAKES_PER_SOURCE,
  SOURCE_PENALTY_MAX,
} from './limits.ts';

/** The slot that an unauthenticated connection occupies in the limiter. */
export interface LimiterSlot {
  /**
   * Releases the slot when the connection has authenticated or closed; may be called for both. `bytes`: all that a
   * closed connection has sent, if the transport knows it.
   */
  readonly release: (bytes?: number) => void;
}

const HANDSHAKE_LIMITS = {
  atOncePerSource: CONCURRENT_HANDSHAKES_PER_SOURCE,
  atOnce: CONCURRENT_HANDSHAKES_MAX,
  aSecondPerSource: HANDSHAKES_A_SECOND_PER_SOURCE,
  aSecond: HANDSHAKES_PER_SECOND,
};

interface PendingConnection {
  readonly source: SourceState;
  readonly close: () => void;
}

/** The state of one source: an IPv4 address, an IPv6 /64, or a known peer's address. */
class SourceState {
  /** The number of open, unauthenticated connections from this source. */
  pendingCount = 0;
  readonly bucket: TokenBucket;
  #attempts = 0;
  #decayedAt: number;

  constructor(aSecond: number, now: number) {
    this.bucket = TokenBucket.perSecond(aSecond, now);
    this.#decayedAt = now;
  }

  /** Recent attempts, accepted or not, with exponential decay. */
  recentAttempts(now: number): number {
    this.#attempts *= Math.exp((this.#decayedAt - now) / ATTEMPT_DECAY_MS);
    this.#decayedAt = now;
    return this.#attempts;
  }

  countAttempts(count: number): void {
    this.#attempts += count;
  }
}

/** Each listener has its own limiter. */
export class ConnectionLimiter {
  readonly #now: () => number;
  readonly #limits: typeof HANDSHAKE_LIMITS;
  /** Oldest first. */
  readonly #unauthenticated = new Set<PendingConnection>();
  /** By source name, in LRU order. */
  readonly #sources = new Map<string, SourceState>();
  /** Addresses from which a peer has authenticated, in LRU order. */
  readonly #authenticatedAddresses = new Set<string>();
  readonly #bucket: TokenBucket;

  /** `now`: a monotonic clock, milliseconds. */
  constructor(now: () => number, limits = HANDSHAKE_LIMITS) {
    this.#limits = limits;
    this.#now = now;
    this.#bucket = TokenBucket.perSecond(limits.aSecond, now());
  }

  /** Admits a connection from `address`; null if a rate limit is exceeded. `close` is called to evict it. */
  enter(address: string, close: () => void): LimiterSlot | null {
    const now = this.#now();
    const isKnown = this.#authenticatedAddresses.has(address);
    const source = this.#sourceStateOf(isKnown ? address : sourceNameOf(address), now);
    const reservedTokens = isKnown
      ? 0
      : TOKENS_RESERVED_FOR_KNOWN + Math.min(SOURCE_PENALTY_MAX, source.recentAttempts(now));
    source.countAttempts(1);
    // The source's bucket first, so that one source cannot empty the shared one.
    if (!source.bucket.tryTake(1, now) || !this.#bucket.tryTake(1, now, reservedTokens))
      return null;
    if (source.pendingCount >= this.#limits.atOncePerSource) this.#evictOldestOf(source);
    else if (this.#unauthenticated.size >= this.#limits.atOnce)
      this.#evictOldestOf(this.#busiest());
    const pending = { source, close };
    this.#unauthenticated.add(pending);
    source.pendingCount++;
    let firstReleaseAt: number | null = null;
    return {
      release: (bytes = 0) => {
        this.#untrack(pending);
        firstReleaseAt ??= this.#now();
        // An authenticated connection releases its slot twice: after the handshake, and when it closes. One that fails to
        // authenticate is closed at once, so a long time between the two calls means that it has authenticated.
        if (this.#now() - firstReleaseAt >= KNOWN_AFTER_MS) this.#rememberAuthenticated(address);
        else this.#charge(source, bytes);
      },
    };
  }

  #untrack(pending: PendingConnection): void {
    if (this.#unauthenticated.delete(pending)) pending.source.pendingCount--;
  }

  /** Counts the bytes of an unauthenticated connection as further attempts of its source. */
  #charge(source: SourceState, bytes: number): void {
    const attempts = Math.min(
      UNAUTHENTICATED_TOKENS_MAX,
      Math.floor(bytes / UNAUTHENTICATED_BYTES_PER_TOKEN),
    );
    source.countAttempts(attempts);
    this.#bucket.drain(attempts);
  }

  #rememberAuthenticated(address: string): void {
    this.#authenticatedAddresses.delete(address);
    this.#authenticatedAddresses.add(address);
    const [first = ''] = this.#authenticatedAddresses;
    if (this.#authenticatedAddresses.size > KNOWN_ADDRESSES_MAX)
      this.#authenticatedAddresses.delete(first);
  }

  #evictOldestOf(source: SourceState): void {
    for (const pending of this.#unauthenticated) {
      if (pending.source !== source) continue;
      this.#untrack(pending);
      pending.close();
      return;
    }
  }

  /** The source with the most open connections; on a tie, the one with the oldest. */
  #busiest(): SourceState {
    const sources = [...this.#unauthenticated].map(({ source }) => source);
    return sources.reduce((a, b) => (b.pendingCount > a.pendingCount ? b : a));
  }

  #sourceStateOf(name: string, now: number): SourceState {
    const source = this.#sources.get(name) ?? new SourceState(this.#limits.aSecondPerSource, now);
    this.#sources.delete(name);
    this.#sources.set(name, source);
    const [first = ''] = this.#sources.keys();
    if (this.#sources.size > TRACKED_SOURCES_MAX) this.#sources.delete(first);
    return source;
  }
}

/** One household has one IPv4 address, or one IPv6 /64 prefix. */
export function sourceNameOf(address: string): string {
  const mapped = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(address)?.[1];
  if (mapped !== undefined) return mapped;
  if (!isIPv6(address)) return address;
  const [first = [], last = []] = address
    .split('::')
    .map((half) => half.split(':').filter(Boolean));
  const zeros = Array<string>(Math.max(0, 8 - first.length - last.length)).fill('0');
  return [...first, ...zeros, ...last].slice(0, 4).join(':');
}
