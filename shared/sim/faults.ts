/**
 * Fault injection: applies operations to the simulated hosts. An operation that does not apply in the current state is
 * a no-op, so that a shrunk list stays replayable. Faults that are indistinguishable from a correct peer, and that the
 * specification therefore excludes, are skipped too.
 */
import type { ProtocolFrame } from '../protocol/frames.ts';
import { type PeerId, type PeerKey, compareEpochs } from '../protocol/types.ts';
import { decodeProtocolFrame } from '../protocol/wire/codec.ts';
import { isQuorum } from './checkers.ts';
import { isRemoved } from './departures.ts';
import { Disk } from './disk.ts';
import {
  type Host,
  type HostPair,
  type NetworkDirection,
  type RefusalReason,
  idsOf,
} from './host.ts';
import { memberFor } from './machines.ts';
import type { SimAction, Operation } from './operations.ts';
import type { Simulation } from './simulation.ts';

/** According to this disk, the host alone is a quorum. */
function isQuorumAlone({ id }: Host, disk: Disk): boolean {
  return disk.voterSets().some(({ voters }) => isQuorum(voters, (member) => member.id === id));
}

/** Once there are this many hosts, a Byzantine peer stops creating identities: each adds a host, which slows the simulation. */
const HOSTS_MAX = 16;

type Trap = Extract<SimAction, { kind: 'trap' }>;

/** An armed trap: a fault that a matching frame triggers. */
interface ArmedTrap {
  readonly trap: Trap;
  framesLeft: number;
}

export class FaultInjector {
  readonly #sim: Simulation;
  readonly #scheduleFollowUp: (operation: Operation) => void;
  #traps: ArmedTrap[] = [];
  /** The first peer to remove another; no other may. Mutual removals are resolved by the records, not by the core. */
  #admin: PeerKey | null = null;
  readonly #departed = new Set<PeerKey>();
  /** The pairs that the partition separates, and those whose link is cut. Either blocks a pair. */
  readonly #partitioned = new Set<HostPair>();
  readonly #cut = new Set<HostPair>();

  constructor(sim: Simulation, follow: (operation: Operation) => void) {
    this.#sim = sim;
    this.#scheduleFollowUp = follow;
  }

  apply(act: SimAction): void {
    const sim = this.#sim;
    switch (act.kind) {
      case 'block':
        this.#forEachDirection(act, (direction) => sim.network.block(direction, act));
        return;
      case 'unblock':
        this.#forEachDirection(act, (direction) => sim.network.unblock(direction));
        return;
      case 'split':
        this.#split(act.sides);
        return;
      case 'lose':
        sim.network.lose(act.frame);
        return;
      case 'cut':
      case 'mend':
        this.#setCut(this.#pairOf(act), act.kind === 'cut');
        return;
      case 'break': {
        const pair = this.#pairOf(act);
        if (pair !== undefined) sim.network.breakConnection(pair);
        return;
      }
      case 'join':
        this.#join(act);
        return;
      case 'trap':
        this.#traps.push({ trap: act, framesLeft: act.nth });
        return;
      default: {
        const host = sim.hosts[act.host];
        if (host !== undefined) this.#applyTo(host, act);
      }
    }
  }

