/**
 * The simulator's test oracle: checks the protocol's guarantees during a run. The checkers observe only what peers
 * deliver, send and store, and share no arithmetic with the core, so they are an independent reference. Every check is
 * incremental, because it runs after every event. A broken rule throws a Violation.
 */
import { describeEntry } from '../protocol/describe.ts';
import type { ProtocolFrame } from '../protocol/frames.ts';
import type { Inspection, WriteOp } from '../protocol/ready.ts';
import {
  type ChainHash,
  type Entry,
  type Epoch,
  type Message,
  type MessageId,
  type PeerId,
  type PeerKey,
  type Seq,
  bytesEqual,
  type VoterSet,
  compareEpochs,
} from '../protocol/types.ts';
import type { SimDepartures } from './departures.ts';
import { type Disk, membersOf } from './disk.ts';
import type { Host } from './host.ts';
import { violated } from './violation.ts';
import type { PeerInfo } from '../model.ts';

/** A message submitted by a simulated user. */
export interface SubmittedMessage {
  readonly id: MessageId;
  readonly author: PeerKey;
  /** The process that received the submission. */
  readonly process: number;
  /** Submission order across all authors. */
  readonly index: number;
  readonly body: Uint8Array;
  /** The core has reported the message as durable. */
  isDurable: boolean;
  /** The author's data folder was discarded, so no guarantee covers the message any more. */
  void: boolean;
}

/** The order of one provisional run, as far as any peer has emitted it. */
interface ObservedRun {
  readonly ids: Map<number, MessageId>;
  readonly positions: Map<MessageId, number>;
}

/** Holds the reference history and checks every peer against it. */
export class Checkers {
  readonly canonical: Entry[] = [];
  readonly finalIds = new Map<MessageId, Seq>();
  readonly submissions = new Map<MessageId, SubmittedMessage>();
  /** Durable messages that are guaranteed to become final, but are not final yet. */
  readonly open = new Map<MessageId, SubmittedMessage>();
  /** The newest final voter set. */
  voterSet: VoterSet = { seq: 0, voters: [] };
  readonly #chainHash: ChainHash;
  readonly #groupHash: Uint8Array;
  readonly #hosts: readonly Host[];
  /** The process that led each epoch. */
  readonly #leaders = new Map<string, number>();
  /** Index of the last final message of an author, by its key. */
  readonly #lastFinalIndexByAuthor = new Map<string, number>();
  /** The provisional positions, by run. */
  readonly #runs = new Map<string, ObservedRun>();
  readonly #departures: SimDepartures;
  /** Keys removed by a final message. */
  readonly #removed = new Set<PeerKey>();
  /** Lost data folders, by their owner's key. */
  readonly #lostDisks = new Map<PeerKey, Disk>();
  readonly #keyById = new Map<PeerId, PeerKey>();

  constructor(
    hosts: readonly Host[],
    group: {
      readonly chainHash: ChainHash;
      readonly groupHash: Uint8Array;
      readonly departures: SimDepartures;
    },
  ) {
    this.#hosts = hosts;
    this.#chainHash = group.chainHash;
    this.#groupHash = group.groupHash;
    this.#departures = group.departures;
  }

  /** Starts the history with the group's first voter set, which needs no votes. */
  begin(entry: Entry): void {
    this.canonical.push(entry);
    this.#trackVoterSet(entry);
  }

  /** Forks the history at this entry. Messages that were final beyond it become pending again. */
  onFork(entry: Entry): void {
    for (const { id } of this.canonical.splice(entry.seq - 1)) {
      this.finalIds.delete(id);
      const submission = this.submissions.get(id);
      if (submission?.void === false) this.open.set(id, submission);
    }
    this.#lastFinalIndexByAuthor.clear();
    // The fork's epochs are independent of the old group's.
    this.#leaders.clear();
    this.#removed.clear();
    this.#keyById.clear();
    for (const kept of this.canonical) {
      const submission = this.submissions.get(kept.id);
      if (submission !== undefined) this.#lastFinalIndexByAuthor.set(kept.author, submission.index);
      this.#trackRemoval(kept.id);
      if (kept.kind === 'voters') this.#trackVoterSet(kept);
    }
    this.begin(entry);
  }

  /** True if this key was a member when the run began. */
  isFounder(key: PeerKey): boolean {
    return this.founding(key) !== undefined;
  }

