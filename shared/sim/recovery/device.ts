/** One person's device: a disk, and while it runs what a peer's host does with the reducer and the stance. */
import type { MemberDevice, PeerId, PeerKey, RemotePeerStatus } from '../../model.ts';
import { RETENTION_MS } from '../../mailbox/state.ts';
import { judgeForks, weightAfter } from '../../recovery/forks.ts';
import { Overruled } from '../../recovery/overruled.ts';
import {
  avoids,
  cutOf,
  doubtsAtStart,
  HEALTHY,
  needsChallenge,
  type Recovery,
  type RecoveryEvent,
  reduce,
} from '../../recovery/recovery.ts';
import {
  isLed,
  reactionToRefusal,
  type SeenFork,
  type Situation,
  type Stance,
  stanceOf,
} from '../../recovery/stance.ts';
import type { PeerStatus } from '../../status/peer.ts';
import { must } from '../../util/assert.ts';
import {
  agree,
  appended,
  type Content,
  endOf,
  type Fork,
  FORK_ORDER,
  isAdminIn,
  isMemberIn,
  lastSharedSeq,
  type Log,
  type ModelRecord,
  type Roster,
  rosterAfter,
  type Voter,
} from './history.ts';

/** Immutable, so that a backup is a reference. */
export interface Disk {
  readonly id: PeerId;
  readonly fork: Fork;
  /** Only final entries: consensus is assumed here. */
  readonly log: Log;
  readonly pending: readonly ModelRecord[];
  readonly promised: number;
  /** The promise that each peer had when it was last connected. */
  readonly remembered: ReadonlyMap<PeerKey, { readonly id: PeerId; readonly promised: number }>;
  readonly activeAt: ReadonlyMap<PeerKey, number>;
  readonly lastContactAt: number;
  /** The numbers of the last letters that it has read and posted. */
  readonly cursor: number;
  readonly posted: number;
  readonly stale: 'backup' | 'restored' | null;
  readonly recovery: Recovery;
}

/** What all devices share. */
export interface World {
  readonly now: number;
  readonly hasMailbox: boolean;
  readonly hasTypedIds: boolean;
  readonly deviceOf: (key: PeerKey) => Device;
  /** Never the same twice. */
  readonly nextNumber: () => number;
  /** An id for a fork of `parent`. */
  readonly forkId: (parent: Fork) => number;
  readonly log: (line: string) => void;
  /** A device needs the others' logs again. */
  readonly askForRefill: () => void;
  /** Something has happened to which another device may react. */
  readonly onChange: () => void;
}

interface Derived extends Pick<Disk, 'log' | 'pending'> {
  readonly records: readonly ModelRecord[];
  readonly roster: Roster;
}

/** The monotonic time of every turn: a peer has run for longer than it waits before it reacts to a fork. */
const UPTIME_MS = 20_000;

/** What a restart loses. */
class Process {
  readonly links = new Set<Device>();
  /** The announced forks, with the devices that are known to be in each. */
  readonly claims = new Map<Fork, Set<PeerKey>>();
  /** The devices that it has been connected to. */
  readonly met = new Set<PeerKey>();
  /** The established leader. */
  leader: Device | null = null;
  /** The processes with another history. The core reports each once. */
  readonly contradicted = new Set<Process>();
  hasTurned = false;
  hasDoubted = false;
  /** It has started from a cut. */
  isRepaired = false;
  /** Null while the peer is healthy. */
  stance: Stance | null = null;
  mail: Situation['mail'] = 'off';
}

export const EMPTY_DISK = {
  pending: [],
  promised: 0,
  cursor: 0,
  posted: 0,
  remembered: new Map(),
  activeAt: new Map(),
  stale: null,
  recovery: HEALTHY,
} as const satisfies Partial<Disk>;

