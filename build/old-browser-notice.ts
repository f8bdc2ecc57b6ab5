/** Adds web/peer/page/classic/old-browser.ts to the page, in a syntax that old browsers parse. */
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import { classicScript } from './classic-script.ts';

const SOURCE = fileURLToPath(new URL('../web/peer/page/classic/old-browser.ts', import.meta.url));

export function oldBrowserNotice(): Plugin {
  let fileName = '';
  return {
    name: 'old-browser-notice',
    async buildStart() {
      const source = await classicScript(SOURCE, 'es2015');
      const hash = createHash('sha256').update(source).digest('hex').slice(0, 8);
      fileName = `assets/old-browser-${hash}.js`;
      this.emitFile({ type: 'asset', fileName, source });
    },
    transformIndexHtml: () => [
      { tag: 'script', attrs: { defer: true, src: `./${fileName}` }, injectTo: 'head' },
    ],
  };
}
