/**
 * Fills this log's holes from the other members, and theirs from this log (shared/holes/holes.ts). The same section travels over
 * connections and in letters. A filled entry changes all that is derived from the log behind it, so the host then reopens the peer.
 */
import { isHashChain } from '../../../shared/mailbox/entry-buffer.ts';
import { isSigner } from '../../../shared/mailbox/finality.ts';
import {
  EMPTY_HOLE_SECTION,
  type HoleSection,
  readHoleSection,
  writeHoleSection,
} from '../../../shared/holes/hole-section.ts';
import type { LogSegment } from '../../../shared/protocol/wire/log-segment.ts';
import type { MessageId, PeerId, PeerKey, Seq } from '../../../shared/model.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { decodeWhole } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { erase } from '../../../shared/record/erasure.ts';
import { deletedIdIn, isErased } from '../../../shared/record/record.ts';
import { fillingsIn, holesRaisedTo, isHole, wholeAmong } from '../../../shared/holes/holes.ts';
import {
  RANGES_MAX,
  rangesCovering,
  rangesWithout,
  type SeqRange,
} from '../../../shared/util/seq-ranges.ts';
import type { GroupParts } from '../group/parts.ts';
import { sha256 } from '../keys/identity.ts';
import { SUBPROTOCOL } from '../network/connection/subprotocol.ts';
import { chainHash } from '../record/verification.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import { answerAbout } from './hole-answers.ts';
import type { LogEvidence } from './log-evidence.ts';
import type { VoidErasures } from './void-erasures.ts';
import type { LostDeletions } from './lost-deletions.ts';
import type { MemberConfirmation } from './member-confirmation.ts';

/** The most bytes of entries in one answer. */
const ANSWER_BYTES = { frame: 256 * 1024, letter: 64 * 1024 };
/** Backpressure: a member's questions are ignored while more than this is queued for it. */
const QUEUED_BYTES_MAX = 4 * ANSWER_BYTES.frame;
/** While holes are left, the peer is reopened once none has been filled for this long. */
const QUIET_MS = 2_000;

export interface HoleFillerDeps extends GroupParts {
  readonly logEvidence: Pick<LogEvidence, 'onOtherHistory'>;
  readonly lostDeletions: LostDeletions;
  readonly voidErasures: Pick<VoidErasures, 'prematureRanges' | 'restoreAmong'>;
  readonly memberConfirmation: Pick<MemberConfirmation, 'forDevices' | 'isOwedTo' | 'receive'>;
}

