/** A public network in the small, for tests: HyperDHT nodes that know each other and nobody else. */
import createTestnet from 'hyperdht/testnet.js';

/** So many are enough for all that a peer asks of the network. */
const NODES = 5;

/** A network that runs. */
export interface PublicNetwork {
  /** `host:port` of a node to begin with. */
  readonly bootstrap: readonly string[];
  readonly close: () => Promise<void>;
}

/** Starts the nodes on this host. Nothing leaves the machine if that is loopback. */
export async function openPublicNetwork(host = '127.0.0.1', port = 0): Promise<PublicNetwork> {
  const testnet = await createTestnet(NODES, { host, port });
  return {
    bootstrap: testnet.bootstrap.map((node) => `${node.host}:${node.port}`),
    close: () => testnet.destroy(),
  };
}
