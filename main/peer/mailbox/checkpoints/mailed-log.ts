/** Applies shared/mailbox/finality.ts to what mail brings: gives the replica the proven entries, and compares each checkpoint with the log. */
import { EntryBuffer } from '../../../../shared/mailbox/entry-buffer.ts';
import {
  type Chain,
  isSigner,
  type Finality,
  finalityOf,
  type VerifiedCheckpoint,
} from '../../../../shared/mailbox/finality.ts';
import type { Letter } from '../../../../shared/mailbox/letter.ts';
import type { LogSegment } from '../../../../shared/protocol/wire/log-segment.ts';
import type { PeerKey, Seq } from '../../../../shared/model.ts';
import { hashesDiffer, isHoleHash } from '../../../../shared/protocol/hole-hash.ts';
import type { MailInput } from '../../../../shared/protocol/ready.ts';
import type { Entry } from '../../../../shared/protocol/types.ts';
import { payloadOf } from '../../../../shared/record/payload.ts';
import { CHECKPOINT } from '../../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../../shared/record/record.ts';
import { isHole } from '../../../../shared/holes/holes.ts';
import { bytesOfHex, hexOf } from '../../../util/bytes.ts';
import { chainHash } from '../../record/verification.ts';
import type { ServiceParts } from '../../services/parts.ts';
import type { MailStore } from '../mail-store.ts';

/** Each checkpoint costs a walk along its chain, and any member can sign any number. So one pass tries only this many of unknown signers. */
const UNKNOWN_SIGNERS_MAX = 16;

export interface MailedLogDeps extends Pick<
  ServiceParts,
  'directories' | 'group' | 'history' | 'runner'
> {
  readonly mailStore: MailStore;
  /** See `Stance.commitLimit`. */
  readonly commitLimit: () => Seq;
}

/** How a signer's checkpoint relates to the final log. `void`: it is ahead, where this signer has abandoned a history. */
export type Comparison = { readonly checkpoint: VerifiedCheckpoint } & (
  | { readonly kind: 'agrees' | 'ahead' | 'void' }
  | { readonly kind: 'conflict'; readonly at: Seq }
);

/** The final log's hashes at some seqs. */
export type OwnHashes = ReadonlyMap<Seq, Uint8Array>;

function keyOf({ by, hash }: VerifiedCheckpoint): string {
  return by + hexOf(hash);
}

export class MailedLog {
  readonly #deps: MailedLogDeps;
  readonly #buffer = new EntryBuffer(chainHash);
  readonly #welcomed = new Set<PeerKey>();
  /** The checkpoints whose chains the last {@link adopt} found to begin at another hash, each with that seq. */
  readonly #conflicts = new Map<string, Seq>();

  constructor(deps: MailedLogDeps) {
    this.#deps = deps;
  }

  /** Returns false, and adds nothing, unless the segment is a hash chain. */
  addSegment(segment: LogSegment, from: PeerKey): boolean {
    return !this.believes(segment, from) || this.#buffer.addSegment(segment);
  }

  /** No checkpoint proves the entries before a hole, so a segment with one counts only on a signer's word. An empty log knows no signers. */
  believes({ entries, prevHash }: LogSegment, from: PeerKey): boolean {
    const { directories, runner } = this.#deps;
    if (!isHoleHash(prevHash) && !entries.some(isHole)) return true;
    return runner.commitIndex === 0 || isSigner(directories.trust(), from);
  }

  /** The caller has verified the signatures of the letter's checkpoints. */
  addCheckpoints({ checkpoints, segment, sender, sentAt, welcome }: Letter): void {
    for (const checkpoint of checkpoints) {
      this.#buffer.addCheckpoint(checkpoint, checkpoint.by === sender.key ? sentAt : 0);
      if (welcome?.hasHistory === true) this.#welcomed.add(checkpoint.by);
    }
    for (const record of this.recordsAmong(segment?.entries ?? []))
      this.#buffer.addCheckpoint(record, 0);
  }

  /** The valid CHECKPOINT records among these entries. */
  recordsAmong(entries: readonly Entry[]): readonly VerifiedCheckpoint[] {
    return entries.flatMap((entry) => {
      const isRecord = entry.kind === 'message' && recordTypeOf(entry.body) === CHECKPOINT;
      const payload =
        isRecord && this.#deps.group.hasValidSignature(entry) ? payloadOf(entry.body) : null;
      if (payload?.kind !== 'checkpoint') return [];
      return { by: entry.author, seq: payload.seq, hash: Uint8Array.from(payload.hash), isRecord };
    });
  }

  /** Commits the buffered entries that are proven. Call it again when the log has grown. */
  adopt(): void {
    const { directories, runner } = this.#deps;
    this.#buffer.prune(runner.commitIndex);
    const { checkpoints } = this.#buffer;
    this.#conflicts.clear();
    let strangers = 0;
    for (const checkpoint of checkpoints) {
      if (checkpoint.isRecord === true || checkpoint.seq <= runner.commitIndex) continue;
      if (!isSigner(directories.trust(), checkpoint.by) && ++strangers > UNKNOWN_SIGNERS_MAX)
        continue;
      const chain = this.#buffer.chainTo(checkpoint, runner.commitIndex);
      const finality = chain && this.#finalityOf(chain, checkpoints);
      if (finality?.kind === 'conflict')
        this.#conflicts.set(keyOf(finality.checkpoint), runner.commitIndex);
      if (chain !== null && finality?.kind === 'final')
        this.commit(chain.entries, finality.checkpoint.seq);
    }
  }

