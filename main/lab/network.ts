/**
 * The network between a lab's peers. Each connection passes through a proxy, so that either direction can be slow,
 * lossy or cut.
 */
import type { PeerId } from '../../shared/model.ts';
import type { ConnectionCondition } from '../../shared/trace/events.ts';
import type { Address } from '../util/addresses.ts';
import { ChaosProxy, type ProxyFaults } from './proxy.ts';

const HOST = '127.0.0.1';

/** The proxy's settings for each state of a direction. */
const FAULTS: Readonly<Record<ConnectionCondition, ProxyFaults>> = {
  whole: { delayMs: 0, loss: 0, swallow: false },
  slow: { delayMs: 150, loss: 0, swallow: false },
  lossy: { delayMs: 0, loss: 0.25, swallow: false },
  cut: { delayMs: 0, loss: 0, swallow: true },
};

interface Link {
  /** The peer that dials. Frames flow in both directions. */
  readonly from: PeerId;
  readonly to: PeerId;
  /** The port that `from` dials to reach `to`. */
  readonly port: number;
  /** Null while the peer `to` is down. */
  proxy: ChaosProxy | null;
}

export class LabNetwork {
  readonly #links: Link[] = [];
  readonly #ports = new Map<PeerId, number>();
  /** The state of each direction between two peers; healthy if absent. */
  readonly #states = new Map<string, ConnectionCondition>();
  #partitioned: ReadonlySet<PeerId> = new Set();

  /** Peers get their dial addresses at start-up, so a port is reserved for every peer that may ever join. */
  static async open(ids: readonly PeerId[]): Promise<LabNetwork> {
    const network = new LabNetwork();
    for (const from of ids) {
      for (const to of ids) {
        if (from === to) continue;
        const proxy = await ChaosProxy.open(() => network.#addressOf(to));
        network.#links.push({ from, to, port: proxy.port, proxy });
      }
    }
    return network;
  }

  /** Command-line options that route a peer's connections through the proxies. */
  optionsFor(id: PeerId): readonly string[] {
    return this.#links
      .filter(({ from }) => from === id)
      .flatMap(({ to, port }) => ['--dial', `${to}=${HOST}:${port}`]);
  }

  /** Opens the proxies to a peer that now listens on `port`. */
  async up(id: PeerId, port: number): Promise<void> {
    this.#ports.set(id, port);
    for (const link of this.#links) {
      if (link.to !== id || link.proxy !== null) continue;
      // Another program may have taken the port meanwhile. The pair still connects, since the returning peer dials too.
      link.proxy = await ChaosProxy.open(() => this.#addressOf(id), link.port).catch(() => null);
      this.#applyFaults(link);
    }
  }

  /** Closes the proxies to a dead peer, so that dialling it fails as it would without a proxy. */
  async down(id: PeerId): Promise<void> {
    const gone = this.#links.filter(({ to }) => to === id);
    await Promise.all(gone.map(closeProxy));
  }

  /** Partitions these peers from the rest. An empty set heals the partition. */
  split(partitioned: ReadonlySet<PeerId>): void {
    this.#partitioned = partitioned;
    for (const link of this.#links) this.#applyFaults(link);
  }

  /** Sets the state of the direction from one peer to another. */
  treat(from: PeerId, to: PeerId, how: ConnectionCondition): void {
    this.#states.set(`${from} ${to}`, how);
    for (const link of this.#links) this.#applyFaults(link);
  }

  async close(): Promise<void> {
    await Promise.all(this.#links.map(closeProxy));
  }

  #addressOf(id: PeerId): Address | null {
    const port = this.#ports.get(id);
    return port === undefined ? null : { host: HOST, port };
  }

  #applyFaults({ from, to, proxy }: Link): void {
    proxy?.setFaults('out', this.#faultsOf(from, to));
    proxy?.setFaults('back', this.#faultsOf(to, from));
  }

  #faultsOf(from: PeerId, to: PeerId): ProxyFaults {
    const isApart = this.#partitioned.has(from) !== this.#partitioned.has(to);
    return FAULTS[isApart ? 'cut' : (this.#states.get(`${from} ${to}`) ?? 'whole')];
  }
}

async function closeProxy(link: Link): Promise<void> {
  const { proxy } = link;
  link.proxy = null;
  await proxy?.close();
}
