/** One WebSocket to a relay. It parses replies within the relay's budget, a few per turn of the event loop. */
import { runtime } from '#platform/runtime';
import type { WebSocketClient, WebSocketEnd, WebSockets } from '#platform/websocket';
import type { TokenBucket } from '../../../../shared/util/token-bucket.ts';
import { monotonicNow } from '../../../util/clock.ts';
import type { ServerTiming } from '../../network/server-timing.ts';
import { coalesced } from './coalesced.ts';
import type { RelayReadBudget } from './relay-read-budget.ts';
import { parseReply, type RelayReply } from './reply.ts';

/** strfry's limit. The mailbox's largest event has 45 kB. */
const MESSAGE_BYTES_MAX = 128 * 1024;
/** The limit on received but unparsed text: room for two query pages of full envelopes. */
const INBOX_CHARS_MAX = 48 * 1024 * 1024;
/** Limits the work per event loop iteration, since each reply may need a signature check. */
const REPLIES_PER_TURN = 4;

export interface RelayEndpoint {
  readonly url: string;
  readonly isPublicOnly: boolean;
  readonly webSockets: WebSockets;
  readonly budget: RelayReadBudget;
  readonly timing: ServerTiming;
  /** Counts the frames sent to the server, across sockets. */
  readonly frames: TokenBucket;
}

export interface RelaySocketListener {
  readonly onOpen: () => void;
  readonly onReply: (reply: RelayReply) => void;
  readonly onEnd: (cause: WebSocketEnd | 'flood') => void;
}

export class RelaySocket {
  readonly #budget: RelayReadBudget;
  readonly #frames: TokenBucket;
  readonly #listener: RelaySocketListener;
  readonly #client: WebSocketClient;
  readonly #drainSoon = coalesced(
    (run) => runtime.setImmediate(run),
    () => this.#drain(),
  );
  #inbox: string[] = [];
  #inboxChars = 0;
  /** Reported once the inbox is empty: a relay may explain a refusal and hang up. */
  #end: WebSocketEnd | null = null;

  constructor(
    { budget, frames, isPublicOnly, url, webSockets }: RelayEndpoint,
    listener: RelaySocketListener,
  ) {
    this.#budget = budget;
    this.#frames = frames;
    this.#listener = listener;
    this.#client = webSockets.connect(
      url,
      { isPublicOnly, messageBytesMax: MESSAGE_BYTES_MAX },
      {
        opened: listener.onOpen,
        message: (text) => this.#receive(text),
        ended: (cause) => {
          this.#end = cause;
          this.#drainSoon();
        },
      },
    );
  }

  send(...message: readonly unknown[]): void {
    this.#frames.tryTake(1, monotonicNow(), -Infinity);
    this.#client.send(JSON.stringify(message));
  }

  close(): void {
    this.#inbox = [];
    this.#end = null;
    this.#client.close();
  }

  #receive(text: string): void {
    this.#inboxChars += text.length;
    if (this.#inboxChars > INBOX_CHARS_MAX || !this.#budget.allowsMessage(text.length)) {
      this.close();
      this.#listener.onEnd('flood');
      return;
    }
    this.#inbox.push(text);
    this.#drainSoon();
  }

  #drain(): void {
    if (this.#inbox.length === 0) {
      if (this.#end !== null) this.#listener.onEnd(this.#end);
      return;
    }
    this.#drainSoon();
    for (let count = 0; count < REPLIES_PER_TURN; count++) {
      const text = this.#inbox.shift();
      if (text === undefined) return;
      this.#inboxChars -= text.length;
      const reply = parseReply(text);
      if (reply !== null) this.#listener.onReply(reply);
    }
  }
}
