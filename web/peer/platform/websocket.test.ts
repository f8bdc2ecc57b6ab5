/** The browser's SSRF guard. No socket is real. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { webSockets } from './websocket.ts';

function isDialled(url: string, isPublicOnly = true): boolean {
  const dials: string[] = [];
  vi.stubGlobal(
    'WebSocket',
    class extends EventTarget {
      constructor(to: string) {
        super();
        dials.push(to);
      }
      close = vi.fn();
    },
  );
  onTestFinished(() => void vi.unstubAllGlobals());
  const listener = { opened: vi.fn(), message: vi.fn(), ended: vi.fn() };
  webSockets.connect(url, { isPublicOnly, messageBytesMax: 1 }, listener).close();
  return dials.length > 0;
}

test.each([
  ...['127.0.0.1', '127.1', '2130706433', '0x7f.1', '127.0.0.1.', '0', '192.168.1.1:8443'],
  ...['[::1]', '[::ffff:127.0.0.1]', '[fd00::1]'],
  ...['localhost', 'localhost.', 'a.localhost', 'router', 'nas.local', 'nas.lan', 'a.home.arpa'],
])('wss://%s is dialled only if it is the page’s own choice', (host) => {
  expect([isDialled(`wss://${host}`), isDialled(`wss://${host}`, false)]).toEqual([false, true]);
});

test('a public name is dialled, but only with TLS', () => {
  expect(isDialled('wss://relay.example.org:8443/local')).toBe(true);
  expect(isDialled('wss://1.local.example.org.')).toBe(true);
  expect(isDialled('ws://relay.example.org')).toBe(false);
});
