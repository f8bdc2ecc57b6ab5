/** Uploads a sealed blob to two of the group's file servers, and asks the servers to delete the blobs that are no longer needed. */
import { COPIES, RETENTION_MS } from '../../../../shared/mailbox/state.ts';
import { wallNow } from '../../../util/clock.ts';
import { waitAtMost } from '../../../util/wait-at-most.ts';
import type { BlobState, UploadState } from '../blob-state.ts';
import { ageOf, type BlobContext } from './blob-context.ts';
import { hashOfPart } from './blossom-client.ts';
import { JobPool } from './job-pool.ts';
import { withReadAhead } from './read-ahead.ts';

export interface BlobSource {
  readonly partCount: number;
  /** Null if the content is gone. */
  readonly sealedPart: (index: number) => Promise<Uint8Array | null>;
  /** Another member has uploaded the blob before, so a part that a server says it has is not sent again. */
  readonly isRenewal: boolean;
  readonly onProgress: () => void;
}

export class BlobUploader {
  readonly jobs: JobPool;
  readonly #context: BlobContext;

  constructor(context: BlobContext) {
    this.#context = context;
    this.jobs = new JobPool(context);
  }

  /** How many servers must have a blob: two, unless the group has only one server. */
  get copiesNeeded(): number {
    return Math.min(COPIES, this.#context.topology.fileServers.length);
  }

  /** How many of the group's servers have all parts. */
  copiesOf({ served, silent }: UploadState, partCount: number): number {
    return this.#context.topology.fileServers.filter(
      (server) => served[server] === partCount && !silent.includes(server),
    ).length;
  }

  /**
   * Checks which parts the servers have, and uploads the rest. The second copy is queued once the first is complete or makes no progress,
   * and a further server is tried only in place of one that has failed. Resolves with whether there are enough copies.
   */
  async upload(upload: UploadState, source: BlobSource): Promise<boolean> {
    const { client, isClosed, topology, mailStore } = this.#context;
    const partsAt = (server: string): number => upload.served[server] ?? 0;
    const progress = (): number => Object.values(upload.served).reduce((a, b) => a + b, 0);
    const copying = new Set<Promise<void>>();
    let copies = 0;
    for (const server of topology.fileServers.toSorted((a, b) => partsAt(b) - partsAt(a))) {
      while (copying.size > 0 && copies + copying.size >= this.copiesNeeded)
        await Promise.race(copying);
      if (copies >= this.copiesNeeded) break;
      const isSecondCopy = copies + copying.size > 0;
      const copy = this.#copyTo(server, upload, source, isSecondCopy).then((isWhole) => {
        copies += Number(isWhole);
        copying.delete(copy);
      });
      copying.add(copy);
      if (isSecondCopy) continue;
      const stallMs = client.hedgeMs * Math.min(3, source.partCount);
      for (let before = -1; before < progress(); await waitAtMost(copy, stallMs))
        before = progress();
    }
    await Promise.all(copying);
    if (isClosed()) return false;
    if (copies > 0) upload.checkedAt = wallNow();
    mailStore.scheduleSave();
    return copies > 0 && copies >= this.copiesNeeded;
  }

  /** Copies a blob to one server. While a part is sent, the previous one is read back and the next one is sealed. */
  async #copyTo(
    server: string,
    upload: UploadState,
    source: BlobSource,
    isSecondCopy: boolean,
  ): Promise<boolean> {
    const { client, isClosed, mailStore } = this.#context;
    const sealedPart = withReadAhead(source.partCount, async (index) => {
      const part = await source.sealedPart(index);
      if (part !== null) upload.parts[index] ??= await hashOfPart(part);
      return part;
    });
    const confirm = async (index: number, sent: Uint8Array | 'present'): Promise<boolean> => {
      const hash = upload.parts[index] ?? '';
      const result = sent === 'present' ? 'keeps' : await client.readBack(server, hash, sent);
      if (result !== 'keeps' || isClosed()) return false;
      upload.served[server] = Math.max(index + 1, upload.served[server] ?? 0);
      mailStore.scheduleSave();
      source.onProgress();
      return true;
    };
    let confirmed = Promise.resolve(true);
    for (let index = 0; index < source.partCount; index++) {
      const outcome = await this.#sendPart(server, index, upload, {
        ...source,
        sealedPart,
        isSecondCopy,
      });
      if (!(await confirmed) || outcome === 'failed') return false;
      confirmed = confirm(index, outcome);
    }
    return confirmed;
  }

  /** Uploads a part unless the server has it (`present`). Resolves with the part's bytes if it was uploaded. */
  async #sendPart(
    server: string,
    index: number,
    upload: UploadState,
    source: BlobSource & { readonly isSecondCopy: boolean },
  ): Promise<Uint8Array | 'failed' | 'present'> {
    const { client, isClosed, topology, mailStore } = this.#context;
    let part = index < upload.parts.length ? undefined : await source.sealedPart(index);
    const hash = upload.parts[index];
    if (hash === undefined || !topology.fileServers.includes(server)) return 'failed';
    const mayBeThere = source.isRenewal || index < (upload.served[server] ?? 0);
    const isThere = mayBeThere ? await client.has(server, hash) : false;
    if (isClosed()) return 'failed';
    upload.silent = upload.silent.filter((other) => other !== server);
    if (isThere === null) upload.silent.push(server);
    if (isThere !== false) return isThere === true ? 'present' : 'failed';
    upload.served[server] = Math.min(index, upload.served[server] ?? 0);
    if (!upload.sentTo.includes(server)) upload.sentTo.push(server);
    mailStore.scheduleSave();
    part ??= await source.sealedPart(index);
    return part !== null && (await client.upload(server, hash, part, source.isSecondCopy)) === null
      ? part
      : 'failed';
  }

  /** Queues the deletion of a blob whose upload has ended. */
  discard({ parts, sentTo }: Pick<UploadState, 'parts' | 'sentTo'>): void {
    const { mailStore } = this.#context;
    const { deletions } = mailStore.data.blobs;
    deletions.push(...sentTo.map((server) => ({ server, parts, at: wallNow() })));
    mailStore.scheduleSave();
  }

  /** Starts the deletions that are due. */
  step(): void {
    for (const deletion of this.#context.mailStore.data.blobs.deletions)
      this.jobs.tryStart(deletion.server, '', () => this.#delete(deletion));
  }

  async #delete(deletion: BlobState['deletions'][number]): Promise<boolean> {
    const { client, mailStore } = this.#context;
    for (const hash of deletion.parts) {
      if (await client.delete(deletion.server, hash)) deletion.parts = deletion.parts.slice(1);
      else if (ageOf(deletion.at) < RETENTION_MS) return false;
    }
    const { blobs } = mailStore.data;
    blobs.deletions = blobs.deletions.filter((other) => other !== deletion);
    mailStore.scheduleSave();
    return true;
  }
}
