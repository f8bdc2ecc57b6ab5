/** What running devices tell each other, over connections and by mail, and how a quorum of them makes records final. */
import { RETENTION_MS } from '../../mailbox/state.ts';
import type { PeerKey } from '../../model.ts';
import { isQuorumOfEach } from '../../quorum-view.ts';
import { replaces, supersedes } from '../../recovery/forks.ts';
import { hasYielded } from '../../recovery/recovery.ts';
import type { Device, Disk, World } from './device.ts';
import {
  agree,
  appended,
  descends,
  endOf,
  type Fork,
  FORK_ORDER,
  isMemberIn,
  type Log,
  type ModelRecord,
  type Voter,
} from './history.ts';

/** A device's newest letter. It stands for all that a refill would bring. */
export interface Letter {
  readonly sender: Device;
  readonly number: number;
  readonly sentAt: number;
  readonly disk: Disk;
  readonly records: readonly ModelRecord[];
  readonly recipients: readonly PeerKey[];
  /** The sender votes, so that the letter has a checkpoint of its own. */
  readonly isSigned: boolean;
}

export function letterOf(sender: Device, { nextNumber, now: sentAt }: World): Letter {
  const { disk, records, roster, voters } = sender;
  const recipients = [...roster.admitted.keys()].filter((key) => isMemberIn(roster, key));
  return {
    sender,
    number: nextNumber(),
    sentAt,
    disk,
    records,
    recipients,
    isSigned: voters.some(({ key }) => key === sender.key),
  };
}

export function read(reader: Device, letter: Letter, world: World): void {
  const { hasTypedIds, now, onChange } = world;
  const { disk, isSigned, recipients, sender, sentAt } = letter;
  const { departed, removed } = reader.roster;
  const by = sender.key;
  if (now - sentAt > RETENTION_MS || removed.has(by) || departed.has(by)) return;
  // The evidence of a fork is stored.
  const isOtherFork = disk.fork !== reader.disk.fork;
  const isAnnounced = hasTypedIds
    ? supersedes(disk.fork, reader.disk.fork, FORK_ORDER)
    : isOtherFork && !descends(reader.disk.fork, disk.fork);
  if (isAnnounced && recipients.includes(reader.key)) announce(reader, disk.fork, by, onChange);
  if (letter.number <= reader.disk.cursor || letter.number === reader.disk.posted) return;
  if (!recipients.includes(reader.key)) {
    // Only a notice of a removal is sealed for a former member.
    const isOwnRemoval = ({ content }: ModelRecord): boolean =>
      content.kind === 'removal' && content.who === reader.key;
    return reader.receive(letter.records.filter(isOwnRemoval));
  }
  // With typed ids, forks are separate groups.
  if (isOtherFork && hasTypedIds) return;
  if (sentAt > reader.activeAt(by))
    reader.save({ activeAt: new Map(reader.disk.activeAt).set(by, sentAt) });
  if (isOtherFork || reader.avoids(by)) return reader.receive(letter.records);
  if (sender === reader && disk.promised > reader.disk.promised)
    reader.save({ promised: disk.promised });
  if (!agree(reader.disk.log, disk.log)) return readOtherHistory(reader, letter, world);
  if (disk.log.length > reader.disk.log.length && !reader.differs) reader.adopt(disk.log);
  reader.receive(disk.pending);
  if (sender === reader) return;
  const commit = disk.log.length;
  reader.dispatch({ kind: 'agreed', by, seq: commit, isSigned: isSigned && reader.isSigner(by) });
  const challenge = reader.disk.recovery.doubt?.challenge;
  const isFresh = letter.records.some(({ id }) => id === challenge);
  reader.dispatch({
    kind: 'answered',
    by,
    commit,
    isFresh,
    isAttester: reader.isAttester(by),
    now,
  });
}

function readOtherHistory(reader: Device, letter: Letter, world: World): void {
  const { now } = world;
  const { disk, isSigned, sender, sentAt } = letter;
  const { log } = reader.disk;
  reader.receive(letter.records);
  // An older letter may be of a history that its sender has abandoned.
  if (!isSigned || sentAt < endOf(log).at) return;
  const isIntroduced = disk.log.slice(log.length).some(({ by }) => reader.isSigner(by));
  if (!reader.isSigner(sender.key) && !isIntroduced) return;
  const weight = reader.isSigner(sender.key) ? 'signer' : 'decisive';
  const seq = Math.min(log.length, disk.log.length);
  const status = reader.status();
  world.log(`  ${reader.key} and the letter of ${sender.key} differ at ${seq}`);
  const departure = reader.departureOf(sender.key);
  reader.dispatch({ kind: 'contradicted', by: sender.key, departure, seq, weight, status, now });
  reader.dispatch({ kind: 'heard', by: sender.key, hasYielded: false });
}

