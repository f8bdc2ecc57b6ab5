/** A forwarder in the test's process, until the test ends. It reaches only `LOCKSTEP_PUSH`, which `MockPushService` sets. */
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { serveForwarder } from '../forwarder-server.ts';

/** `requests` counts as they arrive. */
export async function startForwarder(): Promise<{
  readonly url: string;
  readonly requests: number;
}> {
  const server = await serveForwarder(0);
  onTestFinished(() => server.close().closeAllConnections());
  const forwarder = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    requests: 0,
  };
  server.on('request', () => forwarder.requests++);
  return forwarder;
}
