/**
 * `npx node bench/club-server.ts`: 15 and 150 of the app's relay clients at one `--serve` process. Each subscribes to all devices and
 * two tags. Prints how long a letter takes from its signing to the last device, and the server's peak memory.
 */
import { allSince } from '../shared/util/time-ranges.ts';
import './set-up.ts';
import { randomBytes } from 'node:crypto';
import { startClubServer } from '../e2e/processes/fixtures/club-server.ts';
import { peakMbOf } from '../e2e/usage.ts';
import { createRelayPool } from '../main/peer/mailbox/nostr/pool.ts';
import { authorOf, silentLogger } from '../main/peer/mailbox/nostr/testing/clients.ts';
import { envelopeCapacity } from '../main/peer/sealing/envelope.ts';
import { relayUrlOf } from '../shared/mailbox/club-server.ts';
import { assert } from '../shared/util/assert.ts';
import { percentilesOf, timeOf } from './measure.ts';
import { scratchFolder } from './scratch.ts';

const LETTERS = 20;
/** All devices share this thread, so a larger burst would measure only their decoding. */
const AT_ONCE = 5;
/** A signed letter with a few short texts. */
const CONTENT_BYTES = 800;

for (const count of [15, 150]) {
  const server = await startClubServer(scratchFolder());
  try {
    const times = await measure([relayUrlOf(server)], count);
    console.log(`${count} devices, ${times}; server's peak ${peakMbOf(server.pid).toFixed(0)} MB`);
  } finally {
    await server.peer.kill();
  }
}

async function measure(relays: readonly string[], count: number): Promise<string> {
  let bytes = 2_048;
  while (envelopeCapacity(count, bytes) < CONTENT_BYTES) bytes *= 2;
  const devices = Array.from({ length: count }, (_, index) => ({
    ...authorOf(index + 1),
    pool: createRelayPool({ allowed: relays, logger: silentLogger }),
  }));
  let onArrival = (): void => undefined;
  const arrivals = (left: number): Promise<void> =>
    new Promise((resolve) => {
      onArrival = () => (--left === 0 ? resolve() : undefined);
    });
  const listener = {
    unread: () => [allSince(0)],
    event: () => onArrival(),
    synced: () => onArrival(),
    served() {},
    changed() {},
  };
  const filter = {
    relays,
    authors: devices.map(({ key }) => key),
    tags: ['a', 'b'].map((digit) => digit.repeat(64)),
  };
  for (const { pool } of devices) pool.subscribe(filter, listener);
  await arrivals(count);

  const post = async ({ pool, signer }: (typeof devices)[number]): Promise<void> => {
    const build = async () => ({ signer, tag: null, content: randomBytes(bytes) });
    const { signal } = new AbortController();
    const result = await pool.post({ relays, priority: () => 'text', build, signal });
    assert(result?.storedAt.length === 1, 'the relay keeps the letter');
  };
  const timeLettersOf = (writers: typeof devices): Promise<number> =>
    timeOf(() => Promise.all([arrivals(writers.length * count), ...writers.map(post)]));
  const times: number[] = [];
  for (const writer of [...devices, ...devices].slice(0, LETTERS))
    times.push(await timeLettersOf([writer]));
  const together = await timeLettersOf(devices.slice(-AT_ONCE));
  for (const { pool } of devices) pool.close();
  const [median, longest] = [percentilesOf(times).p50, Math.max(...times)].map(Math.round);
  return `letters of ${bytes} bytes: median ${median} ms, longest ${longest} ms; ${AT_ONCE} at once ${together.toFixed(0)} ms`;
}
