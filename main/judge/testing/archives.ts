/** Makes small archives for tests, with any path in them. */
import { gzipSync } from 'node:zlib';
import {
  Uint8ArrayReader,
  Uint8ArrayWriter,
  ZipWriter,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
import { Header } from 'tar/header';

type Files = Readonly<Record<string, string | Uint8Array | { readonly linkTo: string }>>;

const BLOCK = 512;

export async function zipOf(files: Files): Promise<Buffer> {
  const zip = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false });
  for (const [path, content] of Object.entries(files)) {
    const isLink = typeof content === 'object' && 'linkTo' in content;
    const bytes = new Uint8Array(Buffer.from(isLink ? content.linkTo : content));
    await zip.add(path, new Uint8ArrayReader(bytes), isLink ? { unixMode: 0o120777 } : {});
  }
  return Buffer.from(await zip.close());
}

export function tarGzOf(files: Files): Buffer {
  const blocks = Object.entries(files).flatMap(([path, content]) => {
    const isLink = typeof content === 'object' && 'linkTo' in content;
    const bytes = Buffer.from(isLink ? '' : content);
    const head = Buffer.alloc(BLOCK);
    const kind = isLink
      ? ({ type: 'SymbolicLink', linkpath: content.linkTo } as const)
      : ({ type: 'File' } as const);
    new Header({ path, mode: 0o644, size: bytes.length, ...kind }).encode(head);
    return [head, bytes, Buffer.alloc((BLOCK - (bytes.length % BLOCK)) % BLOCK)];
  });
  return gzipSync(Buffer.concat([...blocks, Buffer.alloc(2 * BLOCK)]));
}