  #finalityOf(chain: Chain, checkpoints: readonly VerifiedCheckpoint[], own?: OwnHashes): Finality {
    const { directories, history } = this.#deps;
    const { seq } = chain.start;
    const ownHash = own?.get(seq) ?? history.recentHashAt(seq);
    if (ownHash === undefined) return { kind: 'unproven' };
    return finalityOf(directories.trust([...this.#welcomed]), ownHash, chain, checkpoints);
  }

  /** Commits proven entries up to `to`. Returns false if the log ends before the last of those. */
  commit(entries: readonly Entry[], to: Seq): boolean {
    this.#feed({ kind: 'final', entries: entries.filter(({ seq }) => seq <= to) });
    return this.#deps.runner.commitIndex >= Math.min(to, entries.at(-1)?.seq ?? to);
  }

  /** Offers a rolled-back sole voter the entries that no checkpoint proves (M12). */
  offerUnproven(letters: readonly Letter[]): void {
    const { group, runner } = this.#deps;
    if (runner.replica?.status().stale !== true) return;
    for (const last of letters.flatMap(({ segment }) => segment?.entries.at(-1) ?? [])) {
      const { entries = [] } = this.#buffer.chainTo(last, runner.commitIndex) ?? {};
      if (entries.every((entry) => entry.kind !== 'message' || group.hasValidSignature(entry)))
        this.#feed({ kind: 'unproven', entries });
    }
  }

  /** Everything by which mail can commit passes here, and is cut to the limit. */
  #feed(mail: Extract<MailInput, { kind: 'checkpoint' | 'final' | 'unproven' }>): void {
    const { commitLimit, runner } = this.#deps;
    const limit = commitLimit();
    if (mail.kind !== 'checkpoint') {
      const entries = mail.entries.filter(({ seq }) => seq <= limit);
      runner.queueAndSchedule({ kind: 'mail', mail: { ...mail, entries } });
    } else if (mail.seq <= limit) runner.queueAndSchedule({ kind: 'mail', mail });
    runner.runTurn();
  }

  /** Reads what {@link compare} needs for these letters. */
  async ownHashesFor(letters: readonly Letter[]): Promise<OwnHashes> {
    const own = new Map<Seq, Uint8Array>();
    for (const { seq } of letters.flatMap(({ checkpoints }) => checkpoints)) {
      const hash = own.get(seq) ?? (await this.#deps.history.finalHashAt(seq));
      if (hash !== undefined) own.set(seq, hash);
    }
    return own;
  }

  /** Compares every signer's checkpoint in a letter with the log. Stores those that may be of this history, and tells the replica (M6). */
  compare({ checkpoints }: Letter, own: OwnHashes): readonly Comparison[] {
    const { directories, mailStore, runner } = this.#deps;
    const trust = directories.trust();
    return checkpoints.flatMap((checkpoint) => {
      const { by, hash, seq, signature } = checkpoint;
      // The other history may introduce a signer that this log doesn't know.
      if (!isSigner(trust, by) && !this.#conflicts.has(keyOf(checkpoint))) return [];
      const comparison = this.#comparisonOf(checkpoint, own);
      if (comparison.kind === 'conflict') this.#void(checkpoint);
      if (comparison.kind === 'ahead') this.#feed({ kind: 'checkpoint', by, hash, seq });
      const stored = { by, seq, hash: hexOf(hash), signature: hexOf(signature) };
      if (comparison.kind === 'agrees' || comparison.kind === 'ahead')
        mailStore.saveCheckpoint(stored, runner.commitIndex);
      return comparison;
    });
  }

  #comparisonOf(checkpoint: VerifiedCheckpoint, own: OwnHashes): Comparison {
    const { mailStore, runner } = this.#deps;
    const { by, seq } = checkpoint;
    const at = this.#conflicts.get(keyOf(checkpoint));
    if (at !== undefined) return { kind: 'conflict', checkpoint, at };
    const isWithinLog = seq <= runner.commitIndex;
    const chain = isWithinLog
      ? { start: checkpoint, entries: [] }
      : this.#buffer.chainTo(checkpoint, runner.commitIndex);
    if (chain !== null && this.#finalityOf(chain, [checkpoint], own).kind === 'conflict')
      return { kind: 'conflict', checkpoint, at: chain.start.seq };
    if (isWithinLog) return { kind: 'agrees', checkpoint };
    return { kind: seq <= (mailStore.data.voidTo[by] ?? 0) ? 'void' : 'ahead', checkpoint };
  }

  #void({ by, seq }: VerifiedCheckpoint): void {
    const { mailStore, runner } = this.#deps;
    if (seq <= runner.commitIndex) return;
    mailStore.voidCheckpoints(by, seq, runner.commitIndex);
    runner.queueAndSchedule({ kind: 'mail', mail: { kind: 'void-checkpoint', by } });
  }

  /** Compares the newest stored checkpoint with the log, once that has reached it. */
  async checkStored(): Promise<void> {
    const { history, mailStore } = this.#deps;
    const { blobs, checkpoint } = mailStore.data;
    if (checkpoint === null || checkpoint === blobs.checkpoint) return;
    const own = await history.finalHashAt(checkpoint.seq);
    if (own !== undefined && checkpoint === mailStore.data.checkpoint)
      mailStore.settleCheckpoint(!hashesDiffer(own, bytesOfHex(checkpoint.hash)));
  }
}
