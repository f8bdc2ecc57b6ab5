/** Finds and verifies the JSON export in a ZIP file. Each entry is streamed, so the memory does not depend on its size. Import it dynamically. */
import {
  ERR_ENCRYPTED,
  ERR_UNSUPPORTED_COMPRESSION,
  type FileEntry,
  Reader,
  ZipReader,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
import { type FileHandle, open } from 'node:fs/promises';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { FILES_FOLDER, PAGE_NAME } from './entry-names.ts';
import { type Verdict, verifyStream } from './verify-stream.ts';

/** `page` is Lockstep's own ZIP export with intact checksums. It holds a web page and files, and so no signature. */
type ZipFault = 'page' | 'none' | 'several' | 'encrypted' | 'unsupported' | 'damaged';

type ZipVerdict = Result<{ readonly name: string; readonly verdict: Verdict }, ZipFault>;

class FileReader extends Reader<FileHandle> {
  readonly #file: FileHandle;

  constructor(file: FileHandle, size: number) {
    super(file);
    [this.#file, this.size] = [file, size];
  }

  override async readUint8Array(from: number, length: number): Promise<Uint8Array> {
    const bytes = new Uint8Array(Math.max(0, Math.min(length, this.size - from)));
    const { bytesRead } = await this.#file.read(bytes, 0, bytes.length, from);
    return bytes.subarray(0, bytesRead);
  }
}

/** Throws the errors of the file system. */
export async function verifyZip(path: string): Promise<ZipVerdict> {
  const file = await open(path);
  try {
    const reader = new FileReader(file, (await file.stat()).size);
    return await verifyEntries(new ZipReader(reader, { useWebWorkers: false, checkCrc32: true }));
  } catch (error) {
    const { message, syscall } = error as NodeJS.ErrnoException;
    if (syscall !== undefined) throw error;
    if (message === ERR_ENCRYPTED) return err('encrypted');
    return err(message === ERR_UNSUPPORTED_COMPRESSION ? 'unsupported' : 'damaged');
  } finally {
    await file.close();
  }
}

async function verifyEntries(zip: ZipReader<FileHandle>): Promise<ZipVerdict> {
  let isPage = false;
  for await (const { filename } of filesIn(zip)) isPage ||= filename === PAGE_NAME;
  let found: ZipVerdict | null = null;
  for await (const entry of filesIn(zip)) {
    const { filename: name } = entry;
    // A member may have attached another conversation's export, which proves nothing about the page.
    const isAttachment = isPage && name.startsWith(`${FILES_FOLDER}/`);
    if (/\.json$/i.test(name) && !isAttachment) {
      const verdict = await verifyStream(bytesOf(entry));
      if ('head' in verdict) continue;
      if (found !== null) return err('several');
      found = ok({ name, verdict });
    } else if (isPage) await entry.getData(new WritableStream());
  }
  return found ?? err(isPage ? 'page' : 'none');
}

async function* filesIn(zip: ZipReader<FileHandle>): AsyncGenerator<FileEntry> {
  for await (const entry of zip.getEntriesGenerator()) if (!entry.directory) yield entry;
}

function bytesOf(entry: FileEntry): ReadableStream<Uint8Array> {
  let fail: (error: unknown) => void;
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>({
    start: (controller) => void (fail = (error) => controller.error(error)),
  });
  // The stream ends only after the checksum has matched.
  entry
    .getData(writable, { preventClose: true })
    .then(() => writable.close())
    .catch((error: unknown) => fail(error));
  return readable;
}
