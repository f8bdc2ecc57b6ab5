/**
 * Applies letters: receipts go into the mailbox's state, and records and checkpoints into the replica, after the same checks as
 * over a connection. A backlog is applied as one batch, so that removals come first and the rest in one agreed order.
 */
import { EntryBuffer, type VerifiedCheckpoint } from '../../../shared/mailbox/entry-buffer.ts';
import {
  checkpointSignedBytes,
  type LogSegment,
  type Letter,
  recordsIn,
} from '../../../shared/mailbox/letter.ts';
import { REFILL_ENTRIES_MAX } from '../../../shared/mailbox/needs.ts';
import { sizeOf } from '../../../shared/mailbox/select-records.ts';
import type { MessageId, PeerKey, Seq } from '../../../shared/model.ts';
import type { MailInput } from '../../../shared/protocol/ready.ts';
import { bytesEqual, type Entry, type Message, messageOf } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { CHECKPOINT } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import { soleVoterOf } from '../../../shared/succession.ts';
import { KeyedTokenBuckets } from '../../../shared/util/token-bucket.ts';
import { orderBacklog } from '../../../shared/view/backlog-order.ts';
import { hexOf } from '../../util/bytes.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import { verifySignature } from '../keys/identity.ts';
import { chainHash } from '../record/verification.ts';
import type { ServiceParts } from '../services/parts.ts';
import { CheckpointTrust } from './checkpoints/checkpoint-trust.ts';
import { EXCLUSION_NOTICE_TIME } from './exclusion-notices.ts';
import { acrossFork, otherForkOf, reachesForkPoint } from './fork-letters.ts';
import type { ReceivedLetter } from './fragments.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';
import { now } from './now.ts';

/** Rate limit for a sender that has never been a voter, bytes. The burst is room for an honest backlog. */
const NON_VOTER_RATE = { rate: 1024 * 1024, capacity: 8 * 1024 * 1024 };
/** The most rounds in one call of `adopt`. Each round gives the replica the entries up to one checkpoint. */
const ADOPTIONS_AT_ONCE = 64;

export interface LetterApplierDeps extends Pick<
  ServiceParts,
  | 'accessEnforcer'
  | 'detachedMessages'
  | 'directories'
  | 'forkAnnouncements'
  | 'group'
  | 'runner'
  | 'store'
> {
  readonly topology: Pick<MailTopology, 'mailGroup'>;
  readonly mailStore: MailStore;
  /**
   * Called with each letter, in the same tick in which its records are applied. `isNewest`: the letter has another member's newest
   * receipt.
   */
  readonly onLetter: (letter: Letter, isNewest: boolean, postedAt: number) => void;
  readonly onExclusionNotice: (notice: Letter, postedAt: number) => void;
}

export class LetterApplier {
  readonly trust: CheckpointTrust;
  readonly #deps: LetterApplierDeps;
  readonly #entries = new EntryBuffer(chainHash);
  readonly #rates = new KeyedTokenBuckets<PeerKey>(NON_VOTER_RATE);
  readonly #welcomeSigners = new Set<PeerKey>();

  constructor(deps: LetterApplierDeps) {
    this.#deps = deps;
    this.trust = new CheckpointTrust(deps);
  }

  /** Whether a letter comes from a current member, under the keys that it has published. */
  isFromMember({ box, letter, nostr }: ReceivedLetter): boolean {
    const { directories, group } = this.#deps;
    const { key } = letter.sender;
    const device = directories.mail.deviceOf(key);
    return device?.nostr === nostr && device.box === box && group.roster.isAuthorised(key);
  }

