/** The browser's `ReaderDeps`: exports and archives are parsed on the UI thread, in time slices. */
import type { ArchiveSource, PackedFile, ReaderDeps } from '../../../shared/archive/streams.ts';
import { ZIP_OPTIONS } from '../../../shared/archive/zip-entries.ts';
import { nextTask } from '../../next-task.ts';

/** Length of a time slice, after which the reader yields to rendering. */
const SLICE_MS = 12;

/** After `signal` aborts, the next pause throws. */
export function createReaderDeps(signal: AbortSignal): ReaderDeps {
  let sliceEnd = performance.now() + SLICE_MS;
  return {
    listZip,
    decoder: (encoding, options) => new TextDecoder(encoding, options),
    pause: async () => {
      if (performance.now() > sliceEnd) {
        await nextTask();
        sliceEnd = performance.now() + SLICE_MS;
      }
      signal.throwIfAborted();
    },
  };
}

async function* listZip({ read, size }: ArchiveSource): AsyncGenerator<PackedFile> {
  const { Reader, ZipReader } = await import('./zip-js.ts');
  const reader = Object.assign(new Reader(null), { size, readUint8Array: read });
  for await (const entry of new ZipReader(reader, ZIP_OPTIONS).getEntriesGenerator())
    if (!entry.directory) yield entry;
}
