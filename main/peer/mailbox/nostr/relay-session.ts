/**
 * The requests and replies on one socket: publishing, queries, live subscriptions and AUTH. When the session ends, every open request
 * settles.
 */
import type { WebSocketEnd } from '#platform/websocket';
import { Alarm, monotonicNow } from '../../../util/clock.ts';
import { AwaitedReplies } from './awaited-replies.ts';
import {
  authEventOf,
  isAuthentic,
  type NostrEvent,
  type NostrFilter,
  randomSigner,
} from './event.ts';
import { type RelayEndpoint, RelaySocket } from './relay-socket.ts';
import { asksForAuth, type RelayReply } from './reply.ts';
import { type RequestPurpose, RequestQueue } from './request-queue.ts';

/** An OK or a lookup may take this many times the relay's timeout, if it is not silent. Replies may queue behind a page of stored events. */
const REPLY_TIMEOUTS = 3;
/** nostream can drop a connection's first frames, so those are repeated once. This and the other short waits grow with the round trip. */
const FIRST_REPLY_TIMEOUT_MS = 3_000;
const CHALLENGE_MS = 5_000;
/** An event's bytes lengthen the timeouts, as if it had 8 kbit/s: a slow uplink also carries its second copy, and a file. */
const BYTES_PER_MS_MIN = 1;
/** The delay before a query is repeated. A relay may acknowledge an event before it serves it. */
const QUERY_RETRY_DELAY_MS = 1_000;
const QUERY_ATTEMPTS = 3;
/** Where the platform has no keepalive, a socket that was silent for this long is tested. */
const IDLE_MS = 60_000;
const LIVENESS_TIMEOUT_MS = 5_000;
export const UNKNOWN_EVENT_ID = '0'.repeat(64);

export type RelaySessionEnd =
  | WebSocketEnd
  | 'flood'
  | 'forgeries'
  | 'stalled'
  | 'unreadable'
  | 'closed';

export interface RelaySessionListener {
  readonly onOpen?: () => void;
  readonly onFirstAnswer?: () => void;
  readonly onEnd?: (cause: RelaySessionEnd) => void;
}

export interface RelayAcknowledgement {
  readonly isAccepted: boolean;
  readonly reason: string;
}

/** The event is well-formed, but may be forged, and need not match a filter. */
type Receive = (event: NostrEvent) => void;

interface Request {
  readonly filters: readonly NostrFilter[];
  readonly receive: Receive;
  readonly purpose: RequestPurpose;
  /** A page of stored events may take any time, as long as events keep coming. */
  readonly isPage?: boolean;
  /** The subscription stays open after its EOSE. */
  readonly isLive?: boolean;
  hasAuthenticated?: boolean;
}