export class Device {
  readonly key: PeerKey;
  /** A phone gets a vote only by its own fork, and connects only to computers. */
  readonly isPhone: boolean;
  disk: Disk;
  /** Null while the device is off, or its peer has ended. */
  process: Process | null = null;
  /** Its user has left the group, which deletes the disk. */
  isErased = false;
  /** Who has answered since the last restore. */
  readonly answered = new Set<PeerKey>();
  /** Called when the peer learns that its disk is an old copy. */
  onRefused: (by: PeerKey) => void = () => undefined;
  readonly #world: World;
  #hasRelay = false;
  /** The decisions of the log in which overruled ones were last looked for. */
  #decisions: { readonly log: Log; readonly overruled: Overruled } = {
    log: [],
    overruled: new Overruled(),
  };
  #cache: Derived | null = null;

  constructor(world: World, { isPhone, key }: { key: PeerKey; isPhone: boolean }, disk: Disk) {
    this.#world = world;
    this.key = key;
    this.isPhone = isPhone;
    this.disk = disk;
  }

  get running(): Process {
    return must(this.process, 'the peer runs');
  }

  /** Pending records count, as they do for access. */
  get roster(): Roster {
    return this.#derived().roster;
  }

  /** The final records, and then the pending ones. */
  get records(): readonly ModelRecord[] {
    return this.#derived().records;
  }

  #derived(): Derived {
    const { log, pending } = this.disk;
    if (this.#cache?.log === log && this.#cache.pending === pending) return this.#cache;
    const records: ModelRecord[] = [];
    for (const { record } of log) if (record !== null) records.push(record);
    records.push(...pending);
    const roster = pending.reduce(rosterAfter, endOf(log).roster);
    return (this.#cache = { log, pending, records, roster });
  }

  /** Empty while the log ends before its fork begins. */
  get voters(): readonly Voter[] {
    const { fork, log } = this.disk;
    return endOf(log).votersSeq < fork.from ? [] : endOf(log).voters;
  }

  get differs(): boolean {
    return this.disk.recovery.conflict?.differs === true;
  }

  isSigner(key: PeerKey): boolean {
    const { fork, log } = this.disk;
    const isAuthor = fork.by === key || fork.former.some(({ by }) => by === key);
    return (isAuthor || endOf(log).signers.has(key)) && !endOf(log).roster.removed.has(key);
  }

  avoids(key: PeerKey): boolean {
    const { log, recovery } = this.disk;
    const roster = { excluded: this.roster.removed, departureOf: this.departureOf };
    return avoids(recovery, key, { commit: log.length, now: this.#world.now, roster });
  }

  readonly departureOf = (key: PeerKey): ModelRecord['id'] | null =>
    this.records.findLast(({ author, content }) => author === key && content.kind === 'departure')
      ?.id ?? null;

  save(change: Partial<Disk>): void {
    this.disk = Object.assign({ ...this.disk }, change);
    this.#world.onChange();
  }

  dispatch(event: RecoveryEvent): void {
    const recovery = reduce(this.disk.recovery, event);
    if (recovery === this.disk.recovery) return;
    if (event.kind === 'answered') this.answered.add(event.by);
    this.save({ recovery });
  }

  write(content: Content): ModelRecord {
    const { now, nextNumber } = this.#world;
    const record = {
      id: `${content.kind} ${nextNumber()}`,
      author: this.key,
      sentAt: now,
      content,
    };
    this.save({ pending: [...this.disk.pending, record] });
    return record;
  }

  /** Takes the records that it lacks as pending ones. */
  receive(records: readonly ModelRecord[]): void {
    const added = records.filter((record) => !this.records.includes(record));
    if (added.length > 0) this.save({ pending: [...this.disk.pending, ...added] });
    this.#lookForDeparture(added);
  }

  /** `log` continues this one. */
  adopt(log: Log): void {
    const added = log.slice(this.disk.log.length).flatMap(({ record }) => record ?? []);
    const unknown = added.filter((record) => !this.disk.pending.includes(record));
    this.save({ log, pending: this.disk.pending.filter((record) => !added.includes(record)) });
    this.#lookForDeparture(unknown);
  }

  #lookForDeparture(records: readonly ModelRecord[]): void {
    if (records.some(({ author, content }) => author === this.key && content.kind === 'departure'))
      this.dispatch({ kind: 'left' });
  }

  start(hasRelay = this.#hasRelay, isAuthor = false): void {
    const { hasMailbox, hasTypedIds, now } = this.#world;
    const { lastContactAt: since, log, stale } = this.disk;
    this.stop();
    this.#hasRelay = hasRelay;
    if (this.isErased || this.roster.removed.has(this.key)) return;
    this.process = new Process();
    if (hasMailbox) this.process.mail = hasRelay ? 'awaited' : 'unread';
    this.dispatch({ kind: 'started', isNewCopy: stale === 'backup', commit: log.length });
    const awayMs = hasMailbox && !hasTypedIds && !isAuthor ? now - since : 0;
    const facts = { isStale: stale !== null, awayMs, hasMailExpired: awayMs > RETENTION_MS };
    for (const why of doubtsAtStart(facts)) this.dispatch({ kind: 'doubted', why, since });
    if (stale !== null) this.save({ stale: 'restored' });
    this.#world.onChange();
  }

  stop(): void {
    if (this.process !== null) this.#world.onChange();
    for (const other of this.process?.links ?? []) {
      other.running.links.delete(this);
      if (other.running.leader === this) other.running.leader = null;
    }
    this.process = null;
  }

  status(): PeerStatus {
    const { id, log, pending, stale } = this.disk;
    const { leader, links } = this.running;
    const { roster, voters } = this;
    const members = [...roster.admitted.keys()].map((key) => {
      const voter = voters.find((each) => each.key === key);
      return {
        key,
        id: voter?.id ?? this.#world.deviceOf(key).disk.id,
        voter: voter !== undefined,
        ...(isAdminIn(roster, key) && { admin: true }),
        ...(roster.departed.has(key) && { departed: true }),
        ...(roster.removed.has(key) && { excluded: true }),
      } as MemberDevice;
    });
    const peers = [...links].map(({ disk, key }) => {
      const peer = { id: disk.id, key, commit: disk.log.length, connected: true, suspected: false };
      return peer as RemotePeerStatus;
    });
    const waitingSince = Math.min(...pending.map(({ sentAt }) => sentAt));
    const status: Partial<PeerStatus> = {
      id,
      key: this.key,
      members,
      peers,
      commit: log.length,
      progress: null,
      established: leader !== null,
      leader: leader?.disk.id ?? null,
      diverged: this.differs,
      voterSets: voters.length === 0 ? [] : [voters.map((voter) => voter.id)],
      ...(!this.#world.hasTypedIds && {
        succession: {
          isInformed: true,
          activeAt: {},
          waitingSince: Math.max(waitingSince, endOf(log).at),
        },
      }),
      ...(stale !== null && { stale: true }),
      ...(this.running.isRepaired && { isRepaired: true }),
    };
    return status as PeerStatus;
  }

  readonly activeAt = (key: PeerKey): number => this.disk.activeAt.get(key) ?? 0;

  /** A device that was only just admitted has its history from its admitter, so it counts if that one does. */
  isAttester(key: PeerKey | null | undefined): boolean {
    if (key === this.key || key === null || key === undefined) return false;
    return (
      endOf(this.disk.log).roster.admitted.has(key) ||
      this.isAttester(this.roster.admitted.get(key))
    );
  }

  #situation(): Situation {
    const { log, recovery } = this.disk;
    const { roster } = this;
    const challenge = recovery.doubt?.challenge;
    return {
      now: { wall: this.#world.now, monotonic: UPTIME_MS },
      status: this.status(),
      recovery,
      mail: this.running.mail,
      activeAt: this.activeAt,
      attesters: [...roster.admitted.keys()].filter(
        (key) => isMemberIn(roster, key) && this.isAttester(key),
      ),
      isAuthorised: (key) => roster.admitted.has(key) && !roster.removed.has(key),
      isChallengeFinal: log.some(({ record }) => record !== null && record.id === challenge),
      forks: this.#seenForks(roster),
      lastMessageSeq: endOf(log).lastMessageSeq,
      isCaughtUp: this.#isCaughtUp,
      isExcludedBySelf: () => false,
      hasTypedIds: this.#world.hasTypedIds,
      hasForkFailed: false,
      hasHandedOver: false,
      handover: null,
      withoutQuorumSince: this.running.leader === null ? 0 : null,
      takesOver: 'if-named',
    };
  }

  #seenForks(roster: Roster): readonly SeenFork[] {
    const { fork: own, log } = this.disk;
    const claims = [...this.running.claims].map(([fork, followers]) => {
      const { by, from } = fork;
      const partedAt = this.running.met.has(by) ? 0 : null;
      const seen = { id: String(fork.id), since: 0, heardAt: 0, partedAt, heardIn: [] };
      return {
        by,
        from,
        fork,
        followers,
        sharedTo: lastSharedSeq(own, fork),
        reported: null,
        ...seen,
      };
    });
    return judgeForks(claims, {
      self: this.key,
      own: own.base === null ? null : { fork: own, by: own.by },
      successor: null,
      ...FORK_ORDER,
      lastSharedSeq,
      isMember: (key) => isMemberIn(roster, key),
      isAdmin: (key) => isAdminIn(roster, key),
      wasAdminAt: (key, seq) =>
        !this.#world.hasTypedIds && isAdminIn((log[seq - 1] ?? endOf(log)).roster, key),
      isDismissed: (key) => roster.values.get(key) === 'member',
      isRemoved: (key) => roster.removed.has(key),
    });
  }

  /** What the stance keeper does before a turn of the replica. */
  turn(): void {
    const { now } = this.#world;
    if (this.roster.removed.has(this.key)) return this.stop();
    for (const { disk, key: by } of this.running.links) {
      const answer = { by, commit: disk.log.length, isFresh: true, now };
      this.dispatch({ kind: 'answered', ...answer, isAttester: this.isAttester(by) });
    }
    if (this.disk.recovery.oldCopy === 'in-new-fork' && isLed(this.status()))
      this.dispatch({ kind: 'led' });
    const { conflict, doubt, hasLeft, oldCopy, repair } = this.disk.recovery;
    const isHealthy =
      (conflict ?? doubt ?? repair) === null && !hasLeft && oldCopy !== 'in-new-fork';
    this.running.stance = null;
    this.running.hasTurned = true;
    this.running.hasDoubted ||= doubt !== null;
    if (isHealthy && this.running.claims.size === 0) return this.#repeatOverruled();
    const stance = stanceOf(this.#situation());
    this.running.stance = stance;
    if (doubt !== null && stance.doubt !== 'open') {
      this.#world.log(`  ${this.key}: ${doubt.kind} is ${stance.doubt}`);
      this.dispatch({ kind: 'reassured', unmet: stance.unmet });
      if (stance.doubt === 'confirmed' && needsChallenge(doubt.kind)) this.save({ stale: null });
    } else if (stance.challenges) {
      this.dispatch({ kind: 'challenged', challenge: this.write({ kind: 'challenge' }).id });
    }
    const { action } = stance;
    if (action.kind === 'stop') this.stop();
    else if (action.kind === 'follow') this.follow(action.by, null);
    else if (action.kind === 'repair') this.repair();
    else if (action.kind === 'restart-as-old-copy') this.#restartAsOldCopy();
    else this.#repeatOverruled();
  }

  get #isCaughtUp(): boolean {
    return [...this.running.links].every(({ disk }) => disk.log.length <= this.disk.log.length);
  }

  #repeatOverruled(): void {
    const { log, recovery } = this.disk;
    if (this.differs || recovery.doubt !== null) return;
    if (this.#decisions.log === log || !this.#isCaughtUp) return;
    const continues = this.#decisions.log.length <= log.length && agree(this.#decisions.log, log);
    const { log: searched, overruled } = continues
      ? this.#decisions
      : { log: [], overruled: new Overruled() };
    this.#decisions = { log, overruled };
    for (const { record, roster } of log.slice(searched.length)) {
      if (record?.content.kind !== 'decision' || roster.removed.has(record.author)) continue;
      const { author, content, id, sentAt } = record;
      overruled.apply({ author, id, sentAt, subject: content.subject, value: content.value });
    }
    for (const { subject, value } of overruled.dueRepeats(this.key, this.#world.now)) {
      const isPending = this.disk.pending.some(
        ({ author, content }) =>
          author === this.key && content.kind === 'decision' && content.subject === subject,
      );
      if (!isPending) this.write({ kind: 'decision', subject, value, isRepeat: true });
    }
  }

  /** The member `by` remembers a higher promise of this peer. */
  refusedBy(by: Device): void {
    const { promised, recovery } = this.disk;
    const status = this.status();
    const reaction = reactionToRefusal({ recovery, status }, by.key);
    this.#world.log(`  ${this.key} is refused by ${by.key}: ${reaction}`);
    this.save({ promised: Math.max(promised + 1, by.disk.promised) });
    if (reaction === 'promise-again') this.running.leader = null;
    else if (reaction === 'restart-as-old-copy') this.#restartAsOldCopy();
    else {
      this.save({ id: this.#world.nextNumber() });
      this.start();
    }
    this.onRefused(by.key);
  }

  #restartAsOldCopy(): void {
    this.#world.log(`  ${this.key} restarts as an old copy`);
    this.dispatch({ kind: 'refused' });
    this.save({ stale: 'restored' });
    this.start();
  }

  #cut(after: number): void {
    const { log, pending } = this.disk;
    const records = log.slice(after).flatMap(({ record }) => record ?? []);
    this.save({ log: log.slice(0, after), pending: [...records, ...pending] });
    this.#world.askForRefill();
  }

  /** *Go on*, and *Keep this order*. */
  fork(): void {
    const { forkId, hasTypedIds, log: trace, now } = this.#world;
    const { fork: parent, id, log, promised } = this.disk;
    const former = [...parent.former, parent];
    const from = log.length + 1;
    const standing = isAdminIn(this.roster, this.key) ? 'admin' : 'member';
    const weight = hasTypedIds
      ? null
      : weightAfter({ weight: parent.weight, forks: parent.former.length }, standing);
    const fork = { id: forkId(parent), weight, by: this.key, from, base: endOf(log), former };
    trace(`  ${this.key} forks at ${from}: ${fork.id}, weight ${weight}`);
    const first = appended(log, [{ id, key: this.key }], { by: this.key, at: now });
    this.save({ fork, log: first, promised: promised + 1, stale: null });
    this.dispatch({ kind: 'forked' });
    this.start(this.#hasRelay, true);
  }

  follow(by: PeerKey, askedAt: number | null): void {
    const fork = must(
      [...this.running.claims.keys()].find((claimed) => claimed.by === by),
      'the stance names an announced fork',
    );
    const { fork: left, log } = this.disk;
    const keptTo = Math.min(log.length, lastSharedSeq(left, fork));
    const differs = keptTo === fork.from - 1 && log[keptTo - 1] !== fork.base;
    this.#world.log(`  ${this.key} follows ${fork.id} of ${by}, and keeps ${keptTo}`);
    this.#cut(keptTo);
    this.save({ fork });
    this.dispatch({ kind: 'followed', by, left: String(left.id), keptTo, differs, askedAt });
    this.start();
  }

  repair(): void {
    const { now } = this.#world;
    const { log, recovery } = this.disk;
    const voterSeqs = log.flatMap(({ seq, votersSeq }) => (seq === votersSeq ? seq : []));
    const after = must(cutOf(recovery, { commit: log.length, now, voterSeqs }), 'the log differs');
    this.#world.log(`  ${this.key} cuts after ${after}`);
    this.#cut(after);
    this.dispatch({ kind: 'cut', after, now });
    this.start();
    if (this.process !== null) this.process.isRepaired = true;
  }
}
