/** Reads a file in small steps, so that its size never blocks the window. Pure: the host supplies the primitives. */
import { err, type Result } from '../util/result.ts';
import type { ArchiveError } from './archive.ts';

export interface ArchiveSource {
  readonly size: number;
  /** Returns fewer bytes only at the end. */
  readonly read: (from: number, length: number) => Promise<Uint8Array>;
}

/** What the readers use of zip.js's `FileEntry`. */
export interface PackedFile {
  readonly filename: string;
  readonly encrypted: boolean;
  readonly compressedSize: number;
  readonly uncompressedSize: number;
  createReadable(): {
    getReader(): {
      read(): Promise<{ done: true } | { done: false; value: Uint8Array }>;
      cancel(): Promise<void>;
    };
  };
}

export interface ReaderDeps {
  /** The files of a ZIP file, from zip.js with `ZIP_OPTIONS`. Throws if it is damaged. */
  readonly listZip: (source: ArchiveSource) => AsyncIterable<PackedFile>;
  /** A `TextDecoder`. */
  readonly decoder: (
    encoding: string,
    options?: { fatal: boolean },
  ) => {
    decode(bytes?: Uint8Array, options?: { stream: boolean }): string;
  };
  /** Yields to the event loop. Throws if the import is cancelled. */
  readonly pause: () => Promise<void>;
}

/** For a file that is not packed. */
export type TextReaderDeps = Omit<ReaderDeps, 'listZip'>;

/** Thrown to abort a stream; {@link archiveErrorOf} converts it back into an error value. */
export class StreamAbort extends Error {
  readonly reason: ArchiveError;

  constructor(reason: ArchiveError) {
    super(reason.kind);
    this.reason = reason;
  }
}

/** Converts a {@link StreamAbort} into an error value. Rethrows any other error. */
export function archiveErrorOf(error: unknown): Result<never, ArchiveError> {
  if (error instanceof StreamAbort) return err(error.reason);
  throw error;
}

const STEP_BYTES = 64 * 1024;
const LINE_LENGTH_MAX = 1_000_000;

export async function* chunksOf(source: ArchiveSource): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < source.size;) {
    const bytes = await source.read(at, Math.min(16 * STEP_BYTES, source.size - at));
    if (bytes.length === 0) throw new StreamAbort({ kind: 'damaged' });
    at += bytes.length;
    for (let step = 0; step < bytes.length; step += STEP_BYTES)
      yield bytes.subarray(step, step + STEP_BYTES);
  }
}

const BLOCK_BYTES = 256 * 1024;
const BLOCKS_MAX = 32;

/** Serves small reads from cached blocks. A browser takes about a millisecond for each read of a file, whatever its length. */
export function withReadCache(source: ArchiveSource): ArchiveSource {
  const blocks = new Map<number, Uint8Array>();
  const read: ArchiveSource['read'] = async (from, length) => {
    const start = from - (from % BLOCK_BYTES);
    if (from + length > start + BLOCK_BYTES) return source.read(from, length);
    const block = blocks.get(start) ?? (await source.read(start, BLOCK_BYTES));
    blocks.set(start, block);
    const [oldest = start] = blocks.keys();
    if (blocks.size > BLOCKS_MAX) blocks.delete(oldest);
    return block.subarray(from - start, from - start + length);
  };
  return { size: source.size, read };
}

/** UTF-8, or UTF-16 after its byte order mark. The mark is dropped. With `fatal`, invalid bytes refuse the whole file. */
export async function* textOf(
  chunks: AsyncIterable<Uint8Array>,
  host: TextReaderDeps,
  { fatal = true } = {},
): AsyncGenerator<string> {
  let decoder: ReturnType<ReaderDeps['decoder']> | undefined;
  const decode = (bytes?: Uint8Array): string => {
    try {
      return decoder?.decode(bytes, { stream: bytes !== undefined }) ?? '';
    } catch {
      throw new StreamAbort({ kind: bytes === undefined ? 'damaged' : 'encoding' });
    }
  };
  for await (const bytes of chunks) {
    decoder ??= host.decoder(encodingOf(bytes), { fatal });
    await host.pause();
    yield decode(bytes);
  }
  yield decode();
}

function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/**
 * The lines that end in each chunk. LF, CRLF and CR end a line, and so does CR CR LF of a file converted twice. With
 * `keepsCr`, a line keeps the CRs before its LF.
 */
export async function* linesOf(
  chunks: AsyncIterable<string>,
  { keepsCr = false } = {},
): AsyncGenerator<readonly string[]> {
  const ends = keepsCr ? /\n|\r(?!\r?\n)/ : /\r{0,2}\n|\r/;
  let partialLine = '';
  let count = 0;
  for await (const chunk of chunks) {
    const text = partialLine + chunk;
    // The LF may be in the next chunk.
    const trailingCrs = /\r{0,2}$/.exec(text.slice(-2))?.[0] ?? '';
    const lines = text.slice(0, text.length - trailingCrs.length).split(ends);
    partialLine = (lines.pop() ?? '') + trailingCrs;
    count += lines.length;
    yield lines;
    if (partialLine.length > LINE_LENGTH_MAX)
      throw new StreamAbort({ kind: 'too-long', line: count + 1 });
  }
  if (partialLine !== '') yield [partialLine.replace(/\r{1,2}$/, '')];
}
