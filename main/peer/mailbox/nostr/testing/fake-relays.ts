/** Test relays behind in-memory sockets, for tests with fake timers and for the virtual host. */
import { RelayCore, type RelayFaults } from '../../../../server/testing/relay-core.ts';
import type {
  WebSocketClient,
  WebSocketListener,
  WebSockets,
} from '../../../platform/websocket.ts';

const LATENCY_MS = 10;

export class FakeRelay extends RelayCore {
  readonly url: string;
  /** When clients dialled, and everything that they sent. */
  readonly dials: number[] = [];
  readonly sent: { at: number; message: unknown[] }[] = [];
  readonly cuts = new Set<() => void>();
  /** Connections that carry nothing any more, though neither end has been told. */
  readonly forgotten = new Set<() => void>();
  isGone = false;

  constructor(url: string, faults: RelayFaults) {
    super(faults);
    this.url = url;
  }

  get writeTimes(): number[] {
    return this.sent.filter(({ message }) => message[0] === 'EVENT').map(({ at }) => at);
  }

  forget(): void {
    for (const cut of this.cuts) this.forgotten.add(cut);
  }

  disappear(): void {
    this.isGone = true;
    for (const cut of this.cuts) cut();
  }

  reappear(): void {
    this.isGone = false;
  }

  connect(listener: WebSocketListener): WebSocketClient {
    let server: ReturnType<RelayCore['accept']> | undefined;
    const close = () => {
      this.cuts.delete(cut);
      server?.close();
    };
    const cut = () => {
      close();
      listener.ended('lost');
    };
    const whileOpen = (task: () => void) => () =>
      this.cuts.has(cut) && !this.forgotten.has(cut) && task();
    const later = (task: () => void) => void setTimeout(whileOpen(task), LATENCY_MS);
    this.dials.push(Date.now());
    this.cuts.add(cut);
    later(() => {
      if (this.isGone) {
        cut();
        return;
      }
      server = this.accept((text) => queueMicrotask(whileOpen(() => listener.message(text))));
      listener.opened();
    });
    const send = (text: string) => {
      this.sent.push({ at: Date.now(), message: JSON.parse(text) });
      later(() => server?.receive(text));
    };
    return { send, close };
  }
}

export function fakeRelays(faults: readonly (RelayFaults & { url?: string })[]) {
  const relays = faults.map(
    (behaviour, index) => new FakeRelay(behaviour.url ?? `wss://relay${index}.test`, behaviour),
  );
  const webSockets: WebSockets = {
    hasKeepalive: true,
    connect: (url, _options, listener) =>
      (relays.find((relay) => url.startsWith(relay.url)) as FakeRelay).connect(listener),
  };
  return { relays, urls: relays.map(({ url }) => url), webSockets };
}
