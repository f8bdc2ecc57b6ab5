/** Fixtures for the browser peer's journeys: the site with two relays, or a member's page server, each with Ada's peer. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { createRelayPool } from '../../main/peer/mailbox/nostr/pool.ts';
import type { PeerOptions } from '../../main/peer/peer-options.ts';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { linkOf, SILENT, startPeer } from '../../main/peer/testing/peers.ts';
import { PageHost } from '../../main/platform/pages/page-host.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { payloadOf } from '../../shared/record/payload.ts';
import { freePort } from '../free-port.ts';
import type { AppLauncher } from './electron-app.ts';
import { Phone } from './phone.ts';
import { letIn } from './window-steps.ts';

const ADA = { name: 'Ada', groupName: 'Lake weekend' };

/** The browser would announce its hidden address by multicast, and resolve the STUN server's address to loopback. */
export const WEBRTC_ARGS = [
  '--disable-features=WebRtcHideLocalIpsWithMdns',
  '--host-resolver-rules=MAP * 127.0.0.1, EXCLUDE 45.0.*',
];

/** Registers the end of a server. Ada's peer always ends with its test, so with a later end each further test restarts it. */
type OnEnd = (end: () => Promise<void>) => void;

/** Without `stunServers` the page has no WebRTC. */
export async function serveSite(
  launcher: AppLauncher,
  stunServers: readonly string[] | null,
  forwarder: string | null = null,
  onEnd: OnEnd = onTestFinished,
) {
  const folder = join(launcher.folder, 'site');
  // It loads Vite, which the tests at a page server don't need.
  const { buildSite } = await import('../../scripts/lib/build-site.mjs');
  await buildSite(folder, { site: null, releases: null, forwarder }, stunServers);
  const site = await serveFolder(folder, 0);
  onEnd(async () => site.close());
  return { ...site, folder };
}

/** From the invitation's page into the conversation, as Ben. */
export async function joinOnSite(
  launcher: AppLauncher,
  url: string,
  host?: Parameters<typeof letIn>[0],
): Promise<Phone> {
  const phone = await Phone.open(launcher, url, WEBRTC_ARGS);
  await phone.accept('Ben');
  if (host !== undefined) await letIn(host);
  await phone.app.untilOpen();
  return phone;
}

/** On the site: the browser has OPFS, and reaches Ada only by the mailbox, unless it is given WebRTC. */
export async function groupOnSite(
  launcher: AppLauncher,
  {
    fileServers = [],
    forwarder = null,
    onEnd = onTestFinished,
    stunServers = null,
    webRtc = null,
    ...given
  }: Partial<Pick<PeerOptions, 'data' | 'webRtc'>> & {
    onEnd?: OnEnd;
    fileServers?: readonly string[];
    forwarder?: string | null;
    stunServers?: readonly string[] | null;
  } = {},
) {
  const relays = await Promise.all([startTestRelay(), startTestRelay()]);
  const urls = relays.map(({ url }) => url);
  const site = await serveSite(launcher, stunServers, forwarder, onEnd);
  // Each start of Ada gets a new pool, as in the app, and so neither a spent rate limit nor a backoff.
  const pools = [];
  onEnd(async () => {
    for (const pool of pools) pool.close();
    await Promise.all(relays.map((relay) => relay.close()));
  });
  const newMailbox = () => {
    const pool = createRelayPool({ allowed: urls, logger: SILENT });
    pools.push(pool);
    return {
      relays: () => Promise.resolve(pool),
      choose: urls,
      ...(fileServers.length > 0 && { fileServers: { allowed: fileServers, choose: fileServers } }),
    };
  };
  const options = { ...ADA, ...given, mailbox: newMailbox(), webRtc };
  const { data, peer: ada } = await startPeer(1, options);
  await expect.poll(() => ada.status().mailbox?.relays.length).toBe(2);
  return {
    ada,
    data,
    folder: site.folder,
    relays,
    restart: async (): Promise<Peer> =>
      (await startPeer(1, { data, mailbox: newMailbox(), webRtc })).peer,
    site,
    url: invitationPageUrl(site.url, await linkOf(ada)),
  };
}

/** In Ada's Wi-Fi: the browser is connected to Ada. It has OPFS only if `host` is `localhost`. */
export async function groupAtPageServer(
  host: string,
  given: Partial<PeerOptions> = {},
  onEnd: OnEnd = onTestFinished,
) {
  const port = await freePort();
  const origin = `http://${host}:${port}`;
  const folder = fileURLToPath(new URL('../../dist/web', import.meta.url));
  const pages = new PageHost({ folder, publicOrigin: origin, logger: SILENT });
  await pages.start({ host: '127.0.0.1', port });
  onEnd(() => pages.close());
  const options = { ...ADA, pages: pages.attach, ...given };
  const { data, peer: ada } = await startPeer(1, options);
  const restart = async (): Promise<Peer> => (await startPeer(1, { ...options, data })).peer;
  return { ada, data, origin, restart, url: `${origin}/#${await linkOf(ada)}` };
}

export async function finalTexts(peer: Peer): Promise<readonly string[]> {
  const entries = await peer.history.entries(1, peer.status().commit);
  return entries.flatMap(({ body, kind }) => {
    const payload = kind === 'message' ? payloadOf(body) : null;
    return payload?.kind === 'text' && payload.text !== '' ? [payload.text] : [];
  });
}

export async function shownTexts({ app }: Pick<Phone, 'app'>): Promise<readonly string[]> {
  return (await app.rows()).flatMap(({ kind, text }) =>
    kind === 'message' && text !== '' ? [text] : [],
  );
}
