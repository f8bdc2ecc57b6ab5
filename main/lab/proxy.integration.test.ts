/** Fault injection by the TCP proxy. */
import { once } from 'node:events';
import { type AddressInfo, type Server, type Socket, connect, createServer } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';
import { ChaosProxy } from './proxy.ts';

const closing: (() => void | Promise<void>)[] = [];

afterEach(async () => {
  vi.useRealTimers();
  for (const close of closing.splice(0).toReversed()) await close();
});

/** The data received on a socket so far, and how the socket ended. */
class Reading {
  text = '';
  end: 'open' | 'ended' | 'broken' = 'open';
  readonly socket: Socket;

  constructor(socket: Socket) {
    this.socket = socket;
    socket.setEncoding('utf8').on('data', (text) => {
      this.text += String(text);
    });
    socket.on('error', () => {
      this.end = 'broken';
    });
    socket.on('end', () => {
      this.end = 'ended';
    });
  }

  async until(condition: () => boolean): Promise<void> {
    await expect.poll(condition).toBe(true);
  }
}

/** A server that records what it receives, behind a proxy. */
async function behindProxy(): Promise<{ proxy: ChaosProxy; accepted: Reading[] }> {
  const accepted: Reading[] = [];
  const server: Server = createServer((socket) => accepted.push(new Reading(socket)));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const proxy = await ChaosProxy.open(() => ({ host: '127.0.0.1', port }));
  closing.push(() => void server.close());
  closing.push(() => proxy.close());
  return { proxy, accepted };
}

/** A client with a connection through the proxy, and the server's end of it. */
async function joined(
  proxy: ChaosProxy,
  accepted: readonly Reading[],
): Promise<{ client: Reading; server: Reading }> {
  const before = accepted.length;
  const client = new Reading(connect(proxy.port, '127.0.0.1'));
  closing.push(() => void client.socket.destroy());
  client.socket.write('hello ');
  await expect.poll(() => accepted.at(before)?.text).toBe('hello ');
  return { client, server: accepted[before] as Reading };
}

test('forwards data and end of stream in both directions', async () => {
  const { proxy, accepted } = await behindProxy();
  const { client, server } = await joined(proxy, accepted);
  server.socket.end('bye');
  await client.until(() => client.end === 'ended');
  expect(client.text).toBe('bye');
});

test('delays without reordering', async () => {
  const { proxy, accepted } = await behindProxy();
  const { client, server } = await joined(proxy, accepted);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  // Each poll advances the fake timers, but never this far.
  const delayMs = 3_600_000;
  proxy.setFaults('out', { delayMs });
  client.socket.write('one ');
  await vi.waitFor(() => expect(proxy.delayed).toBe(1));
  proxy.setFaults('out', { delayMs: 0 });
  client.socket.write('two');
  await vi.waitFor(() => expect(proxy.delayed).toBe(2));
  expect(server.text).toBe('hello ');
  vi.advanceTimersByTime(delayMs);
  await vi.waitFor(() => expect(server.text).toBe('hello one two'));
});

test('silently drops one direction, and breaks the connection when the fault ends', async () => {
  const { proxy, accepted } = await behindProxy();
  const { client, server } = await joined(proxy, accepted);
  proxy.setFaults('out', { swallow: true });
  client.socket.write('lost');
  server.socket.write('still here');
  await client.until(() => client.text === 'still here');
  expect(server.text).toBe('hello ');
  expect([client.end, server.end]).toEqual(['open', 'open']);
  proxy.setFaults('out', { swallow: false });
  await client.until(() => client.end === 'broken');
  await server.until(() => server.end === 'broken');
  expect(server.text).toBe('hello ');
});

test('accepts a connection during a cut without forwarding it', async () => {
  const { proxy, accepted } = await behindProxy();
  proxy.setFaults('back', { swallow: true });
  const client = new Reading(connect(proxy.port, '127.0.0.1'));
  closing.push(() => void client.socket.destroy());
  client.socket.write('hello');
  await expect.poll(() => proxy.connections).toBe(1);
  expect(accepted).toEqual([]);
  proxy.setFaults('back', { swallow: false });
  await client.until(() => client.end === 'broken');
  await joined(proxy, accepted);
});

test('resets both ends', async () => {
  const { proxy, accepted } = await behindProxy();
  const { client, server } = await joined(proxy, accepted);
  proxy.reset();
  await Promise.all([client, server].map((one) => one.until(() => one.end === 'broken')));
  expect(proxy.connections).toBe(0);
});
