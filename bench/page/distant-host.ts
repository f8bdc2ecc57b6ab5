/** A member with a long history who serves a build's page, behind a proxy that adds a phone's round trip. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { freePort } from '../../e2e/free-port.ts';
import { createLogger } from '../../main/platform/logger.ts';
import { PageHost } from '../../main/platform/pages/page-host.ts';
import { must } from '../../shared/util/assert.ts';
import { payloadOf } from '../../shared/record/payload.ts';
import { absentVoters, inviteLinkOf, prepareHistory, startPeer } from '../local-peer.ts';

const ROUND_TRIP_MS = 160;

export interface DistantHostOptions {
  /** The checkout whose built page is served. The member's own code is always this checkout's. */
  readonly checkout: string;
  readonly data: string;
  readonly messages: number;
  readonly port: number;
}

export interface DistantHost {
  readonly newestText: string;
  /** The bytes that browsers have received so far. */
  readonly downloaded: () => number;
  /** The page's URL with a new invite. */
  readonly invite: () => Promise<string>;
  readonly close: () => Promise<void>;
}

function delay(from: Socket, to: Socket): void {
  from.on('data', (bytes) => setTimeout(() => to.write(bytes), ROUND_TRIP_MS / 2));
  from.on('close', () => setTimeout(() => to.destroy(), ROUND_TRIP_MS / 2));
  from.on('error', () => from.destroy());
}

export async function openDistantHost(options: DistantHostOptions): Promise<DistantHost> {
  const { checkout, data, messages, port } = options;
  const logger = createLogger({ level: 'silent' });
  let downloaded = 0;
  const proxy = createServer((browser) => {
    const server = connect(pagePort, '127.0.0.1');
    server.on('data', ({ length }) => (downloaded += length));
    delay(browser, server);
    delay(server, browser);
  });
  await once(proxy.listen(port, '127.0.0.1'), 'listening');
  const origin = `http://localhost:${port}`;
  const pagePort = await freePort();
  const pages = new PageHost({
    folder: join(checkout, 'dist', 'web'),
    publicOrigin: origin,
    logger,
  });
  await pages.start({ host: '127.0.0.1', port: pagePort });
  const newest = payloadOf((await prepareHistory(data, messages)).body);
  const ada = await startPeer({ id: 1, data, dial: await absentVoters(), pages: pages.attach });
  return {
    newestText: must(newest?.kind === 'text' ? newest.text : null, 'a text'),
    downloaded: () => downloaded,
    invite: async () => `${origin}/#${await inviteLinkOf(ada, 1)}`,
    async close() {
      await ada.close();
      await pages.close();
      proxy.close();
    },
  };
}