  #applyTo(host: Host, act: Extract<SimAction, { readonly host: number }>): void {
    const sim = this.#sim;
    switch (act.kind) {
      case 'submit':
        for (let i = 0; i < act.count; i++) sim.write(host);
        sim.drain(host);
        break;
      case 'say':
        sim.writeAndDrain(host, act.text);
        break;
      case 'crash':
        sim.crash(host, act);
        break;
      case 'start':
        this.start(host);
        break;
      case 'pause':
        sim.pause(host);
        break;
      case 'resume':
        sim.resume(host);
        break;
      case 'slow-disk':
        host.slowFactor = act.factor;
        break;
      case 'full-disk':
        host.diskFull = host.running;
        break;
      case 'wall-jump':
        host.wallOffset += act.byMs;
        break;
      case 'leave':
        if (host.folder === 'own') sim.leave(host);
        break;
      case 'depart':
        this.#depart(host);
        break;
      case 'remove':
        this.#remove(host, sim.hosts[act.whom]);
        break;
      case 'rename':
        this.#rename(host);
        break;
      case 'lie':
        this.#lie(host, act.to, Uint8Array.from(act.frame));
        break;
      case 'refuse':
        this.#refuseFalsely(host, act.to, act.reason);
        break;
      case 'go-on':
        if (host.liar !== null) host.liar.claimedForkSeq = act.from;
        this.#refuseFalsely(host, act.to, 'GONE_ON');
        break;
      case 'come-again':
        this.#rejoinWithNewIdentity(host);
        break;
      case 'snapshot':
        if (this.#isOnOwnFolder(host)) host.snapshot = host.disk.clone();
        break;
      case 'restore':
        if (this.#isOnOwnFolder(host) && host.state === 'down') this.#restore(host);
        break;
      case 'wipe':
        if (this.#isOnOwnFolder(host) && host.state === 'down') this.#wipe(host);
        break;
      case 'copy':
        if (this.#isOnOwnFolder(host) && host.state === 'up') this.#copy(host);
        break;
    }
  }

  /** Whether the host is on its own data folder and has not left the group. */
  #isOnOwnFolder({ folder, self }: Host): boolean {
    return folder === 'own' && !this.#departed.has(self.key);
  }

  disarmTraps(): void {
    this.#traps = [];
  }

  /** Restarts a process on the host's original data folder. */
  start(host: Host): void {
    if (this.#departed.has(host.self.key)) return;
    if (host.running || host.folder === 'copied' || host.folder === 'moved') return;
    const { ownFolder } = host;
    if (ownFolder !== null) {
      if (host.folder === 'empty' && this.#sim.checkers.isBoundTo(host.self)) {
        // The new key became a voter before the old one did, so the original folder is now useless.
        this.#sim.checkers.forget(({ author }) => author === ownFolder.self.key);
      } else {
        host.disk = ownFolder.disk;
        host.self = ownFolder.self;
      }
      host.ownFolder = null;
      host.folder = 'own';
    }
    // A peer that never got into a group still has the seeds it was given.
    const others = this.#sim.hosts.filter((other) => other.self.key !== host.self.key);
    const seeds = host.disk.log.length === 0 ? idsOf(others) : [];
    this.#sim.start(host, seeds);
  }

  #depart(host: Host): void {
    const who = host.self.key;
    if (host.state !== 'up' || host.folder !== 'own') return;
    if (host.replica?.canDecideWithout(who) !== true) return;
    this.#departed.add(who);
    this.#sim.coverage.departed++;
    this.#sim.submitDeparture(host, { kind: 'departure', who });
    this.#sim.leave(host);
  }

  #remove(host: Host, whom: Host | undefined): void {
    const by = host.self.key;
    if (whom === undefined || host.state !== 'up' || host.folder !== 'own') return;
    const who = whom.self.key;
    if (who === by || isRemoved(host, who)) return;
    // The real node makes the same check before it writes such a record.
    if (host.replica?.canDecideWithout(who) !== true) return;
    this.#admin ??= by;
    if (this.#admin !== by) return;
    this.#sim.coverage.removed++;
    this.#sim.submitDeparture(host, { kind: 'removal', who });
    this.#sim.drain(host);
  }

  #join({ id, seeds, name }: Extract<SimAction, { kind: 'join' }>): void {
    // A wiped peer could make a promise to an outdated copy, and that promise would look valid.
    if (this.#sim.hosts.some(({ folder }) => folder === 'old')) return;
    const sim = this.#sim;
    sim.coverage.joined++;
    const self = memberFor(id, sim.hosts.length);
    sim.start(sim.addHost(id, name === undefined ? self : { ...self, name }), seeds);
  }

  #lie(host: Host, to: PeerId, frame: Uint8Array): void {
    const message = decodeProtocolFrame(frame);
    if (host.state !== 'up' || !message.ok) return;
    // Known limit of the protocol: a joining peer trusts the first history that it receives.
    const isHistory = 'entries' in message.value && message.value.entries.length > 0;
    if (isHistory && host.links.get(to)?.to.disk.log.length === 0) return;
    this.#sim.coverage.lies++;
    this.#sim.network.send(host, to, message.value);
  }

  /**
   * Sends a false refusal. Joining peers and peers that know no other voter are spared, because they trust any peer.
   */
  #refuseFalsely(host: Host, to: PeerId, reason: RefusalReason): void {
    const link = host.links.get(to);
    if (host.state !== 'up' || host.liar === null || link === undefined) return;
    const { disk, self } = link.to;
    const voters = [...disk.known.values()].filter(({ bound }) => bound);
    const isVoter = voters.some(({ member }) => member.key === self.key);
    if (!isVoter || voters.length < 2) return;
    this.#sim.coverage.falseRefusals++;
    this.#sim.network.refuse(link.pair, host, reason);
  }

