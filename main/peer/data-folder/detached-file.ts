/**
 * The file of a peer's detached messages: a sequence of batches, each with its length and CRC-32. New messages are appended.
 * Any removal rewrites the file atomically, so that a deleted text does not stay in it. Reading stops at a torn batch.
 */
import { files } from '#platform/files';
import { runtime } from '#platform/runtime';
import type { Message } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../shared/protocol/wire/entry-codec.ts';
import { fileErrorCode } from '../../util/file-error.ts';
import type { Logger } from '../../util/logger.ts';
import type { StateWriter } from '../../util/state-writer.ts';

export const DETACHED_FILE = 'detached.bin';

export interface DetachedFileDeps {
  readonly folder: string;
  readonly logger: Logger;
  readonly writer: StateWriter;
  /** The messages that a rewrite keeps. */
  readonly current: () => readonly Message[];
  /** Resolves once the log store has processed its queued writes, which hold the messages that a rewrite drops. */
  readonly barrier: () => Promise<unknown>;
}

export class DetachedFile {
  readonly #deps: DetachedFileDeps;
  readonly #path: string;
  #unwritten: Message[] = [];
  #needsRewrite = false;

  constructor(deps: DetachedFileDeps) {
    this.#deps = deps;
    this.#path = files.join(deps.folder, DETACHED_FILE);
  }

  async read(): Promise<readonly Message[]> {
    try {
      const { isTorn, messages } = await readBatches(this.#path);
      this.#needsRewrite = isTorn;
      // A disk that refuses writes must not hide the messages. The next rewrite removes the leftover.
      await files.remove(`${this.#path}.new`).catch(() => undefined);
      return messages;
    } catch (error) {
      this.#deps.logger.warn('detached-file-failed', { why: String(error) });
      return [];
    }
  }

  append(messages: readonly Message[]): void {
    for (const message of messages) this.#unwritten.push(message);
    void this.flush();
  }

  rewrite(): void {
    this.#needsRewrite = true;
    void this.flush();
  }

  /** Resolves once all changes are on disk, or the write has failed. Its retry rewrites the file. */
  async flush(): Promise<void> {
    await this.#deps.writer.writeAsync(this.#path, () =>
      this.#write().catch((error: unknown) => {
        this.#needsRewrite = true;
        throw error;
      }),
    );
  }

  async #write(): Promise<void> {
    const added = this.#unwritten;
    const needsRewrite = this.#needsRewrite;
    this.#unwritten = [];
    this.#needsRewrite = false;
    if (!needsRewrite) {
      if (added.length > 0) await appendBatch(this.#path, added);
      return;
    }
    const remaining = this.#deps.current();
    await this.#deps.barrier();
    if (remaining.length === 0) return files.remove(this.#path);
    const temporary = `${this.#path}.new`;
    await files.remove(temporary);
    await appendBatch(temporary, remaining);
    await files.rename(temporary, this.#path);
  }
}

/** The detached messages in a data folder whose peer is not running. The log may have some of them by now. */
export async function readDetached(folder: string): Promise<readonly Message[]> {
  return (await readBatches(files.join(folder, DETACHED_FILE))).messages;
}

/** Adds detached messages to a data folder on which no peer runs. */
export function writeDetached(folder: string, messages: readonly Message[]): Promise<void> {
  return appendBatch(files.join(folder, DETACHED_FILE), messages);
}

async function readBatches(
  path: string,
): Promise<{ readonly messages: readonly Message[]; readonly isTorn: boolean }> {
  const bytes = await files.read(path).catch((error: unknown) => {
    if (fileErrorCode(error) !== 'ENOENT') throw error;
    return new Uint8Array(0);
  });
  const batches: Message[][] = [];
  for (const r = new ByteReader(bytes); r.remaining > 0;) {
    const crc = r.u32();
    const batch = r.bytes(r.u32());
    const content = new ByteReader(batch);
    const messages =
      r.error === null && runtime.crc32(batch) === crc ? readMessages(content) : null;
    if (messages === null || content.error !== null)
      return { messages: batches.flat(), isTorn: true };
    batches.push(messages);
  }
  return { messages: batches.flat(), isTorn: false };
}

async function appendBatch(path: string, messages: readonly Message[]): Promise<void> {
  const w = new ByteWriter();
  writeMessages(w, messages);
  const batch = w.take();
  w.reset();
  w.u32(runtime.crc32(batch));
  w.u32(batch.length);
  w.bytes(batch);
  const file = await files.open(path, 'append');
  try {
    await file.append(w.take());
    await file.sync();
  } finally {
    await file.close();
  }
}
