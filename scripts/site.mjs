/**
 * `npm run site` builds dist/site: the landing page, the invite page, the browser peer and the playground. LOCKSTEP_SITE is the
 * site's public URL; give `npm run pack` the same value so that the app's invite links point there. LOCKSTEP_RELEASES is the
 * latest release's page, as for `npm run pack`; without it, the site offers no downloads. LOCKSTEP_STUN overrides the STUN
 * servers. LOCKSTEP_MAILBOX and LOCKSTEP_FILE_SERVERS override the relays and file servers for groups created in a browser. The
 * script also builds the push forwarder, dist/forwarder; LOCKSTEP_FORWARDER is the URL at which that is published. Without it,
 * only computers can send push notifications to phones.
 */
import { join } from 'node:path';
import { buildIfStale } from './build.mjs';
import { isOnProjectNode, projectNode, root } from './lib/paths.mjs';
import { passThrough } from './lib/processes.mjs';
import { forwarderAddress, siteAddress } from './lib/site-address.mjs';
import { runScript, say, step } from './lib/terminal.mjs';
import { setUp } from './set-up.mjs';

runScript(async () => {
  const forwarder = forwarderAddress();
  await setUp({});
  // Vite needs a newer Node than a fresh machine may have.
  if (!isOnProjectNode()) return passThrough(projectNode, process.argv.slice(1));
  await buildIfStale(['playground', 'web']);
  const { buildSite } = await import('./lib/build-site.mjs');
  const { buildForwarder, DEPLOY_COMMAND } = await import('./lib/build-forwarder.mjs');
  const { DEFAULT_STUN_SERVERS } = await import('../shared/webrtc/default-stun-servers.ts');
  const { stunServersOf } = await import('../shared/webrtc/stun-servers.ts');
  const stunServers = stunServersOf(process.env['LOCKSTEP_STUN'], DEFAULT_STUN_SERVERS);
  const { DEFAULT_RELAYS } = await import('../shared/mailbox/default-relays.ts');
  const { DEFAULT_FILE_SERVERS } = await import('../shared/mailbox/default-file-servers.ts');
  const { fileServerSourceOf, relaySourceOf, serversOf } =
    await import('../main/app/relay-source.ts');
  const relays = serversOf(relaySourceOf({}, process.env), DEFAULT_RELAYS).candidates;
  const fileServers = serversOf(
    fileServerSourceOf({}, process.env),
    DEFAULT_FILE_SERVERS,
  ).candidates;
  const folder = join(root, 'dist', 'site');
  const addresses = { site: siteAddress(), releases: process.env['LOCKSTEP_RELEASES'] || null };
  await step('Building', () =>
    buildSite(folder, { ...addresses, fileServers, forwarder, relays }, stunServers),
  );
  await buildForwarder(join(root, 'dist', 'forwarder'));
  say(`A web server can have this folder as it is:\n${folder}`);
  say(`This publishes the push forwarder as a Cloudflare Worker:\n${DEPLOY_COMMAND}`);
  if (forwarder === null)
    say(
      'Then build again with its address in LOCKSTEP_FORWARDER. Until then only computers ring phones.',
    );
  return 0;
});
