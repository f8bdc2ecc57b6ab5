/** The real way out leads exactly where it is told. Nothing is connected here: TLS is a stand-in that remembers its options. */
import { EventEmitter } from 'node:events';
import { expect, test, vi } from 'vitest';
import { WAYS_OUT } from './network.ts';

const told = vi.hoisted((): object[] => []);

vi.mock('node:dns/promises', () => ({
  lookup: async () => [{ address: '93.184.215.14', family: 4 }],
}));
vi.mock('node:tls', () => ({
  connect: (options: object) => {
    told.push(options);
    const socket = Object.assign(new EventEmitter(), {
      destroy: () => told.push({ isGone: true }),
    });
    setImmediate(() => socket.emit(told.length === 1 ? 'secureConnect' : 'error', new Error('no')));
    return socket;
  },
}));

test('a connection goes to the checked address, and its server has to prove the name', async () => {
  const server = { address: '93.184.215.14', name: 'a.example' };
  const { signal } = new AbortController();
  expect(await WAYS_OUT.lookUp('a.example')).toEqual(['93.184.215.14']);
  await WAYS_OUT.connect(server, signal);
  const options = {
    host: '93.184.215.14',
    port: 443,
    servername: 'a.example',
    rejectUnauthorized: true,
    ALPNProtocols: ['http/1.1'],
  };
  expect(told).toEqual([options]);
  await expect(WAYS_OUT.connect(server, signal)).rejects.toThrow('no');
  expect(told).toEqual([options, options, { isGone: true }]);
});
