/** The ZIP export format: the conversation's files in a folder, and the web page that links them. */
import { ZipWriter } from '@zip.js/zip.js/lib/zip-core-writer.js';
import type { Attachment } from '../../shared/files/attachment.ts';
import { DRAWN_PIXELS_MAX, readSniffHead, sniffMedia } from '../../shared/files/sniff.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { MessageId } from '../../shared/model.ts';
import type { Row } from '../../shared/view/row.ts';
import {
  type CompleteFile,
  streamChunks,
  UnreadableFileError,
} from '../peer/files/complete-file.ts';
import { yieldToEventLoop } from '../util/clock.ts';
import { type ExportSource, readExportRows } from '../view/export-source.ts';
import { EntryNames, FILES_FOLDER, PAGE_NAME } from './entry-names.ts';
import type { PackedFile } from './file-html.ts';
import { webPageOf } from './web-page.ts';

/** In the progress, a row of the page counts like this many bytes of a file. */
const ROW_WEIGHT = 10_000;

/** A browser takes a local file's type from its name, so these are never embedded, whatever their content. */
const MARKUP_NAME = /\.(?:svgz?|[msx]?html?|mht|xht|xml|xslt?)$/i;

interface ZipContents {
  /** The messages whose files are here and verified. The page marks the files of all others as missing. */
  readonly included: ReadonlySet<MessageId>;
  readonly totalBytes: number;
  /** From 0 to 1. If it throws, so does the stream. */
  readonly onProgress: (share: number) => void;
}

/** Streams the ZIP file, and reads no faster than its consumer. Throws `ExportInterrupted`, and `UnreadableFileError` if an included file is gone. */
export async function* zipOf(
  source: ExportSource,
  contents: ZipContents,
): AsyncGenerator<Uint8Array> {
  let fail: (error: unknown) => void;
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>({
    start: (controller) => void (fail = (error) => controller.error(error)),
  });
  const written = new ZipPacker(writable, source, contents).write().catch((error) => fail(error));
  const reader = readable.getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    await reader.cancel().catch(() => undefined);
    await written;
  }
}

class ZipPacker {
  readonly #zip: ZipWriter<unknown>;
  readonly #source: ExportSource;
  readonly #contents: ZipContents;
  readonly #names = new EntryNames();
  readonly #byMessage = new Map<MessageId, PackedFile>();
  /** By digest and name, so that a file that was sent twice is packed once. */
  readonly #byContent = new Map<string, PackedFile>();
  #doneBytes = 0;

  constructor(sink: WritableStream<Uint8Array>, source: ExportSource, contents: ZipContents) {
    this.#zip = new ZipWriter(sink, { useWebWorkers: false });
    this.#source = source;
    this.#contents = contents;
  }

  /** The page comes last, so that it links exactly what was packed. */
  async write(): Promise<void> {
    const source = this.#source;
    for await (const { rows } of readExportRows({ ...source, onRead: () => this.#report(0) })) {
      for (const row of rows) await this.#addFileOf(row);
    }
    const page = webPageOf({ ...source, onRead: (share) => this.#report(share) }, this.#byMessage);
    await this.#zip.add(PAGE_NAME, streamOf(encoded(page)));
    await this.#zip.close();
  }

  #report(pageShare: number): void {
    const { onProgress, totalBytes } = this.#contents;
    const pageWeight = Math.max(1, this.#source.rowCount) * ROW_WEIGHT;
    onProgress(Math.min(1, (this.#doneBytes + pageShare * pageWeight) / (totalBytes + pageWeight)));
  }

  async #addFileOf(row: Row): Promise<void> {
    if (row.kind !== 'text' || row.file === undefined) return;
    const { file, id, reducedPicture, writtenAt } = row;
    if (this.#contents.included.has(id)) {
      const key = `${file.digest}/${file.name}`;
      const packed = this.#byContent.get(key) ?? (await this.#addOriginal(id, file, writtenAt));
      this.#byContent.set(key, packed);
      this.#byMessage.set(id, packed);
    } else if (reducedPicture !== undefined) {
      const label = ` (${t.exported.reducedName})`;
      const name = this.#names.add(file.name, { label, newExtension: '.webp' });
      const path = await this.#store(name, reducedPicture.length, [reducedPicture], writtenAt);
      this.#byMessage.set(id, { path, shownAs: 'picture', isReduced: true });
    }
  }

  async #addOriginal(message: MessageId, sent: Attachment, writtenAt: number): Promise<PackedFile> {
    const file = await this.#source.files.open(message, sent);
    if (file === null) throw new UnreadableFileError('incomplete');
    const name = this.#names.add(sent.name);
    const shownAs = MARKUP_NAME.test(name) ? 'file' : await mediaOf(file, sent);
    const path = await this.#store(name, file.size, this.#counted(file), writtenAt);
    return { path, shownAs, isReduced: false };
  }

  async *#counted(file: CompleteFile): AsyncGenerator<Uint8Array> {
    for await (const chunk of streamChunks(file)) {
      this.#doneBytes += chunk.length;
      this.#report(0);
      yield chunk;
      // A browser reads synchronously, and its peers share the thread.
      await yieldToEventLoop();
    }
  }

  /** Adds a file uncompressed, since most are compressed already. With its size known, only a file of 4 GiB needs ZIP64. */
  async #store(name: string, size: number, chunks: Chunks, writtenAt: number): Promise<string> {
    const path = `${FILES_FOLDER}/${name}`;
    const lastModDate = new Date(Math.max(0, Math.min(writtenAt, Date.now())));
    const content = { readable: streamOf(chunks), size };
    await this.#zip.add(path, content, { level: 0, lastModDate });
    return path;
  }
}

/** As in the app, the content decides how a file is shown. The sender's claim only tells sound from video, which share containers. */
async function mediaOf(file: CompleteFile, { media }: Attachment): Promise<Attachment['media']> {
  const sniffed = sniffMedia(await readSniffHead(file));
  if (sniffed === null) return 'file';
  const { size, type } = sniffed;
  if (size !== null) return size.width * size.height > DRAWN_PIXELS_MAX ? 'file' : 'picture';
  return type.startsWith('audio/') || media === 'sound' ? 'sound' : 'video';
}

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** `ReadableStream.from`, which Chromium and WebKit lack. */
function streamOf(chunks: Chunks): ReadableStream<Uint8Array> {
  const iterator =
    Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  return new ReadableStream<Uint8Array>({
    async pull(controller) {
      const next = await iterator.next();
      if (next.done === true) controller.close();
      else controller.enqueue(next.value);
    },
    cancel: async () => void (await iterator.return?.()),
  });
}

async function* encoded(texts: AsyncIterable<string>): AsyncGenerator<Uint8Array> {
  const encoder = new TextEncoder();
  for await (const text of texts) yield encoder.encode(text);
}
