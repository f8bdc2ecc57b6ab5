/**
 * `LocalDiscovery` over mDNS. Members of a group find each other even after their addresses have changed, and their
 * beacons reveal nothing to outsiders. Only a group that a member has made visible announces its name and takes join
 * requests.
 */
import { isIPv4, isIPv6 } from 'node:net';
import { truncateToBytes } from '../../../shared/markup/truncate.ts';
import { hexOf } from '../../util/bytes.ts';
import { secureRandomBytes } from '../../peer/keys/identity.ts';
import { ConnectionLimiter } from '../../peer/network/connection-limiter.ts';
import type {
  LocalDiscovery,
  DiscoveringPeer,
  VisibleGroup,
} from '../../peer/network/local-discovery.ts';
import { TlsTransport } from '../network/tls-transport.ts';
import type { Logger } from '../../util/logger.ts';
import { MemberBeacons } from './member-beacons.ts';
import { SourceRateLimiter } from './rate-limit.ts';
import { type MulticastSocket, type MulticastListener, MdnsSocket } from './mdns-socket.ts';
import {
  type GroupAnnouncement,
  decodeDiscoveryMessages,
  type DiscoveryMessage,
  encodeDiscoveryMessage,
} from './service-records.ts';
import type { InviteRequestHandler } from '../../peer/network/invite-requests.ts';

/** Longest name of a visible group, UTF-8 bytes. Version 0.1 ignores a group whose name has more than 200 characters. */
const NAME_BYTES_MAX = 200;
/** Maximum number of discovered groups, per host and in total: anyone in the network can announce any number. */
const GROUPS_MAX_FROM_ONE = 10;
const GROUPS_MAX = 100;
/**
 * Expiry of an announcement, milliseconds, since a crashed host sends no goodbye. Longer than a group stays visible.
 */
const VISIBLE_MS_MAX = 16 * 60_000;
/** Maximum queries answered per second. One query makes every app in the network respond. */
const QUERIES_PER_SECOND = { fromOne: 10, fromAll: 40 };
/**
 * Debounce of the first query, milliseconds: an app opens its groups one after the other, and one query serves several.
 */
const FIRST_QUERY_DELAY_MS = 100;
/**
 * Datagrams get lost, so queries and announcements are repeated with exponential backoff: the delay starts at `REPEAT_MS`,
 * and triples up to `REPEAT_MS_MAX`.
 */
const REPEAT_MS = 1_000;
const REPEAT_MS_MAX = 3_600_000;

interface MdnsDiscoveryOptions {
  readonly logger: Logger;
  /** See {@link MdnsSocket}. */
  readonly broadcast: string | null;
  /** The list of visible groups has changed. */
  readonly changed: () => void;
}

