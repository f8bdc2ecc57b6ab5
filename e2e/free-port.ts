/**
 * Allocates test ports below the ephemeral range (from 32768 on Linux, 49152 elsewhere). The OS could give an ephemeral
 * port to another socket before the program under test starts, or while it restarts.
 */
import { createServer, type Server } from 'node:net';

const LOWEST = 20_000;
const BLOCKS = 240;
/** A process owns a block of ports while it listens on the first, so parallel tests never get the same one. */
const BLOCK_SIZE = 50;

const owned: number[] = [];

export async function freePort(): Promise<number> {
  for (;;) {
    const port = owned.shift();
    if (port === undefined) {
      await tryToOwnBlock();
      continue;
    }
    const probe = await listenOn(port);
    if (probe === null) continue;
    await new Promise((resolve) => probe.close(resolve));
    return port;
  }
}

async function tryToOwnBlock(): Promise<void> {
  const first = LOWEST + BLOCK_SIZE * Math.floor(Math.random() * BLOCKS);
  const lock = await listenOn(first);
  if (lock === null) return;
  lock.unref();
  for (let port = first + 1; port < first + BLOCK_SIZE; port += 1) owned.push(port);
}

/** Null if the port is in use. */
function listenOn(port: number): Promise<Server | null> {
  const server = createServer((socket) => socket.destroy());
  return new Promise((resolve) => {
    server.once('error', () => resolve(null));
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}
