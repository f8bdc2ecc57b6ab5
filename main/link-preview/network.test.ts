/**
 * The real network adapter connects to exactly the given address. TLS is a stub that records its options, so nothing is
 * connected.
 */
import { EventEmitter } from 'node:events';
import { expect, test, vi } from 'vitest';
import { LINK_PREVIEW_NETWORK } from './network.ts';

const told = vi.hoisted((): object[] => []);

vi.mock('node:dns/promises', () => ({
  default: { lookup: async () => [{ address: '93.184.215.14', family: 4 }] },
}));
vi.mock('node:tls', () => ({
  default: {
    connect: (options: object) => {
      told.push(options);
      const socket = Object.assign(new EventEmitter(), {
        destroy: () => told.push({ isGone: true }),
      });
      setImmediate(() =>
        socket.emit(told.length === 1 ? 'secureConnect' : 'error', new Error('no')),
      );
      return socket;
    },
  },
}));

test('connects to the checked address and verifies the certificate against the host name', async () => {
  const server = { address: '93.184.215.14', name: 'a.example' };
  const { signal } = new AbortController();
  expect(await LINK_PREVIEW_NETWORK.lookUp('a.example')).toEqual(['93.184.215.14']);
  await LINK_PREVIEW_NETWORK.connect(server, signal);
  const options = {
    host: '93.184.215.14',
    port: 443,
    servername: 'a.example',
    rejectUnauthorized: true,
    ALPNProtocols: ['http/1.1'],
  };
  expect(told).toEqual([options]);
  await expect(LINK_PREVIEW_NETWORK.connect(server, signal)).rejects.toThrow('no');
  expect(told).toEqual([options, options, { isGone: true }]);
});
