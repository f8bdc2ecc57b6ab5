/** Connects one group's `CallMachine` to its peer: notes in, and notes, deletions, pushes and the summary out. */
import { type CallEffect, CallMachine } from '../../../shared/calls/call-machine.ts';
import { type CallNote, callNoteSchema } from '../../../shared/calls/call-note.ts';
import { PRESENCE_MS, RING_MS } from '../../../shared/calls/limits.ts';
import { isCurrentMember, type MessageId, type PeerKey } from '../../../shared/model.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { correctedTimeOf } from '../../../shared/view/written-at.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { type Note, NOTE_RECIPIENTS_MAX } from '../../peer/note.ts';
import { wallNow } from '../../util/clock.ts';
import { writeNote } from '../common/note-bus.ts';
import { decodeNote } from '../common/note-format.ts';

export class GroupCall {
  readonly machine: CallMachine;
  readonly session: GroupSession;
  readonly #self: PeerKey;
  readonly #settingsStore: SettingsStore;
  #permitted: ReadonlyMap<PeerKey, PersonKey> = new Map();
  /** The notes with this device's addresses, by link. */
  readonly #descriptions = new Map<string, Promise<MessageId | null>>();
  readonly #writes = new Set<Promise<unknown>>();

  constructor(session: GroupSession, status: PeerStatus, settingsStore: SettingsStore) {
    this.session = session;
    this.#self = status.key;
    this.#settingsStore = settingsStore;
    this.machine = new CallMachine(status.key, status.direct !== undefined);
    this.updatePermitted(true);
  }

  get #peer(): Peer | undefined {
    return this.session.peerHandle?.newestInstance;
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
  }

  handleNote(stored: Note): void {
    const [note, clocks] = [decodeNote(callNoteSchema, stored.content), this.#peer?.clocks];
    if (note === null || clocks === undefined) return;
    const age = clocks.now - correctedTimeOf(stored, clocks);
    this.machine.handleNote(stored.author, note, wallNow() - age, wallNow());
  }

  /** Marks the group before the first note, so that the next start cleans up after a crash. */
  join(mustExist: boolean): void {
    const { ref, settings } = this.session;
    if (settings?.inCallSince === undefined)
      this.#settingsStore.updateGroupNow(ref, { inCallSince: wallNow() });
    this.machine.join(wallNow(), mustExist);
  }

  execute(effect: CallEffect): void {
    const peer = this.#peer;
    if (peer === undefined) return;
    if (effect.kind === 'announce') this.#track(this.#announce(peer, effect.note));
    else if (effect.kind === 'summarise') this.#track(peer.messages.summariseCall(effect.summary));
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

  /** Deletes the descriptions that a crash or a sleep has left in the log, ends a stay that has no `leave`, and removes the mark. */
  async cleanUp(): Promise<void> {
    await this.whenWritten();
    const [peer, since] = [this.#peer, this.session.settings?.inCallSince];
    if (peer === undefined || since === undefined) return;
    const stored = await peer.notes.read('calls', { since: since - PRESENCE_MS });
    // The end of the new stay cleans up again.
    if (this.machine.isJoined || peer.notes.isClosed) return;
    const own = stored.filter(({ author }) => author === this.#self);
    const notes = own.map(({ content, id }) => ({ id, note: decodeNote(callNoteSchema, content) }));
    const last = notes.findLast(
      ({ note }) => note?.kind === 'here' || note?.kind === 'leave',
    )?.note;
    if (last?.kind === 'here')
      this.#track(this.#announce(peer, { kind: 'leave', call: last.call, session: last.session }));
    const outcomes = await Promise.all(
      notes
        .filter(({ note }) => note !== null && 'sdp' in note)
        .map(({ id }) => peer.messages.deleteMessage({ message: id })),
    );
    if (outcomes.every(({ ok }) => ok) && !this.machine.isJoined)
      this.#settingsStore.updateGroupNow(this.session.ref, { inCallSince: undefined });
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
