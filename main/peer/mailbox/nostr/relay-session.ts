/** The requests and replies on one socket: publishing, queries, live subscriptions and AUTH. Every request settles when it ends. */
import type { Timer } from '#platform/runtime';
import type { WebSocketEnd } from '#platform/websocket';
import { monotonicNow } from '../../clock.ts';
import {
  authEventOf,
  isAuthentic,
  type NostrEvent,
  type NostrFilter,
  randomSigner,
} from './event.ts';
import { type RelayEndpoint, RelaySocket } from './relay-socket.ts';
import { asksForAuth, type Reply } from './reply.ts';

/** A relay that owes an answer, and is silent for this long, has stalled. */
const SILENCE_MS = 10_000;
/** For an OK or a lookup from a relay that is not silent; they may queue behind a page of stored events. */
const ANSWER_MS = 30_000;
/** A relay may acknowledge an event before it serves it. */
const SECOND_LOOKUP_MS = 1_000;
/** With the reader's 12 live subscriptions, this stays under the 20 that some relays allow. */
const QUERIES_MAX = 6;

export type SessionEnd = WebSocketEnd | 'flood' | 'forgeries' | 'stalled' | 'unreadable' | 'closed';

export interface SessionListener {
  readonly opened?: () => void;
  readonly ended?: (cause: SessionEnd) => void;
}

export interface Acknowledgement {
  readonly isAccepted: boolean;
  readonly reason: string;
}

interface Request {
  readonly filter: NostrFilter;
  /** The event is well-formed, but may be forged, and need not match the filter. */
  readonly event: (event: NostrEvent) => void;
  hasAuthenticated?: boolean;
}

export class RelaySession {
  /** False if the session ended before it opened. */
  readonly opening: Promise<boolean>;
  readonly #endpoint: RelayEndpoint;
  readonly #listener: SessionListener;
  readonly #socket: RelaySocket;
  readonly #requests = new Map<string, Request>();
  /** By the awaited reply: `open`, `auth`, `ok ID`, `eose ID` or `pause N`. Each is called with null if none comes. */
  readonly #waiting = new Map<string, (reply: Reply | null) => void>();
  readonly #queuedQueries: (() => void)[] = [];
  #queries = 0;
  #serial = 0;
  #challenge: string | null = null;
  #readerAuth: Promise<boolean> | null = null;
  #notice = '';
  #heardAt = monotonicNow();
  #watchdog: Timer | undefined;
  #end: SessionEnd | null = null;

