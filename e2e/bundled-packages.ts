/** Lists the npm packages bundled into a build target, from its source maps. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../scripts/lib/paths.mjs';

export function packagesIn(target: string): readonly string[] {
  const folder = join(root, 'dist', target);
  const maps = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.map'))
    .map((name) => readFileSync(join(folder, name), 'utf8'));
  const packages = [...maps.join('\n').matchAll(/\/node_modules\/((?:@[^/"]+\/)?[^/"@]+)\//g)];
  if (maps.length === 0) throw new Error(`dist/${target} has no source maps`);
  return [...new Set(packages.map(([, name = '']) => name))];
}
