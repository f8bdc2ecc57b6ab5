/** A browser's transport connects to the page server before its peer has started. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { PEER_SOCKET_PATH } from '../../peer/network/pages/websocket-pipe.ts';
import { AHEAD_MS, WebSocketTransport } from '../../peer/network/pages/websocket-transport.ts';
import { SILENT, temporaryFolder, until, valueOf } from '../../peer/testing/peers.ts';
import { PageHost } from './page-host.ts';

async function dialAhead() {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'index.html'), '');
  const pages = new PageHost({ folder, publicOrigin: null, logger: SILENT });
  const port = valueOf(await pages.start({ host: '127.0.0.1', port: 0 }));
  onTestFinished(() => pages.close());
  const server = { host: '127.0.0.1', port };
  const sockets: WebSocket[] = [];
  const transport = new WebSocketTransport(server, () => {
    const host = `127.0.0.1:${port}`;
    const socket = new WebSocket(`ws://${host}${PEER_SOCKET_PATH}`, { origin: `http://${host}` });
    sockets.push(socket);
    return socket;
  });
  const timers = vi.spyOn(globalThis, 'setTimeout');
  transport.dialAhead();
  // The test decides when the channel expires.
  const at = timers.mock.calls.findLastIndex(([, ms]) => ms === AHEAD_MS);
  const [expire] = timers.mock.calls[at];
  clearTimeout(timers.mock.results[at].value);
  timers.mockRestore();
  await new Promise((resolve) => sockets[0].once('message', resolve));
  return { expire, server, sockets, transport };
}

test('the first dial needs no round trip, and the second has a channel of its own', async () => {
  const { expire, server, sockets, transport } = await dialAhead();
  const send = vi.spyOn(sockets[0], 'send');
  const first = valueOf(await transport.dial(server));
  expect(sockets).toHaveLength(1);
  expect(send).not.toHaveBeenCalled();
  expire();
  const second = valueOf(await transport.dial(server));
  expect(second.binding).not.toEqual(first.binding);
  expect(first.stream.destroyed).toBe(false);
  for (const { stream } of [first, second]) stream.destroy();
});

test.each(['expires', 'closes'])('a channel that no dial takes ends when it %s', async (how) => {
  const { expire, server, sockets, transport } = await dialAhead();
  if (how === 'expires') expire();
  else await transport.close();
  await until(() => expect(sockets[0].readyState).toBe(WebSocket.CLOSED));
  valueOf(await transport.dial(server)).stream.destroy();
  expect(sockets).toHaveLength(2);
});
