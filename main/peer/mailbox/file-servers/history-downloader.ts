/**
 * Loads the history that a history pointer names, in two passes. The first downloads it to disk (the spool) and verifies its hash chain.
 * The second gives the replica those entries that shared/mailbox/finality.ts proves, a part at a time.
 */
import {
  type HistoryPointer,
  historyPointerIdOf,
} from '../../../../shared/mailbox/blob-section.ts';
import { isHashChain } from '../../../../shared/mailbox/entry-buffer.ts';
import {
  type Chain,
  isSigner,
  finalityOf,
  type VerifiedCheckpoint,
} from '../../../../shared/mailbox/finality.ts';
import {
  checkpointSignedBytes,
  decodeSegment,
  type Letter,
  recordsIn,
} from '../../../../shared/mailbox/letter.ts';
import type { LogSegment } from '../../../../shared/protocol/wire/log-segment.ts';
import { DAY_MS } from '../../../../shared/util/durations.ts';
import type { Seq } from '../../../../shared/model.ts';
import { bytesEqual, type Entry } from '../../../../shared/protocol/types.ts';
import { shortKeyOf } from '../../../../shared/short-key.ts';
import { bytesOfHex } from '../../../util/bytes.ts';
import { wallNow } from '../../../util/clock.ts';
import { verifySignature } from '../../keys/identity.ts';
import { chainHash } from '../../record/verification.ts';
import type { ServiceParts } from '../../services/parts.ts';
import type { ReceivedHistoryPointer } from '../blob-state.ts';
import type { MailedLog } from '../checkpoints/mailed-log.ts';
import { ageOf, type BlobContext } from './blob-context.ts';
import type { DownloadFailure } from './blossom-client.ts';
import { JobPool } from './job-pool.ts';
import type { PartSpool } from './part-spool.ts';
import { openPart } from './sealed-blob.ts';

const JOB = 'history';
/** A pointer has the key to texts that may be deleted meanwhile, so it must not outlast the weekly keys. */
const POINTER_KEPT_MS = 7 * DAY_MS;

export interface HistoryDownloaderDeps
  extends
    BlobContext,
    Pick<ServiceParts, 'directories' | 'logEvidence' | 'group' | 'history' | 'runner'> {
  readonly mailedLog: MailedLog;
  readonly spool: PartSpool;
}

/** `useless`: the history pointer is invalid, or brings nothing new. */
type Failure = DownloadFailure | 'useless';

/** The result of verifying that a history is one hash chain. */
interface VerifiedHistory {
  /** Its part above the commit index. */
  readonly chain: Chain;
  readonly checkpoints: readonly VerifiedCheckpoint[];
  /** The last seq of each part. */
  readonly ends: readonly Seq[];
}

export class HistoryDownloader {
  readonly jobs: JobPool;
  #fraction: number | null = null;
  readonly #deps: HistoryDownloaderDeps;

  constructor(deps: HistoryDownloaderDeps) {
    this.#deps = deps;
    this.jobs = new JobPool(deps);
  }

  /** See `MailboxStatus.historyFraction`. */
  get fraction(): number | null {
    const { historyPointers, triedPointer } = this.#deps.mailStore.data.blobs;
    return (
      this.#fraction ??
      (historyPointers.some(({ pointer }) => historyPointerIdOf(pointer) !== triedPointer)
        ? 0
        : null)
    );
  }

  onLetter({ blobs: section, checkpoints, sender, welcome }: Letter): void {
    const { self, mailStore } = this.#deps;
    const { blobs } = mailStore.data;
    if (welcome !== null)
      blobs.welcomedBy = [
        ...new Set([...blobs.welcomedBy, sender.key, ...checkpoints.map(({ by }) => by)]),
      ];
    const pointer = section?.pointer ?? null;
    if (pointer === null || !pointer.to.includes(shortKeyOf(self))) return;
    if (blobs.historyPointers.some((known) => known.pointer.key === pointer.key)) return;
    const others = blobs.historyPointers.filter(({ from }) => from !== sender.key);
    blobs.historyPointers = [
      ...others,
      { from: sender.key, pointer, receivedAt: wallNow(), trustedTo: 0 },
    ];
  }

  step(): void {
    const { mailStore, runner, spool, topology } = this.#deps;
    const { blobs } = mailStore.data;
    const servers = topology.fileServers.join();
    blobs.historyPointers = blobs.historyPointers.filter(
      (received) => servers !== '' && ageOf(received.receivedAt) < POINTER_KEPT_MS,
    );
    const [next] = blobs.historyPointers;
    if (next === undefined && spool.mayHaveParts) this.jobs.tryStart(JOB, '', () => spool.clear());
    // Don't load a history during a catch-up over a connection, which fetches the same entries.
    if (next === undefined || !runner.isCaughtUp) return;
    const keys = blobs.historyPointers.map(({ pointer }) => pointer.key);
    const inputs = servers + keys.sort().join();
    this.jobs.tryStart(JOB, inputs, () =>
      this.#download(next).finally(() => (this.#fraction = null)),
    );
  }

