/** Unpacks a zip archive without native code. It makes no symbolic links and no empty folders. */
import { createWriteStream, openAsBlob } from 'node:fs';
import { chmod, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Writable } from 'node:stream';

/**
 * @param {string} archive
 * @param {string} target
 * @param {(name: string) => string | null} [pathOf] an entry's path in `target`; null leaves it out
 */
export async function unzip(archive, target, pathOf = (name) => name) {
  const { BlobReader, ZipReader } = await import('@zip.js/zip.js/lib/zip-core-custom.js');
  // The reader refuses names that lead out of `target`.
  const zip = new ZipReader(new BlobReader(await openAsBlob(archive)), { useWebWorkers: false });
  for (const entry of await zip.getEntries()) {
    const path = pathOf(entry.filename);
    if (entry.directory || path === null) continue;
    const file = join(target, path);
    await mkdir(dirname(file), { recursive: true });
    await entry.getData(Writable.toWeb(createWriteStream(file)), { checkCrc32: true });
    await chmod(file, (entry.externalFileAttributes >>> 16) & 0o777 || 0o644);
  }
}
