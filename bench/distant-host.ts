/** A member with a long history who serves a build's page, behind a proxy that adds a phone's round trip. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { freePort } from '../e2e/free-port.ts';
import { lastOf, openHistory, PEOPLE } from '../e2e/long-history.ts';
import { openPeer } from '../main/peer/assembly/peer.ts';
import { createLogger } from '../main/platform/logger.ts';
import { PageHost } from '../main/platform/pages/page-host.ts';
import { must } from '../shared/assert.ts';
import { payloadOf } from '../shared/record/payload.ts';

const ROUND_TRIP_MS = 160;

/** Keeps a benchmark's invites out of the user's key store. */
export const NO_INVITES = {
  put: () => Promise.resolve({ ok: true, value: null } as const),
  newest: () => Promise.resolve([]),
};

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

/** Writes the history, and returns its newest text. */
async function writeHistory(data: string, messages: number): Promise<string> {
  const store = await openHistory(data, messages);
  const last = lastOf(messages);
  const tail = await store.readEntries({ from: last - 1, to: last, bytesMax: 1024 * 1024 });
  await store.close();
  const entry = tail.findLast(({ kind }) => kind === 'message');
  const newest = payloadOf(must(entry, 'a message').body);
  return must(newest?.kind === 'text' ? newest.text : null, 'a text');
}

export async function openDistantHost(options: DistantHostOptions): Promise<DistantHost> {
  const { checkout, data, messages, port } = options;
  const log = createLogger({ level: 'silent' });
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
  const pages = new PageHost({ folder: join(checkout, 'dist', 'web'), publicOrigin: origin, log });
  await pages.start({ host: '127.0.0.1', port: pagePort });
  const newestText = await writeHistory(data, messages);
  // The history's other voters don't exist: no new message would become final, and they are dialled at an unused port.
  const unused = `127.0.0.1:${await freePort()}`;
  const dial = new Map(PEOPLE.slice(1).map((_, i) => [i + 2, unused]));
  const place = { id: 1, data, host: '127.0.0.1', port: 0, seeds: [], invite: null, code: null };
  const opened = await openPeer(
    { ...place, name: null, dial, log, inviteStore: NO_INVITES, pages: pages.attach },
    () => undefined,
  );
  if (!opened.ok) throw new Error(opened.error.message);
  const ada = opened.value;
  return {
    newestText,
    downloaded: () => downloaded,
    async invite() {
      const invite = await ada.membership.makeInvite({ until: 0, uses: 1 });
      if (!invite.ok) throw new Error(invite.error.message);
      return `${origin}/#${invite.value.link}`;
    },
    async close() {
      await ada.close();
      await pages.close();
      proxy.close();
    },
  };
}
