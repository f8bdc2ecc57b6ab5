/** Packs the server package, and installs it outside the checkout without a registry. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { packServer } from '../../scripts/lib/pack-server.mjs';
import { root } from '../../scripts/lib/paths.mjs';

/** Returns the path of the program, in `folder`/package. */
export async function installServer(folder: string): Promise<string> {
  execFileSync('tar', ['-xzf', await packServer(), '-C', folder]);
  // Stands in for the dependencies that npm would install.
  const addons = join(folder, 'package', 'node_modules');
  mkdirSync(addons);
  for (const name of ['sodium-native', 'udx-native']) {
    symlinkSync(join(root, 'node_modules', name), join(addons, name));
  }
  // Omits any addon that set-up compiled for an old Node, and its sources.
  const sqlite = join(root, 'node_modules', 'better-sqlite3');
  for (const part of ['package.json', 'lib', 'prebuilds']) {
    cpSync(join(sqlite, part), join(addons, 'better-sqlite3', part), { recursive: true });
  }
  return join(folder, 'package', 'program', 'cli.js');
}
