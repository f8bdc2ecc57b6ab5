/** The build of the browser peer, dist/web: the page, its worker and the service worker. */
import react from '@vitejs/plugin-react';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { InlineConfig, Plugin, Rolldown } from 'vite';
import { BUILD_TARGETS } from '../shared/browsers.ts';
import { PROTOCOL } from '../shared/protocol-number.ts';
import { writeBrotliCopies } from './brotli-copies.ts';
import { classicScript } from './classic-script.ts';
import { inlineFormulaStyle } from './formula-style.ts';
import { oldBrowserNotice } from './old-browser-notice.ts';
import { isWorkerEntry, splitPageAndWorker, workerAsEntry } from './page-and-worker.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

/**
 * The content security policy. It is embedded in the HTML, since a static host sends no custom headers. Connections to peers are
 * made by the worker, and each group chooses its own relays.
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

/** Adds the policy, and the one inline script that it allows: web/peer/page/classic/load-guard.ts. */
function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    async transformIndexHtml() {
      const children = await classicScript(`${root}web/peer/page/classic/load-guard.ts`, 'es2015');
      const hash = createHash('sha256').update(children).digest('base64');
      const content = POLICY.replace("script-src 'self'", `$& 'sha256-${hash}'`);
      const attrs = { 'http-equiv': 'Content-Security-Policy', content };
      return [
        { tag: 'meta', attrs, injectTo: 'head-prepend' },
        // The script's texts need the encoding, which must be declared within the first kilobyte.
        { tag: 'meta', attrs: { charset: 'utf-8' }, injectTo: 'head-prepend' },
        { tag: 'script', children, injectTo: 'head-prepend' },
      ];
    },
  };
}

/**
 * Routes each `import()` of a chunk through web/peer/part-loader.ts. It runs last, since Vite finds a chunk's imports by that call. The
 * chunks `main` and `screens` are left out: a retry uses a new URL, and the lazy chunks would import a second copy by the old one.
 */
function retriedImports(): Plugin {
  const call = /\bimport\((["'`]\.\/(?!main-|screens-)[\w.-]+\.js["'`])\)/g;
  return {
    name: 'retried-imports',
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        for (const part of Object.values(bundle))
          if (part.type === 'chunk')
            part.code = part.code.replaceAll(call, 'importPart(new URL($1,import.meta.url).href)');
      },
    },
  };
}

/** The chunk of each language's texts. */
const CATALOGUE = /^assets\/(de|en)-/;

/** Other workers, the WebP encoder, the reader of archives, the exporters, backups, calls, making, previewing and restoring a recovery file, a passkey's file, the font of formulas and the home screen's icon load only on demand. */
const ON_DEMAND =
  /archive-feeder|heic-worker|opfs-async-proxy|webp_enc|export-file|page-backups|call-serv|file-preview|recovery-file-maker|restorer|passkey-(file|keeper)|Temml|256x256/;

const isAlwaysNeeded = (name: string): boolean => !ON_DEMAND.test(name) && !CATALOGUE.test(name);

function assetsOf(bundle: Rolldown.OutputBundle): (Rolldown.OutputAsset | Rolldown.OutputChunk)[] {
  return Object.values(bundle).filter(({ fileName }) => fileName.startsWith('assets/'));
}

/** What a start without a network needs: the page's script, first, with its imports, screens and styles, the worker with all its parts, and the pictures. */
function firstFiles(parts: readonly (Rolldown.OutputAsset | Rolldown.OutputChunk)[]): string[] {
  const chunks = parts.filter((part) => part.type === 'chunk');
  const reached = (roots: typeof chunks, isLazyToo: boolean): typeof chunks => {
    const found = new Set(roots);
    for (const { dynamicImports, imports } of found) {
      const names = new Set(isLazyToo ? [...imports, ...dynamicImports] : imports);
      for (const chunk of chunks)
        if (names.has(chunk.fileName) && isAlwaysNeeded(chunk.fileName)) found.add(chunk);
    }
    return [...found];
  };
  const page = chunks.filter((chunk) => chunk.isEntry && !isWorkerEntry(chunk));
  const screens = chunks.filter(({ name }) => name === 'screens');
  const scripts = [
    ...reached([...page, ...screens], false),
    ...reached(chunks.filter(isWorkerEntry), true),
  ];
  const others = parts.filter(
    ({ fileName, type }) => type === 'asset' && !ON_DEMAND.test(fileName),
  );
  return [...new Set([...scripts, ...others].map(({ fileName }) => fileName))];
}

/** Adds the manifest with its icons, and the service worker with the list of this build's files. */
function progressiveWebApp(): Plugin {
  const copies = {
    'manifest.webmanifest': 'web/peer/manifest.json',
    'icon-256.png': 'build/icons/256x256.png',
    'icon-512.png': 'build/icons/512x512.png',
  };
  return {
    name: 'progressive-web-app',
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const assets = assetsOf(bundle);
        const first = firstFiles(assets);
        const names = assets.map(({ fileName }) => fileName).toSorted();
        const page = bundle['index.html'];
        const html = page?.type === 'asset' ? page.source : '';
        const id = createHash('sha256').update(html).update(names.join()).digest('hex');
        const onDemand = names.filter((name) => !first.includes(name));
        const catalogues = Object.fromEntries(
          names.flatMap(
            (name) =>
              CATALOGUE.exec(name)
                ?.slice(1)
                .map((language) => [language, name]) ?? [],
          ),
        );
        const code = await classicScript(`${root}web/peer/service-worker.ts`, BUILD_TARGETS);
        // A classic script, which every browser can register.
        const source = `const BUILD = ${JSON.stringify({ id, protocol: PROTOCOL, first, onDemand, catalogues })};\n${code}`;
        this.emitFile({ type: 'asset', fileName: 'service-worker.js', source });
        // A manifest without `start_url`, for web/peer/page/home-screen.ts.
        const manifest = readFileSync(root + copies['manifest.webmanifest'], 'utf8');
        const withoutStart = manifest.replace(/^.*"start_url".*\n/m, '');
        this.emitFile({ type: 'asset', fileName: 'home-screen.webmanifest', source: withoutStart });
        for (const [fileName, from] of Object.entries(copies)) {
          this.emitFile({ type: 'asset', fileName, source: readFileSync(root + from) });
        }
      },
    },
  };
}

