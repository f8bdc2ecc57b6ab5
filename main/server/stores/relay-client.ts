/**
 * The relay's side of one connection. It does one task at a time, and the next only once the socket has taken the answer. A page of stored
 * events is a task per chunk, so a long one delays no acknowledgement.
 */
import type { WebSocket } from 'ws';
import { TokenBucket } from '../../../shared/util/token-bucket.ts';
import { type NostrEvent, type NostrFilter, secondsOf } from '../../peer/mailbox/nostr/event.ts';
import {
  keyCountOf,
  matchesFilter,
  parseClientMessage,
  type Submission,
} from './client-message.ts';
import { EVENTS, FRAMES, SUBSCRIPTIONS_MAX, UNANSWERED_PINGS_MAX } from './limits.ts';
import type { StoreThread } from './store-thread.ts';

/** A string of 64 digits in an array, on V8's heap. */
const HELD_BYTES_PER_KEY = 88;

const ACKNOWLEDGEMENTS = {
  accepted: [true, ''],
  duplicate: [true, 'duplicate: the relay has this event'],
  forged: [false, 'invalid: wrong id or signature'],
  full: [false, 'error: the storage is full'],
  failed: [false, 'error: the storage has failed'],
  'rate-limited': [false, 'rate-limited: slow down'],
} as const;

export interface RelayClientOwner {
  readonly thread: StoreThread;
  /** Takes a token from the rate limit of the client's address. */
  readonly tryTakeEvent: () => boolean;
  readonly onAccepted: (event: NostrEvent) => void;
  readonly onSubscribed: () => void;
  readonly onClosed: () => void;
}

interface Subscription {
  readonly id: string;
  readonly filters: readonly NostrFilter[];
}

export class RelayClient {
  readonly #socket: WebSocket;
  readonly #owner: RelayClientOwner;
  readonly #subscriptions = new Map<string, Subscription>();
  readonly #frames = new TokenBucket(FRAMES, performance.now());
  readonly #events = new TokenBucket(EVENTS, performance.now());
  readonly #closed = new AbortController();
  #lastTask = Promise.resolve();
  #lastWrite = Promise.resolve();
  #unhandledFrames = 0;
  #unansweredPings = 0;

  constructor(socket: WebSocket, owner: RelayClientOwner) {
    this.#socket = socket;
    this.#owner = owner;
    socket.on('message', (data: Buffer) => this.#receive(data));
    for (const event of ['ping', 'pong']) socket.on(event, () => this.#countFrame());
    for (const event of ['error', 'close']) socket.on(event, () => this.close());
  }

  get heldBytes(): number {
    let keys = 0;
    for (const { filters } of this.#subscriptions.values())
      for (const filter of filters) keys += keyCountOf(filter);
    return this.#socket.bufferedAmount + keys * HELD_BYTES_PER_KEY;
  }

  /** Sends a new event to the subscriptions that match it. */
  forward(event: NostrEvent, json: string): void {
    for (const { filters, id } of this.#subscriptions.values())
      if (filters.some((filter) => matchesFilter(filter, event))) this.#sendEvent(id, json);
  }

  /** Closes the connection if it has shown no life for too many calls. */
  ping(): void {
    if (this.#unansweredPings++ === UNANSWERED_PINGS_MAX) return this.close();
    this.#socket.ping();
  }

  close(): void {
    if (this.#closed.signal.aborted) return;
    this.#closed.abort();
    this.#subscriptions.clear();
    this.#socket.terminate();
    this.#owner.onClosed();
  }

  #countFrame(): void {
    this.#unansweredPings = 0;
    if (!this.#frames.tryTake(1, performance.now())) this.close();
  }

  #receive(data: Buffer): void {
    this.#countFrame();
    if (this.#closed.signal.aborted) return;
    this.#unhandledFrames++;
    this.#socket.pause();
    this.#enqueue(async () => {
      await this.#handle(data.toString());
      if (--this.#unhandledFrames === 0) this.#socket.resume();
    });
  }

  #enqueue(task: () => Promise<void>): void {
    this.#lastTask = this.#lastTask.then(async () => {
      if (this.#closed.signal.aborted) return;
      await task();
      await this.#lastWrite;
      this.#unansweredPings = 0;
    });
  }

  async #handle(text: string): Promise<void> {
    const message = parseClientMessage(text, secondsOf(Date.now()));
    if (message.kind === 'event') await this.#publish(message);
    else if (message.kind === 'request') await this.#subscribe(message);
    else if (message.kind === 'close') this.#subscriptions.delete(message.id);
    else this.#reply(...message.reply);
  }

  async #publish(submission: Submission): Promise<void> {
    const { onAccepted, thread, tryTakeEvent } = this.#owner;
    const isAllowed = this.#events.tryTake(1, performance.now()) && tryTakeEvent();
    const outcome = isAllowed
      ? await thread.addEvent(submission, this.#closed.signal)
      : 'rate-limited';
    this.#reply('OK', submission.event.id, ...ACKNOWLEDGEMENTS[outcome]);
    if (outcome === 'accepted') onAccepted(submission.event);
  }

  /** The subscription is live before the query, so an event may come twice, but none is missed. */
  async #subscribe(subscription: Subscription): Promise<void> {
    const { filters, id } = subscription;
    if (this.#subscriptions.set(id, subscription).size > SUBSCRIPTIONS_MAX)
      return this.#endSubscription(id, 'error: too many subscriptions');
    this.#owner.onSubscribed();
    const serials = filters.every(({ limit }) => limit === 0)
      ? []
      : await this.#owner.thread.call('findEvents', [filters], this.#closed.signal);
    if (serials === 'failed') this.#endSubscription(id, ACKNOWLEDGEMENTS.failed[1]);
    else this.#sendPage(subscription, serials);
  }

  #sendPage(subscription: Subscription, serials: readonly number[]): void {
    const { id } = subscription;
    if (serials.length === 0) return this.#reply('EOSE', id);
    this.#enqueue(async () => {
      if (this.#subscriptions.get(id) !== subscription) return;
      const chunk = await this.#owner.thread.call('readEvents', [serials], this.#closed.signal);
      if (chunk === 'failed') return this.#endSubscription(id, ACKNOWLEDGEMENTS.failed[1]);
      for (const json of chunk) if (json !== null) this.#sendEvent(id, json);
      this.#sendPage(subscription, serials.slice(chunk.length));
    });
  }

  #endSubscription(id: string, reason: string): void {
    this.#subscriptions.delete(id);
    this.#reply('CLOSED', id, reason);
  }

  #sendEvent(id: string, json: string): void {
    this.#write(`["EVENT",${JSON.stringify(id)},${json}]`);
  }

  #reply(...message: readonly unknown[]): void {
    this.#write(JSON.stringify(message));
  }

  #write(text: string): void {
    this.#lastWrite = new Promise((resolve) => this.#socket.send(text, () => resolve()));
  }
}
