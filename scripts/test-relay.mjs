/**
 * Runs the test relay on loopback, in memory, and prints its URL.
 *
 *     node scripts/test-relay.mjs [--port 7447] [--faults '{"drop":true}']
 *
 * The faults are the `RelayFaults` of main/platform/test-relay/relay-core.ts.
 */
import { parseArgs } from 'node:util';
import { startTestRelay } from '../main/platform/test-relay/test-relay.ts';

const { values } = parseArgs({
  options: { port: { type: 'string', default: '0' }, faults: { type: 'string', default: '{}' } },
});
const relay = await startTestRelay({ ...JSON.parse(values.faults), port: Number(values.port) });
console.log(relay.url);
