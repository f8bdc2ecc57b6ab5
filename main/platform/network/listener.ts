/**
 * A peer's listening TCP sockets. `0.0.0.0` means all addresses, IPv6 included. IPv6 gets a socket of its own, because
 * some systems would let another program take the IPv4 half of a dual-stack one.
 */
import { createServer, isIPv6, type ListenOptions, type Server, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { Address } from '../../util/addresses.ts';
import type { TransportOwner } from '../../peer/network/transport.ts';
import { NETWORK_POLL_MS } from '../../peer/network/limits.ts';

/** Error codes for an address that this machine does not have, or a name that does not resolve yet. */
const MISSING: ReadonlySet<string> = new Set(['EADDRNOTAVAIL', 'ENOTFOUND', 'EAI_AGAIN']);

type Opened = Result<Server, NodeJS.ErrnoException>;

export class TcpListener {
  readonly #accept: (socket: Socket) => void;
  readonly #owner: Pick<TransportOwner, 'failed' | 'missing'>;
  readonly #servers: Server[] = [];
  /** False if the IPv6 socket failed, as when another program has the port for IPv6 only. */
  #hasIPv6 = true;
  #isClosed = false;

  constructor(accept: (socket: Socket) => void, owner: Pick<TransportOwner, 'failed' | 'missing'>) {
    this.#accept = accept;
    this.#owner = owner;
  }

  /**
   * Resolves with the port. If the address is missing and the owner has a `missing` callback, it keeps retrying in the
   * background.
   */
  async listen(at: Address): Promise<Result<number, NodeJS.ErrnoException>> {
    const opened = await this.#listen(at);
    if (opened.ok) return ok(portOf(opened.value));
    const { missing } = this.#owner;
    if (missing === undefined || at.port === 0 || !isMissing(opened.error)) return opened;
    void this.#listenLater(at, missing);
    return ok(at.port);
  }

  /** Whether this listener accepts connections to `host`, an address of this machine. */
  accepts(host: string): boolean {
    return this.#hasIPv6 || !isIPv6(host);
  }

  /** Stops listening. Resolves when the accepted connections have closed too. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(
      this.#servers.map((server) => new Promise<void>((resolve) => server.close(() => resolve()))),
    );
  }

  async #listen(at: Address): Promise<Opened> {
    const opened = await this.#open(at);
    if (opened.ok && at.host === '0.0.0.0') {
      const ipv6Options = { host: '::', port: portOf(opened.value), ipv6Only: true };
      this.#hasIPv6 = (await this.#open(ipv6Options)).ok;
    }
    return opened;
  }

  /** Retries until the address appears, as a VPN's does shortly after boot. */
  async #listenLater(at: Address, missing: () => void): Promise<void> {
    let reportedCode = '';
    for (;;) {
      await pause(NETWORK_POLL_MS, undefined, { ref: false });
      if (this.#isClosed) return;
      const opened = await this.#listen(at);
      if (opened.ok) return;
      const { code = '', message } = opened.error;
      if (code === reportedCode) continue;
      reportedCode = code;
      if (isMissing(opened.error)) missing();
      else this.#owner.failed(message);
    }
  }

  #open(options: ListenOptions): Promise<Opened> {
    const server = createServer({ noDelay: true }, this.#accept);
    return new Promise((resolve) => {
      const refused = (error: NodeJS.ErrnoException): void => resolve(err(error));
      server.once('error', refused);
      const listening = (): void => {
        server.off('error', refused);
        server.on('error', (error) => this.#owner.failed(error.message));
        this.#servers.push(server);
        if (this.#isClosed) server.close();
        resolve(ok(server));
      };
      try {
        server.listen(options, listening);
      } catch (error) {
        refused(error as NodeJS.ErrnoException);
      }
    });
  }
}

function isMissing({ code = '' }: NodeJS.ErrnoException): boolean {
  return MISSING.has(code);
}

function portOf(server: Server): number {
  const bound = server.address();
  return typeof bound === 'object' && bound !== null ? bound.port : 0;
}
