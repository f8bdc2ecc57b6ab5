/**
 * `Relays` on Nostr. For each relay the pool has one `RelayConnection`, which holds the current `RelaySession`, and one
 * `RelayReader`; one `PostQueue` writes to all of them.
 */
import { type WebSockets, webSockets as platformWebSockets } from '#platform/websocket';
import { isRelayUrl } from '../../../../shared/record/mailbox.ts';
import { areClubRelays } from '../../../../shared/mailbox/club-server.ts';
import type { ServerProbe, RelayStatus } from '../../../../shared/status/mailbox.ts';
import { TokenBucket } from '../../../../shared/util/token-bucket.ts';
import { canonicalRelayUrl, findRelay } from '../../../../shared/mailbox/relay-url.ts';
import { monotonicNow } from '../../../util/clock.ts';
import type { Logger } from '../../../util/logger.ts';
import type {
  PostRequest,
  PostResult,
  RelayFilter,
  RelayListener,
  Relays,
  RelaySubscription,
} from '../../network/nostr-relays.ts';
import { Uplink } from '../../network/uplink.ts';
import { distinctBy, serverOf } from './address.ts';
import { PostQueue } from './post-queue.ts';
import { Prober } from './prober.ts';
import { RateLimitedServers } from './rate-limited-servers.ts';
import { ReadTurns } from './read-turns.ts';
import { RelayReadBudget } from './relay-read-budget.ts';
import { RelayConnection } from './relay-connection.ts';
import { RelayReader } from './relay-reader.ts';
import { FRAME_LIMITS } from './request-queue.ts';
import { Subscriber } from './subscriber.ts';
import { WriteLimiter } from './write-limiter.ts';

export interface RelayPoolOptions {
  /** URLs from this computer's own options, or a pattern for them. Any other must be `wss://`, and lead to public addresses only. */
  readonly allowed: readonly string[] | RegExp;
  readonly logger: Logger;
  /** The folder in which to persist which relays have rate-limited this client. */
  readonly folder?: string | null;
  readonly webSockets?: WebSockets;
}

interface Relay {
  readonly connection: RelayConnection;
  readonly reader: RelayReader;
}

interface ServerLimits {
  readonly limiter: WriteLimiter;
  readonly frames: TokenBucket;
}

export function createRelayPool(options: RelayPoolOptions): Relays {
  return new RelayPool(options);
}

class RelayPool implements Relays {
  readonly uplink = new Uplink();
  readonly #isAllowed: (url: string) => boolean;
  readonly #logger: Logger;
  readonly #webSockets: WebSockets;
  readonly #relays = new Map<string, Relay>();
  /** Keyed by host and port, so that equivalent URLs share one rate limit. */
  readonly #limits = new Map<string, ServerLimits>();
  readonly #rateLimitedServers: RateLimitedServers;
  readonly #posts = new PostQueue();
  readonly #readTurns = new ReadTurns();
  readonly #probes = new Map<
    string,
    { readonly prober: Prober; readonly result: Promise<ServerProbe> }
  >();
  readonly #subscriptions = new Set<RelaySubscription>();
  /** The network is watched while there are subscriptions. */
  #unwatchNetwork: (() => void) | undefined;
  #isClosed = false;

  constructor(options: RelayPoolOptions) {
    const { allowed, folder = null, logger, webSockets = platformWebSockets } = options;
    this.#isAllowed = (url) =>
      allowed instanceof RegExp
        ? allowed.test(url.replace(/\/$/, ''))
        : findRelay(allowed, url) !== undefined;
    this.#logger = logger;
    this.#rateLimitedServers = new RateLimitedServers(folder, logger);
    this.#webSockets = webSockets;
  }

  subscribe(filter: RelayFilter, listener: RelayListener): RelaySubscription {
    const subscriber = new Subscriber(listener);
    let readers: readonly RelayReader[] = [];
    const subscription: RelaySubscription = {
      update: (next) => {
        if (!this.#subscriptions.has(subscription)) return;
        const previous = readers;
        readers = next.relays.map((url) => this.#relay(url).reader);
        subscriber.setKeys(next);
        for (const reader of previous) if (!readers.includes(reader)) reader.remove(subscriber);
        for (const reader of readers) reader.add(subscriber);
      },
      close: () => {
        this.#subscriptions.delete(subscription);
        if (this.#subscriptions.size === 0) this.#unwatchNetwork?.();
        for (const reader of readers) reader.remove(subscriber);
      },
    };
    if (!this.#isClosed) this.#subscriptions.add(subscription);
    if (this.#subscriptions.size === 1)
      this.#unwatchNetwork = this.#webSockets.watchNetwork?.(() => this.recheck());
    subscription.update(filter);
    return subscription;
  }

  post(request: PostRequest): Promise<PostResult | null> {
    const connections = request.relays.map((url) => this.#relay(url).connection);
    // Equivalent URLs count as one relay.
    return this.#posts.post(request, distinctBy(canonicalRelayUrl, connections));
  }

  lacks(relay: string, ids: readonly string[]): Promise<readonly string[] | null> {
    return this.#relay(relay).connection.lacks(ids);
  }

  tokensOf(relay: string): number {
    const { limiter, session } = this.#relay(relay).connection;
    return session === null ? 0 : limiter.tokens;
  }

  statusOf(relay: string): RelayStatus {
    return this.#relay(relay).connection.status;
  }

  /** Concurrent probes of one relay share an event. */
  probe(url: string): Promise<ServerProbe> {
    const running = this.#probes.get(url);
    if (running !== undefined) return running.result;
    const prober = new Prober(this.#relay(url).connection);
    if (this.#isClosed) prober.cancel();
    const result = prober.run().finally(() => this.#probes.delete(url));
    this.#probes.set(url, { prober, result });
    return result;
  }

  recheck(): void {
    for (const { connection } of this.#relays.values()) connection.recheck();
  }

  retrySoon(relays: readonly string[]): void {
    for (const url of relays) this.#relay(url).connection.retrySoon();
  }

  close(): void {
    this.#isClosed = true;
    for (const subscription of this.#subscriptions) subscription.close();
    this.#posts.close();
    for (const { prober } of this.#probes.values()) prober.cancel();
    for (const { connection } of this.#relays.values()) connection.close();
  }

  #relay(url: string): Relay {
    const known = this.#relays.get(url);
    if (known !== undefined) return known;
    const isPublicOnly = !this.#isAllowed(url);
    const isForbidden = isPublicOnly && !(isRelayUrl(url) && url.startsWith('wss://'));
    const { frames, limiter } = this.#limitsOf(url);
    const connection = new RelayConnection(url, {
      endpoint: isForbidden
        ? null
        : {
            url,
            isPublicOnly,
            webSockets: this.#webSockets,
            budget: new RelayReadBudget(),
            timing: this.uplink.relay(url),
            frames,
          },
      limiter,
      logger: this.#logger,
      onChange: () => {
        relay.reader.refreshSoon();
        this.#posts.dispatchSoon();
      },
    });
    const relay: Relay = { connection, reader: new RelayReader(connection, this.#readTurns) };
    if (this.#isClosed) connection.close();
    this.#relays.set(url, relay);
    return relay;
  }

  #limitsOf(url: string): ServerLimits {
    const server = serverOf(url);
    const limits = this.#limits.get(server) ?? {
      limiter: new WriteLimiter(server, this.#rateLimitedServers, areClubRelays([url])),
      frames: new TokenBucket(FRAME_LIMITS, monotonicNow()),
    };
    this.#limits.set(server, limits);
    return limits;
  }
}
