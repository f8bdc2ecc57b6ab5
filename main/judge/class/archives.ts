/** Reads the files of a ZIP or tar archive. Links and devices are left out. The libraries load on first use. */
import { createReadStream, openAsBlob } from 'node:fs';

/** `other` is an archive that the judge can't open. */
export type ArchiveKind = 'zip' | 'tar' | 'other';

/** Begins a file, and returns the function that takes its bytes. Either may throw, which ends the reading. */
export type FileSink = (path: string) => (bytes: Uint8Array) => void;

export function archiveKindOf(name: string): ArchiveKind | null {
  if (/\.zip$/i.test(name)) return 'zip';
  if (/\.(?:tar|tgz|tar\.gz)$/i.test(name)) return 'tar';
  return /\.(?:7z|rar|gz|bz2|tbz2?|xz|txz|zst|zipx)$/i.test(name) ? 'other' : null;
}

/** Rejects if the archive is damaged or encrypted. The sink gets each path as it is stored, also one that leads outside. */
export function readArchive(path: string, kind: 'zip' | 'tar', sink: FileSink): Promise<void> {
  return kind === 'zip' ? readZip(path, sink) : readTar(path, sink);
}

async function readZip(path: string, sink: FileSink): Promise<void> {
  const { BlobReader, ZipReader } = await import('@zip.js/zip.js/lib/zip-core-custom.js');
  const zip = new ZipReader(new BlobReader(await openAsBlob(path)), {
    checkCrc32: true,
    filenameValidation: 'tolerant',
    useWebWorkers: false,
  });
  for await (const entry of zip.getEntriesGenerator()) {
    // Windows PowerShell ends the name of a folder with a backslash.
    if (entry.directory || entry.symlink || entry.filename.endsWith('\\')) continue;
    await entry.getData(new WritableStream<Uint8Array>({ write: sink(entry.filename) }));
  }
}

async function readTar(path: string, sink: FileSink): Promise<void> {
  const { Parser } = await import('tar/parse');
  const errors: unknown[] = [];
  const parser = new Parser({
    strict: true,
    onReadEntry: (entry) => {
      if (/^(?:Old|Contiguous)?File$/.test(entry.type)) entry.on('data', sink(entry.path));
      else entry.resume();
    },
  });
  parser.on('error', (error) => errors.push(error));
  // The parser calls the sink from within `write`. Small chunks bound what it inflates at once.
  for await (const chunk of createReadStream(path, { highWaterMark: 16_384 })) {
    parser.write(chunk as Buffer);
    if (errors.length > 0) break;
  }
  if (errors.length === 0) parser.end();
  if (errors.length > 0) throw errors[0];
}