/** Node loads the Noise handshake on demand. The worker needs it at once, so there that import is meant to split nothing off. */
function noiseAtStart(): Plugin {
  return {
    name: 'noise-at-start',
    onLog: (_level, { code, message }) =>
      code !== 'INEFFECTIVE_DYNAMIC_IMPORT' || !message.includes('secure-pipe.ts is'),
  };
}

/** Leaves out markdown-it's table of HTML entities, 16 kB: shared/markup/markdown.ts decodes none. */
function withoutEntities(): Plugin {
  const stub = '\0no-entities';
  return {
    name: 'without-entities',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^entities$/ },
      handler: (_id, importer) => (importer?.includes('/markdown-it/') === true ? stub : null),
    },
    load: (id) => (id === stub ? 'export const decodeHTMLStrict = (text) => text;' : null),
  };
}

/** Leaves out the texts of all languages: web/peer/i18n/load-catalogue.ts loads the chosen one. */
function withoutCatalogues(): Plugin {
  return {
    name: 'without-catalogues',
    enforce: 'pre',
    load: {
      filter: { id: /\/i18n\/bundled-catalogues\.ts$/ },
      handler: () => 'export const BUNDLED_CATALOGUES = {};',
    },
  };
}

/**
 * Runs web/peer/page/launch.ts as a separate script before the page's main script. As a mere import of that script, it would not
 * run until the main script is parsed.
 */
function launchFirst(): Plugin {
  return {
    name: 'launch-first',
    transformIndexHtml: {
      order: 'post',
      handler(html) {
        const preload = /<link rel="modulepreload" crossorigin href="([^"]*\/launch-[^"]*)">/;
        const [link, src] = preload.exec(html) ?? [];
        if (link === undefined) throw new Error('The page has no launch chunk');
        const script = `<script type="module" crossorigin src="${src}"></script>`;
        return html.replace(link, '').replace('<script type="module"', `${script}\n    $&`);
      },
    },
  };
}

function firstLoadInBrotli(): Plugin {
  return {
    name: 'first-load-in-brotli',
    writeBundle({ dir = '' }, bundle) {
      const assets = assetsOf(bundle);
      const catalogues = assets
        .map(({ fileName }) => fileName)
        .filter((name) => CATALOGUE.test(name));
      return writeBrotliCopies(dir, [...firstFiles(assets), ...catalogues]);
    },
  };
}

export const webPeerConfig: InlineConfig = {
  root: `${root}web/peer`,
  configFile: false,
  base: './',
  publicDir: false,
  cacheDir: `${root}node_modules/.vite`,
  plugins: [
    react(),
    workerAsEntry(),
    noiseAtStart(),
    withoutEntities(),
    withoutCatalogues(),
    inlineFormulaStyle(),
    contentSecurityPolicy(),
    launchFirst(),
    oldBrowserNotice(),
    retriedImports(),
    progressiveWebApp(),
    firstLoadInBrotli(),
  ],
  worker: { format: 'es' },
  build: {
    outDir: `${root}dist/web`,
    emptyOutDir: true,
    target: BUILD_TARGETS,
    license: { fileName: 'licences.json' },
    assetsInlineLimit: 0,
    // Vite never requests a chunk's style sheet a second time, so a retry would show the chunk without it.
    cssCodeSplit: false,
    modulePreload: { polyfill: false },
    rolldownOptions: { output: { codeSplitting: splitPageAndWorker() } },
    // The largest files are loaded only when they are needed.
    chunkSizeWarningLimit: 2_000,
  },
};
