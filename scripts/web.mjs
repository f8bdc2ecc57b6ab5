/** `npm run web` serves the site with the browser peer on this computer, beside two mailbox relays, two file servers and a push forwarder. */
import { join } from 'node:path';
import { buildIfStale } from './build.mjs';
import { isOnProjectNode, projectNode, root } from './lib/paths.mjs';
import { passThrough } from './lib/processes.mjs';
import { serveFolder } from './lib/serve-folder.mjs';
import { UserError, runScript, say, step } from './lib/terminal.mjs';
import { setUp } from './set-up.mjs';

/** The ports are fixed, because a browser stores its groups per origin, and a group stores the URLs of its relays. */
const SITE_PORT = 7480;
const RELAY_PORTS = [7481, 7482];
const FORWARDER_PORT = 7483;
const FILE_SERVER_PORTS = [7484, 7485];
const STORES_FOLDER = join(root, 'node_modules', '.cache', 'web-stores');

runScript(async () => {
  await setUp({});
  // Vite needs a newer Node than a fresh machine may have.
  if (!isOnProjectNode()) return passThrough(projectNode, process.argv.slice(1));
  await buildIfStale(['playground', 'web']);
  const { buildSite } = await import('./lib/build-site.mjs');
  const { serveLocalStores } = await import('../main/server/stores/local-stores.ts');
  const { serveForwarder } = await import('../main/platform/web-push/forwarder-server.ts');
  const folder = join(root, 'dist', 'site');
  const site = `http://localhost:${SITE_PORT}`;
  const urls = RELAY_PORTS.map((port) => `ws://127.0.0.1:${port}`);
  const fileServers = FILE_SERVER_PORTS.map((port) => `http://127.0.0.1:${port}`);
  const forwarder = `http://127.0.0.1:${FORWARDER_PORT}/`;
  await step('Building', () =>
    buildSite(folder, { site, releases: null, relays: urls, fileServers, forwarder }, []),
  );
  await Promise.all([
    serveFolder(folder, SITE_PORT),
    serveForwarder(FORWARDER_PORT),
    ...[...RELAY_PORTS, ...FILE_SERVER_PORTS].map((port) =>
      serveLocalStores(join(STORES_FOLDER, String(port)), port),
    ),
  ]).catch((error) => {
    throw new UserError(`Is npm run web running already? ${error.message}`);
  });
  const mailbox = [
    ...urls.map((url) => `--mailbox ${url}`),
    ...fileServers.map((url) => `--file-server ${url}`),
  ].join(' ');
  say(
    [
      `The site is at ${site}/, and a browser can start a group at ${site}/app/. Start the app with its servers:`,
      `  LOCKSTEP_SITE=${site} LOCKSTEP_STUN=none npm start -- ${mailbox}`,
      'Start a group, invite somebody who is somewhere else, and open that link in a browser here. Ctrl+C ends it.',
    ].join('\n'),
  );
  return new Promise(() => undefined);
});
