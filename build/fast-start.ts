/** Shapes the bundles so that programs and pages start quickly. */
import { normalizePath, type Plugin } from 'vite';

/** The part of Rolldown's module graph that is needed here. */
export interface ModuleGraph {
  getModuleInfo(id: string): {
    readonly importedIds: readonly string[];
    readonly dynamicallyImportedIds: readonly string[];
  } | null;
}

interface Program {
  readonly name: string;
  readonly atStart: ReadonlySet<string>;
  readonly ever: ReadonlySet<string>;
}

/**
 * Options for Rolldown's `codeSplitting` that let each program start from a handful of files. By default each dynamic import
 * splits the modules that it shares with the program into a chunk of their own, and there are fifty. `roots` maps each program's
 * name to its entry module. `launchers` maps it to the module that imports that one dynamically, and may import others instead.
 */
export function splitByPrograms(roots: Readonly<Record<string, string>>, launchers = roots) {
  const groups = [
    // The launchers start the worker threads before they load anything large.
    { name: 'worker-thread', test: /[\\/]worker-thread\.ts$/ },
    { name: chunkByPrograms(roots, launchers), debugName: 'programs' },
  ];
  return { groups, includeDependenciesRecursively: false };
}

/**
 * Names a module's chunk after the programs that import it statically; null if it is only loaded on demand. A program's module
 * that another program loads on demand goes into a separate chunk; otherwise the headless peer would load Electron along with it.
 */
function chunkByPrograms(
  roots: Readonly<Record<string, string>>,
  launchers: Readonly<Record<string, string>>,
): (id: string, graph: ModuleGraph) => string | null {
  // Vite's module ids have slashes on Windows too.
  const starts = new Set(Object.values(roots).map(normalizePath));
  let programs: readonly Program[] | null = null;
  return (id, graph) => {
    programs ??= Object.entries(roots).map(([name, root]) => ({
      name,
      atStart: importsOf(normalizePath(root), graph, 'static'),
      ever: importsOf(normalizePath(launchers[name] ?? root), graph, 'all'),
    }));
    const names = programs.flatMap(({ atStart, name }) => (atStart.has(id) ? [name] : []));
    if (names.length === 0 || starts.has(id)) return null;
    const isLent = names.length === 1 && programs.filter(({ ever }) => ever.has(id)).length > 1;
    return [...names, ...(isLent ? ['shared'] : [])].join('-');
  };
}

export function importsOf(
  root: string,
  graph: ModuleGraph,
  which: 'static' | 'all',
): ReadonlySet<string> {
  const found = new Set([root]);
  for (const id of found) {
    const { dynamicallyImportedIds = [], importedIds = [] } = graph.getModuleInfo(id) ?? {};
    for (const next of importedIds) found.add(next);
    if (which === 'all') for (const next of dynamicallyImportedIds) found.add(next);
  }
  return found;
}

/**
 * Gives each launcher its own copy of main/platform/environment.ts, and the WebRTC process one of rejections.ts. Shared, these few lines
 * would be one more file to load.
 */
export function environmentInLaunchers(): Plugin {
  return {
    name: 'environment-in-launchers',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\/(?:platform\/environment|rejections)\.ts$/ },
      async handler(source, importer) {
        const program = /\/(\w+)(?:\/launcher|-process)\.ts$/.exec(importer ?? '')?.[1];
        const file = program === undefined ? null : await this.resolve(source, importer);
        return file === null ? null : `${file.id}?${program}`;
      },
    },
  };
}

/** An import from a module that is not bundled. */
const EXTERNAL_IMPORT =
  /^import (?:\* as )?(\{[^}\n]*\}|[\w$]+) from ("(?:node:[\w/]+|electron|better-sqlite3)");$/gm;

/**
 * Loads Node's and Electron's modules with `require`. An `import` evaluates all their lazy exports, which loads many
 * internal modules that are never used. `except` names an entry that must run on a Node older than 20.16.
 */
export function requireExternals(except: string): Plugin {
  const loader =
    'const __external = process.getBuiltinModule("node:module").createRequire(import.meta.url); ';
  return {
    name: 'require-externals',
    renderChunk(code, { isEntry, name }) {
      if (isEntry && name === except) return null;
      let count = 0;
      const required = code.replaceAll(EXTERNAL_IMPORT, (_, names: string, source: string) => {
        return `${count++ === 0 ? loader : ''}const ${names.replaceAll(' as ', ': ')} = __external(${source});`;
      });
      // Every line keeps its number, so the source map stays valid.
      return { code: required, map: null };
    },
  };
}