export class RelaySession {
  /** False if the session ended before it opened. */
  readonly opening: Promise<boolean>;
  readonly #endpoint: RelayEndpoint;
  readonly #listener: RelaySessionListener;
  readonly #socket: RelaySocket;
  readonly #queue: RequestQueue;
  readonly #requests = new Map<string, Request>();
  /** The keys are `open`, `auth`, `ok ID`, `end ID` and `pause N`. */
  readonly #replies = new AwaitedReplies({
    silenceMs: () => this.#silenceMs,
    onStalled: () => this.timeOut(),
  });
  readonly #idle = new Alarm(() => this.#checkLivenessIfIdle());
  #serial = 0;
  #challenge: string | null = null;
  #readerAuth: Promise<boolean> | null = null;
  #notice = '';
  #heardAt = monotonicNow();
  #hasAnswered = false;
  /** The sizes of the events that are being published or read back, by id. */
  readonly #eventBytes = new Map<string, number>();
  readonly #livenessDeadline = new Alarm(() => this.close('stalled'));
  #end: RelaySessionEnd | null = null;

  constructor(endpoint: RelayEndpoint, listener: RelaySessionListener = {}) {
    this.#endpoint = endpoint;
    this.#listener = listener;
    this.#queue = new RequestQueue(endpoint.frames);
    const dialledAt = monotonicNow();
    this.opening = this.#replies.wait('open').then(() => this.#end === null);
    this.#socket = new RelaySocket(endpoint, {
      onOpen: () => {
        endpoint.timing.trackAnswer(monotonicNow() - dialledAt);
        this.#replies.settle('open', null);
        if (!endpoint.webSockets.hasKeepalive) this.#checkLivenessIfIdle();
        listener.onOpen?.();
      },
      onReply: (reply) => this.#handle(reply),
      onEnd: (cause) => this.close(cause),
    });
  }

  get end(): RelaySessionEnd | null {
    return this.#end;
  }

  get hasAnswered(): boolean {
    return this.#hasAnswered;
  }

  /** Publishes an event, and authenticates as `signer` if the relay demands it. Null if the session ended without an answer. */
  async publish(event: NostrEvent, signer: Uint8Array): Promise<RelayAcknowledgement | null> {
    const answer = await this.#send('EVENT', event);
    if (answer === null || answer.isAccepted || !asksForAuth(answer.reason)) return answer;
    const login = await this.#authenticate(signer);
    return login?.isAccepted === true ? this.#send('EVENT', event) : (login ?? answer);
  }

  /** Opens a live subscription, and returns its id once the relay has confirmed it. Otherwise the session ends. */
  async subscribe(filters: readonly NostrFilter[], receive: Receive): Promise<string | null> {
    const id = await this.#request({
      filters,
      receive,
      purpose: 'reading',
      isLive: true,
    });
    if (id === null) this.timeOut();
    return id;
  }

  unsubscribe(id: string): void {
    if (this.#requests.delete(id)) this.#socket.send('CLOSE', id);
  }

  /** Fetches stored events; some may arrive twice. Without a complete answer the session ends, and the result is false. */
  async query(filters: readonly NostrFilter[], receive: Receive): Promise<boolean> {
    for (let attempt = 0; attempt < QUERY_ATTEMPTS; attempt++) {
      if (attempt > 0) await this.#pause();
      if ((await this.#request({ filters, receive, purpose: 'reading', isPage: true })) !== null)
        return true;
    }
    this.close('unreadable');
    return false;
  }

  /** The ids for which the relay serves no authentic event. Null if it gives no complete answer. */
  async lacks(
    ids: readonly string[],
    purpose: RequestPurpose = 'lookup',
  ): Promise<readonly string[] | null> {
    const missing = new Set(ids);
    const receive: Receive = (event) => {
      if (missing.has(event.id) && this.verify(event)) missing.delete(event.id);
    };
    const answered = await this.#request({
      filters: [{ ids: [...ids] }],
      receive,
      purpose,
    });
    if (missing.size === 0) return [];
    if (answered === null) return null;
    // The relay may have cut its answer short.
    return missing.size < ids.length ? this.lacks([...missing], purpose) : ids;
  }

  /** Whether the relay serves the event with this id. Null if it gives no complete answer. */
  async holds(id: string, purpose: RequestPurpose = 'lookup'): Promise<boolean | null> {
    const missing = await this.lacks([id], purpose);
    return missing && missing.length === 0;
  }

  /** As {@link holds}, for an event that the relay has only just acknowledged. */
  async readBack(id: string, bytes = 0): Promise<boolean | null> {
    this.#eventBytes.set(id, bytes);
    let isHeld = await this.holds(id, 'read-back');
    if (isHeld !== true) {
      await this.#pause();
      isHeld = await this.holds(id, 'read-back');
    }
    this.#eventBytes.delete(id);
    return isHeld;
  }

  /** Liveness probe: ends the session if no reply arrives. A browser can't ping, so this asks for an event that no relay has. */
  checkLiveness(): void {
    if (this.#end !== null || this.#livenessDeadline.isSet) return;
    this.#livenessDeadline.within(this.#stretched(LIVENESS_TIMEOUT_MS));
    void this.holds(UNKNOWN_EVENT_ID, 'read-back');
  }

  /**
   * Checks an event's id and signature. A forged event is charged to the relay's read budget, and ends the session once that is used up.
   */
  verify(event: NostrEvent): boolean {
    if (isAuthentic(event)) return true;
    if (!this.#endpoint.budget.tryChargeForgery()) this.close('forgeries');
    return false;
  }

  /** Ends the session, and gives the next one more time. */
  timeOut(): void {
    if (this.#end === null) this.#endpoint.timing.trackTimeout();
    this.close('stalled');
  }

  close(cause: RelaySessionEnd = 'closed'): void {
    if (this.#end !== null) return;
    this.#end = cause;
    this.#socket.close();
    this.#idle.clear();
    this.#livenessDeadline.clear();
    this.#replies.close();
    this.#queue.close();
    this.#listener.onEnd?.(cause);
  }

  /**
   * Earlier timeouts count only where no measurement can help: before the first answer, and for a page, whose events have unknown sizes.
   * So a relay that swallows posts does not hold them ever longer.
   */
  get #silenceMs(): number {
    const { grownSilenceMs, silenceMs } = this.#endpoint.timing;
    const isPaging = [...this.#requests.values()].some(({ isPage }) => isPage === true);
    return (isPaging || !this.#hasAnswered ? grownSilenceMs : silenceMs) + this.#transferMs;
  }

  get #replyTimeoutMs(): number {
    return Math.max(
      REPLY_TIMEOUTS * this.#endpoint.timing.silenceMs + this.#transferMs,
      this.#silenceMs,
    );
  }

  get #transferMs(): number {
    return [...this.#eventBytes.values()].reduce((a, b) => a + b, 0) / BYTES_PER_MS_MIN;
  }

  #stretched(ms: number): number {
    return ms + 2 * this.#endpoint.timing.roundTripMs + this.#transferMs;
  }

  /** Waits for a reply, and measures the round trip. */
  async #replyTo(key: string, timeoutMs?: number): Promise<RelayReply | null> {
    const sentAt = monotonicNow();
    const reply = await this.#replies.wait(key, timeoutMs);
    if (reply !== null) this.#endpoint.timing.trackAnswer(monotonicNow() - sentAt);
    return reply;
  }

  #checkLivenessIfIdle(): void {
    const now = monotonicNow();
    const isIdle = now >= this.#heardAt + IDLE_MS;
    if (isIdle) this.checkLiveness();
    this.#idle.set((isIdle ? now : this.#heardAt) + IDLE_MS);
  }

  #pause(): Promise<unknown> {
    return this.#replies.wait(`pause ${this.#serial++}`, QUERY_RETRY_DELAY_MS);
  }

  async #send(type: 'EVENT' | 'AUTH', event: NostrEvent): Promise<RelayAcknowledgement | null> {
    this.#eventBytes.set(event.id, event.content.length);
    // An answer to a frame that may have been repeated says nothing about the round trip (Karn's rule).
    const answer = this.#hasAnswered
      ? this.#replyTo(`ok ${event.id}`, this.#replyTimeoutMs)
      : this.#replies.wait(`ok ${event.id}`, this.#replyTimeoutMs);
    const send = (): void => this.#socket.send(type, event);
    const repeat = this.#hasAnswered
      ? undefined
      : setTimeout(send, this.#stretched(FIRST_REPLY_TIMEOUT_MS));
    this.#notice = '';
    send();
    const reply = await answer;
    clearTimeout(repeat);
    this.#eventBytes.delete(event.id);
    if (reply?.kind === 'ok') return reply;
    // Some relays refuse with a NOTICE instead of an OK.
    return this.#end !== null && this.#notice === ''
      ? null
      : { isAccepted: false, reason: this.#notice };
  }

  /** Sends a REQ. Resolves with its id after a clean EOSE, and otherwise with null. Each attempt has its own id, so that no late EOSE counts for the next. */
  async #request(request: Request, mayRepeat = true): Promise<string | null> {
    const id = `q${this.#serial++}`;
    let isFirst = false;
    const reply = await this.#queue.run(request.purpose, async () => {
      if (this.#end !== null) return null;
      isFirst = mayRepeat && !this.#hasAnswered;
      this.#requests.set(id, request);
      this.#socket.send('REQ', id, ...request.filters);
      const timeoutMs = request.isPage === true ? undefined : this.#replyTimeoutMs;
      const end = await this.#replyTo(
        `end ${id}`,
        isFirst ? this.#stretched(FIRST_REPLY_TIMEOUT_MS) : timeoutMs,
      );
      if (end?.kind !== 'eose' || request.isLive !== true) this.unsubscribe(id);
      return end;
    });
    if (reply?.kind === 'eose') return id;
    const isRepeated =
      reply?.kind === 'closed' ? await this.#authenticateForRetry(request, reply.reason) : isFirst;
    return isRepeated ? this.#request(request, false) : null;
  }

  async #authenticate(signer: Uint8Array): Promise<RelayAcknowledgement | null> {
    if (this.#challenge === null) await this.#replies.wait('auth', this.#stretched(CHALLENGE_MS));
    if (this.#challenge === null) return null;
    return this.#send('AUTH', authEventOf(this.#endpoint.url, this.#challenge, signer));
  }

  /**
   * Handles a CLOSED reply, and returns whether to retry the request. If the relay demands AUTH, authenticates with a throwaway key, once
   * per request. Any other reason, or a failed AUTH, ends the session.
   */
  async #authenticateForRetry(request: Request, reason: string): Promise<boolean> {
    if (asksForAuth(reason) && request.hasAuthenticated !== true) {
      request.hasAuthenticated = true;
      this.#readerAuth ??= this.#authenticate(randomSigner()).then(
        (login) => login?.isAccepted === true,
      );
      if (await this.#readerAuth) return true;
    }
    this.close('unreadable');
    return false;
  }

  /** Handles a CLOSED after the EOSE, which is normal for a query. */
  async #reopenIfLive(id: string, reason: string): Promise<void> {
    const request = this.#requests.get(id);
    if (request?.isLive !== true || !(await this.#authenticateForRetry(request, reason))) return;
    if (this.#requests.has(id)) this.#socket.send('REQ', id, ...request.filters);
  }

  #handle(reply: RelayReply): void {
    this.#heardAt = monotonicNow();
    this.#replies.trackHeard();
    this.#livenessDeadline.clear();
    if (!this.#hasAnswered && reply.kind !== 'auth' && reply.kind !== 'notice') {
      this.#hasAnswered = true;
      this.#listener.onFirstAnswer?.();
    }
    switch (reply.kind) {
      case 'event':
        this.#requests.get(reply.subscription)?.receive(reply.event);
        break;
      case 'eose':
        this.#replies.settle(`end ${reply.subscription}`, reply);
        break;
      case 'closed':
        if (this.#replies.settle(`end ${reply.subscription}`, reply))
          this.#requests.delete(reply.subscription);
        else void this.#reopenIfLive(reply.subscription, reply.reason);
        break;
      case 'ok':
        this.#replies.settle(`ok ${reply.id}`, reply);
        break;
      case 'auth':
        if (this.#challenge !== null && this.#challenge !== reply.challenge)
          this.#readerAuth = null;
        this.#challenge = reply.challenge;
        this.#replies.settle('auth', reply);
        break;
      case 'notice':
        this.#notice = reply.reason;
        // The reply names no request, so any open query may have failed.
        for (const [id, { isLive }] of this.#requests)
          if (isLive !== true) this.#replies.settle(`end ${id}`, reply);
        break;
    }
  }
}