  async #download(received: ReceivedHistoryPointer): Promise<boolean> {
    const { announce, group, isClosed, mailedLog, runner, spool, mailStore } = this.#deps;
    const { from, pointer } = received;
    const isUseful = pointer.checkpoint.seq > runner.commitIndex && group.roster.isAuthorised(from);
    const verified = isUseful ? await this.#verify(received) : 'useless';
    if (typeof verified !== 'string') await this.#adopt(received, verified);
    if (verified === 'unreachable' || isClosed()) return false;
    const { data } = mailStore;
    if (received.trustedTo === pointer.checkpoint.seq && runner.commitIndex >= received.trustedTo) {
      mailStore.saveCheckpoint(pointer.checkpoint, runner.commitIndex);
      mailedLog.adopt();
      mailStore.closeGap(runner.commitIndex);
    }
    data.blobs.historyPointers = data.blobs.historyPointers.filter((other) => other !== received);
    // A server that did not answer may come back before another member sends a new history pointer, so this one is kept.
    const keepsPointer =
      verified === 'in-doubt' && !data.blobs.historyPointers.some((other) => other.from === from);
    if (keepsPointer) data.blobs.historyPointers.push(received);
    if (!keepsPointer || data.blobs.triedPointer !== historyPointerIdOf(pointer)) announce();
    data.blobs.triedPointer = historyPointerIdOf(pointer);
    mailStore.scheduleSave();
    return !keepsPointer && spool.clear();
  }

  /** Reads a part from the spool, or else from a server. */
  async #segmentAt({ key, parts }: HistoryPointer, index: number): Promise<LogSegment | Failure> {
    const { client, isClosed, topology, spool } = this.#deps;
    const hash = parts[index] ?? '';
    const spooled = await spool.read(hash);
    const part = spooled ?? (await client.download(topology.fileServers, hash));
    if (isClosed()) return 'unreachable';
    if (typeof part === 'string') return part;
    if (spooled === null) await spool.write(hash, part);
    const content = openPart(bytesOfHex(key), { index, isLast: index === parts.length - 1 }, part);
    return (content && decodeSegment(content)) ?? 'useless';
  }

  async #verify({ from, pointer }: ReceivedHistoryPointer): Promise<VerifiedHistory | Failure> {
    const { group, mailedLog, runner } = this.#deps;
    const { by, seq, signature } = pointer.checkpoint;
    const hash = bytesOfHex(pointer.checkpoint.hash);
    const signed = group.knownGroup && checkpointSignedBytes(group.knownGroup.id, { seq, hash });
    if (signed === null || !verifySignature(by, signed, bytesOfHex(signature))) return 'useless';
    const commit = runner.commitIndex;
    const checkpoints: VerifiedCheckpoint[] = [{ by, seq, hash }];
    const ends: Seq[] = [];
    const voterSets: Entry[] = [];
    let startHash: Uint8Array | undefined;
    let last: Entry | undefined;
    for (const index of pointer.parts.keys()) {
      const segment = await this.#segmentAt(pointer, index);
      if (typeof segment === 'string') return segment;
      const records = recordsIn({ segment, messages: [] });
      const follows = last === undefined || bytesEqual(last.hash, segment.prevHash);
      last = segment.entries.at(-1);
      if (last === undefined || !follows || !isHashChain(chainHash, segment)) return 'useless';
      if (!records.every((record) => group.isIntact(record))) return 'useless';
      if (!mailedLog.believes(segment, from)) return 'useless';
      startHash ??=
        segment.prev.seq === commit
          ? segment.prevHash
          : segment.entries.find((entry) => entry.seq === commit)?.hash;
      // Copies, so that the part's memory can be freed.
      for (const entry of segment.entries)
        if (entry.kind === 'voters' && entry.seq > commit)
          voterSets.push({
            ...entry,
            body: Uint8Array.from(entry.body),
            hash: Uint8Array.from(entry.hash),
          });
      checkpoints.push(...mailedLog.recordsAmong(segment.entries));
      ends.push(last.seq);
      this.#reportProgress((index + 1) / pointer.parts.length / 2);
    }
    if (last?.seq !== seq || !bytesEqual(last.hash, hash) || startHash === undefined)
      return 'useless';
    const chain = { start: { seq: commit, hash: startHash }, entries: [...voterSets, last] };
    return { chain, checkpoints, ends };
  }

  /** Stores how far the history is final, or reports its conflict. */
  async #judge(
    received: ReceivedHistoryPointer,
    { chain, checkpoints }: VerifiedHistory,
  ): Promise<void> {
    const { directories, logEvidence, history, mailStore } = this.#deps;
    const { from, pointer, receivedAt } = received;
    const { welcomedBy } = mailStore.data.blobs;
    const ownHash = await history.finalHashAt(chain.start.seq);
    if (ownHash === undefined) return;
    // A history from the sender of a welcome, or from a signer, completes the welcome.
    const isWelcome = welcomedBy.includes(from) || isSigner(directories.trust(), from);
    const trust = directories.trust(
      isWelcome ? [...welcomedBy, pointer.checkpoint.by] : welcomedBy,
    );
    const finality = finalityOf(trust, ownHash, chain, checkpoints);
    if (finality.kind === 'final') received.trustedTo = finality.checkpoint.seq;
    if (finality.kind === 'conflict' && finality.checkpoint.by === from)
      logEvidence.onConflict(from, chain.start.seq, receivedAt);
    mailStore.scheduleSave();
    await mailStore.save();
  }

  async #adopt(received: ReceivedHistoryPointer, verified: VerifiedHistory): Promise<void> {
    const { isClosed, mailedLog, runner } = this.#deps;
    const { ends } = verified;
    await this.#judge(received, verified);
    for (const [index, end] of ends.entries()) {
      if (end <= runner.commitIndex || runner.commitIndex >= received.trustedTo) continue;
      const segment = await this.#segmentAt(received.pointer, index);
      if (typeof segment === 'string' || isClosed()) return;
      if (!mailedLog.commit(segment.entries, received.trustedTo)) return;
      await runner.whenDurable();
      this.#reportProgress((1 + (index + 1) / ends.length) / 2);
    }
  }

  #reportProgress(fraction: number): void {
    this.#fraction = fraction;
    this.#deps.wakeWithin(0);
  }
}
