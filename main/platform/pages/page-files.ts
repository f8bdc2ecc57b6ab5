/** The static files of the web client. They are listed once up front, so a request's path never reaches the file system. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { extname, join, relative, sep } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { pageEditsFor } from '../../../shared/page-settings.ts';
import { lazy } from '../../../shared/util/lazy.ts';
import { sleep } from '../../util/clock.ts';

/** Files of other kinds, such as source maps, are not served. */
const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};

/** The content encodings, the smaller first. Browsers accept no Brotli on plain http. */
export const ENCODINGS = ['br', 'gzip'] as const;

/** For a file without a copy from build/brotli-copies.ts. The first visitor would wait for a higher quality. */
const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } };

export interface PageFile {
  readonly type: string;
  readonly etag: string;
  readonly plain: Uint8Array;
  /** The hash sources by which a page's own content security policy allows its inline scripts. */
  readonly inlineScripts: readonly string[];
  readonly encoded: Readonly<Record<(typeof ENCODINGS)[number], () => Promise<Uint8Array>>>;
}

/** The page's files by URL path. Each is read and compressed at its first request, and again if its settings change. */
export type PageFiles = ReadonlyMap<string, () => Promise<PageFile>>;

const BUILD_MS_MAX = 120_000;
const BUILD_POLL_MS = 250;

/** Waits for the stamp that a build writes last (scripts/lib/freshness.mjs). The build deletes the folder, so nothing can be watched. */
export async function whenBuilt(folder: string): Promise<void> {
  const stamp = join(folder, '.built-from');
  for (let ms = 0; ms < BUILD_MS_MAX && !existsSync(stamp); ms += BUILD_POLL_MS)
    await sleep(BUILD_POLL_MS);
}

/** Null if `folder` has no page. */
export async function listPageFiles(
  folder: string,
  settings?: () => Readonly<Record<string, string>>,
): Promise<PageFiles | null> {
  const files = new Map<string, () => Promise<PageFile>>();
  for (const path of await filesIn(folder).catch(() => [])) {
    const type = TYPES[extname(path)];
    if (type === undefined) continue;
    let loading: Promise<PageFile> | null = null;
    let loadedWith = '';
    const name = relative(folder, path).split(sep).join('/');
    files.set(`/${name}`, () => {
      const edit = settings && pageEditsFor(settings(), hashOf)[name];
      const current = edit === undefined ? '' : JSON.stringify(settings?.());
      if (current !== loadedWith) [loading, loadedWith] = [null, current];
      loading ??= load(path, type, edit).catch((error: unknown) => {
        loading = null;
        throw error;
      });
      return loading;
    });
  }
  const index = files.get('/index.html');
  return index === undefined ? null : files.set('/', index);
}

/** Recurses manually, because the `recursive` option of `readdir` does not work inside Electron's asar archive. */
async function filesIn(folder: string): Promise<string[]> {
  const paths: string[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    if (entry.name.startsWith('.')) continue;
    if (entry.isDirectory()) paths.push(...(await filesIn(join(folder, entry.name))));
    else if (entry.isFile()) paths.push(join(folder, entry.name));
  }
  return paths;
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

async function load(
  path: string,
  type: string,
  edit?: (text: string) => string,
): Promise<PageFile> {
  const stored = await readFile(path);
  const plain = edit === undefined ? stored : Buffer.from(edit(stored.toString()));
  const etag = `W/"${createHash('sha256').update(plain).digest('base64url')}"`;
  const compress = (): Promise<Uint8Array> => promisify(brotliCompress)(plain, BROTLI);
  const encoded = {
    br: lazy(() => (edit === undefined ? readFile(`${path}.br`).catch(compress) : compress())),
    gzip: lazy(() => promisify(gzip)(plain)),
  };
  const hashes = path.endsWith('.html') ? stored.toString().match(/sha256-[\w+/]{43}=/g) : null;
  return { type, etag, plain, encoded, inlineScripts: (hashes ?? []).map((hash) => `'${hash}'`) };
}