function announce(to: Device, fork: Fork, follower: PeerKey, onChange: () => void): void {
  const { claims } = to.running;
  const judge = {
    ...FORK_ORDER,
    isMember: (key: PeerKey): boolean => isMemberIn(to.roster, key),
    isRemoved: (key: PeerKey): boolean => to.roster.removed.has(key),
  };
  for (const [earlier, followers] of claims) {
    if (earlier.by !== fork.by || earlier === fork) continue;
    const claim = { by: fork.by, fork, followers: new Set([follower]) };
    if (!replaces(claim, { ...claim, fork: earlier, followers }, judge)) return;
    claims.delete(earlier);
  }
  const followers = claims.get(fork) ?? new Set([fork.by]);
  if (!claims.has(fork) || !followers.has(follower)) onChange();
  claims.set(fork, followers.add(follower));
}

/** One attempt of two running devices to connect. */
export function connect(a: Device, b: Device, world: World): void {
  const { hasTypedIds, log, now, onChange } = world;
  if (a.running.links.has(b) || (a.isPhone && b.isPhone)) return;
  if (!a.roster.admitted.has(b.key) && !b.roster.admitted.has(a.key)) return;
  const pairs = [
    [a, b],
    [b, a],
  ] as const;
  for (const [one, other] of pairs) {
    if (!one.roster.removed.has(other.key)) continue;
    return other.receive(one.records.filter(({ content }) => content.kind === 'removal'));
  }
  // Each shows its admission.
  for (const [one, other] of pairs) {
    const admissions = other.records.filter(({ content }) => content.kind === 'admission');
    if (!one.roster.admitted.has(other.key)) one.receive(admissions);
  }
  for (const [one, { disk, key }] of pairs)
    one.dispatch({
      kind: 'heard',
      by: key,
      hasYielded: hasYielded(disk.recovery, disk.log.length, now),
    });
  if (a.disk.fork !== b.disk.fork) {
    for (const [one, other] of pairs) {
      const [ours, theirs] = [one.disk.fork, other.disk.fork];
      // The rival with the lower id speaks first.
      const answers = !hasTypedIds && one.running.claims.has(theirs) && !descends(theirs, ours);
      if (ours.id < theirs.id || answers) announce(other, ours, one.key, onChange);
    }
    return;
  }
  if (pairs.some(([one, { key }]) => one.avoids(key))) return;
  for (const [one, other] of pairs) {
    const met = one.disk.remembered.get(other.key);
    if (met?.id === other.disk.id && met.promised > other.disk.promised)
      return other.refusedBy(one);
  }
  for (const [one, other] of pairs) {
    one.dispatch({ kind: 'met', by: other.key });
    one.running.met.add(other.key);
  }
  const isSame = agree(a.disk.log, b.disk.log);
  if (isSame) onChange();
  // Only a voter's hash is compared. It is then told so.
  else if (!a.isSigner(b.key) && !b.isSigner(a.key)) return;
  const seq = Math.min(a.disk.log.length, b.disk.log.length);
  for (const [one, other] of pairs) {
    if (isSame) one.running.links.add(other);
    else if (!one.running.contradicted.has(other.running)) {
      one.running.contradicted.add(other.running);
      onChange();
      const weight = one.isSigner(other.key) ? 'signer' : 'member';
      log(`  ${one.key} and ${other.key} differ at ${seq}`);
      const seen = { by: other.key, seq, weight, status: one.status(), now } as const;
      one.dispatch({ kind: 'contradicted', ...seen, departure: one.departureOf(other.key) });
    }
  }
}

/** Whom a peer fetches final entries from (V8, M12). */
function isSource(device: Device, source: Device): boolean {
  const { disk, running, voters } = device;
  if (voters.length === 0 || device.isSigner(source.key)) return true;
  const isOld = disk.stale !== null;
  if (isQuorum(voters, [device])) return isOld;
  if (source.isPhone) return false;
  return isOld || ![...running.links].some(({ key }) => device.isSigner(key));
}

