/** Builds the push forwarder as a Cloudflare Worker: one readable module, and its configuration for wrangler. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { root } from './paths.mjs';

export const DEPLOY_COMMAND = 'npx wrangler@4.173.1 deploy --config dist/forwarder/wrangler.json';

/** @param {string} folder the output folder; its contents are replaced */
export async function buildForwarder(folder) {
  const source = join(root, 'web', 'forwarder');
  await build({
    root: source,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      outDir: folder,
      emptyOutDir: true,
      minify: false,
      lib: { entry: 'worker.ts', formats: ['es'], fileName: () => 'worker.js' },
    },
  });
  cpSync(join(source, 'wrangler.json'), join(folder, 'wrangler.json'));
}
