/** Overrides one of the product's timeout constants in a test file's peers, since the product has no option for it. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { vi } from 'vitest';
import { cliPath } from './peer-process.ts';

/** The environment of a peer in which the constant of this name is `ms`. Throws unless the bundle declares it once. */
export function shortWait(name: string, ms: number): Readonly<Record<string, string>> {
  const folder = dirname(cliPath);
  const declaration = new RegExp(`^(?:var|const) ${name} = [^;]+;`, 'gm');
  const found = readdirSync(folder)
    .filter((file) => file.endsWith('.js'))
    .flatMap((file) => readFileSync(join(folder, file), 'utf8').match(declaration) ?? []);
  // The bundler may inline a constant that is exported.
  if (found.length !== 1) throw new Error(`the bundle declares ${name} ${found.length} times`);
  return {
    NODE_OPTIONS: `--import ${new URL('injected-wait.mjs', import.meta.url).href}`,
    INJECTED_WAIT: JSON.stringify([found[0], `const ${name} = ${ms};`]),
  };
}

/** Applies {@link shortWait} to every peer that starts from now on. */
export function injectWait(name: string, ms: number): void {
  for (const [variable, value] of Object.entries(shortWait(name, ms))) vi.stubEnv(variable, value);
}
