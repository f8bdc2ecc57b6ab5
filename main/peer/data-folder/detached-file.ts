/**
 * The file of a peer's detached messages: a batch in each frame. New messages are appended.
 * Any removal rewrites the file atomically, so that a deleted text does not stay in it.
 */
import { files } from '#platform/files';
import type { Message } from '../../../shared/protocol/types.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../shared/protocol/wire/entry-codec.ts';
import { dueTimeOf, expiredForm } from '../../../shared/record/expiry.ts';
import type { Logger } from '../../util/logger.ts';
import type { StateWriter } from '../../util/state-writer.ts';
import { sha256 } from '../keys/identity.ts';
import { appendFrames, readFrames, rewriteFrames } from './frame-file.ts';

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
      const { isTorn, items } = await readFrames(this.#path, readMessages);
      this.#needsRewrite = isTorn;
      // A disk that refuses writes must not hide the messages. The next rewrite removes the leftover.
      await files.remove(`${this.#path}.new`).catch(() => undefined);
      return items.flat();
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
      if (added.length > 0) await appendFrames(this.#path, [encodeBatch(added)]);
      return;
    }
    const remaining = this.#deps.current();
    await this.#deps.barrier();
    await rewriteFrames(this.#path, remaining.length === 0 ? [] : [encodeBatch(remaining)]);
  }
}

/** The detached messages in a data folder whose peer is not running. The log may have some of them by now. */
export async function readDetached(folder: string): Promise<readonly Message[]> {
  return (await readFrames(files.join(folder, DETACHED_FILE), readMessages)).items.flat();
}

/** Adds detached messages to a data folder on which no peer runs. */
export function writeDetached(folder: string, messages: readonly Message[]): Promise<void> {
  return appendFrames(files.join(folder, DETACHED_FILE), [encodeBatch(messages)]);
}

/** Erases the detached messages that are due in a data folder on which no peer runs. */
export async function expireDetached(folder: string, now: number): Promise<void> {
  const stored = await readDetached(folder);
  const isDue = ({ body }: Message): boolean => dueTimeOf(body) <= now;
  if (!stored.some(isDue)) return;
  const erased = stored.map((one) =>
    isDue(one) ? { ...one, body: expiredForm(sha256, one.body) } : one,
  );
  await rewriteFrames(files.join(folder, DETACHED_FILE), [encodeBatch(erased)]);
}

function encodeBatch(messages: readonly Message[]): Uint8Array {
  const w = new ByteWriter();
  writeMessages(w, messages);
  return w.take();
}
