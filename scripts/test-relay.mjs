/**
 * Runs the test relay or the test file server on loopback, in memory, and prints its URL.
 *
 *     node scripts/test-relay.mjs [--port 7447] [--faults '{"drop":true}']
 *     node scripts/test-relay.mjs --kind file-server [--port 7448]
 *
 * The faults are the `RelayFaults` of main/server/testing/relay-core.ts.
 */
import { parseArgs } from 'node:util';
import { startTestFileServer } from '../main/server/testing/test-file-server.ts';
import { startTestRelay } from '../main/server/testing/test-relay.ts';

const { values } = parseArgs({
  options: {
    kind: { type: 'string', default: 'relay' },
    port: { type: 'string', default: '0' },
    faults: { type: 'string', default: '{}' },
  },
});
const start = values.kind === 'file-server' ? startTestFileServer : startTestRelay;
const server = await start({ ...JSON.parse(values.faults), port: Number(values.port) });
console.log(server.url);