  constructor(endpoint: RelayEndpoint, listener: SessionListener = {}) {
    this.#endpoint = endpoint;
    this.#listener = listener;
    this.opening = this.#wait('open').then(() => this.#end === null);
    this.#socket = new RelaySocket(endpoint, {
      opened: () => {
        this.#waiting.get('open')?.(null);
        listener.opened?.();
      },
      reply: (reply) => this.#handle(reply),
      ended: (cause) => this.close(cause),
    });
  }

  get end(): SessionEnd | null {
    return this.#end;
  }

  /** Null if the session ended without an answer. */
  async publish(event: NostrEvent, signer: Uint8Array): Promise<Acknowledgement | null> {
    const answer = await this.#send('EVENT', event);
    if (answer === null || answer.isAccepted || !asksForAuth(answer.reason)) return answer;
    const login = await this.#authenticate(signer);
    return login?.isAccepted === true ? this.#send('EVENT', event) : (login ?? answer);
  }

  /** Opens a live subscription, or replaces the one with this id. */
  subscribe(id: string, filter: NostrFilter, event: Request['event']): void {
    this.#requests.set(id, { filter, event });
    this.#socket.send('REQ', id, filter);
  }

  unsubscribe(id: string): void {
    if (this.#requests.delete(id)) this.#socket.send('CLOSE', id);
  }

  /** Fetches stored events. False if the relay has not sent them all. */
  async query(filter: NostrFilter, event: Request['event'], timeoutMs?: number): Promise<boolean> {
    if (this.#queries < QUERIES_MAX) this.#queries++;
    else await new Promise<void>((resolve) => void this.#queuedQueries.push(resolve));
    const id = `q${this.#serial++}`;
    const answer = this.#wait(`eose ${id}`, timeoutMs);
    this.subscribe(id, filter, event);
    const isComplete = (await answer) !== null;
    this.unsubscribe(id);
    const next = this.#queuedQueries.shift();
    if (next === undefined) this.#queries--;
    else next();
    return isComplete;
  }

  /** Whether the relay serves the authentic event with this id. */
  async holds(id: string): Promise<boolean> {
    let isHeld = false;
    await this.query(
      { ids: [id] },
      (event) => {
        isHeld ||= event.id === id && this.verify(event);
      },
      ANSWER_MS,
    );
    return isHeld;
  }

  /** As {@link holds}, for an event that the relay has only just acknowledged. */
  async readBack(id: string): Promise<boolean> {
    if (await this.holds(id)) return true;
    await this.#wait(`pause ${this.#serial++}`, SECOND_LOOKUP_MS);
    return this.holds(id);
  }

  /** Charges a forgery to the relay's budget. */
  verify(event: NostrEvent): boolean {
    if (isAuthentic(event)) return true;
    if (!this.#endpoint.budget.allowsForgery()) this.close('forgeries');
    return false;
  }

  close(cause: SessionEnd = 'closed'): void {
    if (this.#end !== null) return;
    this.#end = cause;
    this.#socket.close();
    for (const settle of this.#waiting.values()) settle(null);
    this.#listener.ended?.(cause);
  }

  async #send(type: 'EVENT' | 'AUTH', event: NostrEvent): Promise<Acknowledgement | null> {
    const answer = this.#wait(`ok ${event.id}`, ANSWER_MS);
    this.#notice = '';
    this.#socket.send(type, event);
    const reply = await answer;
    if (reply?.kind === 'ok') return reply;
    // Some relays refuse with a NOTICE instead of an OK.
    return this.#end !== null && this.#notice === ''
      ? null
      : { isAccepted: false, reason: this.#notice };
  }

  async #authenticate(signer: Uint8Array): Promise<Acknowledgement | null> {
    if (this.#challenge === null) await this.#wait('auth', SILENCE_MS / 2);
    if (this.#challenge === null) return null;
    return this.#send('AUTH', authEventOf(this.#endpoint.url, this.#challenge, signer));
  }

  /** Repeats a request that the relay has closed, once, after AUTH under a throwaway key. */
  async #reopen(id: string, request: Request, reason: string): Promise<void> {
    if (asksForAuth(reason) && request.hasAuthenticated !== true) {
      request.hasAuthenticated = true;
      this.#readerAuth ??= this.#authenticate(randomSigner()).then(
        (login) => login?.isAccepted === true,
      );
      if (await this.#readerAuth) {
        if (this.#requests.get(id) === request) this.#socket.send('REQ', id, request.filter);
        return;
      }
    }
    this.close('unreadable');
  }

  #handle(reply: Reply): void {
    this.#heardAt = monotonicNow();
    switch (reply.kind) {
      case 'event':
        this.#requests.get(reply.subscription)?.event(reply.event);
        break;
      case 'eose':
        this.#waiting.get(`eose ${reply.subscription}`)?.(reply);
        break;
      case 'closed':
        this.#handleClosed(reply.subscription, reply.reason);
        break;
      case 'ok':
        this.#waiting.get(`ok ${reply.id}`)?.(reply);
        break;
      case 'auth':
        if (this.#challenge !== null && this.#challenge !== reply.challenge)
          this.#readerAuth = null;
        this.#challenge = reply.challenge;
        this.#waiting.get('auth')?.(reply);
        break;
      case 'notice':
        this.#notice = reply.reason;
        break;
    }
  }

  #handleClosed(id: string, reason: string): void {
    const request = this.#requests.get(id);
    // A relay may close a query right after its EOSE.
    const isAnswered = id.startsWith('q') && !this.#waiting.has(`eose ${id}`);
    if (request !== undefined && !isAnswered) void this.#reopen(id, request, reason);
  }

  #wait(key: string, timeoutMs?: number): Promise<Reply | null> {
    if (this.#end !== null) return Promise.resolve(null);
    if (this.#waiting.size === 0) {
      this.#heardAt = monotonicNow();
      this.#watch();
    }
    return new Promise((resolve) => {
      const earlier = this.#waiting.get(key);
      const timer =
        timeoutMs === undefined
          ? undefined
          : setTimeout(() => this.#waiting.get(key)?.(null), timeoutMs);
      this.#waiting.set(key, (reply) => {
        earlier?.(reply);
        clearTimeout(timer);
        this.#waiting.delete(key);
        if (this.#waiting.size === 0) clearTimeout(this.#watchdog);
        resolve(reply);
      });
    });
  }

  #watch(): void {
    const leftMs = this.#heardAt + SILENCE_MS - monotonicNow();
    if (leftMs <= 0) this.close('stalled');
    else this.#watchdog = setTimeout(() => this.#watch(), Math.ceil(leftMs));
  }
}
