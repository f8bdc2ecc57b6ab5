/** Runs the public servers of the simulated internet in a separate process, and prints their addresses: `internet-nodes.ts HOST PORT`. */
import { openLocalDht } from '../../main/platform/network/testing/local-dht.ts';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import type { PublicServers } from './internet.ts';

/** As many as an admin's app picks. */
const RELAYS = 5;

const [host = '127.0.0.1', port = '0'] = process.argv.slice(2);
const { bootstrap } = await openLocalDht(host, Number(port));
const relays = await Promise.all(Array.from({ length: RELAYS }, () => startTestRelay({ host })));
const servers: PublicServers = {
  bootstrap,
  relays: relays.map(({ url }) => url),
  fileServers: [(await startTestFileServer({ host })).url],
};
console.log(JSON.stringify(servers));
