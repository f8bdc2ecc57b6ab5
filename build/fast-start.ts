/** Shapes the bundles so that programs and pages start quickly. */
import { normalizePath, type Plugin } from 'vite';

/** The part of Rolldown's module graph that is needed here. */
interface ModuleGraph {
  getModuleInfo(id: string): { readonly importedIds: readonly string[] } | null;
}

/**
 * Rolldown's `codeSplitting`, such that a program starts from a handful of files. By default each dynamic import splits
 * off whatever it shares with the program, and there are fifty. `roots`: each program's first module, by its name.
 */
export function splitByPrograms(roots: Readonly<Record<string, string>>) {
  const groups = [{ name: chunkByPrograms(roots), debugName: 'programs' }];
  return { groups, includeDependenciesRecursively: false };
}

/** Names a module's chunk after the programs that import it statically; null if it is only loaded on demand. */
function chunkByPrograms(
  roots: Readonly<Record<string, string>>,
): (id: string, graph: ModuleGraph) => string | null {
  // Vite's module ids have slashes on Windows too.
  const starts = new Set(Object.values(roots).map(normalizePath));
  let imports: readonly (readonly [name: string, modules: ReadonlySet<string>])[] | null = null;
  return (id, graph) => {
    imports ??= Object.entries(roots).map(([name, root]) => [
      name,
      staticImportsOf(normalizePath(root), graph),
    ]);
    const names = imports.flatMap(([name, modules]) => (modules.has(id) ? [name] : []));
    return names.length === 0 || starts.has(id) ? null : names.join('-');
  };
}

function staticImportsOf(root: string, graph: ModuleGraph): ReadonlySet<string> {
  const found = new Set([root]);
  for (const id of found)
    for (const next of graph.getModuleInfo(id)?.importedIds ?? []) found.add(next);
  return found;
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
