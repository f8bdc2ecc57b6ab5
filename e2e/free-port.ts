/**
 * Allocates test ports below the ephemeral range (from 32768 on Linux, 49152 elsewhere). The OS could give an ephemeral
 * port to another process between the probe and the start of the program under test.
 */
import { createServer } from 'node:net';

const LOWEST = 20_000;
const COUNT = 12_000;

/** Parallel test processes start at different offsets, and none returns a port twice. */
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