  /** The caller has authenticated the senders. */
  async apply(received: readonly ReceivedLetter[]): Promise<void> {
    const { accessEnforcer, group } = this.#deps;
    const valid = received
      .flatMap((mail) => this.#inOwnFork(mail) ?? [])
      .filter(({ letter }) => this.#isWithinRate(letter) && this.#isIntact(letter));
    accessEnforcer.applyExclusions(this.#ordered(valid.flatMap(({ letter }) => recordsIn(letter))));
    const acceptedLetters = valid
      .filter(({ letter }) => !group.roster.excluded.has(letter.sender.key))
      .map((mail) => ({ ...mail, letter: withSignedCheckpoints(mail.letter) }))
      .sort((a, b) => a.letter.sentAt - b.letter.sentAt);
    const letters = acceptedLetters.map(({ letter }) => letter);
    const newIds = await this.#unknownAmong(letters.flatMap(recordsIn));
    for (const mail of received) this.#trackFork(mail);
    for (const letter of letters) this.#applyLetter(letter);
    this.adopt();
    this.#applyCheckpoints(letters);
    this.#applyRecords(letters);
    for (const letter of letters) this.#saveCheckpoints(letter);
    // Pass the letters to the state machine before the next await. Otherwise it would not know that relays already hold these
    // records, and would post them again.
    this.#deps.mailStore.machine.onGroup(this.#deps.topology.mailGroup);
    for (const mail of acceptedLetters) this.#trackLetter(mail);
    await Promise.all([this.#deps.runner.whenDurable(), this.#deps.detachedMessages.flush()]);
    await this.#requestRefillIfNeeded(letters, newIds);
  }

  /** What a letter means in this peer's fork of the group. With typed ids, forks are separate groups. */
  #inOwnFork(mail: ReceivedLetter): ReceivedLetter | null {
    const { hasTypedIds, knownGroup } = this.#deps.group;
    if (knownGroup === null) return null;
    const other = otherForkOf(mail.letter, knownGroup);
    if (other === null) return mail;
    return hasTypedIds ? null : acrossFork(mail, other);
  }

  /** Takes the evidence of a fork that may prevail, and answers a sender that has yet to learn of this peer's fork. */
  #trackFork({ letter, postedAt }: ReceivedLetter): void {
    const { forkAnnouncements, group, mailStore } = this.#deps;
    const { fork, receipt, sender, sentAt } = letter;
    const other = group.knownGroup && otherForkOf(letter, group.knownGroup);
    if (other === null) return;
    if (other.prevails || (other.isRival === true && !group.hasTypedIds)) {
      if (reachesForkPoint(letter, other)) mailStore.machine.onRefilled(letter);
      mailStore.saveForkEvidence(fork, postedAt);
      forkAnnouncements.receive(fork, sender.key);
    } else if (receipt.wantsRefill && sentAt > mailStore.data.postedAt) {
      mailStore.requireReceipt('due');
    }
  }

  #isWithinRate(letter: Letter): boolean {
    const { key } = letter.sender;
    if (this.#deps.runner.wasEverVoter(key)) return true;
    const bytes = recordsIn(letter).reduce((sum, record) => sum + sizeOf(record), 0);
    return this.#rates.tryTake(key, bytes, monotonicNow());
  }

  /**
   * A single forged or altered record invalidates the whole letter, as it would end a connection. Also buffers the
   * letter's entries, which must form a hash chain.
   */
  #isIntact(letter: Letter): boolean {
    if (!recordsIn(letter).every(this.#deps.group.isIntact)) return false;
    return letter.segment === null || this.#entries.addSegment(letter.segment);
  }

  #ordered(messages: readonly Message[]): readonly Message[] {
    const unique = new Map(messages.map((message) => [message.id, messageOf(message)]));
    const { personOf, self } = this.#deps.group;
    return orderBacklog([...unique.values()], { personOf, self, now: wallNow() });
  }

  async #unknownAmong(messages: readonly Message[]): Promise<ReadonlySet<MessageId>> {
    const { detachedMessages, runner, store } = this.#deps;
    const ids = new Set(
      messages
        .map(({ id }) => id)
        .filter((id) => runner.pendingMessage(id) === undefined && !detachedMessages.has(id)),
    );
    for (const id of ids.size === 0 ? [] : await store.findIds([...ids])) ids.delete(id);
    return ids;
  }

  #applyLetter(letter: Letter): void {
    const { mailStore, runner } = this.#deps;
    const { receipt, sender, welcome } = letter;
    runner.queueAndSchedule({
      kind: 'mail',
      mail: { kind: 'members', members: [sender, ...(welcome?.members ?? [])] },
    });
    for (const checkpoint of [...letter.checkpoints, ...this.checkpointsAmong(recordsIn(letter))])
      this.#entries.addCheckpoint(checkpoint);
    this.trust.trackLetter(letter);
    if (welcome?.hasHistory === true)
      for (const { by } of letter.checkpoints) this.#welcomeSigners.add(by);
    if (welcome?.hasHistory === false) mailStore.skipGapTo(receipt.commit);
  }

  #saveCheckpoints({ checkpoints }: Letter): void {
    const { mailStore, runner } = this.#deps;
    for (const { by, hash, seq, signature } of checkpoints) {
      const stored = { by, seq, hash: hexOf(hash), signature: hexOf(signature) };
      if (runner.wasEverVoter(by)) mailStore.saveCheckpoint(stored, runner.commitIndex);
    }
  }

