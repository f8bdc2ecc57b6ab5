/**
 * Bundles the browser's worker together with its page, so that a phone downloads only once what both need: the texts, the Markdown
 * parser and much of shared/. Vite would give the worker a build of its own, with a copy of each.
 */
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { importsOf, type ModuleGraph } from './fast-start.ts';

const idOf = (path: string): string =>
  normalizePath(fileURLToPath(new URL(`../web/peer/${path}`, import.meta.url)));
const PAGE = idOf('index.html');
const LAUNCH = idOf('page/launch.ts');
const GROUP_SCREENS = idOf('page/deferred/group-screens.ts');
const WORKER = idOf('worker/entry.ts');
const WORKER_MAIN = idOf('worker/main.ts');

/** The worker's entry among the chunks. */
export function isWorkerEntry({ facadeModuleId }: Rolldown.OutputChunk): boolean {
  return facadeModuleId === WORKER;
}

/** Makes the worker a second entry of the page's build. */
export function workerAsEntry(): Plugin {
  return {
    name: 'worker-as-entry',
    enforce: 'pre',
    transform: {
      filter: { id: /\/page\/worker-client\.ts$|vite\/preload-helper/ },
      handler(code, id) {
        const replace = (text: string, old: string, by: string): string =>
          text.includes(old) ? text.replace(old, by) : this.error(`${id} lacks ${old}`);
        if (id.endsWith('worker-client.ts')) {
          const file = this.emitFile({ type: 'chunk', id: WORKER, name: 'entry' });
          const url = "new URL('../worker/entry.ts', import.meta.url)";
          return { code: replace(code, url, `import.meta.ROLLUP_FILE_URL_${file}`), map: null };
        }
        // Vite wraps each `import()` in a helper that expects a window.
        const guarded = replace(code, 'deps.length > 0', '$& && "document" in globalThis');
        return { code: replace(guarded, 'window.dispatchEvent', 'dispatchEvent'), map: null };
      },
    },
    // web/peer/worker/entry.ts says why.
    generateBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((part) => part.type === 'chunk');
      const imported = chunks.flatMap((chunk) => [...chunk.imports, ...chunk.dynamicImports]);
      if (chunks.some((chunk) => isWorkerEntry(chunk) && imported.includes(chunk.fileName)))
        this.error("A chunk imports the worker's entry");
    },
  };
}

/**
 * Options for Rolldown's `codeSplitting` that keep the startup code in few files, since each could cost a phone a round trip.
 * `launch`, `start` and `screens` are the page's, and `main` is the worker's. What the other side may load too is in `shared-early` or `shared`,
 * so that neither ever runs the other's code.
 */
export function splitPageAndWorker() {
  let nameOf: ((id: string) => string | null) | null = null;
  const name = (id: string, graph: ModuleGraph): string | null => (nameOf ??= namesIn(graph))(id);
  return { groups: [{ name, debugName: 'startup' }], includeDependenciesRecursively: false };
}

function namesIn(graph: ModuleGraph): (id: string) => string | null {
  const launch = importsOf(LAUNCH, graph, 'static');
  const page = importsOf(PAGE, graph, 'static');
  const screens = importsOf(GROUP_SCREENS, graph, 'static');
  const worker = importsOf(WORKER_MAIN, graph, 'static');
  const everInPage = importsOf(PAGE, graph, 'all');
  const everInWorker = importsOf(WORKER, graph, 'all');
  return (id) => {
    if (launch.has(id)) return everInWorker.has(id) ? 'shared-early' : 'launch';
    if (page.has(id)) return everInWorker.has(id) ? 'shared' : 'start';
    if (worker.has(id)) return everInPage.has(id) ? 'shared' : 'main';
    if (screens.has(id)) return everInWorker.has(id) ? 'shared' : 'screens';
    return null;
  };
}
