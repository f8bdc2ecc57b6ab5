/**
 * `npm run pack` packages the app for this platform: unpacked in release/, and as a portable archive.
 *
 * `--dir` skips the archive.
 * `--installers` builds every target in electron-builder.yml for this platform, with tools that electron-builder
 * downloads from GitHub.
 * `--server` builds the headless peer instead, as an npm package.
 *
 * LOCKSTEP_RELEASES is the URL of the latest release's page, with its files under `download/`. The app checks there for
 * updates; without it, the app makes no update check. LOCKSTEP_SITE is the URL of the site that `npm run site` builds;
 * the app's invite links then point there.
 *
 * A package built with the stand-in Electron gets a name that warns against releasing it.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packTarball } from '../build/tarball.mjs';
import { readManifest } from './lib/files.mjs';
import { isOnProjectNode, projectNode, root } from './lib/paths.mjs';
import { packServer } from './lib/pack-server.mjs';
import { passThrough } from './lib/processes.mjs';
import { siteAddress } from './lib/site-address.mjs';
import { notesOf } from './lib/release-notes.mjs';
import { runScript, say, step } from './lib/terminal.mjs';
import { buildIfStale } from './build.mjs';
import { setUp } from './set-up.mjs';
import { requireElectron } from './set-up/electron-runtime.mjs';

/** @typedef {import('electron-builder').AfterPackContext} PackContext */

const unpackedOnly = process.argv.includes('--dir');
const withInstallers = process.argv.includes('--installers');
/** For a tar.gz, electron-builder would download 7-Zip. */
const usesOwnTar = process.platform === 'linux' && !unpackedOnly && !withInstallers;

runScript(async () => {
  if (process.argv.includes('--server')) {
    await setUp({});
    await buildIfStale(['server', 'web', 'playground']);
    say(await step('Packaging', packServer));
    return 0;
  }
  await setUp({ electron: true });
  // electron-builder needs a newer Node than a fresh machine may have.
  if (!isOnProjectNode()) return passThrough(projectNode, process.argv.slice(1));
  await buildIfStale();
  const runtime = requireElectron();
  process.env['ELECTRON_BUILDER_COMPRESSION_LEVEL'] ??= runtime.kind === 'stand-in' ? '1' : '9';
  const files = await step('Packaging', () => pack(runtime));
  for (const file of files) say(file);
  if (runtime.kind === 'stand-in') {
    say(
      `This package holds the stand-in Electron ${runtime.version}. It shows that packaging works; ` +
        'it is not for release.',
    );
  }
  return 0;
});

/**
 * Returns the paths of the unpacked program and of the packages.
 * @param {import('./set-up/electron-runtime.mjs').ElectronRuntime} runtime
 */
async function pack(runtime) {
  const { build } = await import('electron-builder');
  const site = siteAddress();
  const addon = 'node_modules/better-sqlite3/build/Release/better_sqlite3.node/*';
  /** @type {PackContext[]} */
  const unpacked = [];
  const files = await build({
    publish: 'never',
    projectDir: root,
    config: {
      extends: join(root, 'electron-builder.yml'),
      electronDist: runtime.dist,
      electronVersion: runtime.version,
      afterExtract: (context) => void unpacked.push(context),
      ...releaseConfig(),
      ...(site !== null && { extraMetadata: { site } }),
      ...(runtime.kind === 'stand-in' && {
        files: [addon],
        directories: { output: 'release/not-for-release' },
        artifactName: 'NOT-FOR-RELEASE-${productName}-${version}-${os}-${arch}.${ext}',
      }),
    },
    ...(unpackedOnly || usesOwnTar
      ? { dir: true }
      : { [platformOption()]: withInstallers ? [] : ['dir', 'zip'] }),
  });
  for (const { appOutDir, arch, outDir, packager } of usesOwnTar ? unpacked : []) {
    const name = packager.expandArtifactNamePattern(null, 'tar.gz', arch, undefined, false);
    files.push(await packTarball(appOutDir, join(outDir, name)));
  }
  return [...unpacked.map(programIn), ...files];
}

/** The file that a person would double-click. @param {PackContext} context */
function programIn({ appOutDir, packager }) {
  if ('executableName' in packager) return join(appOutDir, String(packager.executableName));
  const extension = process.platform === 'darwin' ? 'app' : 'exe';
  return join(appOutDir, `${packager.appInfo.productFilename}.${extension}`);
}

/** The update feed, and this version's metadata in it. */
function releaseConfig() {
  const page = process.env['LOCKSTEP_RELEASES'];
  if (!page) return {};
  const { version } = readManifest();
  const releaseNotes = notesOf(version, readFileSync(join(root, 'CHANGELOG.md'), 'utf8'));
  return {
    // GitHub's storage serves only one range per request.
    publish: /** @type {const} */ ({
      provider: 'generic',
      url: `${page}/download`,
      useMultipleRangeRequest: false,
    }),
    releaseInfo: { releaseNotes },
  };
}

function platformOption() {
  if (process.platform === 'darwin') return 'mac';
  return process.platform === 'win32' ? 'win' : 'linux';
}
