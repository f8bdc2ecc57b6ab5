/** A private HyperDHT for tests, whose nodes know only each other. */
import createTestnet from 'hyperdht/testnet.js';

/** Enough for everything that a peer asks of the DHT. */
const NODES = 5;

export interface LocalDht {
  /** `host:port` of the bootstrap nodes. */
  readonly bootstrap: readonly string[];
  readonly close: () => Promise<void>;
}

/** Starts the nodes on this host. Nothing leaves the machine if that is loopback. */
export async function openLocalDht(host = '127.0.0.1', port = 0): Promise<LocalDht> {
  const testnet = await createTestnet(NODES, { host, port });
  return {
    bootstrap: testnet.bootstrap.map((node) => `${node.host}:${node.port}`),
    close: () => testnet.destroy(),
  };
}
