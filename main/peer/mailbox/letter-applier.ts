/**
 * Applies letters: receipts go into the mailbox's state, and records and checkpoints into the replica, after the same checks as
 * over a connection. A backlog is applied as one batch, so that removals come first and the rest in one agreed order.
 */
import { checkpointSignedBytes, type Letter, recordsIn } from '../../../shared/mailbox/letter.ts';
import type { LogSegment } from '../../../shared/protocol/wire/log-segment.ts';
import { REFILL_ENTRIES_MAX } from '../../../shared/mailbox/needs.ts';
import { sizeOf } from '../../../shared/mailbox/select-records.ts';
import type { MessageId, PeerInfo, PeerKey, Seq } from '../../../shared/model.ts';
import type { MailInput } from '../../../shared/protocol/ready.ts';
import { type Entry, type Message, messageOf } from '../../../shared/protocol/types.ts';
import { soleVoterOf } from '../../../shared/succession.ts';
import { KeyedTokenBuckets } from '../../../shared/util/token-bucket.ts';
import { orderBacklog } from '../../../shared/view/backlog-order.ts';
import { withDhtAddressOf } from '../../util/addresses.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import { verifySignature } from '../keys/identity.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { Comparison, MailedLog } from './checkpoints/mailed-log.ts';
import { acrossFork, otherForkOf, reachesForkPoint } from './fork-letters.ts';
import type { ReceivedLetter } from './fragments.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';
import { NOTICE_TIME } from './notice.ts';
import { now } from './now.ts';

/** Rate limit for a sender that has never been a voter, bytes. The burst is room for an honest backlog. */
const NON_VOTER_RATE = { rate: 1024 * 1024, capacity: 8 * 1024 * 1024 };

/** The sender of a letter that is younger than this is probably online. It allows for clocks that differ. */
const FRESH_LETTER_MS = 5 * 60_000;

export interface LetterApplierDeps extends Pick<
  ServiceParts,
  | 'accessEnforcer'
  | 'detachedMessages'
  | 'directories'
  | 'erasures'
  | 'recovery'
  | 'logEvidence'
  | 'forkAnnouncements'
  | 'group'
  | 'missingRecords'
  | 'network'
  | 'runner'
  | 'store'
  | 'voidErasures'
> {
  readonly topology: Pick<MailTopology, 'mailGroup'>;
  readonly mailStore: MailStore;
  readonly mailedLog: MailedLog;
  /**
   * Called with each letter, in the same tick in which its records are applied. `isNewest`: the letter has another member's newest
   * receipt.
   */
  readonly onLetter: (letter: Letter, isNewest: boolean, postedAt: number) => void;
  readonly onExclusionNotice: (notice: Letter, postedAt: number) => void;
  readonly onFreshLetter: () => void;
}

export class LetterApplier {
  readonly #deps: LetterApplierDeps;
  readonly #rates = new KeyedTokenBuckets<PeerKey>(NON_VOTER_RATE);

  constructor(deps: LetterApplierDeps) {
    this.#deps = deps;
  }

  /** Whether a letter comes from a current member, under the Nostr key that it has published. */
  isFromMember({ letter, nostr }: ReceivedLetter): boolean {
    const { directories, group } = this.#deps;
    const { key } = letter.sender;
    const device = directories.mail.deviceOf(key);
    return device?.nostr === nostr && group.roster.isAuthorised(key);
  }

