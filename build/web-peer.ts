/** The build of the browser peer, dist/web: the page, its worker and the service worker. */
import react from '@vitejs/plugin-react';
import { fileURLToPath } from 'node:url';
import type { InlineConfig, Plugin } from 'vite';

const root = fileURLToPath(new URL('..', import.meta.url));

/**
 * In the page itself, since a static host sends no headers. The peers' connections are the worker's, and a group chooses
 * its own relays.
 */
const POLICY = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  'media-src blob:',
  "font-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

function contentSecurityPolicy(): Plugin {
  const attrs = { 'http-equiv': 'Content-Security-Policy', content: POLICY };
  return {
    name: 'content-security-policy',
    transformIndexHtml: () => [{ tag: 'meta', attrs, injectTo: 'head-prepend' }],
  };
}

export const webPeerConfig: InlineConfig = {
  root: `${root}web/peer`,
  configFile: false,
  base: './',
  publicDir: false,
  cacheDir: `${root}node_modules/.vite`,
  plugins: [react(), contentSecurityPolicy()],
  worker: { format: 'es' },
  build: {
    outDir: `${root}dist/web`,
    emptyOutDir: true,
    target: ['chrome123', 'firefox120', 'safari17.5'],
    license: { fileName: 'licences.json' },
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    // The largest files are loaded only when they are needed.
    chunkSizeWarningLimit: 2_000,
  },
};
