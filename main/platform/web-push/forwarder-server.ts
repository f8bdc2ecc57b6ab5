/** The forwarder under Node: for a club server, and on loopback for `npm run web` and tests. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { forward, type PostPush } from './forwarder.ts';

/** Port 0 takes a free one. */
export async function serveForwarder(port: number): Promise<Server> {
  const server = createServer((incoming, outgoing) => {
    answerPushRequest(incoming, outgoing).catch(() => outgoing.destroy());
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return server;
}

export async function answerPushRequest(
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  post?: PostPush,
): Promise<void> {
  // Also compiled with the DOM's `RequestInit`, which knows neither `duplex` nor Node's streams.
  const init: object =
    incoming.method === 'POST' ? { method: 'POST', body: incoming, duplex: 'half' } : {};
  const env = { LOCKSTEP_PUSH: process.env['LOCKSTEP_PUSH'] };
  const response = await forward(new Request('http://127.0.0.1/', init), env, undefined, post);
  // A refused request may not have been read to its end.
  const headers = { ...Object.fromEntries(response.headers), connection: 'close' };
  outgoing.writeHead(response.status, headers).end(await response.text());
}
