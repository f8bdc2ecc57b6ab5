/** A member with a long history who serves a build's page, behind a proxy that adds a phone's round trip and, if asked, its bandwidth. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../../e2e/free-port.ts';
import { createLogger } from '../../main/platform/logger.ts';
import { PageHost } from '../../main/platform/pages/page-host.ts';
import { must } from '../../shared/util/assert.ts';
import { payloadOf } from '../../shared/record/payload.ts';
import { absentVoters, inviteLinkOf, prepareHistory, startPeer } from '../local-peer.ts';

const ROUND_TRIP_MS = 160;
const PACKET_BYTES = 1_460;
/** A timer that is this late costs the line no bandwidth. */
const TIMER_SLACK_MS = 20;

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
  /** Limits what all browsers receive together. */
  readonly limitTo: (bitsPerSecond: number) => void;
  /** The page's URL with a new invite. */
  readonly invite: () => Promise<string>;
  readonly close: () => Promise<void>;
}

/** One direction of a line, whose connections take turns with a packet each. */
class Line {
  bitsPerSecond = Infinity;
  delivered = 0;
  #freeAt = 0;

  carry(from: Socket, to: Socket): void {
    let sent = Promise.resolve();
    from.on('data', (bytes: Buffer) => void (sent = sent.then(() => this.#send(bytes, to))));
    from.on('close', () => void sent.then(() => setTimeout(() => to.destroy(), ROUND_TRIP_MS / 2)));
    from.on('error', () => from.destroy());
  }

  async #send(bytes: Buffer, to: Socket): Promise<void> {
    const size = this.bitsPerSecond === Infinity ? bytes.length : PACKET_BYTES;
    for (let at = 0; at < bytes.length && !to.destroyed; at += size) {
      const packet = bytes.subarray(at, at + size);
      const now = performance.now();
      this.#freeAt =
        Math.max(this.#freeAt, now - TIMER_SLACK_MS) + (packet.length * 8_000) / this.bitsPerSecond;
      if (this.#freeAt > now) await sleep(this.#freeAt - now);
      setTimeout(() => {
        this.delivered += packet.length;
        to.write(packet);
      }, ROUND_TRIP_MS / 2);
    }
  }
}

export async function openDistantHost(options: DistantHostOptions): Promise<DistantHost> {
  const { checkout, data, messages, port } = options;
  const logger = createLogger({ level: 'silent' });
  const [up, down] = [new Line(), new Line()];
  const proxy = createServer((browser) => {
    const server = connect(pagePort, '127.0.0.1');
    up.carry(browser, server);
    down.carry(server, browser);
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
    downloaded: () => down.delivered,
    limitTo: (bitsPerSecond) => (down.bitsPerSecond = bitsPerSecond),
    invite: async () => `${origin}/#${await inviteLinkOf(ada, 1)}`,
    async close() {
      await ada.close();
      await pages.close();
      proxy.close();
    },
  };
}
