/**
 * A strict Nostr relay for tests, without sockets: strfry's limits, and a switch for each misbehaviour of public relays. It shares
 * no code with the client.
 */
import { createHash, randomUUID } from 'node:crypto';
import { schnorr } from '@noble/curves/secp256k1.js';
import type { NostrEvent, NostrFilter } from '../../peer/mailbox/nostr/event.ts';

const EVENT_BYTES_MAX = 64 * 1024;
const SUBSCRIPTIONS_MAX = 20;
const FILTERS_MAX = 10;
const PAGE_MAX = 500;
const AHEAD_S_MAX = 15 * 60;
const EPHEMERAL_AGE_S_MAX = 60;
const EPHEMERAL_KEPT_S = 5 * 60;

/** All are off by default, and may be changed while the relay runs. */
export interface RelayFaults {
  /** Answers OK, and neither stores nor forwards the event. */
  drop?: boolean;
  /** Refuses every event with this reason. */
  refuse?: string | undefined;
  /** One limit shared by all clients, as if they had one IP address. After `banAfter` rate-limited events the relay rejects all events. */
  rateLimit?:
    | { readonly events: number; readonly perMs: number; readonly banAfter?: number }
    | undefined;
  /** Requires NIP-42 authentication for reading, for writing, or for both. */
  auth?: 'read' | 'write' | 'all' | undefined;
  /** Sends every event twice, and all stored ones again to each new subscription, whatever its filter. */
  replay?: boolean;
  /** Precedes each event with two forgeries under its id: one with other content, one with a wrong signature. */
  forge?: boolean;
  /** Answers each subscription with this many forged events first. */
  flood?: number;
  /** Accepts connections, and answers nothing. */
  stall?: boolean;
  /** Never ends a page that has events, but repeats its first one at this interval. */
  trickleMs?: number | undefined;
  /** Added to the relay's clock. */
  clockOffsetMs?: number;
  /** Results of one filter; 500 by default. */
  pageMax?: number;
  /** Applies `pageMax` to a whole REQ too: it keeps the newest results, or those of the first filters. */
  cutsRequests?: 'newest' | 'first' | undefined;
  /** For all clients together. Further frames get only a NOTICE, as from nostream. */
  framesPerMinute?: number | undefined;
  /** Ignores this many frames at the start of each connection, as nostream can. */
  dropsFirst?: number;
  /** A filter with more tag values gets a NOTICE and no results, as from khatru's SQL stores. */
  tagValuesMax?: number | undefined;
  /** Answers a REQ for stored events with this message and an EOSE, and without events. */
  failsQueries?: 'NOTICE' | 'CLOSED' | undefined;
  /** Sends an EOSE after the CLOSED that asks for a login. */
  endsClosed?: boolean;
  /** A prefix for the `auth-required` reason; strfry uses `ERROR: `. */
  authPrefix?: string;
}

type Filter = Readonly<Record<string, unknown>>;

interface Client {
  readonly send: (...message: unknown[]) => void;
  readonly subscriptions: Map<string, readonly Filter[]>;
  readonly challenge: string;
  readonly keys: Set<string>;
  readonly timers: ReturnType<typeof setInterval>[];
}

export class RelayCore {
  /** Assign to these to change the relay's behaviour. */
  readonly faults: RelayFaults;
  /** Stored events in order of arrival, without ephemeral ones. A test may add and remove some. */
  readonly events: NostrEvent[] = [];
  readonly counters = {
    connections: 0,
    openConnections: 0,
    /** EVENT messages, whatever became of them. */
    received: 0,
    refused: 0,
    requests: 0,
    /** Frames beyond `framesPerMinute`. */
    excessFrames: 0,
    /** The most subscriptions that one connection had at a time. */
    subscriptionsPeak: 0,
  };
  readonly #clients = new Set<Client>();
  #ephemeral: NostrEvent[] = [];
  #acceptedAt: number[] = [];
  #framesAt: number[] = [];
  #rateRefusals = 0;

  constructor(faults: RelayFaults = {}) {
    this.faults = { ...faults };
  }

  /** Forgets the stored events that match; all by default. */
  lose(isLost: (event: NostrEvent) => boolean = () => true): void {
    const kept = this.events.filter((event) => !isLost(event));
    this.events.splice(0, this.events.length, ...kept);
  }

  accept(write: (text: string) => void): {
    readonly receive: (text: string) => void;
    readonly close: () => void;
  } {
    const send = (...message: unknown[]): void => write(JSON.stringify(message));
    const client: Client = {
      send,
      subscriptions: new Map(),
      challenge: randomUUID(),
      keys: new Set(),
      timers: [],
    };
    this.#clients.add(client);
    this.counters.connections++;
    this.counters.openConnections++;
    if (this.faults.auth !== undefined) send('AUTH', client.challenge);
    let frames = 0;
    return {
      receive: (text) => {
        if (this.faults.stall === true || ++frames <= (this.faults.dropsFirst ?? 0)) return;
        if (!this.#allowsFrame()) {
          send('NOTICE', 'rate limited');
          return;
        }
        try {
          this.#handle(client, JSON.parse(text) as unknown[]);
        } catch {
          send('NOTICE', 'ERROR: bad msg');
        }
      },
      close: () => {
        for (const timer of client.timers) clearInterval(timer);
        if (this.#clients.delete(client)) this.counters.openConnections--;
      },
    };
  }

  get #nowS(): number {
    return (Date.now() + (this.faults.clockOffsetMs ?? 0)) / 1_000;
  }

