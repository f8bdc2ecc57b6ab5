/**
 * Encrypts the log entries that absent devices lack into a blob, uploads it, and posts a history pointer to it in a letter. The blob still
 * contains messages that are deleted later, so its key is random, and the blob is deleted as soon as those devices have it.
 */
import { FILE_CHUNK_BYTES } from '../../../../shared/files/chunks.ts';
import {
  HISTORY_PARTS_MAX,
  type HistoryPointer,
  historyPointerIdOf,
  type StoredCheckpoint,
} from '../../../../shared/mailbox/blob-section.ts';
import { encodeSegment, type Letter } from '../../../../shared/mailbox/letter.ts';
import { staggerMsOf } from '../../../../shared/mailbox/planner.ts';
import { RETENTION_MS } from '../../../../shared/mailbox/state.ts';
import type { PeerKey, Seq } from '../../../../shared/model.ts';
import { dueTimeOf } from '../../../../shared/record/expiry.ts';
import { shortKeyOf } from '../../../../shared/short-key.ts';
import { DAY_MS, HOUR_MS } from '../../../../shared/util/durations.ts';
import { hexOf } from '../../../util/bytes.ts';
import { monotonicNow, wallNow } from '../../../util/clock.ts';
import { secureRandomBytes } from '../../keys/identity.ts';
import type { ServiceParts } from '../../services/parts.ts';
import { newUpload, type OwnHistory } from '../blob-state.ts';
import type { LetterComposer } from '../letter-composer.ts';
import { ageOf, type BlobContext, RECHECK_MS } from './blob-context.ts';
import type { BlobUploader } from './blob-uploader.ts';
import { hashOfPart } from './blossom-client.ts';
import { JobPool } from './job-pool.ts';
import type { PartSpool } from './part-spool.ts';
import { BLOB_KEY_BYTES, sealPart } from './sealed-blob.ts';

/** A device that lags by up to this many entries catches up from letters. */
const LAG_ENTRIES_MAX = 200;
/** The minimum interval between two histories from this peer for one device, because any member can claim to lack the whole log. */
const HISTORY_INTERVAL_MS = 6 * HOUR_MS;
/** The least time between two letters that are posted only for their checkpoint. */
const CHECKPOINT_INTERVAL_MS = 60_000;
const JOB = 'history';

export interface HistoryUploaderDeps
  extends BlobContext, Pick<ServiceParts, 'erasures' | 'runner' | 'store'> {
  readonly composer: Pick<LetterComposer, 'segmentOf' | 'snapshot'>;
  readonly spool: PartSpool;
  readonly uploader: BlobUploader;
}

export class HistoryUploader {
  readonly jobs: JobPool;
  readonly #deps: HistoryUploaderDeps;
  /**
   * When this device may seal a history. All members see the same need, so their starts are staggered. Null while no device needs a
   * history.
   */
  #dueAt: number | null = null;
  /** The last letter that was made due for its checkpoint. */
  #lastCheckpointLetter = { seq: 0, at: -Infinity, to: new Set<PeerKey>() };
  /** `Erasures.deletionCount` when the last history was sealed. */
  #deletionsAtSealing = 0;

  constructor(deps: HistoryUploaderDeps) {
    this.#deps = deps;
    this.jobs = new JobPool(deps);
  }

  /** The history pointer for the next letter, once a server has all of its blob. */
  get pointer(): HistoryPointer | null {
    const { pointer = null, upload = newUpload() } = this.#unannounced ?? {};
    if (pointer === null) return null;
    return this.#deps.uploader.copiesOf(upload, pointer.parts.length) > 0 ? pointer : null;
  }

  /** Tracks from a device's newest letter whether it needs a history. */
  onReceipt({ blobs, receipt, sender, sentAt }: Letter): void {
    const device = this.#deps.deviceState(sender.key);
    const isFarBehind = this.#deps.runner.commitIndex - receipt.commit > LAG_ENTRIES_MAX;
    const hasAskedForRefill = receipt.wantsRefill || device.isBehind;
    device.isBehind = receipt.coveredTo > receipt.commit || (isFarBehind && hasAskedForRefill);
    const { id = 0, sentAt: announcedAt = 0 } = device.openPointer ?? {};
    // Forget the history pointer once the device has tried it, or still hasn't a day later: it has then probably missed that letter.
    if (id === blobs?.triedPointer || Math.abs(sentAt - announcedAt) > DAY_MS)
      device.openPointer = null;
  }

