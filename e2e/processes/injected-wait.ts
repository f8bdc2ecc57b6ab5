/** Overrides one of the product's timeout constants in a test file's peers, since the product has no option for it. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { vi } from 'vitest';
import { cliPath } from './peer-process.ts';

/** In every peer that starts from now on, the constant of this name is `ms`. Throws unless the bundle declares it once. */
export function injectWait(name: string, ms: number): void {
  const folder = dirname(cliPath);
  const declaration = new RegExp(`^(?:var|const) ${name} = [^;]+;`, 'gm');
  const found = readdirSync(folder)
    .filter((file) => file.endsWith('.js'))
    .flatMap((file) => readFileSync(join(folder, file), 'utf8').match(declaration) ?? []);
  // The bundler may inline a constant that is exported.
  if (found.length !== 1) throw new Error(`the bundle declares ${name} ${found.length} times`);
  vi.stubEnv('NODE_OPTIONS', `--import ${new URL('injected-wait.mjs', import.meta.url).href}`);
  vi.stubEnv('INJECTED_WAIT', JSON.stringify([found[0], `const ${name} = ${ms};`]));
}
