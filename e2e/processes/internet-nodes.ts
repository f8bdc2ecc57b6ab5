/** Runs the DHT nodes of the simulated internet in a separate process: `internet-nodes.ts HOST PORT`. */
import { openLocalDht } from '../../main/platform/network/testing/local-dht.ts';

const [host = '127.0.0.1', port = '0'] = process.argv.slice(2);
const { bootstrap } = await openLocalDht(host, Number(port));
process.stdout.write(`${bootstrap.join(' ')}\n`);
