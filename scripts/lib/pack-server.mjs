/**
 * Packs the headless peer as an npm package for servers. The program is bundled; npm fetches its native addons,
 * whose binaries are prebuilt.
 */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readManifest } from './files.mjs';
import { licencesOfServer } from './licences.mjs';
import { root } from './paths.mjs';
import { runNpm } from './processes.mjs';
import { UserError } from './terminal.mjs';

/** The pages of docs/ that ship: those that the package's README links to, the rest of the users' manual, and the judge's assignment. */
export const PAGES = [
  'using.md',
  'chat.md',
  'organise.md',
  'anywhere.md',
  'devices.md',
  'members.md',
  'backups.md',
  'problems.md',
  'phone.md',
  'reference.md',
  'limits.md',
  'assignment.md',
];

/** Makes the package and returns its path. */
export async function packServer() {
  const release = join(root, 'release');
  const folder = makeServerFolder({ hasPage: true });
  const args = ['pack', '--loglevel=error', '--pack-destination', release];
  const { code, output, stdout } = await runNpm(args, { cwd: folder });
  if (code !== 0) throw new UserError(`${output.trimEnd()}\n\nnpm could not make the package.`);
  return join(release, stdout.trim());
}

/**
 * Assembles the package's contents from dist/server and returns their folder.
 * @param {{ hasPage: boolean }} options `hasPage`: also dist/web, for `--pages`, and dist/playground, for the judge's diagrams
 */
export function makeServerFolder({ hasPage }) {
  const folder = join(root, 'release', 'server');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  cpSync(join(root, 'dist', 'server'), join(folder, 'program'), {
    recursive: true,
    // The program is not minified, so its errors are readable without source maps.
    filter: (file) => !/\.(?:map|json|built-from)$/.test(file),
  });
  for (const page of hasPage ? ['web', 'playground'] : [])
    cpSync(join(root, 'dist', page), join(folder, page), { recursive: true });
  cpSync(join(root, 'build', 'server'), folder, { recursive: true });
  cpSync(join(root, 'docs', 'server.md'), join(folder, 'README.md'));
  for (const page of PAGES) writeFileSync(join(folder, page), shippedPage(page));
  cpSync(join(root, 'LICENSE'), join(folder, 'LICENSE'));
  writeFileSync(join(folder, 'licences.txt'), licencesOfServer(hasPage));
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(serverManifest(), null, 2)}\n`);
  return folder;
}

/**
 * A page of docs/ with the links that work in the package. There `server.md` is the README, and a link to a file that
 * does not ship becomes its text.
 * @param {string} page
 */
export function shippedPage(page) {
  return readFileSync(join(root, 'docs', page), 'utf8').replaceAll(
    /!?\[([^\]]*)\]\((?!https?:)([^)#]+)(#[^)]*)?\)/g,
    (link, text, file, anchor = '') => {
      if (file === 'server.md') return `[${text}](README.md${anchor})`;
      return PAGES.includes(file) ? link : text;
    },
  );
}

function serverManifest() {
  const { author, dependencies, description, engines, license, optionalDependencies, version } =
    readManifest();
  // A fallback Node, in case the system's is too old for the SQLite addon: the newest available for each platform.
  const newerNodes = Object.entries(optionalDependencies).map(([name, version]) => {
    return [name, version.split('.')[0]];
  });
  return {
    name: 'lockstep-peer',
    version,
    description,
    license,
    author,
    type: 'module',
    bin: { lockstep: 'program/cli.js' },
    files: [
      'program',
      'web',
      'playground',
      'licences.txt',
      'lockstep.service',
      'Containerfile',
      ...PAGES,
    ],
    dependencies,
    optionalDependencies: Object.fromEntries(newerNodes),
    engines,
  };
}
