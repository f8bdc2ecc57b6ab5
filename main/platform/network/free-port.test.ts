/** A system that grants 127.0.0.1 although another program listens on all interfaces, at port 6001. No socket is opened. */
import { EventEmitter } from 'node:events';
import { expect, test, vi } from 'vitest';
import { nextFreePort } from './free-port.ts';

const { listened } = vi.hoisted(() => ({ listened: new Set<string>() }));

vi.mock('node:net', () => ({
  createServer: () => ({
    once: vi.fn(),
    listen({ host, port }, onListening) {
      listened.add(host);
      Object.assign(this, { address: () => ({ port }), close: queueMicrotask });
      onListening();
    },
  }),
  connect: ({ port }) => {
    const socket = Object.assign(new EventEmitter(), { destroy: vi.fn() });
    queueMicrotask(() => socket.emit(port === 6001 ? 'connect' : 'error'));
    return socket;
  },
}));

test.each(['darwin', 'win32'])(
  'on %s a second app is proposed the next port, without a firewall prompt',
  async (platform) => {
    for (const host of ['0.0.0.0', '127.0.0.1'])
      expect(await nextFreePort(host, 6001, new Set(), platform)).toBe(6002);
    expect([...listened]).toEqual(['127.0.0.1']);
  },
);
