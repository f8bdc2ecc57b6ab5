/**
 * Loads the history that a history pointer names, in two passes. The first downloads it to disk (the spool) and verifies its hash chain.
 * The second gives the replica those entries that a trusted checkpoint covers, a part at a time.
 */
import {
  type HistoryPointer,
  historyPointerIdOf,
} from '../../../../shared/mailbox/blob-section.ts';
import { isHashChain, type VerifiedCheckpoint } from '../../../../shared/mailbox/entry-buffer.ts';
import {
  checkpointSignedBytes,
  decodeSegment,
  type LogSegment,
  type Letter,
} from '../../../../shared/mailbox/letter.ts';
import { RETENTION_MS } from '../../../../shared/mailbox/state.ts';
import type { PeerKey, Seq } from '../../../../shared/model.ts';
import { bytesEqual, type Entry, POSITION_ZERO } from '../../../../shared/protocol/types.ts';
import { votersIn } from '../../../../shared/protocol/wire/entry-codec.ts';
import { shortKeyOf } from '../../../../shared/short-key.ts';
import { bytesOfHex, hexOf } from '../../../util/bytes.ts';
import { wallNow } from '../../../util/clock.ts';
import { verifySignature } from '../../keys/identity.ts';
import { chainHash } from '../../record/verification.ts';
import type { ServiceParts } from '../../services/parts.ts';
import type { ReceivedHistoryPointer } from '../blob-state.ts';
import type { LetterApplier } from '../letter-applier.ts';
import { ageOf, type BlobContext } from './blob-context.ts';
import type { DownloadFailure } from './blossom-client.ts';
import { JobPool } from './job-pool.ts';
import type { PartSpool } from './part-spool.ts';
import { openPart } from './sealed-blob.ts';

const JOB = 'history';

export interface HistoryDownloaderDeps extends BlobContext, Pick<ServiceParts, 'group' | 'runner'> {
  readonly applier: Pick<LetterApplier, 'adopt' | 'checkpointsAmong' | 'trust'>;
  readonly spool: PartSpool;
}

/** `useless`: the history pointer is invalid, or brings nothing new. */
type Failure = DownloadFailure | 'useless';

/** The result of verifying that a history is one hash chain. */
interface VerifiedHistory {
  /** The voters' checkpoints that agree with the history, in log order. */
  readonly checkpoints: readonly Omit<VerifiedCheckpoint, 'hash'>[];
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
      (received) => servers !== '' && ageOf(received.receivedAt) < RETENTION_MS,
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
    const { announce, group, isClosed, applier, runner, spool, mailStore } = this.#deps;
    const { from, pointer } = received;
    const isUseful = pointer.checkpoint.seq > runner.commitIndex && group.roster.isAuthorised(from);
    const verified = isUseful ? await this.#verify(pointer) : 'useless';
    if (typeof verified !== 'string') await this.#adopt(received, verified);
    if (verified === 'unreachable' || isClosed()) return false;
    const { data } = mailStore;
    if (received.trustedTo === pointer.checkpoint.seq && runner.commitIndex >= received.trustedTo) {
      mailStore.saveCheckpoint(pointer.checkpoint, runner.commitIndex);
      applier.adopt();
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

  async #verify(pointer: HistoryPointer): Promise<VerifiedHistory | Failure> {
    const { group, applier, runner } = this.#deps;
    const { by, seq, signature } = pointer.checkpoint;
    const hash = bytesOfHex(pointer.checkpoint.hash);
    const signed = group.knownGroup && checkpointSignedBytes(group.knownGroup.id, { seq, hash });
    if (signed === null || !verifySignature(by, signed, bytesOfHex(signature))) return 'useless';
    const checkpoints: VerifiedHistory['checkpoints'][number][] = [];
    const ends: Seq[] = [];
    const voterSets = new Map<Seq, string>();
    const voters = new Set<PeerKey>();
    let last: Entry | undefined;
    for (const index of pointer.parts.keys()) {
      const segment = await this.#segmentAt(pointer, index);
      if (typeof segment === 'string') return segment;
      const records = segment.entries.filter(({ kind }) => kind === 'message');
      const follows =
        last === undefined
          ? segment.prev.seq <= runner.commitIndex
          : bytesEqual(last.hash, segment.prevHash);
      last = segment.entries.at(-1);
      if (last === undefined || !follows || !isHashChain(chainHash, segment)) return 'useless';
      if (!records.every((record) => group.isIntact(record))) return 'useless';
      for (const entry of segment.entries.filter(({ kind }) => kind === 'voters')) {
        voterSets.set(entry.seq, hexOf(entry.hash));
        for (const { key } of votersIn(entry)) voters.add(key);
      }
      for (const checkpoint of applier.checkpointsAmong(records))
        if (voterSets.get(checkpoint.seq) === hexOf(checkpoint.hash))
          checkpoints.push({ by: checkpoint.by, seq: checkpoint.seq, isRecord: true });
      ends.push(last.seq);
      this.#reportProgress((index + 1) / pointer.parts.length / 2);
    }
    if (last?.seq !== seq || !bytesEqual(last.hash, hash)) return 'useless';
    checkpoints.push({ by, seq });
    return {
      checkpoints: checkpoints.filter(
        (checkpoint) => voters.has(checkpoint.by) || runner.wasEverVoter(checkpoint.by),
      ),
      ends,
    };
  }

