/**
 * Takes the components of web/peer/page/deferred/group-screens.ts out of the page's first script, without a change to the renderer:
 * there, an import of one gets a stand-in. Their styles stay where they are, because the cascade depends on their order.
 */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const idOf = (path: string): string =>
  normalizePath(fileURLToPath(new URL(`../${path}`, import.meta.url)));

export const GROUP_SCREENS = idOf('web/peer/page/deferred/group-screens.ts');
const STAND_IN = idOf('web/peer/page/deferred/stand-in.tsx');
/** The modules of the first script that render those components. */
const IMPORTERS = [idOf('renderer/app.tsx'), idOf('web/peer/page/chat.tsx')];
const PREFIX = '\0stand-in:';

/** A static import or re-export of a relative path, unless it is one of types. */
const IMPORT = /^(?:import|export) (?!type )(?:([^;']*) from )?'(\.[^']+)';/gm;

function importsIn(id: string): readonly { readonly names: string; readonly id: string }[] {
  return [...readFileSync(id, 'utf8').matchAll(IMPORT)].map(([, names = '', path = '']) => ({
    names,
    id: posix.join(posix.dirname(id), path),
  }));
}

/** The style sheets that a module imports, also indirectly, in the order of their evaluation. */
function stylesOf(id: string, seen = new Set<string>()): readonly string[] {
  if (seen.has(id)) return [];
  seen.add(id);
  if (id.endsWith('.css')) return [id];
  return /\.tsx?$/.test(id) ? importsIn(id).flatMap((next) => stylesOf(next.id, seen)) : [];
}

export function deferredScreens(): Plugin {
  let modules: ReadonlyMap<string, string> = new Map();
  return {
    name: 'deferred-screens',
    enforce: 'pre',
    buildStart() {
      modules = new Map(
        importsIn(GROUP_SCREENS).map(({ id, names }) => [names.replaceAll(/\W/g, ''), id]),
      );
    },
    resolveId: {
      filter: { id: /\.tsx$/ },
      handler(path, importer = '') {
        if (!IMPORTERS.includes(importer)) return null;
        const target = posix.join(posix.dirname(importer), path);
        const [name] = [...modules].find(([, id]) => id === target) ?? [];
        return name === undefined ? null : PREFIX + name;
      },
    },
    load: {
      filter: { id: /stand-in:/ },
      handler(id) {
        const name = id.slice(PREFIX.length);
        return [
          ...stylesOf(modules.get(name) ?? '').map((style) => `import ${JSON.stringify(style)};`),
          `import { standInFor } from ${JSON.stringify(STAND_IN)};`,
          `export const ${name} = standInFor('${name}');`,
        ].join('\n');
      },
    },
  };
}
