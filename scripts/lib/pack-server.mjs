/**
 * Packs the headless peer as an npm package for servers. The program is bundled; npm fetches its native addons,
 * whose binaries are prebuilt.
 */
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readManifest } from './files.mjs';
import { licencesOfServer } from './licences.mjs';
import { root } from './paths.mjs';
import { runNpm } from './processes.mjs';
import { UserError } from './terminal.mjs';

/** The pages of docs/ that the package's README links to, and the judge's assignment. */
const PAGES = ['phone.md', 'using.md', 'reference.md', 'limits.md', 'assignment.md'];

/** Makes the package and returns its path. */
export async function packServer() {
  const release = join(root, 'release');
  const folder = makeServerFolder({ hasPage: true });
  const args = ['pack', '--silent', '--pack-destination', release];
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
  for (const page of PAGES) cpSync(join(root, 'docs', page), join(folder, page));
  cpSync(join(root, 'LICENSE'), join(folder, 'LICENSE'));
  writeFileSync(join(folder, 'licences.txt'), licencesOfServer(hasPage));
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(serverManifest(), null, 2)}\n`);
  return folder;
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