  /** Tracks any member's history pointer, so that the members don't all upload the same history. */
  onPointer({ blobs, sentAt }: Letter): void {
    const pointer = blobs?.pointer ?? null;
    if (pointer === null) return;
    for (const key of this.#devicesAmong(pointer.to))
      this.#deps.deviceState(key).openPointer = { id: historyPointerIdOf(pointer), sentAt };
  }

  /** Called once a letter of this device is on a relay. After a welcome without the history, a history upload is due at once. */
  onPosted(letter: Letter): void {
    const unannounced = this.#unannounced;
    this.onPointer(letter);
    if (unannounced !== undefined && unannounced.pointer === letter.blobs?.pointer)
      unannounced.pointer = null;
    if (letter.welcome?.hasHistory !== false) return;
    for (const key of this.#devicesAmong(letter.recipients))
      Object.assign(this.#deps.deviceState(key), { isBehind: true, openPointer: null });
    this.#dueAt = 0;
  }

  step(isFlushing: boolean): void {
    const { topology, spool, mailStore, wakeWithin } = this.#deps;
    const { blobs } = mailStore.data;
    const servers = topology.fileServers.join();
    if (servers !== '') this.#shareCheckpoint(isFlushing);
    if (this.jobs.isRunning(JOB)) return;
    for (const history of blobs.histories)
      if (servers === '' || !this.#isNeeded(history)) this.#discard(history);
    if (this.pointer !== null) return;
    this.#discardIfOutdated();
    const unannounced = this.#unannounced;
    if (unannounced === undefined && spool.mayHaveParts)
      return this.jobs.tryStart(JOB, '', () => spool.clear());
    const next =
      unannounced ??
      blobs.histories.find(({ madeAt, upload }) => ageOf(upload.checkedAt || madeAt) >= RECHECK_MS);
    if (next !== undefined) return this.jobs.tryStart(JOB, servers, () => this.#upload(next));
    if (servers === '') return;
    const due = this.#dueDevices;
    this.#dueAt =
      due.length === 0 ? null : (this.#dueAt ?? monotonicNow() + staggerMsOf(topology.mailGroup));
    if (this.#dueAt === null) return;
    if (isFlushing || this.#dueAt <= monotonicNow())
      this.jobs.tryStart(JOB, '', () => this.#seal(due));
    else wakeWithin(this.#dueAt - monotonicNow());
  }

  /**
   * Makes a letter due for connected devices without a vote, such as phones. They need a checkpoint to pass the history on later, and
   * only letters carry checkpoints.
   */
  #shareCheckpoint(isFlushing: boolean): void {
    const { announce, runner, self, topology } = this.#deps;
    if (!runner.wasEverVoter(self) || !topology.isPoster) return;
    const { absent, otherDevices } = topology;
    const { at, seq, to } = this.#lastCheckpointLetter;
    const nonVoters = otherDevices
      .filter((device) => !absent.includes(device) && !runner.wasEverVoter(device.member.key))
      .filter(
        (device) => isFlushing || this.#commitOf(device.member.key) >= (device.seq ?? Infinity),
      )
      .map(({ member }) => member.key);
    const isStale = runner.commitIndex - seq > LAG_ENTRIES_MAX;
    if (!nonVoters.some((key) => isStale || !to.has(key))) return;
    if (!isFlushing && monotonicNow() < at + CHECKPOINT_INTERVAL_MS)
      return this.#deps.wakeWithin(CHECKPOINT_INTERVAL_MS);
    this.#lastCheckpointLetter = {
      seq: runner.commitIndex,
      at: monotonicNow(),
      to: new Set([...to, ...nonVoters]),
    };
    announce();
  }

  #commitOf(device: PeerKey): Seq {
    return this.#deps.mailStore.data.members[device]?.commit ?? 0;
  }

  #devicesAmong(recipients: readonly number[]): readonly PeerKey[] {
    const keys = this.#deps.topology.otherDevices.map(({ member }) => member.key);
    return keys.filter((key) => recipients.includes(shortKeyOf(key)));
  }

  get #unannounced(): OwnHistory | undefined {
    return this.#deps.mailStore.data.blobs.histories.find(({ pointer }) => pointer !== null);
  }

  /**
   * The absent devices for which this peer should seal a history now. A peer without a vote can't sign a checkpoint, so the history that
   * it can offer ends at the newest checkpoint that it holds.
   */
  get #dueDevices(): readonly PeerKey[] {
    const { mailStore, runner, self, topology } = this.#deps;
    const { blobs } = mailStore.data;
    const signedTo = runner.wasEverVoter(self) ? Infinity : (blobs.checkpoint?.seq ?? 0);
    const end = Math.min(runner.commitIndex, signedTo);
    return topology.absent
      .map(({ member }) => member.key)
      .filter((key) => {
        const { isAble, isBehind, announcedAt, openPointer } = this.#deps.deviceState(key);
        const isWaiting = isBehind && isAble !== false && openPointer === null;
        return isWaiting && ageOf(announcedAt) >= HISTORY_INTERVAL_MS && this.#commitOf(key) < end;
      });
  }

  #isNeeded({ madeAt, pointer, seq, to }: OwnHistory): boolean {
    const lacks = (key: PeerKey): boolean =>
      this.#commitOf(key) < seq && this.#deps.deviceState(key).isAble !== false;
    // Until a letter has announced the history, this disk holds both the blob and its key, so the lifetime is shorter.
    const lifetimeMs = pointer === null ? RETENTION_MS : 2 * DAY_MS;
    return ageOf(madeAt) < lifetimeMs && this.#devicesAmong(to.map(shortKeyOf)).some(lacks);
  }

  /** A history that no server has taken yet is sealed anew after a deletion or an expiry. */
  #discardIfOutdated(): void {
    const { erasures, wakeWithin } = this.#deps;
    const history = this.#unannounced;
    if (history === undefined) return;
    const leftMs = (history.expiresAt ?? Infinity) - wallNow();
    if (leftMs > 0 && this.#deletionsAtSealing === erasures.deletionCount)
      return wakeWithin(Math.min(leftMs, HOUR_MS));
    this.#discard(history);
    for (const device of history.to) this.#deps.deviceState(device).announcedAt = 0;
  }

  #discard(history: OwnHistory): void {
    const { blobs } = this.#deps.mailStore.data;
    blobs.histories = blobs.histories.filter((other) => other !== history);
    this.#deps.uploader.discard(history.upload);
  }

  async #checkpoint(): Promise<StoredCheckpoint | null> {
    const { composer, self, mailStore } = this.#deps;
    const own = (await composer.snapshot())?.blank.checkpoints.findLast(({ by }) => by === self);
    if (own === undefined) return mailStore.data.blobs.checkpoint;
    return { ...own, hash: hexOf(own.hash), signature: hexOf(own.signature) };
  }

  /** Each part is sealed once and spooled: a deletion may change the entries, and a nonce must not seal two contents. */
  async #seal(to: readonly PeerKey[]): Promise<boolean> {
    const { composer, isClosed, logger, spool, mailStore, store } = this.#deps;
    this.#deletionsAtSealing = this.#deps.erasures.deletionCount;
    const checkpoint = await this.#checkpoint();
    let from = Math.min(...to.map((device) => this.#commitOf(device))) + 1;
    if (checkpoint === null || from > checkpoint.seq) return false;
    const key = secureRandomBytes(BLOB_KEY_BYTES);
    const { seq } = checkpoint;
    const parts: string[] = [];
    let expiresAt = Infinity;
    while (from <= seq && parts.length < HISTORY_PARTS_MAX) {
      const entries = await store.readEntries({ from, to: seq, bytesMax: FILE_CHUNK_BYTES });
      const segment = await composer.segmentOf(entries);
      if (segment === null || isClosed()) return false;
      from += entries.length;
      for (const { body, kind } of entries)
        if (kind === 'message') expiresAt = Math.min(expiresAt, dueTimeOf(body));
      const position = { index: parts.length, isLast: from > seq };
      const part = sealPart(key, position, encodeSegment(segment));
      const hash = await hashOfPart(part);
      await spool.write(hash, part);
      parts.push(hash);
    }
    const { blobs } = mailStore.data;
    const pointer = { to: to.map(shortKeyOf), key: hexOf(key), parts, checkpoint };
    for (const device of to) this.#deps.deviceState(device).announcedAt = wallNow();
    if (from <= seq) logger.info('history-too-large', { seq });
    else
      blobs.histories.push({
        to,
        seq,
        madeAt: wallNow(),
        upload: newUpload(parts),
        pointer,
        ...(expiresAt < Infinity && { expiresAt }),
      });
    mailStore.scheduleSave();
    return true;
  }

  /**
   * Uploads a history, or checks that the servers still have an announced one. An announced history is no longer spooled, so if the
   * servers have lost it, a new one is sealed.
   */
  async #upload(history: OwnHistory): Promise<boolean> {
    const { isClosed, spool, mailStore, uploader, wakeWithin } = this.#deps;
    const { parts } = history.upload;
    const lost = new Set<number>();
    await uploader.upload(history.upload, {
      partCount: parts.length,
      isRenewal: false,
      onProgress: () => wakeWithin(0),
      sealedPart: async (index) => {
        const part = await spool.read(parts[index] ?? '');
        if (part === null) lost.add(index);
        return part;
      },
    });
    if (uploader.copiesOf(history.upload, parts.length) > 0) return true;
    if (lost.size === 0 || isClosed()) return false;
    this.#discard(history);
    for (const key of history.to) {
      const heardAt = mailStore.data.members[key]?.heardAt ?? 0;
      const joinedAt =
        this.#deps.topology.otherDevices.find(({ member }) => member.key === key)?.publishedAt ?? 0;
      if (ageOf(Math.max(heardAt, joinedAt)) < RETENTION_MS)
        this.#deps.deviceState(key).openPointer = null;
    }
    return true;
  }
}