export class HoleFiller implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: HoleFillerDeps;
  /** The holes that each device has named last. */
  readonly #holesOf = new Map<PeerKey, readonly SeqRange[]>();
  /** The devices whose last answer has filled nothing. */
  readonly #exhausted = new Set<PeerKey>();
  /** The devices that have asked by mail, and have no answer yet. */
  readonly #owedByMail = new Set<PeerKey>();
  readonly #answering = new Set<PeerId>();
  /** The deletions that this log has only in tombstones. */
  #deletions: readonly Message[] = [];
  #hasNewHoles = false;
  /** How often entries were filled since the start. */
  #fillCount = 0;
  /** Offers are judged one at a time, each against the log that the one before has left. */
  #offers: Promise<unknown> = Promise.resolve();

  constructor(deps: HoleFillerDeps) {
    this.#deps = deps;
  }

  get #holes(): readonly SeqRange[] {
    return this.#deps.missingRecords.holes;
  }

  /** Whether a device whose final log ends at `commit` may still fill a hole. A hole counts until the peer is reopened. */
  readonly mayBeFilledBy = (device: PeerKey, commit: Seq): boolean => {
    if (this.#deps.missingRecords.isOutdated) return true;
    if (this.#holes.length === 0 || this.#exhausted.has(device)) return false;
    return wholeAmong(this.#named, { commit, holes: this.#holesOf.get(device) ?? [] }).length > 0;
  };

  get #named(): readonly SeqRange[] {
    return this.#holes.slice(0, RANGES_MAX);
  }

  /** It must precede `DetachedMessages`, which drops its copy of a message once the log has that id. */
  apply(message: Message, { entry }: MessageArrival): void {
    if (entry === null || !isHole(message)) return;
    this.#deps.missingRecords.trackHole(entry.seq);
    this.#hasNewHoles = true;
    this.#deps.status.invalidate();
    const copy = this.#deps.detachedMessages.get(entry.id);
    if (copy !== undefined) this.#inTurn(() => this.#fillWithCopy(entry.seq, copy));
  }

  afterTurn(): void {
    if (!this.#hasNewHoles || !this.#deps.runner.isCaughtUp) return;
    this.#hasNewHoles = false;
    this.#exhausted.clear();
    this.#inTurn(() => this.#fillFromTombstones());
    this.#askAll();
  }

  async #fillFromTombstones(): Promise<void> {
    const { history, lostDeletions, runner } = this.#deps;
    this.#deletions = await lostDeletions.find();
    for (const deletion of this.#deletions) {
      const only = { message: deletion.id };
      const [hole] = await history.read({ only, from: 1, to: runner.commitIndex });
      if (hole !== undefined) await this.#fillWithCopy(hole.seq, deletion);
    }
  }

  /** Answers the connected devices' last questions anew, since the answer has changed. */
  answerAgain(): void {
    for (const [id, key] of this.#deps.onlinePeers.connected) {
      const holes = this.#holesOf.get(key);
      if (holes !== undefined) this.#deps.guard(() => this.#answer(id, key, holes));
    }
    for (const device of this.#holesOf.keys()) this.#owedByMail.add(device);
  }

  onConnected({ id, key }: ConnectedPeer): void {
    this.#exhausted.delete(key);
    this.#holesOf.delete(key);
    if (this.#lacksEntries) this.#send(id, this.#question);
  }

  get #lacksEntries(): boolean {
    return this.#holes.length + this.#deps.missingRecords.suspectEntries.length > 0;
  }

  get #question(): HoleSection {
    const suspects = this.#deps.missingRecords.suspectEntries;
    return { ...EMPTY_HOLE_SECTION, holes: this.#named, suspects };
  }

  #askAll(): void {
    for (const peer of this.#deps.onlinePeers.connected.keys()) this.#send(peer, this.#question);
  }

  #send(to: PeerId, section: HoleSection): void {
    const w = new ByteWriter();
    writeHoleSection(w, section);
    this.#deps.network.connections?.sendFrame(to, SUBPROTOCOL.holes, w.take());
  }

  /** False for a malformed frame, which closes the connection. */
  readonly handleFrame = (from: PeerId, content: Uint8Array, key: PeerKey): boolean => {
    const section = decodeWhole(Uint8Array.from(content), readHoleSection);
    if (section === null) return false;
    this.#deps.memberConfirmation.receive(key, section);
    this.#receive(key, section);
    if (section.answer === null) this.#deps.guard(() => this.#answer(from, key, section.holes));
    return true;
  };

  /** Like a FETCH, it is answered for every connected peer. */
  async #answer(to: PeerId, key: PeerKey, wanted: readonly SeqRange[]): Promise<void> {
    const isCongested = (this.#deps.network.connections?.queuedBytes(to) ?? 0) > QUEUED_BYTES_MAX;
    if (isCongested || this.#answering.has(to)) return;
    this.#answering.add(to);
    const answer = await this.#answerAbout(wanted, [key], ANSWER_BYTES.frame);
    this.#answering.delete(to);
    this.#send(to, answer);
  }

  async #answerAbout(
    wanted: readonly SeqRange[],
    askers: readonly PeerKey[],
    bytesMax: number,
  ): Promise<HoleSection> {
    const { memberConfirmation, missingRecords } = this.#deps;
    await this.#offers;
    const answer = await answerAbout(this.#deps, this.#wholeAmong(wanted), bytesMax);
    const confirmation = await memberConfirmation.forDevices(askers);
    const deletions = missingRecords.areRightsUnknown ? [] : this.#deletions;
    return { ...this.#question, answer, confirmation, deletions };
  }

  /** A peer that differs from the group must not spread its history. */
  #wholeAmong(wanted: readonly SeqRange[]): readonly SeqRange[] {
    const { missingRecords, recovery, runner } = this.#deps;
    const commit = Math.min(runner.commitIndex, missingRecords.readableTo);
    const log = { commit, holes: this.#holes };
    return recovery.differs ? [] : wholeAmong(wanted, log);
  }

  /** Call with each letter of another member. Returns whether this device owes an answer. */
  onLetter(from: PeerKey, section = EMPTY_HOLE_SECTION, isNewest: boolean): boolean {
    const { holes, suspects } = section;
    const known = this.#holesOf.get(from);
    this.#deps.voidErasures.restoreAmong((section.answer ?? []).flatMap(({ entries }) => entries));
    if (isNewest) this.#deps.memberConfirmation.receive(from, section);
    this.#receive(from, { ...section, holes: isNewest ? holes : (known ?? []) });
    const isNews = known === undefined || holes.join() !== known.join();
    if (isNewest && isNews && holes.length + suspects.length > 0) this.#owedByMail.add(from);
    return this.#isLetterOwed;
  }

  get #isLetterOwed(): boolean {
    const { memberConfirmation, missingRecords } = this.#deps;
    const hasDeletions = this.#deletions.length > 0 && !missingRecords.areRightsUnknown;
    const isOwed = (device: PeerKey): boolean =>
      hasDeletions || memberConfirmation.isOwedTo(device);
    return this.#wantedByMail.length > 0 || [...this.#owedByMail].some(isOwed);
  }

  get #wantedByMail(): readonly SeqRange[] {
    let wanted: readonly SeqRange[] = [];
    for (const device of this.#owedByMail) {
      const whole = this.#wholeAmong(this.#holesOf.get(device) ?? []);
      wanted = [...wanted, ...rangesWithout(whole, wanted)].toSorted(([a], [b]) => a - b);
    }
    return wanted;
  }

  /** Undefined if there is nothing to say. Only a letter that all members read has an answer. */
  async sectionForLetter(isForAll: boolean): Promise<HoleSection | undefined> {
    const isAnswer = isForAll && this.#isLetterOwed;
    const section = isAnswer
      ? await this.#answerAbout(this.#wantedByMail, [...this.#owedByMail], ANSWER_BYTES.letter)
      : this.#question;
    // Over a connection, `VoidErasures` fetches these itself.
    const premature = this.#deps.voidErasures.prematureRanges();
    if (premature.length > 0)
      return { ...section, holes: rangesCovering([...section.holes, ...premature]) };
    return isAnswer || this.#lacksEntries ? section : undefined;
  }

  /** A relay has stored a letter with this section. A device that still has holes afterwards names them again. */
  onPosted(section: HoleSection | undefined): void {
    if (section?.answer) this.#owedByMail.clear();
  }

  #receive(from: PeerKey, { answer, deletions, holes }: HoleSection): void {
    this.#holesOf.set(from, holes);
    if (answer === null || this.#holes.length === 0) return;
    this.#inTurn(async () => {
      const before = this.#fillCount;
      for (const segment of answer.slice(0, RANGES_MAX)) await this.#fill(segment, from);
      if (!this.#deps.missingRecords.areRightsUnknown)
        await this.#deps.lostDeletions.apply(deletions);
      if (this.#fillCount === before) this.#exhausted.add(from);
      else if (this.#holes.length > 0) this.#askAll();
      // The doubt may have waited for this answer.
      this.#deps.runner.schedule();
    });
  }

  #inTurn(work: () => Promise<void>): void {
    const done = this.#offers.then(work);
    this.#offers = done.catch(() => undefined);
    this.#deps.guard(() => done);
  }

  /** This peer held the lost message, but not its entry. That follows from the entry before it, whose epoch it shares. */
  async #fillWithCopy(seq: Seq, { after, author, body, id, sentAt }: Message): Promise<void> {
    const [before] = await this.#deps.history.entries(seq - 1, 1);
    if (before === undefined) return;
    const { epoch, hash: prevHash } = before;
    const unhashed = { id, author, after, sentAt, body, seq, epoch, kind: 'message' } as const;
    const entries = [{ ...unhashed, hash: chainHash(prevHash, unhashed) }];
    await this.#fill({ prev: before, prevHash, entries }, null);
  }

  async #fill(segment: LogSegment, from: PeerKey | null): Promise<void> {
    const { directories, group, history, lifecycle, logEvidence, missingRecords, store } =
      this.#deps;
    const { entries, prev, prevHash } = segment;
    const span: SeqRange = [prev.seq + 1, prev.seq + entries.length];
    const touched = this.#holes.filter(([first, last]) => first <= span[1] && span[0] <= last);
    const isIntact = (entry: Entry): boolean => entry.kind !== 'message' || group.isIntact(entry);
    if (touched.length === 0 || !entries.every(isIntact) || !isHashChain(chainHash, segment))
      return;
    const end = Math.max(span[1] + 1, touched.at(-1)?.[1] ?? 0);
    const held = await history.entries(prev.seq, end - prev.seq + 1);
    const own = new Map(held.map((entry) => [entry.seq, entry]));
    const isSigned = from !== null && isSigner(directories.trust(), from);
    // The sender may be the signer that the lost entry has removed.
    const isTrusted = isSigned && !missingRecords.areRightsUnknown;
    const proven = fillingsIn({ prevHash, entries, isTrusted }, own, chainHash);
    if (proven === null && isSigned) logEvidence.onOtherHistory(from, span[0]);
    const fillings = (await this.#withoutDeleted(proven ?? [])).filter(
      ({ body, seq }) => isErased(body) || missingRecords.wasErased(seq) !== 'yes',
    );
    const last = fillings.at(-1);
    if (last === undefined || (await this.#areLogged(fillings, own))) return;
    const later = held.filter(({ seq }) => seq > last.seq);
    await store.replace([...fillings, ...holesRaisedTo(last, later)]);
    missingRecords.trackFilled(fillings.map(({ seq }) => seq));
    const count = ++this.#fillCount;
    lifecycle.timeouts.after(this.#holes.length === 0 ? 0 : QUIET_MS, () => {
      if (count === this.#fillCount) this.#deps.guard(() => this.#reopen());
    });
  }

  /** Whether the log has one of the messages under another seq, as it may if a hole's id was unknown. */
  async #areLogged(fillings: readonly Entry[], own: ReadonlyMap<Seq, Entry>): Promise<boolean> {
    const replaced = new Set(fillings.map(({ seq }) => own.get(seq)?.id));
    const ids = fillings.flatMap(({ id, kind }) => (kind === 'message' ? id : []));
    return (await this.#deps.store.findIds(ids.filter((id) => !replaced.has(id)))).length > 0;
  }

  /** A member that is behind must not bring back what was deleted since. The next start repeats the deletions of other devices and of admins. */
  async #withoutDeleted(fillings: readonly Entry[]): Promise<readonly Entry[]> {
    const { erasures, group, history } = this.#deps;
    if (fillings.length === 0) return fillings;
    const byId = new Map<MessageId, Entry>(fillings.map((entry) => [entry.id, entry]));
    const applyIfDeletion = (deletion: Message): void => {
      const target = byId.get(deletedIdIn(deletion.body) ?? '');
      const body = target?.kind === 'message' ? erase(sha256, target, deletion) : null;
      if (target !== undefined && body !== null && group.hasValidSignature(deletion))
        byId.set(target.id, { ...target, body });
    };
    for await (const records of history.all('control-records', Infinity, fillings[0]?.seq))
      records.forEach(applyIfDeletion);
    history.snapshot()?.uncommitted.forEach(applyIfDeletion);
    return erasures.allErased(
      fillings.map((entry) => (entry.kind === 'message' ? (byId.get(entry.id) ?? entry) : entry)),
    );
  }

  async #reopen(): Promise<void> {
    const { lifecycle, outbox } = this.#deps;
    await outbox.whenDrained();
    if (!lifecycle.rejectsCommands) lifecycle.emit({ kind: 'reopen-due' });
  }
}