  /**
   * Whether the seqs in a letter's receipt may name other entries than this peer's, as after an undetected rollback: a checkpoint contradicts
   * the log, or the receipt exceeds what this sole voter has made final. No tick may rest on such seqs.
   */
  #hasOtherNumbering({ checkpoints, receipt }: Letter): boolean {
    const { group, mailStore, runner } = this.#deps;
    const { commitIndex, replica } = runner;
    if (replica === null) return false;
    const { entryAt } = replica.inspect();
    if (
      checkpoints.some(
        ({ hash, seq }) => seq <= commitIndex && !bytesEqual(entryAt(seq)?.hash ?? hash, hash),
      )
    )
      return true;
    // An unconfirmed voter has assigned no seq since the copy was made.
    const isAhead = receipt.commit > commitIndex && !mailStore.data.isUnconfirmed;
    return isAhead && soleVoterOf(replica.status()) === group.self;
  }

  /**
   * Passes a letter to the state machine. Any member can forge entries, so they are treated as final only up to this peer's commit index or
   * a trusted checkpoint.
   */
  #trackLetter({ events, letter: received, postedAt }: ReceivedLetter): void {
    const { mailStore, onExclusionNotice, onLetter, runner } = this.#deps;
    if (received.sentAt === EXCLUSION_NOTICE_TIME) return onExclusionNotice(received, postedAt);
    const letter = this.#hasOtherNumbering(received)
      ? { ...received, receipt: { ...received.receipt, commit: 0, readTo: 0 } }
      : received;
    const { checkpoints, segment } = letter;
    const trusted = (segment === null ? [] : checkpoints).filter(
      ({ by }) => runner.replica?.trustsCheckpointBy(by) === true,
    );
    const finalSeq = Math.max(runner.commitIndex, ...trusted.map(({ seq }) => seq));
    const isNewest = mailStore.machine.onLetter(letter, events, finalSeq, now());
    if (segment !== null) this.#advanceCoveredTo(segment, finalSeq);
    onLetter(letter, isNewest, postedAt);
  }

  /** Skips a gap that is too long for a refill, and the segments that continue from it: this peer stops asking for them by mail. */
  #advanceCoveredTo({ entries, prev }: LogSegment, finalSeq: Seq): void {
    const { mailStore, runner } = this.#deps;
    const { coveredTo } = mailStore.data;
    const isFollowing = coveredTo > runner.commitIndex && prev.seq <= coveredTo;
    const end = Math.min(prev.seq + entries.length, finalSeq);
    const gap = Math.min(prev.seq, end) - Math.max(runner.commitIndex, coveredTo);
    if (isFollowing || gap > REFILL_ENTRIES_MAX) mailStore.skipGapTo(end);
  }

  /** The valid CHECKPOINT records among these. */
  checkpointsAmong(records: readonly Message[]): readonly VerifiedCheckpoint[] {
    const { group } = this.#deps;
    return records.flatMap((record) => {
      const payload =
        recordTypeOf(record.body) === CHECKPOINT && group.hasValidSignature(record)
          ? payloadOf(record.body)
          : null;
      // Record signatures are bound to the origin and not to one fork, so a CHECKPOINT record could come from another fork. Accept it only
      // as a log entry whose seq is above the seq that it certifies.
      const isFinal =
        'seq' in record && payload?.kind === 'checkpoint' && payload.seq < (record as Entry).seq;
      return isFinal && payload.seq >= (group.knownGroup?.roots.fork?.from ?? 0)
        ? [{ by: record.author, seq: payload.seq, hash: payload.hash, isRecord: true }]
        : [];
    });
  }

  /**
   * Gives the replica the buffered entries that a trusted checkpoint covers. Each adoption may make another signer trusted.
   * Call it again when the log has grown.
   */
  adopt(): void {
    for (let round = 0; round < ADOPTIONS_AT_ONCE; round++) {
      const commit = this.#deps.runner.commitIndex;
      this.#entries.prune(commit);
      const { commitLimit } = this.#deps.forkAnnouncements;
      for (const checkpoint of this.#entries.checkpoints) {
        const { by, hash, seq } = checkpoint;
        const belief = this.trust.beliefIn(checkpoint, this.#welcomeSigners.has(by));
        if (seq > commitLimit || belief === 'none') continue;
        const segment = this.#entries.segmentTo(checkpoint, commit);
        if (segment === null) continue;
        const isVouched = belief === 'vouched';
        this.#feedReplica({
          kind: 'checkpoint',
          by,
          seq,
          hash,
          isVouched,
          promised: null,
          segment,
        });
        if (this.#deps.runner.commitIndex > commit) break;
      }
      if (this.#deps.runner.commitIndex === commit) return;
    }
  }

  /** Gives the replica each signer's highest checkpoint, without entries, so that the replica can compare it with its own log. */
  #applyCheckpoints(letters: readonly Letter[]): void {
    const { self } = this.#deps.group;
    const highest = new Map<PeerKey, Extract<MailInput, { kind: 'checkpoint' }>>();
    for (const letter of letters) {
      const promised = letter.sender.key === self ? letter.receipt.promised : null;
      for (const { by, hash, seq } of letter.checkpoints) {
        if (seq < (highest.get(by)?.seq ?? 0)) continue;
        const ownPromised = by === self ? (promised ?? highest.get(by)?.promised ?? null) : null;
        highest.set(by, {
          kind: 'checkpoint',
          by,
          seq,
          hash,
          promised: ownPromised,
          segment: null,
        });
      }
    }
    for (const mail of highest.values()) this.#feedReplica(mail);
  }

  /** Gives the letters' records to the replica. Entries that no checkpoint has made final count as pending. */
  #applyRecords(letters: readonly Letter[]): void {
    const { detachedMessages, group, runner } = this.#deps;
    const commit = runner.commitIndex;
    const isValidAndUncommitted = (record: Message | Entry): boolean =>
      (!('seq' in record) || record.seq > commit) && group.hasValidSignature(record);
    const recordsOf = (some: readonly Letter[]): readonly Message[] =>
      some.flatMap(recordsIn).filter(isValidAndUncommitted);
    const partial = recordsOf(letters.filter(({ welcome }) => welcome?.hasHistory === false));
    const whole = recordsOf(letters.filter(({ welcome }) => welcome?.hasHistory !== false));
    // Store the records of a welcome without the history as detached: they must keep their order, even where a predecessor is missing.
    if (partial.length > 0 && commit === 0) detachedMessages.add(partial);
    if (whole.length > 0) this.#feedReplica({ kind: 'messages', messages: this.#ordered(whole) });
  }

  #feedReplica(mail: MailInput): void {
    this.#deps.runner.queueAndSchedule({ kind: 'mail', mail });
    this.#deps.runner.runTurn();
  }

  /**
   * Asks for a refill if a new record or segment could not be attached to the log. Letters with nothing new cause no request, so requests
   * and refills can't loop.
   */
  async #requestRefillIfNeeded(
    letters: readonly Letter[],
    newIds: ReadonlySet<MessageId>,
  ): Promise<void> {
    const { mailStore, runner, store } = this.#deps;
    const notPendingIds = [...newIds].filter((id) => runner.pendingMessage(id) === undefined);
    const isDetached =
      notPendingIds.length > 0 &&
      (await store.findIds(notPendingIds)).length < notPendingIds.length;
    const { data } = mailStore;
    const coveredTo = Math.max(runner.commitIndex, data.coveredTo);
    const isBehind = letters.some(
      ({ segment, sender, sentAt }) =>
        segment !== null &&
        segment.prev.seq > coveredTo &&
        data.members[sender.key]?.letterAt === sentAt,
    );
    if (isDetached || (isBehind && data.receipt !== 'none')) mailStore.requireReceipt('refill');
    else if (newIds.size > 0) mailStore.requireReceipt('due');
    mailStore.scheduleSave();
  }
}

function withSignedCheckpoints(letter: Letter): Letter {
  const checkpoints = letter.checkpoints.filter((checkpoint) =>
    verifySignature(
      checkpoint.by,
      checkpointSignedBytes(letter.groupId, checkpoint),
      checkpoint.signature,
    ),
  );
  return { ...letter, checkpoints };
}