  /** The caller has authenticated the senders. */
  async apply(all: readonly ReceivedLetter[]): Promise<void> {
    const { accessEnforcer, group, mailedLog, mailStore } = this.#deps;
    // This app might come to another result from a newer app's letter. After its update it asks for what it has skipped.
    const received = all.filter(({ letter }) => letter.protocol <= group.protocol);
    for (const { protocol, sender } of all.map(({ letter }) => letter)) {
      group.trackProtocol(sender.key, protocol);
      mailStore.trackProtocol(sender.key, protocol);
    }
    const valid = received
      .flatMap((mail) => this.#inOwnFork(mail) ?? [])
      .filter(({ letter }) => this.#isWithinRate(letter) && this.#isIntact(letter));
    // Any sender may be one that a missing record has excluded. Only final entries count then, and a refill brings the rest again.
    const { areRightsUnknown } = this.#deps.missingRecords;
    if (!areRightsUnknown)
      accessEnforcer.applyExclusions(
        this.#ordered(valid.flatMap(({ letter }) => recordsIn(letter))),
      );
    const acceptedLetters = valid
      .filter(({ letter }) => !group.roster.excluded.has(letter.sender.key))
      .map((mail) => ({ ...mail, letter: withSignedCheckpoints(mail.letter) }))
      .sort((a, b) => a.letter.sentAt - b.letter.sentAt);
    const letters = acceptedLetters.map(({ letter }) => letter);
    const ownHashes = await mailedLog.ownHashesFor(letters);
    const newIds = await this.#unknownAmong(letters.flatMap(recordsIn));
    for (const record of letters.flatMap(recordsIn))
      if (newIds.has(record.id)) this.#deps.erasures.trackWhole(record);
    for (const mail of received) this.#trackFork(mail);
    for (const letter of letters) this.#applyLetter(letter);
    mailedLog.adopt();
    mailedLog.offerUnproven(letters);
    const comparisons = letters.map((letter) => mailedLog.compare(letter, ownHashes));
    this.#restorePromise(letters);
    this.#applyRecords(
      areRightsUnknown ? [] : letters,
      comparisons.flat().some(({ kind }) => kind === 'conflict'),
    );
    // Pass the letters to the state machine before the next await. Otherwise it would not know that relays already hold these
    // records, and would post them again.
    this.#deps.mailStore.machine.onGroup(this.#deps.topology.mailGroup);
    for (const [i, mail] of acceptedLetters.entries())
      this.#trackLetter(mail, comparisons[i] ?? []);
    await Promise.all([this.#deps.runner.whenDurable(), this.#deps.detachedMessages.flush()]);
    await this.#reportGap(letters, newIds);
  }

  /** What a letter means in this peer's fork of the group. With typed ids, forks are separate groups. A repair takes no numbers from a device that it avoids. */
  #inOwnFork(mail: ReceivedLetter): ReceivedLetter | null {
    const { hasTypedIds, knownGroup, roster } = this.#deps.group;
    if (knownGroup === null) return null;
    const other = otherForkOf(mail.letter, knownGroup);
    const { commitIndex } = this.#deps.runner;
    if (other === null) {
      const isAvoided = this.#deps.recovery.avoids(mail.letter.sender.key, commitIndex, roster);
      return isAvoided ? acrossFork(mail, { prevails: true, sharedTo: commitIndex }) : mail;
    }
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
    return (
      letter.segment === null || this.#deps.mailedLog.addSegment(letter.segment, letter.sender.key)
    );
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
    this.#deps.mailedLog.addCheckpoints(letter);
    if (welcome?.hasHistory === false) mailStore.skipGapTo(receipt.commit);
  }

  /**
   * The letter without the numbers that may name other entries than this peer's, as after a rollback. No tick may rest on those. A read
   * mark can't be taken back, so it doesn't count beside a checkpoint that this log has yet to reach.
   */
  #withSharedNumbers(letter: Letter, comparisons: readonly Comparison[]): Letter {
    const { group, recovery, runner } = this.#deps;
    const { commitIndex, replica } = runner;
    const { receipt } = letter;
    const held = comparisons.filter(({ checkpoint }) => checkpoint.seq <= receipt.commit);
    const exceedsVoter =
      receipt.commit > commitIndex &&
      replica !== null &&
      soleVoterOf(replica.status()) === group.self;
    // A voter in doubt has assigned no seq since the copy was made.
    const isOther =
      held.some(({ kind }) => kind === 'conflict') ||
      (exceedsVoter && recovery.current.doubt === null);
    const unread = { ...letter, receipt: { ...receipt, readTo: 0 }, topicReads: undefined };
    if (isOther) return { ...unread, segment: null, receipt: { ...unread.receipt, commit: 0 } };
    const isUnchecked = exceedsVoter || held.some(({ checkpoint }) => checkpoint.seq > commitIndex);
    return isUnchecked && commitIndex > 0 ? unread : letter;
  }

  /**
   * Passes a letter to the state machine. Any member can forge entries, so they are treated as final only up to this peer's commit index or
   * a signer's checkpoint. An empty log knows no signers yet, and makes nothing final here.
   */
  #trackLetter(
    { events, letter: received, postedAt }: ReceivedLetter,
    comparisons: readonly Comparison[],
  ): void {
    const { mailStore, onExclusionNotice, onLetter, runner } = this.#deps;
    if (received.sentAt === NOTICE_TIME) return onExclusionNotice(received, postedAt);
    const letter = this.#withSharedNumbers(received, comparisons);
    const { checkpoints, segment } = letter;
    const ahead =
      runner.commitIndex === 0
        ? checkpoints
        : comparisons.flatMap(({ checkpoint, kind }) => (kind === 'ahead' ? checkpoint : []));
    const finalSeq = Math.max(runner.commitIndex, ...ahead.map(({ seq }) => seq));
    const isNewest = mailStore.machine.onLetter(letter, events, finalSeq, now());
    if (segment !== null) this.#advanceCoveredTo(segment, finalSeq);
    if (isNewest) this.#trackOwnWord(received, comparisons);
    if (isNewest) this.#lookFor(received.sender, postedAt);
    onLetter(letter, isNewest, postedAt);
  }