  /**
   * Whether a checkpoint in a history pointer from `sender` can be trusted. While the log lists no voters, its signer or `sender` must
   * be a trust anchor, the sender of a welcome to this device, or the signer of a checkpoint in such a welcome.
   */
  #trusts(checkpoint: Omit<VerifiedCheckpoint, 'hash'>, sender: PeerKey): boolean {
    const { applier, mailStore } = this.#deps;
    const mayStartLog = [checkpoint.by, sender].some(
      (key) => applier.trust.isAnchor(key) || mailStore.data.blobs.welcomedBy.includes(key),
    );
    return applier.trust.beliefIn(checkpoint, mayStartLog) !== 'none';
  }

  /** Adopts entries in rounds, because the entries up to one checkpoint may show that the signer of the next one is a voter. */
  async #adopt(
    received: ReceivedHistoryPointer,
    { checkpoints, ends }: VerifiedHistory,
  ): Promise<void> {
    const { isClosed, mailStore, runner } = this.#deps;
    for (let before = -1; before < runner.commitIndex;) {
      before = runner.commitIndex;
      const trusted = checkpoints.findLast((checkpoint) => this.#trusts(checkpoint, received.from));
      received.trustedTo = Math.max(received.trustedTo, trusted?.seq ?? 0);
      mailStore.scheduleSave();
      await mailStore.save();
      let uncommitted: readonly Entry[] = [];
      for (const [index, end] of ends.entries()) {
        if (end <= runner.commitIndex || runner.commitIndex >= received.trustedTo) continue;
        const segment = await this.#segmentAt(received.pointer, index);
        if (typeof segment === 'string' || isClosed()) return;
        const commit = runner.commitIndex;
        uncommitted = [...uncommitted, ...segment.entries].filter(
          ({ seq }) => seq > commit && seq <= received.trustedTo,
        );
        if (this.#commitEntries(uncommitted) === 'refused') return;
        await runner.whenDurable();
        this.#reportProgress((1 + (index + 1) / ends.length) / 2);
      }
    }
  }

  /**
   * Commits entries that a trusted checkpoint covers, by giving the replica a synthetic checkpoint for the last entry. This is sound,
   * because a checkpoint covers every earlier hash of its chain. The synthetic checkpoint names any voter that the replica already trusts,
   * since the real signer may become a voter only later in the log. After a fork there may be no such voter until a later part.
   */
  #commitEntries(entries: readonly Entry[]): 'committed' | 'no-voter' | 'refused' {
    const { applier, runner } = this.#deps;
    const last = entries.at(-1);
    const log = runner.replica?.inspect();
    if (last === undefined || log === undefined) return 'refused';
    const listed = entries
      .flatMap((entry) => (entry.kind === 'voters' ? votersIn(entry) : []))
      .map(({ key }) => key);
    const known = runner.replica?.status().voterSets.length === 0 ? [] : runner.knownPeers.keys();
    const withBelief = (
      keys: readonly PeerKey[],
      belief: 'voter' | 'vouched',
    ): PeerKey | undefined =>
      keys.find((key) => applier.trust.beliefIn({ by: key }, true) === belief);
    const voter = withBelief([...known, ...listed], 'voter');
    const by = voter ?? withBelief(listed, 'vouched');
    if (by === undefined) return 'no-voter';
    const prev = log.entryAt(log.commitIndex) ?? POSITION_ZERO;
    const { hash, seq } = last;
    const segment = { prev: { epoch: prev.epoch, seq: prev.seq }, entries };
    const isVouched = voter === undefined;
    const mail = { kind: 'checkpoint', by, isVouched, seq, hash, promised: null, segment } as const;
    runner.queueAndSchedule({ kind: 'mail', mail });
    runner.runTurn();
    return runner.commitIndex >= seq ? 'committed' : 'refused';
  }

  #reportProgress(fraction: number): void {
    this.#fraction = fraction;
    this.#deps.wakeWithin(0);
  }
}
