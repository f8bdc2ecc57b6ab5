/** Reads a ZIP export in tests. */
import { Uint8ArrayReader, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';

/** The content of each entry by its path, with verified checksums. */
export async function unzipped(bytes: Uint8Array): Promise<Record<string, Buffer>> {
  const zip = new ZipReader(new Uint8ArrayReader(bytes), { useWebWorkers: false });
  const contents: Record<string, Buffer> = {};
  for (const entry of await zip.getEntries()) {
    if (entry.directory) continue;
    contents[entry.filename] = Buffer.from(await entry.arrayBuffer({ checkCrc32: true }));
  }
  return contents;
}
