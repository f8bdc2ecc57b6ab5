/**
 * Dumps what a page has stored in IndexedDB, OPFS and `localStorage`, and writes it back under any origin. A browser's profile
 * would be bound to the port of the page's server.
 */
import { expect, type Page } from '@playwright/test';

/** Only a secure context has OPFS. */
export const STORAGE_KINDS = [
  { kind: 'opfs', host: 'localhost' },
  { kind: 'indexed-db', host: 'plain.test' },
] as const;

/** As JSON, in which bytes are `{ "$bytes": base64 }`, a `Blob` is `{ "$blob": text }`, and `undefined` is `{ "$undefined": true }`. */
interface Dump {
  readonly databases: {
    readonly name: string;
    readonly version: number;
    readonly stores: Record<string, (readonly [IDBValidKey, unknown])[]>;
  }[];
  /** OPFS, by path. */
  readonly files: Record<string, Uint8Array<ArrayBuffer>>;
  readonly local: Record<string, string>;
}

/** Goes to a document of the origin in which the peer does not run. */
async function goAside(page: Page, origin: string): Promise<void> {
  const ended = page.workers().map((worker) => new Promise((end) => worker.once('close', end)));
  const url = `${origin}/aside`;
  await page.route(url, (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto(url);
  await Promise.all(ended);
}

/** Leaves the page, and erases one of its two stores. */
export async function eraseStorage(
  page: Page,
  origin: string,
  kind: (typeof STORAGE_KINDS)[number]['kind'],
): Promise<void> {
  await goAside(page, origin);
  const eraseOpfs = async (): Promise<void> => {
    const root = await navigator.storage.getDirectory();
    for await (const name of root.keys()) await root.removeEntry(name, { recursive: true });
  };
  const eraseIndexedDb = (): Promise<void> =>
    new Promise((resolve) =>
      indexedDB.deleteDatabase('lockstep').addEventListener('success', () => resolve()),
    );
  // The files stay locked for a moment after their worker has ended.
  await expect(() => page.evaluate(kind === 'opfs' ? eraseOpfs : eraseIndexedDb)).toPass();
}

/** Leaves the page, and changes a byte of this text wherever OPFS has it. */
export async function damageText(page: Page, origin: string, text: string): Promise<void> {
  await goAside(page, origin);
  const damage = async (sought: string): Promise<void> => {
    const walk = async (folder: FileSystemDirectoryHandle): Promise<void> => {
      for await (const entry of folder.values()) {
        if (entry.kind === 'directory') {
          await walk(entry);
          continue;
        }
        const content = new TextDecoder('latin1').decode(
          await (await entry.getFile()).arrayBuffer(),
        );
        const writer = await entry.createWritable({ keepExistingData: true });
        for (const { index } of content.matchAll(new RegExp(sought, 'g')))
          await writer.write({ type: 'write', position: index, data: '#' });
        await writer.close();
      }
    };
    await walk(await navigator.storage.getDirectory());
  };
  // The files stay locked for a moment after their worker has ended.
  await expect(() => page.evaluate(damage, text)).toPass();
}

/** Leaves the page, as a user who closes the tab. */
export async function dumpStorage(page: Page, origin: string): Promise<string> {
  await goAside(page, origin);
  return page.evaluate(async () => {
    const resultOf = <Value>(request: IDBRequest<Value>): Promise<Value> =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const local = Object.fromEntries(Object.entries<string>(localStorage));
    const dump: Dump = { databases: [], files: {}, local };
    for (const { name = '' } of await indexedDB.databases()) {
      const db = await resultOf(indexedDB.open(name));
      const stores: Dump['databases'][number]['stores'] = {};
      for (const store of db.objectStoreNames) {
        const reader = db.transaction(store).objectStore(store);
        if (reader.keyPath !== null || reader.autoIncrement || reader.indexNames.length > 0)
          throw new Error(`A dump can't hold the schema of ${store}`);
        const [keys, values] = [resultOf(reader.getAllKeys()), await resultOf(reader.getAll())];
        const dumped = await Promise.all(
          values.map(async (value) =>
            value instanceof Blob ? { $blob: await value.text() } : value,
          ),
        );
        stores[store] = (await keys).map((key, index) => [key, dumped[index]]);
      }
      dump.databases.push({ name, version: db.version, stores });
      db.close();
    }
    const walk = async (folder: FileSystemDirectoryHandle, path: string): Promise<void> => {
      for await (const [name, entry] of folder.entries()) {
        if (entry.kind === 'directory') await walk(entry, `${path}${name}/`);
        else dump.files[path + name] = new Uint8Array(await (await entry.getFile()).arrayBuffer());
      }
    };
    if (isSecureContext) await walk(await navigator.storage.getDirectory(), '');
    return JSON.stringify(dump, (key, value: unknown) => {
      if (value === undefined) return { $undefined: true };
      if (value instanceof Uint8Array)
        return { $bytes: btoa(Array.from(value, (byte) => String.fromCharCode(byte)).join('')) };
      const isPlain =
        typeof value === 'object'
          ? value === null || Array.isArray(value) || value.constructor === Object
          : typeof value !== 'number' || Number.isFinite(value);
      if (!isPlain) throw new Error(`A dump can't hold the value of ${key}`);
      return value;
    });
  });
}

/** The origin must have stored nothing yet. */
export async function restoreStorage(page: Page, origin: string, dumped: string): Promise<void> {
  await goAside(page, origin);
  await page.evaluate(async (json) => {
    const { databases, files, local } = JSON.parse(
      json,
      (_, value: { $bytes?: string; $undefined?: true; $blob?: string } | null) => {
        if (value?.$blob !== undefined) return new Blob([value.$blob]);
        if (value?.$undefined) return undefined;
        if (value?.$bytes === undefined) return value;
        return Uint8Array.from(atob(value.$bytes), (character) => character.charCodeAt(0));
      },
    ) as Dump;
    for (const [key, value] of Object.entries(local)) localStorage.setItem(key, value);
    for (const { name, stores, version } of databases) {
      const request = indexedDB.open(name, version);
      request.addEventListener('upgradeneeded', () => {
        for (const [store, rows] of Object.entries(stores)) {
          const writer = request.result.createObjectStore(store);
          for (const [key, value] of rows) writer.put(value, key);
        }
      });
      await new Promise((resolve, reject) => {
        request.addEventListener('success', resolve);
        request.addEventListener('error', () => reject(new Error(String(request.error))));
      });
      request.result.close();
    }
    for (const [path, bytes] of Object.entries(files)) {
      const names = path.split('/');
      let folder = await navigator.storage.getDirectory();
      for (const name of names.slice(0, -1))
        folder = await folder.getDirectoryHandle(name, { create: true });
      const file = await folder.getFileHandle(names.at(-1) ?? '', { create: true });
      const writer = await file.createWritable();
      await writer.write(bytes);
      await writer.close();
    }
  }, dumped);
}
