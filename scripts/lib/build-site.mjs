/**
 * Builds the site as static files. Each page inlines its style and script, and its content security policy allows only
 * those two and same-origin images.
 */
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build, runnerImport } from 'vite';
import { classicScript } from '../../build/classic-script.ts';
import { BUILD_TARGETS } from '../../shared/browsers.ts';
import { INVITATION_PAGE } from '../../shared/invites/link.ts';
import { pageEditsFor } from '../../shared/page-settings.ts';
import { readManifest } from './files.mjs';
import { licencesOfWeb } from './licences.mjs';
import { nodeModules, root } from './paths.mjs';

/** The browser peer's path on the site. It must match the link in web/site/browser/invitation.ts. */
const BROWSER_PEER_PAGE = 'app';

const source = join(root, 'web', 'site');

/** @typedef {{ readonly site: string | null, readonly releases: string | null, readonly relays?: readonly string[], readonly fileServers?: readonly string[], readonly forwarder?: string | null }} Addresses */

/**
 * The site's code, which is the same for all addresses. Tests build many sites.
 * @type {ReturnType<typeof compile> | undefined}
 */
let compiled;

/** @returns {Promise<[{ script: string, style: string }, { module: { pagesOf: (build: object) => ReadonlyMap<string, string> } }, string]>} */
async function compile() {
  const pages = join(source, 'pages', 'index.tsx');
  return [
    await buildBrowserPart(),
    await runnerImport(pages, { configFile: false, logLevel: 'warn' }),
    await classicScript(join(root, 'web', 'peer', 'invitation-worker.ts'), BUILD_TARGETS),
  ];
}

/**
 * @param {string} folder the output folder; its contents are replaced
 * @param {Addresses} addresses without `relays`, the browser peer cannot create groups; without `forwarder`, it cannot send push
 *   notifications
 * @param {readonly string[] | null} stunServers for the browser peer; null leaves it without WebRTC
 */
export async function buildSite(
  folder,
  { fileServers = [], forwarder = null, relays = [], releases, site },
  stunServers = null,
) {
  const [{ script, style }, { module }, invitationWorker] = await (compiled ??= compile());
  const policy = [
    `default-src 'none'; img-src 'self'; base-uri 'none'; form-action 'none'`,
    `script-src ${hashOf(script)}; style-src ${hashOf(style)}`,
  ].join('; ');
  const { version } = readManifest();
  const startsGroups = relays.length > 0;
  const pages = module.pagesOf({ site, releases, startsGroups, version, script, style, policy });
  rmSync(folder, { recursive: true, force: true });
  for (const [path, page] of pages) {
    mkdirSync(join(folder, dirname(path)), { recursive: true });
    writeFileSync(join(folder, path), page);
  }
  writeFileSync(join(folder, INVITATION_PAGE, 'service-worker.js'), invitationWorker);
  cpSync(join(source, 'pictures'), join(folder, 'pictures'), { recursive: true });
  cpSync(join(root, 'build', 'icons', '256x256.png'), join(folder, 'icon.png'));
  cpSync(join(nodeModules, 'lucide-react', 'LICENSE'), join(folder, 'pictures', 'licence.txt'));
  const app = join(folder, BROWSER_PEER_PAGE);
  // A static host compresses by itself.
  cpSync(join(root, 'dist', 'web'), app, {
    recursive: true,
    filter: (path) => !path.endsWith('.br'),
  });
  if (site !== null) setAppId(app, site);
  if (stunServers !== null) addSetting(app, 'stun-servers', stunServers.join() || 'none');
  if (relays.length > 0) addSetting(app, 'relays', relays.join());
  if (fileServers.length > 0) addSetting(app, 'file-servers', fileServers.join());
  if (forwarder !== null) addForwarder(app, forwarder);
  writeFileSync(join(app, 'licences.txt'), licencesOfWeb());
  cpSync(join(root, 'dist', 'playground', 'index.html'), join(folder, 'playground', 'index.html'));
}

/**
 * @param {string} folder
 * @param {string} name
 * @param {string} value
 */
function addSetting(folder, name, value) {
  const edits = pageEditsFor({ [name]: value }, (text) =>
    createHash('sha256').update(text).digest('hex'),
  );
  for (const [file, edit] of Object.entries(edits))
    writeFileSync(join(folder, file), edit(readFileSync(join(folder, file), 'utf8')));
}

/**
 * A manifest's `id` is relative to the origin, so without the site's path, two sites on one host would be one installed app.
 * @param {string} folder @param {string} site
 */
function setAppId(folder, site) {
  const id = new URL(`${site}/`).pathname;
  for (const name of ['manifest.webmanifest', 'home-screen.webmanifest']) {
    const file = join(folder, name);
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), id }));
  }
}

/** @param {string} folder @param {string} url */
function addForwarder(folder, url) {
  addSetting(folder, 'forwarder', url);
  const page = join(folder, 'index.html');
  const allowed = `connect-src ${new URL(url).origin}`;
  writeFileSync(page, readFileSync(page, 'utf8').replace('connect-src', allowed));
}

async function buildBrowserPart() {
  const built = await build({
    root: source,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      write: false,
      // Visitors may have an older browser than the app's Chromium.
      target: ['chrome109', 'firefox125', 'safari15.6'],
      modulePreload: false,
      // Otherwise the script would inject the styles.
      cssCodeSplit: false,
      rolldownOptions: {
        input: join(source, 'browser', 'index.ts'),
        output: { format: 'iife' },
      },
    },
  });
  const files = [built].flat().flatMap((part) => ('output' in part ? part.output : []));
  const script = files.find((file) => file.type === 'chunk')?.code.trim();
  const style = files.find((file) => file.fileName.endsWith('.css'));
  if (script === undefined || style?.type !== 'asset')
    throw new Error('A part of the site is missing');
  return { script, style: String(style.source).trim() };
}

/**
 * The hash source for an inline script or style in a content security policy.
 * @param {string} text
 */
function hashOf(text) {
  return `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
}
