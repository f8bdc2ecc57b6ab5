/** The stores alone on a port of loopback, for `npm run web`, `npm run cluster` and tests. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createLogger } from '../../platform/logger.ts';
import { type MailStores, type MailStoresOptions, openMailStores } from './mail-stores.ts';

const HOST = '127.0.0.1';
const QUOTA_BYTES = 2 ** 30;

export interface LocalStores extends Omit<MailStores, 'route' | 'thread'> {
  readonly port: number;
}

/** Port 0 is a free one. Throws if the folder or the port can't be used. */
export async function serveLocalStores(
  folder: string,
  port: number,
  options: Partial<MailStoresOptions> = {},
): Promise<LocalStores> {
  const logger = createLogger({ level: 'silent' });
  const opened = await openMailStores({
    folder,
    logger,
    pass: null,
    quotaBytes: QUOTA_BYTES,
    ...options,
  });
  if (!opened.ok) throw new Error(opened.error);
  const { route, usage } = opened.value;
  const server = createServer((request, response) => {
    if (!route.answer(request, response, request.socket.remoteAddress ?? HOST))
      response.writeHead(404).end();
  }).on('upgrade', (request, socket, head) => {
    if (!route.upgrade(request, socket, head, request.socket.remoteAddress ?? HOST))
      socket.destroy();
  });
  const close = (): Promise<void> => {
    server.close().closeAllConnections();
    return opened.value.close();
  };
  try {
    await once(server.listen(port, HOST), 'listening');
  } catch (error) {
    await close();
    throw error;
  }
  return { port: (server.address() as AddressInfo).port, usage, close };
}
