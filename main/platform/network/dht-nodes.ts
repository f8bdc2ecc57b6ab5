/** The DHT node that all peers of a process share. It exists while one of them uses it, and the library is loaded lazily. */
import type HyperDHT from 'hyperdht';
import { DHT_KEEP_ALIVE_MS, RANDOM_PUNCH_MS } from '../../peer/network/limits.ts';
import { formatAddress } from '../../util/addresses.ts';

/** A transport's use of the node. */
export interface DhtLease {
  /** Rejects if the library's native addons are missing or blocked. */
  readonly node: Promise<HyperDHT>;
  /** Call it once. */
  readonly release: () => Promise<void>;
}

export class DhtNodes {
  /** By the list of bootstrap nodes. */
  readonly #nodes = new Map<string, { readonly node: Promise<HyperDHT>; users: number }>();

  /** `bootstrap`: see `DhtOptions`. */
  lease(bootstrap: readonly string[] | null): DhtLease {
    const name = JSON.stringify(bootstrap);
    const shared = this.#nodes.get(name) ?? { node: createNode(bootstrap), users: 0 };
    this.#nodes.set(name, shared);
    shared.users++;
    const release = async (): Promise<void> => {
      if (--shared.users > 0) return;
      this.#nodes.delete(name);
      await (await shared.node.catch(() => null))?.destroy({ force: true });
    };
    return { node: shared.node, release };
  }
}

async function createNode(bootstrap: readonly string[] | null): Promise<HyperDHT> {
  const { default: Dht } = await import('hyperdht');
  const isLocal = bootstrap?.every((node) => node.startsWith('127.')) === true;
  const dht = new Dht({
    ...(bootstrap !== null && { bootstrap }),
    ...(isLocal && { host: '127.0.0.1' }),
    // A client only: this peer does not serve as a node of the public DHT.
    ephemeral: true,
    randomPunchInterval: RANDOM_PUNCH_MS,
  });
  slowDownPings(dht);
  return dht;
}

/** For each announced key, the library pings three nodes every three seconds. A recent answer does as well. */
function slowDownPings(dht: HyperDHT): void {
  const ping = dht.ping.bind(dht);
  const answers = new Map<string, { readonly answer: unknown; readonly at: number }>();
  dht.ping = async (to, options) => {
    if (options !== undefined) return ping(to, options);
    for (const [address, { at }] of answers)
      if (performance.now() - at > DHT_KEEP_ALIVE_MS) answers.delete(address);
    const recent = answers.get(formatAddress(to));
    if (recent !== undefined) return recent.answer;
    const answer = await ping(to);
    answers.set(formatAddress(to), { answer, at: performance.now() });
    return answer;
  };
}
