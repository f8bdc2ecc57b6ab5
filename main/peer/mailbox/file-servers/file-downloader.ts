/**
 * Downloads wanted files from the group's file servers when no connected peer has them. If the servers lack a file too, asks the members to
 * upload it.
 */
import { DIGEST_BYTES, fileChunkCount } from '../../../../shared/files/chunks.ts';
import { WANTS_MAX } from '../../../../shared/mailbox/blob-section.ts';
import { shortIdOf } from '../../../../shared/push/section.ts';
import { MAILED_FILE_BYTES_MAX } from '../../../../shared/record/file-servers.ts';
import type { FileServerState } from '../../../../shared/status/mailbox.ts';
import type { SentFile } from '../../files/file-index.ts';
import type { LocalFiles } from '../../files/file-server-port.ts';
import { ageOf, type BlobContext, byKind } from './blob-context.ts';
import { JobPool } from './job-pool.ts';
import { withReadAhead } from './read-ahead.ts';
import { fileKeyOf, openPart } from './sealed-blob.ts';

/** One file may be in many messages, each with its own blob. A download tries the blobs of at most this many. */
const MESSAGES_MAX = 4;
/** A file without a blob pointer is assumed to be uploading until this age, or until the user requests it. Then it is reported missing. */
const UPLOAD_GRACE_MS = 10 * 60_000;

/** `stopped`: the user, the quota or the disk has ended the download. */
type Outcome = 'whole' | 'stopped' | 'gone' | 'unreachable';

interface BlobCandidate {
  readonly file: SentFile;
  readonly parts: readonly string[];
}

export interface FileDownloaderDeps extends BlobContext {
  readonly files: LocalFiles;
}

export class FileDownloader {
  readonly jobs: JobPool;
  readonly #deps: FileDownloaderDeps;
  /** By digest. */
  readonly #failures = new Map<string, 'gone' | 'unreachable'>();
  /** The missing attachments, by `shortIdOf`, for which `announce` has been called since startup. */
  readonly #announced = new Set<number>();

  constructor(deps: FileDownloaderDeps) {
    this.#deps = deps;
    this.jobs = new JobPool(deps);
  }

