/** Builds the gallery of scenes (`renderer/testing/gallery.tsx`), and serves it to this computer. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build, preview } from 'vite';
import { buildConfigs } from '../../vite.config.ts';

export interface Gallery {
  /** URL of the scene list; `?scene=NAME` shows one scene. */
  readonly address: string;
  readonly close: () => Promise<void>;
}

export async function openGallery(): Promise<Gallery> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-gallery-'));
  const { root = '', ...config } = buildConfigs.renderer;
  const input = join(root, 'testing', 'gallery.html');
  const made = { ...config.build, outDir: folder, rolldownOptions: { input } };
  await build({ ...config, root, build: made, logLevel: 'error' });
  const server = await preview({
    ...{ root, configFile: false, logLevel: 'error' },
    build: { outDir: folder },
    preview: { host: '127.0.0.1', port: 0 },
  });
  return {
    address: `${server.resolvedUrls?.local[0] ?? ''}testing/gallery.html`,
    close: async () => {
      await server.close();
      rmSync(folder, { recursive: true });
    },
  };
}
