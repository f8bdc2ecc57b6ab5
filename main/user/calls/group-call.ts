/** Connects one group's `CallMachine` to its peer: notes in, and notes, deletions, pushes and the summary out. */
import { type CallEffect, CallMachine } from '../../../shared/calls/call-machine.ts';
import { type CallNote, callNoteSchema } from '../../../shared/calls/call-note.ts';
import type { CallSummary } from '../../../shared/calls/call-summary.ts';
import { PRESENCE_MS, RING_MS } from '../../../shared/calls/limits.ts';
import { isCurrentMember, isLive, type MessageId, type PeerKey } from '../../../shared/model.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { correctedTimeOf } from '../../../shared/view/written-at.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { type Note, NOTE_RECIPIENTS_MAX } from '../../peer/note.ts';
import { wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { writeNote } from '../common/note-bus.ts';
import { decodeNote } from '../common/note-format.ts';
import { type Attempt, DONE, isForGood, LATER, WAITING } from '../jobs/attempt.ts';
import type { JobList } from '../jobs/job-list.ts';
import type { JobOf } from '../jobs/job.ts';

export class GroupCall {
  readonly machine: CallMachine;
  readonly session: GroupSession;
  readonly #self: PeerKey;
  readonly #jobs: JobList;
  #permitted: ReadonlyMap<PeerKey, PersonKey> = new Map();
  /** The notes with this device's addresses, by link. */
  readonly #descriptions = new Map<string, Promise<MessageId | null>>();
  readonly #writes = new Set<Promise<unknown>>();
  /** The devices in the call that this one has been connected to meanwhile. */
  #reached: ReadonlySet<PeerKey> = new Set();
  /** The last call whose line this device has stored. */
  #summarised: number | null = null;

  constructor(session: GroupSession, status: PeerStatus, jobs: JobList) {
    this.session = session;
    this.#self = status.key;
    this.#jobs = jobs;
    this.machine = new CallMachine(status.key, status.direct !== undefined);
    this.updatePermitted(true);
  }

  get #peer(): Peer | undefined {
    return this.session.peerHandle?.newestInstance;
  }

  /** The other devices in the call, without those that have lost their connection to this one: a page that is closed can't say that it leaves. */
  get listed(): readonly PeerKey[] {
    return this.machine.present.filter(
      (device) => !this.#reached.has(device) || this.#isLive(device),
    );
  }

  get #job(): JobOf<'call'> | undefined {
    return this.#jobs.of('call').find(({ ref }) => ref === this.session.ref);
  }

  #isLive(device: PeerKey): boolean {
    return (
      this.session.lastStatus?.peers.some((peer) => peer.key === device && isLive(peer)) === true
    );
  }

  /** False once the user has joined the group anew, or has learnt that it is a chat of two. */
  belongsTo(session: GroupSession, { direct, key }: PeerStatus): boolean {
    const isSameKind = this.machine.isDirect === (direct !== undefined);
    return session === this.session && key === this.#self && isSameKind;
  }

  /** `isListed`: the user has not left the group. */
  updatePermitted(isListed: boolean): void {
    const { hasMembershipEnded, lastStatus, phase, settings } = this.session;
    const isActive =
      isListed && !hasMembershipEnded && phase.kind !== 'ended' && lastStatus?.closed === undefined;
    // A group that restarts has no status for a moment.
    if (isActive && lastStatus === null) return;
    const members = isActive ? (lastStatus?.members ?? []) : [];
    const devices = members
      .filter(isCurrentMember)
      .map((member) => [member.key, personKeyOf(member)] as const);
    const blocked = settings?.blocked ?? [];
    this.#permitted = new Map(devices.filter(([, person]) => !blocked.includes(person)));
    this.machine.setPermitted(this.#permitted, wallNow());
    this.followLines();
    this.#trackReached();
  }

  /** Tells the machine of the calls' lines that the conversation shows, final or not. */
  followLines(): void {
    const conversation = this.session.openGroup?.conversation;
    if (conversation === undefined) return;
    const pending = conversation.pending.map(({ payload }) => payload);
    for (const line of [...conversation.allTopics.rows, ...pending])
      if (line.kind === 'call') this.machine.handleLine(line.call, wallNow());
  }

  handleNote(stored: Note): void {
    const [note, clocks] = [decodeNote(callNoteSchema, stored.content), this.#peer?.clocks];
    if (note === null || clocks === undefined) return;
    const age = clocks.now - correctedTimeOf(stored, clocks);
    this.machine.handleNote(stored.author, note, wallNow() - age, wallNow());
    this.#trackReached();
  }

  #trackReached(): void {
    const isReached = (device: PeerKey): boolean =>
      this.#reached.has(device) || this.#isLive(device);
    this.#reached = new Set(this.machine.present.filter(isReached));
  }

  /** Stores the job before the first note, so that the next start cleans up after a crash. */
  join(mustExist: boolean): void {
    if (this.#job === undefined)
      this.#jobs.add({ kind: 'call', ref: this.session.ref, since: wallNow() });
    this.machine.join(wallNow(), mustExist);
  }

  /** Call after the machine's effects. The job has the line that a crash would lose, and is due once the stay `hasEnded`. */
  updateJob(hasEnded: boolean): void {
    const job = hasEnded || this.machine.isJoined ? this.#job : undefined;
    if (job === undefined) return;
    if (hasEnded) return this.#jobs.add(job);
    const summary = this.machine.summaryIfLast(wallNow()) ?? undefined;
    if (!isDeepEqual(summary, job.summary)) void this.#jobs.update(job, { summary });
  }

  execute(effect: CallEffect): void {
    const peer = this.#peer;
    if (peer === undefined) return;
    if (effect.kind === 'announce') this.#track(this.#announce(peer, effect.note));
    else if (effect.kind === 'summarise') this.#track(this.#summarise(peer, effect.summary));
    else if (effect.kind === 'send') {
      const written = writeNote(peer, 'calls', effect.note, [effect.to, this.#self]);
      this.#descriptions.set(effect.link, written);
      this.#track(written);
    } else if (effect.kind === 'erase') this.#track(this.#erase(peer, effect.link));
  }

  /** Resolves once the effects so far are stored or refused. */
  async whenWritten(): Promise<void> {
    await Promise.allSettled(this.#writes);
  }

  /** Deletes the descriptions that a crash or a sleep has left in the log, and ends a stay that has no `leave` or no line. */
  async cleanUp({ since, summary }: JobOf<'call'>): Promise<Attempt> {
    await this.whenWritten();
    const peer = this.#peer;
    if (peer === undefined || this.machine.isJoined) return WAITING;
    const stored = await peer.notes.read('calls', { since: since - PRESENCE_MS });
    // The end of the new stay cleans up again.
    if (this.machine.isJoined || peer.notes.isClosed) return WAITING;
    const own = stored.filter(({ author }) => author === this.#self);
    const notes = own.map(({ content, id }) => ({ id, note: decodeNote(callNoteSchema, content) }));
    const last = notes.findLast(
      ({ note }) => note?.kind === 'here' || note?.kind === 'leave',
    )?.note;
    if (last?.kind === 'here')
      await this.#announce(peer, { kind: 'leave', call: last.call, session: last.session });
    // A device that has joined the call since then writes the line.
    const owesLine =
      summary && summary.call !== this.#summarised && summary.call !== this.machine.call;
    const outcomes = await Promise.all([
      ...(owesLine === true ? [this.#summarise(peer, this.#withDecline(summary, stored))] : []),
      ...notes
        .filter(({ note }) => note !== null && 'sdp' in note)
        .map(({ id }) => peer.messages.deleteMessage({ message: id })),
    ]);
    if (this.machine.isJoined) return WAITING;
    return outcomes.some((outcome) => !outcome.ok && !isForGood(outcome.error)) ? LATER : DONE;
  }

  /** The other person may have declined a ring that went on after this device was closed. */
  #withDecline(summary: CallSummary, stored: readonly Note[]): CallSummary {
    const isDeclined = stored.some(({ author, content }) => {
      const note = decodeNote(callNoteSchema, content);
      const isOwn = this.#permitted.get(author) === this.#permitted.get(this.#self);
      return !isOwn && note?.kind === 'decline' && note.call === summary.call;
    });
    return summary.reason !== undefined && isDeclined
      ? { ...summary, reason: 'declined' }
      : summary;
  }

  async #summarise(
    peer: Peer,
    summary: CallSummary,
  ): ReturnType<Peer['messages']['summariseCall']> {
    const written = await peer.messages.summariseCall(summary);
    if (written.ok) this.#summarised = summary.call;
    return written;
  }

  async #announce(peer: Peer, note: CallNote): Promise<void> {
    const others = [...this.#permitted.keys()].filter((device) => device !== this.#self);
    const devices = [this.#self, ...others];
    const written: Promise<MessageId | null>[] = [];
    for (let at = 0; at < devices.length; at += NOTE_RECIPIENTS_MAX)
      written.push(writeNote(peer, 'calls', note, devices.slice(at, at + NOTE_RECIPIENTS_MAX)));
    const [id = null] = await Promise.all(written);
    if (id !== null && note.kind === 'here' && note.renewal === 0) this.#ring(peer, id, note.call);
  }

  /** Sends a push to the closed pages of the other person in a chat of two. */
  #ring(peer: Peer, note: MessageId, call: number): void {
    const { phase } = this.session;
    const isDue = (): boolean => this.machine.isCalling && this.machine.call === call;
    if (phase.kind !== 'open' || !isDue()) return;
    const news = { kind: 'calling', chat: phase.origin, until: wallNow() + RING_MS } as const;
    for (const [device, person] of this.#permitted)
      if (person !== this.#permitted.get(this.#self))
        peer.pushSender.notifyDirect(device, { news, note, isDue });
  }

  async #erase(peer: Peer, link: string): Promise<void> {
    const message = (await this.#descriptions.get(link)) ?? null;
    this.#descriptions.delete(link);
    if (message !== null) await peer.messages.deleteMessage({ message });
  }

  #track(write: Promise<unknown>): void {
    this.#writes.add(write);
    void write.finally(() => this.#writes.delete(write));
  }
}