export class MdnsDiscovery implements LocalDiscovery {
  readonly #options: MdnsDiscoveryOptions;
  readonly #socket: MulticastSocket;
  readonly #members = new MemberBeacons();
  readonly #queryLimiter = new SourceRateLimiter(QUERIES_PER_SECOND);
  /** The groups that this machine announces, by id, each with the transport that takes its invite requests. */
  readonly #announced = new Map<string, { group: GroupAnnouncement; transport: TlsTransport }>();
  /** The groups that other hosts announce. */
  readonly #discovered = new Map<string, VisibleGroup & { readonly at: number }>();
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(
    options: MdnsDiscoveryOptions,
    openSocket: (listener: MulticastListener) => MulticastSocket = (listener) =>
      new MdnsSocket(options, listener),
  ) {
    this.#options = options;
    this.#socket = openSocket({
      ready: () => this.#restart(),
      received: (datagram, from) => {
        for (const message of decodeDiscoveryMessages(datagram)) this.#onMessage(message, from);
      },
    });
  }

  seek(peer: DiscoveringPeer): () => void {
    this.#members.add(peer);
    this.#scheduleQuery();
    return () => this.#members.remove(peer);
  }

  groups(): readonly VisibleGroup[] {
    const now = performance.now();
    return [...this.#discovered.values()]
      .filter(({ at }) => now - at <= VISIBLE_MS_MAX)
      .map(({ id, name, place }) => ({ id, name, place }));
  }

  forget(id: string): void {
    this.#discovered.delete(id);
  }

  async show(name: string, onInviteRequest: InviteRequestHandler): Promise<() => void> {
    const transport = new TlsTransport();
    const limiter = new ConnectionLimiter(() => performance.now());
    const listening = await transport.listen(
      { host: '0.0.0.0', port: 0 },
      {
        enter: (from, close) => limiter.enter(from, close),
        onInviteRequest,
        accepted: ({ stream }) => void stream.destroy(),
        onDhtReachability: () => undefined,
        onAddressChanged: () => undefined,
        failed: (why) => this.#options.logger.warn('nearby-failed', { why }),
      },
    );
    if (!listening.ok) throw listening.error;
    const id = hexOf(secureRandomBytes(8));
    const { port } = listening.value;
    const group = { kind: 'group', id, name: truncateToBytes(name, NAME_BYTES_MAX), port } as const;
    this.#announced.set(id, { group, transport });
    this.#scheduleQuery();
    return () => this.#hide(id);
  }

  close(): void {
    this.#isClosed = true;
    for (const id of this.#announced.keys()) this.#hide(id);
    clearTimeout(this.#timer);
    this.#socket.close();
  }

  #hide(id: string): void {
    void this.#announced.get(id)?.transport.close();
    if (this.#announced.delete(id))
      this.#socket.send(() => encodeDiscoveryMessage({ kind: 'goodbye', id }));
  }

  /** The socket has opened or the network has changed: discovery starts afresh. */
  #restart(): void {
    this.#discovered.clear();
    this.#members.moved();
    this.#options.changed();
    this.#scheduleQuery();
  }

  /** Schedules a query and the announcements of visible groups, and repeats them with exponential backoff. */
  #scheduleQuery(waitMs = FIRST_QUERY_DELAY_MS): void {
    clearTimeout(this.#timer);
    if (this.#isClosed) return;
    this.#timer = setTimeout(() => {
      this.#socket.send(() =>
        encodeDiscoveryMessage({ kind: 'question', number: this.#members.ask() }),
      );
      for (const { group } of this.#announced.values())
        this.#socket.send(() => encodeDiscoveryMessage(group));
      this.#scheduleQuery(Math.min(Math.max(3 * waitMs, REPEAT_MS), REPEAT_MS_MAX));
    }, waitMs);
  }

  #onMessage(message: DiscoveryMessage, from: string): void {
    switch (message.kind) {
      case 'question':
        this.#onQuery(message.number, from);
        break;
      case 'answer':
        if (this.#members.receive(message, from)) this.#answer(message.number, from);
        break;
      case 'group':
        this.#onAnnouncement(message, from);
        break;
      case 'goodbye':
        if (this.#discovered.delete(message.id)) this.#options.changed();
        break;
    }
  }

  #onQuery(number: Uint8Array | null, from: string): void {
    const isOwn = number !== null && this.#members.hasSentNonce(number);
    if (isOwn || !this.#queryLimiter.tryTake(from)) return;
    for (const { group } of this.#announced.values())
      this.#socket.send(() => encodeDiscoveryMessage(group), from);
    if (number !== null) this.#answer(number, from);
  }

  #answer(number: Uint8Array, to: string): void {
    this.#socket.send((host) => encodeDiscoveryMessage(this.#members.answer(number, host)), to);
  }

  #onAnnouncement({ id, name, port }: GroupAnnouncement, host: string): void {
    if (this.#announced.has(id)) return;
    const now = performance.now();
    for (const [knownId, { at }] of this.#discovered) {
      if (now - at > VISIBLE_MS_MAX) this.#discovered.delete(knownId);
    }
    // A host with both IP versions announces by each. Its place stays the same.
    if (isIPv6(host) && isIPv4(this.#discovered.get(id)?.place.host ?? '')) return;
    const others = [...this.#discovered.values()].filter((group) => group.id !== id);
    const fromHost = others.filter(({ place }) => place.host === host);
    if (others.length >= GROUPS_MAX || fromHost.length >= GROUPS_MAX_FROM_ONE) return;
    this.#discovered.set(id, { id, name, place: { host, port }, at: now });
    this.#options.changed();
  }
}

/** LOCKSTEP_NEARBY is a broadcast address in place of mDNS, for tests that stay on one computer. */
export function openMdnsDiscovery(logger: Logger, changed = (): void => undefined): MdnsDiscovery {
  return new MdnsDiscovery({ logger, broadcast: process.env['LOCKSTEP_NEARBY'] ?? null, changed });
}