  /** Takes the sender's own DHT address, and no other: a letter does not show in which network those hold. */
  #lookFor({ address, key }: PeerInfo, postedAt: number): void {
    const { network, onFreshLetter, runner } = this.#deps;
    const known = runner.knownPeers.get(key)?.member;
    if (known === undefined) return;
    const merged = withDhtAddressOf(known.address, address);
    if (merged !== known.address)
      runner.queueAndSchedule({ kind: 'mail', mail: { kind: 'address', key, address: merged } });
    if (Math.abs(wallNow() - postedAt) > FRESH_LETTER_MS) return;
    network.connections?.resetBackoff([known.id]);
    onFreshLetter();
  }

  /** Only what a signer says of its own log shows which history goes on. A forwarded checkpoint may be of one that it has lost. */
  #trackOwnWord({ receipt, sender, sentAt }: Letter, comparisons: readonly Comparison[]): void {
    const { logEvidence } = this.#deps;
    const own = comparisons.filter(
      ({ checkpoint: { by, seq } }) => by === sender.key && seq <= receipt.commit,
    );
    const agrees = ({ checkpoint, kind }: Comparison): boolean =>
      kind === 'agrees' && checkpoint.seq === receipt.commit;
    if (own.some(agrees)) return logEvidence.onAgreement(sender.key, receipt.commit, true);
    if (comparisons.some(agrees)) logEvidence.onAgreement(sender.key, receipt.commit, false);
    for (const comparison of own)
      if (comparison.kind === 'conflict') logEvidence.onConflict(sender.key, comparison.at, sentAt);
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

  /** Gives the replica the promise in this device's last letter, which an old copy has forgotten (M8). */
  #restorePromise(letters: readonly Letter[]): void {
    const own = letters.findLast(({ sender }) => sender.key === this.#deps.group.self);
    if (own !== undefined) this.#feedReplica({ kind: 'promise', promised: own.receipt.promised });
  }

  /** Gives the letters' records to the replica. Entries that no checkpoint has made final count as pending, as do all of another history. */
  #applyRecords(letters: readonly Letter[], hasConflict: boolean): void {
    const { detachedMessages, group, runner } = this.#deps;
    const commit = runner.commitIndex;
    const isValidAndUncommitted = (record: Message | Entry): boolean =>
      (hasConflict || !('seq' in record) || record.seq > commit) && group.hasValidSignature(record);
    this.#deps.voidErasures.restoreAmong(letters.flatMap(recordsIn));
    const recordsOf = (some: readonly Letter[]): readonly Message[] =>
      some.flatMap((letter) =>
        recordsIn(letter).filter(
          (record) =>
            isValidAndUncommitted(record) &&
            (letter.welcome?.hasHistory === false || !group.isWithheld(record, letter.sender.key)),
        ),
      );
    const partial = recordsOf(letters.filter(({ welcome }) => welcome?.hasHistory === false));
    const whole = recordsOf(letters.filter(({ welcome }) => welcome?.hasHistory !== false));
    // Store the records of a welcome without the history as detached: they must keep their order, even where a predecessor is missing.
    if (partial.length > 0 && commit === 0) detachedMessages.add(partial);
    else if (this.#deps.directories.mail.isEmpty) void detachedMessages.addUnlessLogged(partial);
    if (whole.length > 0) this.#feedReplica({ kind: 'messages', messages: this.#ordered(whole) });
  }

  #feedReplica(mail: MailInput): void {
    this.#deps.runner.queueAndSchedule({ kind: 'mail', mail });
    this.#deps.runner.runTurn();
  }

  /**
   * Reports a gap, which may lead to a refill, if a new record or segment could not be attached to the log. Letters with nothing new cause
   * no request, so requests and refills can't loop.
   */
  async #reportGap(letters: readonly Letter[], newIds: ReadonlySet<MessageId>): Promise<void> {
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
    if (isDetached || (isBehind && data.receipt !== 'none')) mailStore.machine.onGap();
    if (newIds.size > 0) mailStore.requireReceipt('due');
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