  /** A file's download state. Null unless the file is wanted and no connected peer has it. */
  transferStateOf(digest: string): FileServerState | null {
    const { exchange, index } = this.#deps.files;
    if (!exchange.isWanted(digest) || exchange.sourcesOf(digest) > 0) return null;
    const [file] = this.#messagesOf(digest);
    if (file === undefined) return null;
    if (this.#candidatesOf(digest).length === 0) return { kind: 'not-uploaded' };
    const isDownloadRequested = index.files.get(digest)?.isDownloadRequested === true;
    if (!isDownloadRequested && this.#deps.isTooCostly(file.size)) return { kind: 'metered' };
    return { kind: this.#failures.get(digest) ?? 'downloading' };
  }

  /** Starts the downloads that are due, the smallest first. */
  step(): void {
    const { announce, files, topology, mailStore } = this.#deps;
    const servers = topology.fileServers;
    const wanted = (servers.length === 0 ? [] : files.exchange.wanted)
      .flatMap((digest) => this.#messagesOf(digest)[0] ?? [])
      .sort((a, b) => byKind(a, b) || a.size - b.size);
    const { members } = mailStore.data;
    const newestLetter = Math.max(...Object.values(members).map((member) => member.letterAt));
    const wants: SentFile[] = [];
    for (const file of wanted) {
      const { digest, sentAt } = file;
      const id = shortIdOf(file.message);
      const kind = this.transferStateOf(digest)?.kind;
      const isDownloadRequested = files.index.files.get(digest)?.isDownloadRequested === true;
      const isMissing =
        kind === 'gone' ||
        (kind === 'not-uploaded' && (isDownloadRequested || ageOf(sentAt) > UPLOAD_GRACE_MS));
      if (isMissing || mailStore.data.blobs.wants.includes(id)) wants.push(file);
      if (isMissing && file.kind === 'attachment' && !this.#announced.has(id)) {
        this.#announced.add(id);
        announce();
      }
      if (kind !== 'downloading' && kind !== 'gone' && kind !== 'unreachable') continue;
      const inputs = [
        ...servers,
        this.#candidatesOf(digest).length,
        isDownloadRequested,
        newestLetter,
      ];
      this.jobs.tryStart(digest, inputs.join(), () => this.#download(digest));
    }
    this.#request(wants);
  }

  /**
   * Chooses the files that this device's letters ask for. A picture may be missing for ever, so only its first request makes a letter
   * due, and the pictures that no member has ever uploaded come last.
   */
  #request(missing: readonly SentFile[]): void {
    const { mailStore } = this.#deps;
    const { blobs } = mailStore.data;
    const rankOf = ({ digest, kind }: SentFile): number =>
      kind === 'attachment' ? 0 : this.#candidatesOf(digest).length > 0 ? 1 : 2;
    const wants = missing
      .toSorted((a, b) => rankOf(a) - rankOf(b) || b.sentAt - a.sentAt)
      .slice(0, WANTS_MAX)
      .map(({ message }) => shortIdOf(message));
    if (wants.some((id) => !blobs.wants.includes(id))) mailStore.requireReceipt('due');
    blobs.wants = wants;
  }

  /** The messages to download a file from. The oldest is always among them, so that a member can't displace it with newer ones. */
  #messagesOf(digest: string): readonly SentFile[] {
    const { index } = this.#deps.files;
    const sizes = index.files.get(digest)?.sizesToFetch ?? [];
    const [first, ...later] = index
      .sentWith(digest)
      .filter(({ size }) => size <= MAILED_FILE_BYTES_MAX && sizes.includes(size));
    return first === undefined ? [] : [first, ...later.slice(1 - MESSAGES_MAX)];
  }

  #candidatesOf(digest: string): readonly BlobCandidate[] {
    return this.#messagesOf(digest).flatMap((file) =>
      this.#deps.directory
        .pointersTo(file.message, file.author)
        .map(({ parts }) => ({ file, parts })),
    );
  }

  async #download(digest: string): Promise<boolean> {
    // Wait for the file store: after a restart, it reports a partly downloaded file as absent until it has scanned the file.
    await this.#deps.files.blobs.idle(digest);
    let outcome: Outcome = 'gone';
    for (const candidate of this.#candidatesOf(digest))
      if (outcome === 'gone') outcome = await this.#downloadFrom(candidate);
    if (outcome === 'gone' || outcome === 'unreachable') this.#failures.set(digest, outcome);
    return outcome === 'whole';
  }

  /** Downloads a file through one pointer. Resolves with `gone` also if the pointer names the wrong parts. */
  async #downloadFrom({ file, parts }: BlobCandidate): Promise<Outcome> {
    const { client, files, isClosed, topology } = this.#deps;
    const { digest, size } = file;
    const isStopped = (): boolean => isClosed() || !files.exchange.isWanted(digest);
    if (parts.length !== fileChunkCount(size)) return 'gone';
    const download = withReadAhead(parts.length, (index) =>
      client.download(topology.fileServers, parts[index] ?? ''),
    );
    for (const index of parts.keys()) {
      if (files.blobs.presenceOf(digest)?.hasChunk(index) === true) continue;
      const part = await download(index);
      if (isStopped()) return 'stopped';
      if (typeof part === 'string') return part === 'unreachable' ? part : 'gone';
      const position = { index, isLast: index === parts.length - 1 };
      const content = openPart(fileKeyOf(file), position, part);
      if (content === null) return 'gone';
      const manifest = Uint8Array.from(
        content.subarray(0, index === 0 ? parts.length * DIGEST_BYTES : 0),
      );
      let result = index === 0 ? await files.downloads.begin(digest, size, manifest) : 'stored';
      if (result === 'stored')
        result = await files.blobs.put(digest, index, content.subarray(manifest.length));
      files.onChunkStored(digest);
      if (result !== 'stored') return result === 'wrong' ? 'gone' : 'stopped';
      this.#failures.delete(digest);
    }
    files.onChunkStored(digest);
    return 'whole';
  }
}
