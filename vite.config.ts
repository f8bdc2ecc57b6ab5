/**
 * Bundling and test configuration. The default export is the renderer's configuration plus the Vitest projects;
 * `buildConfigs` adds the other bundles and the playground. Targets follow the oldest supported runtimes, Chromium 130
 * and Node 20.18. scripts/build.mjs decides when to build.
 */
import react from '@vitejs/plugin-react';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import type { InlineConfig, Plugin, Rolldown } from 'vite';
import { defaultExclude, defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { dictionaries } from './build/dictionaries.ts';
import { environmentInLaunchers, splitByPrograms, requireExternals } from './build/fast-start.ts';
import { inlineFormulaStyle } from './build/formula-style.ts';
import { webPeerConfig } from './build/web-peer.ts';
import { repositoryFiles } from './e2e/repository-files.ts';
import { POLL, WINDOW_POLL } from './e2e/setup/poll.ts';
import { licenceList, type Part } from './scripts/lib/licences.mjs';
import { hasDisplay } from './scripts/set-up.mjs';
import { BUILD_TARGETS } from './shared/browsers.ts';
import { EVENTS, REQUEST_NAMES } from './shared/ipc/requests.ts';

const root = fileURLToPath(new URL('.', import.meta.url));
/** The file in which each target lists its bundled packages, for scripts/lib/licences.mjs. */
const license = { fileName: 'licences.json' };
/** Timeout of unit and component tests. They never wait for a clock, but may run on a busy machine. */
const BUSY_MS = 60_000;
/** Settings shared by all Vitest projects. */
const common = {
  root,
  runner: `${root}e2e/setup/runner.ts`,
  setupFiles: [`${root}e2e/setup/defaults.ts`],
  expect: { poll: POLL },
};

const rendererConfig = {
  root: `${root}renderer`,
  base: './',
  cacheDir: `${root}node_modules/.vite`,
  plugins: [react()],
  // The content security policy names the worker's file.
  worker: { format: 'es', rolldownOptions: { output: { entryFileNames: '[name].js' } } },
  build: {
    outDir: `${root}dist/renderer`,
    emptyOutDir: true,
    target: 'chrome130',
    sourcemap: true,
    license,
    rolldownOptions: {
      input: [
        `${root}renderer/index.html`,
        `${root}renderer/inspector.html`,
        `${root}renderer/call.html`,
      ],
      output: {
        codeSplitting: splitByPrograms({
          app: `${root}renderer/index.html`,
          inspector: `${root}renderer/inspector.html`,
          call: `${root}renderer/call.html`,
        }),
      },
    },
    // The renderer's content security policy forbids data: fonts and scripts, and files load just as fast.
    assetsInlineLimit: 0,
    // The default of 500 kB is meant for downloads. These files come from the local disk, the large ones only when needed.
    chunkSizeWarningLimit: 1_000,
  },
} satisfies InlineConfig;

/** main/index.ts, the headless peer, the two workers and the processes for WebRTC and backups. */
const mainConfig: InlineConfig = {
  ...programsConfig('main', {
    index: `${root}main/app/launcher.ts`,
    cli: `${root}main/cli/launcher.ts`,
    'storage-worker': `${root}main/platform/workers/storage-worker.ts`,
    'backup-process': `${root}main/app/backup/backup-process.ts`,
    'view-worker': `${root}main/platform/workers/view-worker.ts`,
    'webrtc-process': `${root}main/platform/webrtc/webrtc-process.ts`,
  }),
  plugins: [dictionaries(), environmentInLaunchers()],
};

/** The headless peer alone, for `npm run pack -- --server`. */
const serverConfig = programsConfig('server', {
  cli: `${root}main/cli/launcher.ts`,
  'storage-worker': `${root}main/platform/workers/storage-worker.ts`,
  'webrtc-process': `${root}main/platform/webrtc/webrtc-process.ts`,
});

/**
 * Node programs are built as ESM into one flat folder, so that paths relative to `import.meta.url` work from every
 * chunk.
 */
function programsConfig(folder: string, input: Readonly<Record<string, string>>): InlineConfig {
  // Each launcher imports its program dynamically.
  const roots = {
    ...input,
    cli: `${root}main/cli.ts`,
    ...('index' in input && { index: `${root}main/index.ts` }),
  };
  return nodeConfig(folder, ['electron', 'better-sqlite3'], {
    // A club server's worker is not among the roots: it would split the chunks that every start loads.
    input: { ...input, 'stores-worker': `${root}main/server/stores/stores-worker.ts` },
    plugins: [addonsOfDht(), inlineFormulaStyle(), requireExternals('cli'), asciiTemplates()],
    output: {
      format: 'es',
      // Node parses a short, ASCII-only file faster.
      comments: false,
      charset: 'ascii',
      entryFileNames: '[name].js',
      chunkFileNames: 'chunk-[name]-[hash].js',
      codeSplitting: splitByPrograms(roots, input),
    },
  });
}

/** A readable bundle for Node in dist/`folder`, with every package but the `external` ones. */
function nodeConfig(
  folder: string,
  external: string[],
  options: Rolldown.RolldownOptions,
): InlineConfig {
  return {
    root,
    configFile: false,
    publicDir: false,
    build: {
      outDir: `${root}dist/${folder}`,
      emptyOutDir: true,
      target: 'node20.18',
      sourcemap: true,
      license,
      minify: false,
      ssr: true,
      rolldownOptions: { ...options, external },
    },
    ssr: { noExternal: true, external },
  };
}

/**
 * HyperDHT locates its two addons with a search that pulls in twenty packages. This plugin replaces the search, because
 * in a bundle each addon is one file with a known name.
 */
function addonsOfDht(): Plugin {
  return {
    name: 'addons-of-dht',
    load(id) {
      const addon = /node_modules\/(udx-native|sodium-native)\/binding\.js$/.exec(id)?.[1];
      if (addon === undefined) return null;
      const file = `${addon}/prebuilds/\${process.platform}-\${process.arch}/${addon}.node`;
      return `module.exports = require(\`${file}\`);`;
    },
  };
}

/**
 * `charset: 'ascii'` leaves tagged templates alone, and one such character makes Node decode and parse the whole chunk as UTF-16.
 * Our only tag that sees the escapes is `String.raw`, for regular expressions, in which they mean the same.
 */
function asciiTemplates(): Plugin {
  const escape = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return {
    name: 'ascii-templates',
    generateBundle(_options, bundle) {
      for (const part of Object.values(bundle))
        if (part.type === 'chunk') part.code = part.code.replaceAll(/[\u0080-\uffff]/g, escape);
    },
  };
}

/** A sandboxed preload script can load no other file, and must be CommonJS. */
const preloadConfig = nodeConfig('preload', ['electron'], {
  input: `${root}preload/index.ts`,
  plugins: [namesOfRequests()],
  output: { format: 'cjs', entryFileNames: 'index.cjs', codeSplitting: false },
});

/** The preload script needs only the requests' names. Their schemas and texts would make it fifty times as large. */
function namesOfRequests(): Plugin {
  return {
    name: 'names-of-requests',
    load: (id) =>
      id.endsWith('/shared/ipc/requests.ts')
        ? `export const { EVENTS, REQUEST_NAMES } = ${JSON.stringify({ EVENTS, REQUEST_NAMES })};`
        : null,
  };
}

/**
 * The playground is a single page that opens from a file: URL, where browsers load neither external scripts nor styles.
 */
const playgroundConfig: InlineConfig = {
  root: `${root}teaching/playground`,
  configFile: false,
  base: './',
  cacheDir: `${root}node_modules/.vite`,
  plugins: [react(), intoOneFile()],
  build: {
    outDir: `${root}dist/playground`,
    emptyOutDir: true,
    target: BUILD_TARGETS,
    modulePreload: false,
    license,
  },
};

/** Inlines a page's script, style sheet and third-party licences into its HTML. */
function intoOneFile(): Plugin {
  return {
    name: 'into-one-file',
    generateBundle: {
      // Run after Vite has listed the licences.
      order: 'post',
      handler(_options, bundle) {
        const page = bundle['index.html'];
        if (page?.type !== 'asset') throw new Error('There is no index.html to put it into');
        let html = String(page.source);
        for (const [name, part] of Object.entries(bundle)) {
          if (part === page) continue;
          delete bundle[name];
          if (part.type === 'asset' && name === license.fileName) {
            const licences = licenceList(JSON.parse(String(part.source)) as readonly Part[]);
            html = `${html.trimEnd()}\n<!--\n${licences.replaceAll('-->', '->')}-->\n`;
            continue;
          }
          const tag =
            part.type === 'chunk'
              ? // What looks like the end of the script inside of it would end it.
                `<script type="module">${part.code.replaceAll('</script', String.raw`<\/script`)}</script>`
              : `<style>${String(part.source)}</style>`;
          const link = new RegExp(`<(?:script|link)[^>]*${name}"[^>]*>(?:</script>)?`);
          if (!link.test(html)) throw new Error(`index.html does not mention ${name}`);
          html = html.replace(link, () => tag);
        }
        page.source = html;
      },
    },
  };
}

/** Every target of `npm run build`, by its folder in dist/. */
export const buildConfigs: Readonly<
  Record<'renderer' | 'preload' | 'main' | 'server' | 'web' | 'playground', InlineConfig>
> = {
  renderer: { ...rendererConfig, configFile: false },
  preload: preloadConfig,
  main: mainConfig,
  server: serverConfig,
  web: webPeerConfig,
  playground: playgroundConfig,
};

/** Tests on the virtual host. They belong to the long suite. */
const STORIES = '**/*.story.test.ts';

/**
 * The test files that match these globs. LOCKSTEP_SUITE selects by name: `long` takes `*.long.test.*`, `short` all others.
 * Without it Vitest finds both, so that any file can be run by its name.
 */
function testsIn(
  globs: readonly string[],
  except: readonly string[] = [],
): { include: string[]; exclude: string[] } {
  const suite = process.env['LOCKSTEP_SUITE'];
  const other = { short: '**/*.long.test.*', long: '**/!(*.long).test.*' }[suite ?? ''];
  return {
    include: [...globs],
    exclude: [...defaultExclude, STORIES, ...(other ? [other] : []), ...except],
  };
}

/** The unit tests among the files that match these globs. */
function unitTestsIn(
  globs: readonly string[],
  except: readonly string[] = [],
): { include: string[]; exclude: string[] } {
  const others = '**/*.{integration,long,story}.test.*';
  return { include: [...globs], exclude: [...defaultExclude, others, ...except] };
}

/** The unit tests without a DOM. */
const NODE_TESTS = ['{shared,main,preload,teaching,scripts,web}/**/*.test.ts', 'e2e/*.test.ts'];
const NODE_INTEGRATION_TESTS =
  '{main,preload,teaching,scripts,web,e2e/setup,shared/archive}/**/*.{integration,long}.test.ts';
/** Only Vite's module runner can replace a module or its export, or load it again. */
const MOCKING = /\bvi\.(?:mock|doMock|resetModules)\(|import \* as (\w+) from[^]*\bspyOn\(\1,/;
const MOCKING_TESTS = repositoryFiles().filter(
  (file) =>
    /^(?:main|preload|scripts|web)\/.*\.test\.ts$/.test(file) &&
    MOCKING.test(readFileSync(root + file, 'utf8')),
);

/** Most of these files take less time than the start of a process, so they share one. */
const inNode = {
  ...common,
  isolate: false,
  setupFiles: [...common.setupFiles, `${root}e2e/setup/reused-process.ts`],
  testTimeout: BUSY_MS,
  hookTimeout: BUSY_MS,
};

const inDom = {
  ...inNode,
  environment: 'happy-dom',
  setupFiles: [
    ...inNode.setupFiles,
    `${root}renderer/testing/reused-dom.ts`,
    `${root}renderer/testing/idle-react.ts`,
  ],
};

/** Unit tests only compute. Vitest runs projects together only if they have the same group and number of workers. */
const asUnit = { maxWorkers: availableParallelism(), sequence: { groupOrder: 0 } };
const asIntegration = {
  // These tests also wait for disks and timers, so more workers keep the cores busy.
  maxWorkers: availableParallelism() + 1,
  // Each wait has its own deadline. On cores shared with another tier, the longest test took half of this.
  testTimeout: 300_000,
  sequence: { groupOrder: 1 },
};

const SHARED_MODULES = `${root}e2e/setup/shared-modules.ts`;

/** Node's own loader is faster than Vite's. The files of a process then share their modules. */
const onNodeLoader = {
  isolate: false,
  setupFiles: [...inNode.setupFiles, SHARED_MODULES],
  experimental: { viteModuleRunner: false, nodeLoader: false },
};

/** These tests only compute, and get the time that the others leave. Their limits are in virtual time or processor time. */
const inBackground = {
  ...onNodeLoader,
  ...common,
  testTimeout: 0,
  hookTimeout: 0,
  maxWorkers: availableParallelism(),
  maxConcurrency: availableParallelism(),
  sequence: { groupOrder: 4 },
};

const OUTSIDE_E2E = ['main', 'scripts', 'shared', 'web'].map(
  (folder) =>
    new RegExp(
      `^${(root + folder).replaceAll('\\', '/').replaceAll(/[^\w/]/g, '.')}/.*\\.(?:ts|mjs)$`,
    ),
);

/** These tests start the built programs, some of them in a hook for all tests of a file. */
const onPrograms = {
  ...inNode,
  pool: 'forks',
  testTimeout: 180_000,
  hookTimeout: 180_000,
  // Only the fixtures in e2e/ must be fresh for each file. The product is loaded once, and the site is compiled once.
  server: { deps: { external: OUTSIDE_E2E } },
};

const projects: readonly NonNullable<TestProjectInlineConfiguration['test']>[] = [
  {
    ...inNode,
    ...asUnit,
    ...onNodeLoader,
    name: 'unit:node',
    ...unitTestsIn(NODE_TESTS, MOCKING_TESTS),
  },
  {
    ...inNode,
    ...asUnit,
    name: 'unit:mocks',
    ...unitTestsIn(MOCKING_TESTS),
  },
  {
    ...inDom,
    ...asUnit,
    name: 'unit:dom',
    ...unitTestsIn(['renderer/**/*.test.{ts,tsx}', '{teaching,web}/**/*.test.tsx']),
  },
  {
    ...inNode,
    ...asIntegration,
    ...onNodeLoader,
    name: 'integration:node',
    ...testsIn([NODE_INTEGRATION_TESTS], MOCKING_TESTS),
  },
  {
    ...inNode,
    ...asIntegration,
    name: 'integration:mocks',
    ...testsIn(MOCKING_TESTS.filter((file) => /\.(?:integration|long)\./.test(file))),
  },
  {
    ...inDom,
    ...asIntegration,
    name: 'integration:dom',
    ...testsIn(['{renderer,teaching,web}/**/*.{integration,long}.test.tsx']),
  },
  {
    ...onPrograms,
    name: 'processes',
    ...testsIn(['e2e/processes/**/*.test.ts']),
    maxWorkers: 3,
    sequence: { groupOrder: 2 },
  },
  {
    ...onPrograms,
    name: 'app',
    // Each poll queries a window, which shares the cores with the test.
    expect: { poll: WINDOW_POLL },
    ...testsIn(['e2e/app/**/*.test.ts']),
    // Windows on one display share its clipboard, so files run one at a time. Without a display, each test opens its own.
    maxWorkers: hasDisplay() ? 1 : 2,
    fileParallelism: !hasDisplay(),
    sequence: { groupOrder: 3 },
  },
  {
    ...inBackground,
    name: 'stories',
    include: process.env['LOCKSTEP_SUITE'] === 'short' ? [] : [`{main,web,e2e}/${STORIES}`],
    runner: `${root}e2e/host/story-runner.ts`,
    setupFiles: [...common.setupFiles, SHARED_MODULES, `${root}e2e/host/story-waits.ts`],
    restoreMocks: true,
  },
  { ...inBackground, name: 'sim', ...testsIn(['{shared,e2e}/sim/**/*.long.test.ts']) },
  { ...inBackground, name: 'year', ...testsIn(['e2e/year/**/*.test.ts']) },
];

export default defineConfig({
  ...rendererConfig,
  test: {
    projects: projects.map((test) => ({
      extends: false,
      ...(test.environment === inDom.environment && { plugins: [react()] }),
      test,
    })),
  },
});