  get #authRequired(): string {
    return `${this.faults.authPrefix ?? ''}auth-required: log in first`;
  }

  #allowsFrame(): boolean {
    const { framesPerMinute } = this.faults;
    if (framesPerMinute === undefined) return true;
    this.#framesAt = [...this.#framesAt.filter((at) => at > Date.now() - 60_000), Date.now()];
    if (this.#framesAt.length <= framesPerMinute) return true;
    this.counters.excessFrames++;
    return false;
  }

  #handle(client: Client, [type, first, ...rest]: unknown[]): void {
    if (type === 'EVENT') this.#publish(client, first as NostrEvent);
    else if (type === 'AUTH') this.#logIn(client, first as NostrEvent);
    else if (type === 'REQ') this.#subscribe(client, first as string, rest as Filter[]);
    else if (type === 'CLOSE') client.subscriptions.delete(first as string);
    else client.send('NOTICE', 'ERROR: unknown cmd');
  }

  #logIn(client: Client, event: NostrEvent): void {
    const isValid =
      event.kind === 22_242 &&
      tagValue(event, 'challenge') === client.challenge &&
      tagValue(event, 'relay') !== undefined &&
      hasValidSignature(event);
    const isTimely = Math.abs(event.created_at - this.#nowS) <= 600;
    if (isValid && isTimely) client.keys.add(event.pubkey);
    const reason = isValid ? 'invalid: created_at is too far off' : 'invalid: bad auth event';
    client.send('OK', event.id, isValid && isTimely, isValid && isTimely ? '' : reason);
  }

  #publish(client: Client, event: NostrEvent): void {
    this.counters.received++;
    const refusal =
      this.#policyRefusal(client, event) ?? this.#invalidity(event) ?? this.#rateRefusal();
    if (refusal !== null) this.counters.refused++;
    const isKnown = this.events.some(({ id }) => id === event.id);
    client.send(
      'OK',
      event.id,
      refusal === null,
      refusal ?? (isKnown ? 'duplicate: have this event' : ''),
    );
    if (refusal !== null || isKnown || this.faults.drop === true) return;
    (isEphemeral(event) ? this.#ephemeral : this.events).push(event);
    for (const reader of this.#clients) {
      for (const [id, filters] of reader.subscriptions) {
        if (filters.some((filter) => matches(filter, event))) this.#serve(reader, id, event);
      }
    }
  }

  #policyRefusal(client: Client, event: NostrEvent): string | null {
    const { auth, refuse } = this.faults;
    if (refuse !== undefined) return refuse;
    if ((auth === 'write' || auth === 'all') && !client.keys.has(event.pubkey))
      return this.#authRequired;
    return tagValue(event, '-') === undefined ? null : 'blocked: event marked as protected';
  }

  #invalidity(event: NostrEvent): string | null {
    const age = this.#nowS - event.created_at;
    if (JSON.stringify(event).length > EVENT_BYTES_MAX) return 'invalid: event too large';
    if (!hasValidSignature(event)) return 'invalid: bad signature';
    if (-age > AHEAD_S_MAX) return 'invalid: created_at too late';
    if (isEphemeral(event) && age > EPHEMERAL_AGE_S_MAX) return 'invalid: ephemeral event expired';
    return this.#isExpired(event) ? 'invalid: event expired' : null;
  }

  #rateRefusal(): string | null {
    const { rateLimit } = this.faults;
    if (rateLimit === undefined) return null;
    if (this.#rateRefusals >= (rateLimit.banAfter ?? Infinity))
      return 'blocked: this address is banned';
    this.#acceptedAt = this.#acceptedAt.filter((at) => at > Date.now() - rateLimit.perMs);
    if (this.#acceptedAt.length < rateLimit.events) {
      this.#acceptedAt.push(Date.now());
      return null;
    }
    this.#rateRefusals++;
    return 'rate-limited: slow down';
  }

  #isExpired(event: NostrEvent): boolean {
    return Number(tagValue(event, 'expiration') ?? Infinity) <= this.#nowS;
  }

  #subscribe(client: Client, id: string, filters: readonly Filter[]): void {
    const { counters, faults } = this;
    counters.requests++;
    client.subscriptions.delete(id);
    if ((faults.auth === 'read' || faults.auth === 'all') && client.keys.size === 0) {
      client.send('CLOSED', id, this.#authRequired);
      if (faults.endsClosed === true) client.send('EOSE', id);
      return;
    }
    if (client.subscriptions.size >= SUBSCRIPTIONS_MAX) {
      client.send('CLOSED', id, 'error: too many subscriptions');
      return;
    }
    if (filters.length > FILTERS_MAX) {
      client.send('CLOSED', id, 'error: too many filters');
      return;
    }
    if (faults.failsQueries !== undefined && filters.some(({ limit }) => limit !== 0)) {
      client.send(faults.failsQueries, ...(faults.failsQueries === 'CLOSED' ? [id] : []), 'error');
      client.send('EOSE', id);
      return;
    }
    const found = this.#results(client, filters);
    client.subscriptions.set(id, filters);
    counters.subscriptionsPeak = Math.max(counters.subscriptionsPeak, client.subscriptions.size);
    for (let count = 0; count < (faults.flood ?? 0); count++)
      client.send('EVENT', id, this.#invent(filters[0] ?? {}, count));
    for (const event of faults.replay === true ? this.events : found)
      this.#serve(client, id, event);
    if (faults.trickleMs === undefined || found[0] === undefined) client.send('EOSE', id);
    else this.#trickle(client, id, found[0], faults.trickleMs);
  }

  #trickle(client: Client, id: string, event: NostrEvent, ms: number): void {
    client.timers.push(setInterval(() => client.send('EVENT', id, event), ms));
  }

  #results(client: Client, filters: readonly Filter[]): NostrEvent[] {
    const { cutsRequests, pageMax = PAGE_MAX, tagValuesMax = Infinity } = this.faults;
    const allowed = filters.filter(
      (filter) => ((filter as NostrFilter)['#t']?.length ?? 0) <= tagValuesMax,
    );
    if (allowed.length < filters.length) client.send('NOTICE', 'too many tag values');
    const found = [...new Set(allowed.flatMap((filter) => this.#query(filter)))];
    if (cutsRequests === 'newest') found.sort((a, b) => b.created_at - a.created_at);
    return cutsRequests === undefined ? found : found.slice(0, pageMax);
  }

  #query(filter: Filter): NostrEvent[] {
    this.#ephemeral = this.#ephemeral.filter(
      (event) => this.#nowS - event.created_at <= EPHEMERAL_KEPT_S,
    );
    return [...this.events, ...this.#ephemeral]
      .filter((event) => matches(filter, event) && !this.#isExpired(event))
      .toSorted((a, b) => b.created_at - a.created_at)
      .slice(0, Math.min(Number(filter['limit'] ?? Infinity), this.faults.pageMax ?? PAGE_MAX));
  }

  #serve(client: Client, id: string, event: NostrEvent): void {
    if (this.faults.forge === true) {
      client.send('EVENT', id, { ...event, content: btoa('forged') });
      client.send('EVENT', id, { ...event, sig: event.id.repeat(2) });
    }
    client.send('EVENT', id, event);
    if (this.faults.replay === true) client.send('EVENT', id, event);
  }

  /** An event that matches the filter and has a correct id, so that only the signature gives it away. */
  #invent(filter: Filter, serial: number): NostrEvent {
    const { authors, kinds, '#t': tags } = filter as NostrFilter;
    const tag = tags?.[0];
    const fields = {
      pubkey: authors?.[0] ?? '1'.repeat(64),
      created_at: Math.floor(this.#nowS),
      kind: kinds?.[0] ?? 1,
      tags: tag === undefined ? [] : [['t', tag]],
      content: btoa(`flood ${serial}`),
    };
    const id = idOf(fields);
    return { ...fields, id, sig: id.repeat(2) };
  }
}

