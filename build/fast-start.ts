/** Shapes the bundles of the Node programs so that they start quickly. Each worker thread loads its files anew. */
import type { Plugin } from 'vite';

/** The part of Rolldown's module graph that is needed here. */
interface ModuleGraph {
  getModuleInfo(id: string): { readonly importedIds: readonly string[] } | null;
}

/**
 * Names a module's chunk after the programs that import it statically, so that a program starts from a handful of files
 * and not from fifty. Null for a module that is only loaded on demand. `roots`: each program's first module, by its name.
 */
export function chunkByPrograms(
  roots: Readonly<Record<string, string>>,
): (id: string, graph: ModuleGraph) => string | null {
  const starts = new Set(Object.values(roots));
  let imports: readonly (readonly [name: string, modules: ReadonlySet<string>])[] | null = null;
  return (id, graph) => {
    imports ??= Object.entries(roots).map(([name, root]) => [name, staticImportsOf(root, graph)]);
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