  /** Sybil attack: the same Byzantine peer returns, with its knowledge, under a new identity. */
  #rejoinWithNewIdentity(host: Host): void {
    const sim = this.#sim;
    if (host.state !== 'up' || host.liar === null) return;
    sim.crash(host);
    if (sim.hosts.length >= HOSTS_MAX) return;
    sim.coverage.sybilRejoins++;
    host.folder = 'moved';
    const next = sim.addHost(1 + Math.max(...idsOf(sim.hosts)));
    next.disk = host.disk.clone();
    next.liar = host.liar;
    sim.start(next, idsOf(sim.hosts));
  }

  #rename(host: Host): void {
    if (host.state !== 'up') return;
    const name = host.self.name.endsWith('!') ? `peer ${host.id}` : `${host.self.name}!`;
    host.self = { ...host.self, name };
    this.#sim.stepReplica(host, { kind: 'rename', name });
    this.#sim.drain(host);
  }

  /**
   * Restores the old copy only if the rollback is detectable: all other peers know a higher promise from this host, and
   * it is no quorum by itself. Otherwise the host starts unchanged. Two old copies would not know each other's later
   * promises.
   */
  #restore(host: Host): void {
    const { snapshot } = host;
    if (snapshot === null || !this.#isRollbackDetectable(host, snapshot)) {
      this.start(host);
      return;
    }
    this.#sim.swapFolder(host, 'old');
    this.#sim.coverage.restored++;
    this.#sim.start(host, []);
  }

  #isRollbackDetectable(host: Host, snapshot: Disk): boolean {
    if (snapshot.log.length === 0 || isQuorumAlone(host, snapshot)) return false;
    if (!this.#canSpare(host)) return false;
    if (this.#sim.hosts.some(({ folder }) => folder === 'old')) return false;
    return this.#sim.hosts.every((other) => {
      if (other === host || other.folder === 'copied') return true;
      const known = other.disk.known.get(host.self.key);
      return known !== undefined && compareEpochs(known.promised, snapshot.promised) > 0;
    });
  }

  /** The other voters are a quorum without this host, in every voter set that may be active anywhere. */
  #canSpare({ self }: Host): boolean {
    const voterSets = this.#sim.hosts.flatMap(({ disk }) => disk.activeVoterSets());
    return voterSets.every(({ voters }) => isQuorum(voters, ({ key }) => key !== self.key));
  }

  /** Restarts with a new key under the same id, which is refused if the id is bound. */
  #wipe(host: Host): void {
    if (this.#sim.options.amnesia) {
      host.disk = new Disk(this.#sim.groupHash);
      this.#sim.checkers.forget(({ author }) => author === host.self.key);
      this.start(host);
    } else if (this.#sim.checkers.isBound(host.id)) this.#startEmpty(host);
    else this.start(host);
  }

  #startEmpty(host: Host): void {
    this.#sim.swapFolder(host, 'empty');
    const others = this.#sim.hosts.filter((other) => other.id !== host.id);
    this.#sim.start(host, idsOf(others));
  }

  /** Starts a clone of the data folder on a second host, while all running peers are connected to the original. */
  #copy(host: Host): void {
    const sim = this.#sim;
    const isConnectedToAll = sim.hosts.every(
      (other) =>
        other === host ||
        other.id === host.id ||
        (other.state === 'up' &&
          other.links.get(host.id)?.pair.up === true &&
          other.links.get(host.id)?.to.self.key === host.self.key),
    );
    if (!isConnectedToAll || sim.hosts.length < 2 || isQuorumAlone(host, host.disk)) return;
    const copy = sim.addHost(host.id, host.self);
    copy.disk = host.disk.clone();
    copy.folder = 'copied';
    sim.start(copy, idsOf(sim.hosts));
  }

  #split(sides: readonly (readonly number[])[]): void {
    const { network } = this.#sim;
    const sideOf = ({ index }: Host): number => sides.findIndex((side) => side.includes(index));
    for (const direction of network.directions()) {
      const { from, pair, to } = direction;
      if (sideOf(from) === sideOf(to)) this.#partitioned.delete(pair);
      else this.#partitioned.add(pair);
      this.#updateBlock(direction);
    }
    this.#sim.tracePartition(sides);
  }

  #setCut(pair: HostPair | undefined, isCut: boolean): void {
    if (pair === undefined || this.#cut.has(pair) === isCut) return;
    if (isCut) this.#cut.add(pair);
    else this.#cut.delete(pair);
    for (const direction of [pair.ab, pair.ba]) {
      this.#updateBlock(direction);
      this.#sim.traceCondition(direction, isCut ? 'cut' : 'whole');
    }
  }

  #updateBlock(direction: NetworkDirection): void {
    const { network } = this.#sim;
    const isBlocked = this.#partitioned.has(direction.pair) || this.#cut.has(direction.pair);
    if (isBlocked) network.block(direction, { now: true, breaks: true });
    else network.unblock(direction);
  }

  #pairOf(ends: { readonly a: number; readonly b: number }): HostPair | undefined {
    const { hosts, network } = this.#sim;
    const [a, b] = [hosts[ends.a], hosts[ends.b]];
    return a === undefined || b === undefined || a === b ? undefined : network.pairOf(a, b);
  }

  #forEachDirection(
    { from, to }: { readonly from: readonly number[]; readonly to: readonly number[] },
    act: (direction: NetworkDirection) => void,
  ): void {
    for (const direction of this.#sim.network.directions()) {
      if (from.includes(direction.from.index) && to.includes(direction.to.index)) act(direction);
    }
  }

  /** Triggers a trap that matches this frame; false if the sender crashes before sending it. */
  onSend(from: Host, to: PeerId, message: ProtocolFrame): boolean {
    from.liar?.track(message);
    // A requester accepts the first reply, so the honest one must sometimes be suppressed.
    if (from.liar !== null && message.kind === 'entries' && from.random.chance(0.5)) return false;
    if (this.#traps.length === 0) return true;
    const receiver = from.links.get(to)?.to;
    if (receiver === undefined) return true;
    const { kind } = message;
    for (const armed of this.#traps) {
      const { trap } = armed;
      if (trap.message !== kind) continue;
      if (trap.sender !== -1 && trap.sender !== from.index) continue;
      if (trap.receiver !== -1 && trap.receiver !== receiver.index) continue;
      armed.framesLeft -= 1;
      if (armed.framesLeft > 0) continue;
      this.#traps = this.#traps.filter((other) => other !== armed);
      this.#sim.coverage.traps++;
      return this.#trigger(trap, from, receiver);
    }
    return true;
  }

  #trigger(trap: Trap, from: Host, to: Host): boolean {
    const sim = this.#sim;
    const until = sim.now + trap.forMs;
    const sender = from.index;
    const receiver = to.index;
    const everyone = sim.hosts.map(({ index }) => index);
    switch (trap.act) {
      case 'kill-sender':
        sim.crash(from);
        this.#scheduleFollowUp({ at: until, act: { kind: 'start', host: sender } });
        return false;
      case 'kill-receiver':
        sim.crash(to, { power: true, survivors: 0 });
        this.#scheduleFollowUp({ at: until, act: { kind: 'start', host: receiver } });
        return true;
      case 'pause-sender':
        sim.pause(from);
        this.#scheduleFollowUp({ at: until, act: { kind: 'resume', host: sender } });
        return true;
      case 'pause-receiver':
        sim.pause(to);
        this.#scheduleFollowUp({ at: until, act: { kind: 'resume', host: receiver } });
        return true;
      case 'block':
        this.#blockFor(until, [sender], [receiver]);
        return true;
      case 'isolate-sender':
        this.#blockFor(until, [sender], everyone);
        return true;
      case 'break-link':
        this.apply({ kind: 'break', a: sender, b: receiver });
        return true;
      case 'submit':
        this.#scheduleFollowUp({ at: sim.now, act: { kind: 'submit', host: sender, count: 1 } });
        return true;
    }
  }

  #blockFor(until: number, from: readonly number[], to: readonly number[]): void {
    this.apply({ kind: 'block', from, to, now: false, breaks: false });
    this.#scheduleFollowUp({ at: until, act: { kind: 'unblock', from, to } });
  }
}