function idOf({ content, created_at, kind, pubkey, tags }: Omit<NostrEvent, 'id' | 'sig'>): string {
  return createHash('sha256')
    .update(JSON.stringify([0, pubkey, created_at, kind, tags, content]))
    .digest('hex');
}

/** The relays of one process get the same events, and share the work of checking them. */
const verified = new Set<string>();

export function hasValidSignature(event: NostrEvent): boolean {
  const bytes = (hex: string): Uint8Array => Buffer.from(hex, 'hex');
  if (idOf(event) !== event.id) return false;
  const key = event.id + event.sig;
  if (!verified.has(key) && schnorr.verify(bytes(event.sig), bytes(event.id), bytes(event.pubkey)))
    verified.add(key);
  return verified.has(key);
}

function isEphemeral({ kind }: NostrEvent): boolean {
  return kind >= 20_000 && kind < 30_000;
}

export function tagValue({ tags }: NostrEvent, name: string): string | undefined {
  const tag = tags.find(([first]) => first === name);
  return tag === undefined ? undefined : (tag[1] ?? '');
}

function matches(filter: Filter, event: NostrEvent): boolean {
  return Object.entries(filter).every(([field, wanted]) => {
    const has = (value: unknown): boolean => (wanted as unknown[]).includes(value);
    if (field === 'ids') return has(event.id);
    if (field === 'authors') return has(event.pubkey);
    if (field === 'kinds') return has(event.kind);
    if (field === 'since') return event.created_at >= Number(wanted);
    if (field === 'until') return event.created_at <= Number(wanted);
    if (field === 'limit') return true;
    if (!/^#[a-zA-Z]$/.test(field)) throw new Error(`Unknown filter field ${field}`);
    return event.tags.some(([name, value]) => name === field[1] && has(value));
  });
}
