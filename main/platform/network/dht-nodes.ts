/** The DHT node that all peers of a process share. It exists while one of them uses it, and the library is loaded lazily. */
import type HyperDHT from 'hyperdht';
import type { Server } from 'hyperdht';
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
  /** By public key. */
  readonly #withdrawals = new Map<string, Promise<unknown>>();

  /** `bootstrap`: see `DhtOptions`. */
  lease(bootstrap: readonly string[] | null): DhtLease {
    const name = JSON.stringify(bootstrap);
    const shared = this.#nodes.get(name) ?? { node: createNode(bootstrap), users: 0 };
    this.#nodes.set(name, shared);
    shared.users++;
    const release = async (): Promise<void> => {
      if (--shared.users > 0) return;
      this.#nodes.delete(name);
      // A destroyed node may never finish its withdrawals.
      this.#withdrawals.clear();
      await (await shared.node.catch(() => null))?.destroy({ force: true });
    };
    return { node: shared.node, release };
  }

  /** Closes the server of this key, which takes as long as an announcement that is under way. */
  async withdraw(key: string, server: Server): Promise<void> {
    const withdrawal = Promise.all([this.#withdrawals.get(key), server.close()]);
    this.#withdrawals.set(key, withdrawal);
    await withdrawal;
    if (this.#withdrawals.get(key) === withdrawal) this.#withdrawals.delete(key);
  }

  /** A node has one server for a key, and the old one's withdrawal would also end the new one's announcement. */
  async whenWithdrawn(key: string): Promise<void> {
    await this.#withdrawals.get(key);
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
  // The library tests only at its start whether its address is open. Hole punching works in every network.
  dht.on('network-change', () => (dht.firewalled = dht.io.firewalled = true));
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