  /** A member as listed in the first voter set. */
  founding(key: PeerKey): PeerInfo | undefined {
    return membersOf(this.canonical[0] as Entry).find((member) => member.key === key);
  }

  /** True if the id was ever in a final voter set. */
  isBound(id: PeerId): boolean {
    return this.#keyById.has(id);
  }

  /** True if a final voter set has bound this id to this key. */
  isBoundTo({ id, key }: Pick<PeerInfo, 'id' | 'key'>): boolean {
    return this.#keyById.get(id) === key;
  }

  /** A final voter set has bound this id to another key. */
  isTaken({ id, key }: Pick<PeerInfo, 'id' | 'key'>): boolean {
    return (this.#keyById.get(id) ?? key) !== key;
  }

  onSubmit(host: Host, message: { readonly id: MessageId; readonly body: Uint8Array }): void {
    this.submissions.set(message.id, {
      id: message.id,
      author: host.self.key,
      process: host.process,
      index: this.submissions.size,
      body: message.body,
      isDurable: false,
      void: host.folder !== 'own' || host.liar !== null,
    });
  }

  /** G4: a message reported as durable is on disk, so only the loss of that disk can lose it. */
  onDurable(host: Host, message: Message): void {
    const submission = this.submissions.get(message.id);
    if (submission === undefined) violated('integrity', `accepted ${message.id}, never written`);
    if (submission.process !== host.process) {
      violated('integrity', `accepted ${message.id} of another process`);
    }
    if (submission.isDurable) violated('integrity', `accepted ${message.id} twice`);
    if (!host.disk.holds(message.id)) {
      violated('validity', `accepted ${message.id} before it was on disk`);
    }
    submission.isDurable = true;
    if (!submission.void && !this.finalIds.has(message.id)) this.open.set(message.id, submission);
  }

  /** G4: durable messages are still on disk when their process restarts. */
  onStart({ disk, folder, self }: Host): void {
    if (folder !== 'own') return;
    for (const { id, author } of this.open.values()) {
      if (author === self.key && !disk.holds(id)) {
        violated('validity', `accepted message ${id} is lost`);
      }
    }
  }

  /** Checks that the entry is delivered in order (G2), and that it matches the reference history (G1) or validly extends it. */
  onDelivered(host: Host, entry: Entry): void {
    if (entry.seq !== host.delivered + 1) {
      violated('order', `host ${host.name} delivers ${entry.seq} after ${host.delivered}`);
    }
    host.delivered = entry.seq;
    if (host.folder === 'spoilt' || host.liar !== null) return;
    const canonical = this.canonical[entry.seq - 1];
    if (canonical === undefined) this.#extend(host, entry);
    else if (canonical !== entry && !isSame(canonical, entry)) {
      const delivered = describeEntry(entry);
      const final = describeEntry(canonical);
      violated('agreement', `host ${host.name} delivers ${delivered}, but ${final} is final`);
    }
  }

  /** Extends the reference history with an entry that no peer has delivered before. */
  #extend(host: Host, entry: Entry): void {
    const last = this.canonical.at(-1);
    if (entry.seq !== this.canonical.length + 1) violated('order', 'delivered past the history');
    if (last !== undefined && compareEpochs(entry.epoch, last.epoch) < 0) {
      violated('same-history', `epoch decreases at ${entry.seq}`);
    }
    if (!bytesEqual(this.#chainHash(last?.hash ?? this.#groupHash, entry), entry.hash)) {
      violated('same-history', `the hash of ${entry.seq} does not follow from the one before`);
    }
    if (entry.kind === 'message') this.#checkMessage(entry);
    this.#trackRemoval(entry.id);
    this.#checkStored(host, entry);
    this.canonical.push(entry);
    if (entry.kind === 'voters') this.#trackVoterSet(entry);
  }

  #trackRemoval(id: MessageId): void {
    const removed = this.#departures.removedBy(id);
    if (removed !== null) this.#removed.add(removed);
  }