/** What flows on a device's connections without a leader. */
export function talk(device: Device): void {
  for (const other of device.running.links) {
    if (!agree(device.disk.log, other.disk.log) || device.roster.removed.has(other.key)) {
      device.running.links.delete(other);
      other.running.links.delete(device);
      if (device.running.leader === other) device.running.leader = null;
      if (other.running.leader === device) other.running.leader = null;
      continue;
    }
    const { id, log, pending, promised } = other.disk;
    const met = device.disk.remembered.get(other.key);
    if (met?.id !== id || met.promised !== promised)
      device.save({ remembered: new Map(device.disk.remembered).set(other.key, { id, promised }) });
    if (other.differs) continue;
    if (log.length > device.disk.log.length && !device.differs && isSource(device, other))
      device.adopt(log);
    if (log.length > device.disk.log.length) continue;
    device.receive(pending);
    const isSigned = device.isSigner(other.key);
    device.dispatch({ kind: 'agreed', by: other.key, seq: log.length, isSigned });
  }
}

function votesOf(voters: readonly Voter[], devices: readonly Device[]): readonly Device[] {
  return devices.filter(({ disk, key }) => voters.some((v) => v.key === key && v.id === disk.id));
}

function isQuorum(voters: readonly Voter[], devices: readonly Device[]): boolean {
  const ids = votesOf(voters, devices).map(({ disk }) => disk.id);
  return isQuorumOfEach(ids, voters.length === 0 ? [] : [voters.map(({ id }) => id)]);
}

/** The leader, and the connected devices that have its log. */
function followersOf(leader: Device): readonly Device[] {
  const end = endOf(leader.disk.log);
  return [leader, ...leader.running.links].filter(
    (device) => endOf(device.disk.log) === end && !device.differs,
  );
}

/** Whether the device wins an election, or keeps its quorum (S12, M7, M10). */
function mayLead(leader: Device): boolean {
  const { disk, running, voters } = leader;
  if (running.leader !== null && running.leader !== leader) return false;
  // A peer decides on its stance before its first turn.
  if (!running.hasTurned) return false;
  if ([...running.links].some((other) => other.running.leader === other)) return false;
  const isElected = running.leader === leader;
  const ballots = followersOf(leader).filter(
    ({ running: { hasTurned, stance } }) => isElected || (hasTurned && stance?.abstains !== true),
  );
  const votes = votesOf(voters, ballots);
  const isHeld = disk.stale !== null || (running.stance?.hold ?? null) !== null;
  return votes.includes(leader) && isQuorum(voters, votes) && (votes.length > 1 || !isHeld);
}

/** Called for each entry that a leader is about to make final. */
export type CommitListener = (leader: Device, log: Log) => void;

export class Consensus {
  readonly #world: World;
  readonly #onCommit: CommitListener;

  constructor(world: World, onCommit: CommitListener) {
    this.#world = world;
    this.#onCommit = onCommit;
  }

  /** Lets the device lead if it may: it orders what is pending, and gives the connected computers a vote. */
  lead(leader: Device): void {
    if (!mayLead(leader)) {
      for (const { running } of [leader, ...leader.running.links])
        if (running.leader === leader) running.leader = null;
      return;
    }
    const followers = followersOf(leader);
    const highest = Math.max(...followers.map(({ disk }) => disk.promised));
    const isNew = leader.running.leader !== leader || highest > leader.disk.promised;
    for (const follower of followers) {
      if (follower.running.leader !== leader) this.#world.onChange();
      follower.running.leader = leader;
      const promised = highest + Number(isNew);
      if (follower.disk.promised !== promised || follower.disk.stale !== null)
        follower.save({ promised, stale: null });
    }
    if (isNew) this.#commit(leader, null);
    for (const record of leader.disk.pending) this.#commit(leader, record);
    const { roster } = leader;
    for (const { disk, isPhone, key } of followers) {
      const others = leader.voters.filter((voter) => voter.key !== key);
      const hasVote = leader.voters.some((voter) => voter.key === key && voter.id === disk.id);
      if (!isPhone && !hasVote && isMemberIn(roster, key))
        this.#commit(leader, [...others, { id: disk.id, key }]);
    }
    for (const { key } of leader.voters) if (!isMemberIn(roster, key)) this.dropVote(leader, key);
  }

  /** As after a graceful leave or an eviction. False if the other connected voters would be no quorum. */
  dropVote(leader: Device, key: PeerKey): boolean {
    const others = leader.voters.filter((voter) => voter.key !== key);
    if (!isQuorum(others, followersOf(leader)) || !mayLead(leader)) return false;
    if (others.length < leader.voters.length) this.#commit(leader, others);
    return true;
  }

  #commit(leader: Device, what: ModelRecord | readonly Voter[] | null): void {
    const followers = followersOf(leader);
    const log = appended(leader.disk.log, what, { by: leader.key, at: this.#world.now });
    this.#onCommit(leader, log);
    for (const follower of followers) follower.adopt(log);
  }
}
