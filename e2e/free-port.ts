/**
 * Allocates test ports below the ephemeral range (from 32768 on Linux, 49152 elsewhere). The OS could give an ephemeral
 * port to another socket before the program under test starts, or while it restarts.
 */
import { createServer } from 'node:net';

/** Each of Vitest's workers has a range of its own, so that it can't take the port of another test's stopped peer. */
const RANGES = 12;
const COUNT = 1_000;
const LOWEST = 20_000 + COUNT * (Number(process.env['VITEST_POOL_ID'] ?? 0) % RANGES);

/** Separate test runs start at different offsets. */
let next = Math.floor(Math.random() * COUNT);

export async function freePort(): Promise<number> {
  const port = LOWEST + (next % COUNT);
  next += 1;
  const server = createServer();
  const isFree = await new Promise<boolean>((resolve) => {
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => resolve(true));
  });
  if (!isFree) return freePort();
  await new Promise((resolve) => server.close(resolve));
  return port;
}