  /** G3 and G5: the message was submitted, is unchanged, is final only once, and keeps its author's order. */
  #checkMessage(entry: Entry): void {
    // No guarantee covers a Byzantine peer's own messages.
    if (this.#hosts.some(({ liar, self }) => liar !== null && self.key === entry.author)) return;
    const submission = this.submissions.get(entry.id);
    if (submission === undefined || submission.author !== entry.author) {
      violated('integrity', `nobody wrote ${entry.id}`);
    }
    if (!bytesEqual(submission.body, entry.body)) violated('integrity', `${entry.id} was changed`);
    if (this.finalIds.has(entry.id)) violated('integrity', `${entry.id} is final twice`);
    if (!submission.void) {
      if (submission.index <= (this.#lastFinalIndexByAuthor.get(entry.author) ?? -1)) {
        violated('fifo', `${entry.id} is final after a later message of its author`);
      }
      this.#lastFinalIndexByAuthor.set(entry.author, submission.index);
    }
    this.finalIds.set(entry.id, entry.seq);
    this.open.delete(entry.id);
  }

  /**
   * A final entry must be on the disks of a quorum of every voter set that was active. Members already removed do not
   * count (S9).
   */
  #checkStored(host: Host, entry: Entry): void {
    // Only a leader's uncommitted voter sets count: those in a follower's tail may be about to be truncated.
    const open = host.led === null ? [] : host.voterSetsAtCommit;
    const voterSets = open.filter(({ seq }) => seq > this.voterSet.seq && seq !== entry.seq);
    if (this.voterSet.seq > 0) voterSets.push(this.voterSet);
    if (entry.kind === 'voters') voterSets.push({ seq: entry.seq, voters: membersOf(entry) });
    for (const { seq, voters: members } of voterSets) {
      if (!isQuorum(members, (member) => this.#hasStored(member, entry))) {
        violated(
          'quorum-stored',
          `host ${host.name} delivers ${entry.seq}, not stored by a quorum of list ${seq}`,
        );
      }
    }
  }

  /** Records the permanent loss of a data folder. Leaders may still count what it had acknowledged. */
  lose({ disk, self }: Pick<Host, 'disk' | 'self'>): void {
    this.#lostDisks.set(self.key, disk);
  }

  #hasStored(member: PeerInfo, entry: Entry): boolean {
    if (this.#removed.has(member.key)) return false;
    const lost = this.#lostDisks.get(member.key)?.log[entry.seq - 1];
    if (lost !== undefined && bytesEqual(lost.hash, entry.hash)) return true;
    return this.#hosts.some((host) => {
      // Looked up by key: a peer that took another id after its ACK still has what it stored.
      if (host.folder === 'copied') return false;
      // The original folder will return, and its entries were counted before an old copy replaced it.
      const folders = host.ownFolder === null ? [host] : [host.ownFolder, host];
      const folder = folders.find(({ self }) => self.key === member.key);
      if (folder === undefined) return false;
      const stored = folder.disk.log[entry.seq - 1];
      if (stored === undefined) return false;
      // A corrupted entry was counted before the corruption, and counts until a peer detects it.
      return host.folder === 'spoilt' || bytesEqual(stored.hash, entry.hash);
    });
  }

  /** An id stays bound to its key, unless that peer has rejoined under another id. */
  #trackVoterSet(entry: Entry): void {
    const members = membersOf(entry);
    const stranger = this.#hosts.find(
      ({ liar, self }) =>
        liar !== null && members.some(({ key }) => key === self.key) && !this.isFounder(self.key),
    );
    if (stranger !== undefined) {
      violated('binding', `host ${stranger.name} has a vote, and nobody has let it in`);
    }
    const learner = this.#hosts.find(
      ({ isLearner, self }) =>
        isLearner &&
        members.some(({ key }) => key === self.key) &&
        !this.voterSet.voters.some(({ key }) => key === self.key),
    );
    if (learner !== undefined && members.length > 1) {
      violated('binding', `host ${learner.name} is a learner, and has got a vote`);
    }
    this.voterSet = { seq: entry.seq, voters: members };
    for (const { id, key } of members) {
      const bound = this.#keyById.get(id);
      if (bound === undefined) this.#keyById.set(id, key);
      else if (bound !== key) this.#rebind(id, key);
    }
  }

  #rebind(id: PeerId, key: PeerKey): void {
    const holder = this.#keyById.get(id);
    const hasMoved = this.#hosts.some(({ self }) => self.key === holder && self.id !== id);
    if (!hasMoved) violated('binding', `id ${id} is listed with another key`);
    this.#keyById.set(id, key);
  }

  /** Tracks the voter sets in a host's queued log. */
  onWrite(host: Host, ops: readonly WriteOp[]): void {
    host.voterSetsAtCommit = [];
    for (const op of ops) {
      // Entries appended after the first advance of the commit index played no part in that decision.
      if (op.kind === 'commit' && host.voterSetsAtCommit.length === 0)
        host.voterSetsAtCommit = host.openVoterSets;
      if (op.kind === 'cut')
        host.openVoterSets = host.openVoterSets.filter(({ seq }) => seq <= op.after);
      if (op.kind !== 'append') continue;
      for (const entry of op.entries) {
        if (entry.kind !== 'voters') continue;
        const open = host.openVoterSets.filter(({ seq }) => seq > this.voterSet.seq);
        host.openVoterSets = [...open, { seq: entry.seq, voters: membersOf(entry) }];
      }
    }
  }

  /** Persist-before-send: whatever a frame reports must already be on disk. */
  onSend(host: Host, message: ProtocolFrame): void {
    switch (message.kind) {
      case 'promise':
      case 'prepare':
        this.#checkPromiseStored(host, message.epoch, message.kind);
        break;
      case 'coordinator':
        if (message.lead.kind === 'established') {
          this.#checkPromiseStored(host, message.lead.epoch, message.kind);
        }
        break;
      case 'ack':
        this.#checkPromiseStored(host, message.epoch, message.kind);
        if (host.disk.log.length < message.seq) {
          violated('stored-before-sent', `host ${host.name} acks ${message.seq} too early`);
        }
        break;
      case 'submit':
      case 'tentative':
        this.#checkOwnMessagesStored(host, message.messages);
        break;
      case 'accept':
        this.#checkPromiseStored(host, message.epoch, message.kind);
        this.#checkOwnMessagesStored(host, message.entries);
        break;
      case 'entries':
        this.#checkOwnMessagesStored(host, message.entries);
        break;
      default:
        break;
    }
  }

  #checkPromiseStored(host: Host, epoch: Epoch, what: string): void {
    if (compareEpochs(host.disk.promised, epoch) < 0) {
      violated('stored-before-sent', `host ${host.name}: ${what} before its promise is on disk`);
    }
  }

  #checkOwnMessagesStored(host: Host, messages: readonly Message[]): void {
    for (const message of messages) {
      if (message.author !== host.self.key) continue;
      // A message from a lost data folder no longer counts as this peer's own.
      const submission = this.submissions.get(message.id);
      if (submission === undefined || submission.void) continue;
      if (!host.disk.holds(message.id)) {
        violated('stored-before-sent', `host ${host.name} sends ${message.id} before it is stored`);
      }
    }
  }

  /** Checks the invariants that must hold after every event. */
  afterEvent(host: Host, inspection: Inspection): void {
    if (compareEpochs(inspection.promised, host.promised) < 0) {
      violated('promise', `the promise of host ${host.name} went down`);
    }
    host.promised = inspection.promised;
    if (inspection.commitIndex !== host.delivered) {
      violated(
        'mark',
        `host ${host.name}: mark ${inspection.commitIndex}, delivered ${host.delivered}`,
      );
    }
    const delivered = inspection.entryAt(inspection.commitIndex);
    const canonical = this.canonical[inspection.commitIndex - 1];
    const differs = delivered !== undefined && canonical !== undefined && delivered !== canonical;
    if (differs && host.folder !== 'spoilt' && !isSame(delivered, canonical)) {
      violated('same-history', `host ${host.name} no longer holds what it delivered`);
    }
    if (inspection.leading !== null && inspection.leading !== host.led)
      this.#onLeading(host, inspection.leading);
    host.led = inspection.leading;
  }

  /**
   * V5: within a run, messages and positions map one to one. V1: the leader assigns no position while the author's
   * previous message is pending without one, or with a later one.
   */
  onProvisional(host: Host, { id, after }: Message, inspection: Inspection): void {
    const { role } = inspection;
    const n = inspection.provisionalPosition(id);
    if (n === null || !('run' in role)) return;
    // A Byzantine leader may give each follower a different order.
    if (this.#hosts.some(({ id, liar }) => liar !== null && id === role.run.leader)) return;
    const name = `${role.run.leader}.${role.run.nonce}.${role.run.counter}`;
    const run: ObservedRun = this.#runs.get(name) ?? { ids: new Map(), positions: new Map() };
    this.#runs.set(name, run);
    if ((run.ids.get(n) ?? id) !== id || (run.positions.get(id) ?? n) !== n) {
      violated('provisional-order', `host ${host.name} has ${id} at ${n} in run ${name}`);
    }
    if (run.positions.has(id)) return;
    run.ids.set(n, id);
    run.positions.set(id, n);
    if (role.kind !== 'leading-provisionally' || after === null) return;
    if (
      inspection.pendingMessage(after) !== undefined &&
      (inspection.provisionalPosition(after) ?? Infinity) > n
    ) {
      violated('provisional-order', `${id} has a place before an earlier message of its author`);
    }
  }

  /** G6, first half: one leader per epoch. A restarted process must not resume an epoch that it led (S6). */
  #onLeading(host: Host, epoch: Epoch): void {
    const name = `${epoch.number}.${epoch.leader}`;
    const before = this.#leaders.get(name);
    if (epoch.leader !== host.id || (before !== undefined && before !== host.process)) {
      violated('one-leader', `host ${host.name} leads epoch ${name} of another process`);
    }
    this.#leaders.set(name, host.process);
  }

  /** S8: only a corrupted history causes divergence, and only the corrupted peer stops. */
  onDiverged(host: Host, peer: PeerId, stopped: boolean): void {
    if (host.folder === 'spoilt' || host.liar !== null) return;
    const isSpoilt = this.#hosts.some(
      ({ id, folder, liar }) => id === peer && (folder === 'spoilt' || liar !== null),
    );
    if (stopped || !isSpoilt) {
      violated('divergence-alarm', `host ${host.name} says that peer ${peer} diverged`);
    }
  }

  /**
   * A host is about to follow a fork that starts at `from`. That is a violation while it hears a leader with a quorum,
   * or if it would lose a final entry.
   */
  onFollowFork(host: Host, from: Seq): void {
    if (host.replica?.status().established === true) {
      violated('fork-following', `host ${host.name} leaves a group that has a quorum`);
    }
    if (from <= host.delivered) {
      violated('fork-following', `host ${host.name} gives up what is final from ${from} on`);
    }
  }

  /** Exempts from the guarantees the durable messages whose data folder is permanently lost. */
  forget(lost: (submission: SubmittedMessage) => boolean): void {
    for (const submission of this.open.values()) {
      if (!lost(submission)) continue;
      submission.void = true;
      this.open.delete(submission.id);
    }
  }

  /** An old copy replaces the author's data: exempts the messages written since the copy was taken. */
  forgetSince(author: PeerKey, copy: Disk): void {
    for (const submission of this.submissions.values()) {
      if (submission.author !== author || copy.holds(submission.id)) continue;
      submission.void = true;
      this.open.delete(submission.id);
    }
  }

  /** Checks G4, G7 and G8 once the group has converged. */
  checkConverged(hosts: readonly Host[]): void {
    const living = new Set(hosts.map(({ process }) => process));
    for (const submission of this.submissions.values()) {
      if (!submission.isDurable && living.has(submission.process)) {
        violated('never-blocks', `${submission.id} was written and never accepted`);
      }
      if (submission.isDurable && !submission.void && !this.finalIds.has(submission.id)) {
        violated('validity', `accepted message ${submission.id} is not final`);
      }
    }
    for (const host of hosts) {
      host.disk.log.slice(0, host.disk.commitIndex).forEach((entry, i) => {
        const canonical = this.canonical[i];
        if (canonical === undefined || !isSame(canonical, entry)) {
          violated('same-history', `host ${host.name} has another entry ${i + 1} on disk`);
        }
      });
    }
  }
}

/** Reference implementation of the quorum definition. */
export function isQuorum(
  members: readonly PeerInfo[],
  has: (member: PeerInfo) => boolean,
): boolean {
  const matching = members.filter(has);
  if (matching.length * 2 !== members.length) return matching.length * 2 > members.length;
  const highest = Math.max(...members.map(({ id }) => id));
  return matching.some(({ id }) => id === highest);
}

function isSame(a: Entry, b: Entry): boolean {
  return (
    a === b ||
    (a.seq === b.seq &&
      a.id === b.id &&
      a.kind === b.kind &&
      compareEpochs(a.epoch, b.epoch) === 0 &&
      bytesEqual(a.hash, b.hash))
  );
}
