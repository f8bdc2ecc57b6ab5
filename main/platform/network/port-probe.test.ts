/** How each system reports a closed port, or a local network that the app may not use. No socket is opened. */
import { EventEmitter } from 'node:events';
import { networkInterfaces } from 'node:os';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { probePort } from './port-probe.ts';
import { TlsTransport } from './tls-transport.ts';

/** The error of the next connection attempt, and its delay. */
let answer = { code: '', afterMs: 0 };

vi.mock('node:net', async (original) => ({
  ...(await original<typeof import('node:net')>()),
  connect: ({ host: address }) => {
    const socket = new EventEmitter();
    const failed = setTimeout(() => {
      socket.emit('error', Object.assign(new Error(answer.code), { code: answer.code, address }));
      socket.emit('close');
    }, answer.afterMs);
    return Object.assign(socket, {
      destroy: () => {
        clearTimeout(failed);
        socket.emit('close');
      },
    });
  },
}));

vi.mock('node:os', async (original) => ({
  ...(await original<typeof import('node:os')>()),
  networkInterfaces: vi.fn<typeof networkInterfaces>(),
}));

beforeEach(() => {
  vi.useFakeTimers();
  const own = { address: '192.168.1.5', netmask: '255.255.255.0', cidr: '192.168.1.5/24' };
  const ethernet = { ...own, family: 'IPv4', mac: '', internal: false } as const;
  vi.mocked(networkInterfaces).mockReturnValue({ ethernet: [ethernet] });
});

afterEach(() => {
  vi.useRealTimers();
});

test.each([
  ['win32', 'ECONNREFUSED', 2_000, 'not-running'],
  ['win32', 'ETIMEDOUT', 21_000, 'silent'],
  ['linux', 'EHOSTUNREACH', 0, 'silent'],
  ['darwin', 'EHOSTUNREACH', 0, 'kept-away'],
] as const)('on %s, %s after %i ms means %s', async (platform, code, afterMs, expected) => {
  answer = { code, afterMs };
  const examined = probePort({ host: '192.168.1.9', port: 6001 }, platform);
  await vi.advanceTimersByTimeAsync(5_000);
  expect(await examined).toBe(expected);
});

test.each([
  ['192.168.1.9', 'kept-away'],
  ['10.0.0.9', 'silent'],
])('on macOS, a dial to %s without a route fails as %s', async (host, kind) => {
  answer = { code: 'EHOSTUNREACH', afterMs: 0 };
  const dialled = new TlsTransport(undefined, 'darwin').dial({ host, port: 6001 });
  await vi.advanceTimersByTimeAsync(0);
  expect(await dialled).toMatchObject({ error: { kind } });
});
