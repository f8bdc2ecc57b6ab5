/** Leaves the parts of sqlite-wasm's JavaScript that the browser peer never uses out of its first load. */
import type { Plugin } from 'vite';

/** Each part is a function that sqlite-wasm runs at its start. */
const PART =
  /^\t\tsqlite3ApiBootstrap\.initializers\.push\(function\(sqlite3\) \{\n[^]*?^\t\t\}\);\n/gm;

/** A line of each unused part. web/peer/platform/storage/databases.ts disables the four file systems. */
const UNUSED = {
  'the Worker1 API': 'sqlite3.initWorker1API = function',
  'virtual tables in JavaScript': 'sqlite3.vtab = vtab;',
  kvvfs: 'if (sqlite3.config.disable?.vfs?.kvvfs) return;',
  'the helpers of opfs and opfs-wl': 'sqlite3.config.disable.vfs["opfs-vfs"]) return;',
  opfs: 'if (!sqlite3.opfs || sqlite3.config.disable?.vfs?.opfs) return;',
  'opfs-wl': 'if (!sqlite3.opfs || sqlite3.config.disable?.vfs?.["opfs-wl"]) return;',
};

/** Fails the build if another version of sqlite-wasm has other parts. */
export function withoutUnusedSqlite(): Plugin {
  return {
    name: 'without-unused-sqlite',
    enforce: 'pre',
    transform: {
      filter: { id: /\/sqlite-wasm\/dist\/sqlite3-bundler-friendly[^/]*$/ },
      handler(source) {
        const parts = source.match(PART) ?? [];
        let code = source;
        for (const [name, line] of Object.entries(UNUSED)) {
          const [part, other] = parts.filter((text) => text.includes(line));
          if (part === undefined || other !== undefined) this.error(`Can't single out ${name}`);
          code = code.replace(part, '');
        }
        return { code, map: null };
      },
    },
  };
}
