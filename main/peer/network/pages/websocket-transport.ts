/** The browser's side of the transport to a page server: Noise inside a WebSocket. It only dials. */
import { runtime } from '#platform/runtime';
import { err, ok, type Result } from '../../../../shared/util/result.ts';
import { type Address, formatAddress } from '../../../util/addresses.ts';
import { wallNow } from '../../../util/clock.ts';
import type { ByteStream } from '../byte-stream.ts';
import { IDLE_TIMEOUT_MS } from '../limits.ts';
import { securePipe } from '../noise/secure-pipe.ts';
import { type OverdueHandler, StepTimer } from '../step-timer.ts';
import { type Channel, type DialFailure, NO_ANSWER, type Transport } from '../transport.ts';
import { type BinaryWebSocket, webSocketPipe } from './websocket-pipe.ts';

/** When opening a WebSocket is overdue: TCP, perhaps TLS, and the upgrade, on a phone whose Wi-Fi wakes up. */
const OPEN_TIMEOUT_MS = 4_000;
/** How often the wall clock is read to notice a suspension. */
const SUSPENSION_POLL_MS = 250;
/** How long a channel that was opened ahead waits for its dial. The page server waits longer for the first frame. */
export const AHEAD_MS = 3_000;

type Dialled = Result<Channel, DialFailure>;

/** A channel that is opened before the peer dials. */
interface ChannelAhead {
  readonly dialled: Promise<Dialled>;
  /** The handler of the dial that has taken the channel. */
  onOverdue: OverdueHandler;
}

export class WebSocketTransport implements Transport {
  readonly gateway: Address;
  readonly #openSocket: (to: Address) => BinaryWebSocket;
  /** Aborts each dial whose socket is not open yet. */
  readonly #opening = new Set<() => void>();
  readonly #streams = new Set<ByteStream>();
  #ahead: ChannelAhead | null = null;
  #suspensionTimer: ReturnType<typeof setInterval> | null = null;

  /** `gateway`: the page server. */
  constructor(gateway: Address, openSocket: (to: Address) => BinaryWebSocket) {
    this.gateway = gateway;
    this.#openSocket = openSocket;
  }

  /** A browser can't be dialled, so it advertises no address. The returned port is a placeholder for the peer's metadata. */
  readonly listen: Transport['listen'] = ({ host, port }) => {
    this.#watchForSuspension();
    return Promise.resolve(ok({ host, port: port === 0 ? 1 : port, address: '' }));
  };

  /**
   * Opens the WebSocket and runs Noise for the next {@link dial}, so that these two round trips pass while the peer opens its storage.
   * The channel names neither a group nor a peer. If no dial takes it within {@link AHEAD_MS}, it is closed.
   */
  dialAhead(): void {
    if (this.#ahead !== null) return;
    const ahead: ChannelAhead = {
      dialled: this.#connect(this.gateway, () => ahead.onOverdue()),
      onOverdue: () => false,
    };
    this.#ahead = ahead;
    runtime.unref(setTimeout(() => this.#ahead === ahead && this.#closeAhead(), AHEAD_MS));
  }

  async dial(
    to: Address,
    _linked?: readonly Address[],
    _patienceMs?: number,
    onOverdue: OverdueHandler = () => false,
  ): Promise<Dialled> {
    const ahead = formatAddress(to) === formatAddress(this.gateway) ? this.#ahead : null;
    if (ahead === null) return this.#connect(to, onOverdue);
    this.#ahead = null;
    ahead.onOverdue = onOverdue;
    const dialled = await ahead.dialled;
    return dialled.ok && dialled.value.stream.destroyed ? err(NO_ANSWER) : dialled;
  }

  #closeAhead(): void {
    void this.#ahead?.dialled.then((dialled) => dialled.ok && dialled.value.stream.destroy());
    this.#ahead = null;
  }

  async #connect(to: Address, onOverdue: OverdueHandler): Promise<Dialled> {
    const socket = await this.#open(to, onOverdue);
    // A browser cannot distinguish a closed port from an unreachable host.
    if (socket === null) return err(NO_ANSWER);
    const secured = await securePipe(webSocketPipe(socket), 'initiator', onOverdue);
    if (!secured.ok) return secured;
    const { stream } = secured.value;
    this.#streams.add(stream);
    stream.once('close', () => this.#streams.delete(stream));
    return ok({ ...secured.value, address: formatAddress(to), route: () => ({ kind: 'direct' }) });
  }

  close(): Promise<void> {
    if (this.#suspensionTimer !== null) clearInterval(this.#suspensionTimer);
    for (const abort of this.#opening) abort();
    this.#closeAhead();
    return Promise.resolve();
  }

  #open(to: Address, onOverdue: OverdueHandler): Promise<BinaryWebSocket | null> {
    return new Promise((resolve) => {
      const socket = this.#openSocket(to);
      const settle = (opened: BinaryWebSocket | null): void => {
        if (!this.#opening.delete(abort)) return;
        timer.stop();
        if (opened === null) socket.close();
        resolve(opened);
      };
      const abort = (): void => settle(null);
      const timer = new StepTimer(abort, onOverdue);
      timer.begin(OPEN_TIMEOUT_MS);
      this.#opening.add(abort);
      socket.addEventListener('open', () => settle(socket));
      socket.addEventListener('error', abort);
    });
  }

  /**
   * After {@link IDLE_TIMEOUT_MS} the other side has closed the connection, and a sleeping phone may have missed that. Closing
   * it here makes the peer redial at once. The monotonic clock may stand still during sleep, so this reads the wall clock.
   */
  #watchForSuspension(): void {
    let seenAt = wallNow();
    this.#suspensionTimer = setInterval(() => {
      const wasSuspended = wallNow() - seenAt > IDLE_TIMEOUT_MS;
      seenAt = wallNow();
      if (!wasSuspended) return;
      for (const abort of this.#opening) abort();
      for (const stream of this.#streams) stream.destroy();
    }, SUSPENSION_POLL_MS);
    runtime.unref(this.#suspensionTimer);
  }
}
