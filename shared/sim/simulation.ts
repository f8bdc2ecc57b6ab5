/**
 * Machines that act by themselves, as the real app does. They let peers in or refuse them. A machine whose
 * id is somebody else's goes on under another one, and one that has left the group closes. Operations
 * (faults.ts) decide whom to disturb and when.
 */
import { encodeVoters } from '../protocol/wire/codec.ts';
import type { ProtocolConfig } from '../protocol/config.ts';
import type { CoreEvent, Input, Ready } from '../protocol/ready.ts';
import {
  EPOCH_ZERO,
  type Entry,
  type Member,
  type MessageId,
  type PeerKey,
  compareEpochs,
} from '../protocol/types.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { Known } from './core-under-test.ts';
import type { Disk } from './disk.ts';
import type { Folder, Host, Pair, RefusalReason } from './host.ts';
import { LEAD_AT_ONCE_MS } from './options.ts';
import { Machines } from './machines.ts';
import { isRemoved, type Parting } from './departures.ts';
import { violated } from './violation.ts';

/** Refusals that are right, by whose data the machine has. */
const EXPECTED: Readonly<Record<Folder, readonly RefusalReason[]>> = {
  own: [],
  old: ['ROLLED_BACK'],
  // It has another key: a peer that does not know that the id is bound takes it for somebody else.
  empty: ['ID_TAKEN'],
  copied: ['ID_IN_USE'],
  moved: [],
  spoilt: [],
};

/** Machines to which anything may happen. */
export class Simulation extends Machines {
  /** Those who never come back; known once everything is healed. */
  gone: ReadonlySet<PeerKey> = new Set();
  /** Somebody has followed a hostile voter while there was no quorum, as it may. There are two groups now. */
  isDivided = false;
  #messages = 0;

  /** A group of these machines, all of them voters, that exists when the run starts. */
  foundTogether(members: readonly Host[]): void {
    const entry = this.#foundingEntry(members);
    this.checkers.begin(entry);
    for (const { disk } of members) {
      disk.apply({
        number: 0,
        ops: [
          { kind: 'promise', epoch: entry.epoch },
          { kind: 'append', entries: [entry] },
          { kind: 'mark', seq: 1 },
        ],
        urgent: true,
      });
      knownFrom(
        members.map(({ self }) => self),
        disk,
      );
    }
  }

  /** Entry 1, as the founder would write it for a group of all who exist at the start. */
  #foundingEntry(hosts: readonly Host[]): Entry {
    const { core, chainHash, groupHash } = this;
    const founder = hosts[0] as Host;
    const id = '018bcfe5-6800-7000-8000-ffffffffffff';
    const alone = core.found(founder.self, { id, sentAt: 0, chainHash, groupHash });
    const body = encodeVoters(hosts.map(({ self }) => self));
    const together = { ...alone, body };
    return { ...together, hash: chainHash(groupHash, together) };
  }

  /** Somebody says of a member that it never comes back. */
  part(host: Host, parting: Parting): void {
    if (host.state !== 'up') return;
    this.#messages += 1;
    const body = encodeUtf8(`${parting.kind} ${this.#messages}`);
    this.submit(host, { id: messageId(this.#messages), body }, parting);
  }

  /** A person writes something: this text, or bytes that no other message has. */
  write(host: Host, text?: string): void {
    if (host.state !== 'up') return;
    this.#messages += 1;
    if (text !== undefined) {
      this.submit(host, { id: messageId(this.#messages), body: encodeUtf8(text) });
      return;
    }
    const body = new Uint8Array(this.options.bodyBytes);
    body[0] = this.#messages;
    body[1] = this.#messages >> 8;
    this.submit(host, { id: messageId(this.#messages), body });
  }

  protected override configOf({ index }: Host): ProtocolConfig {
    const isOld = this.options.mixed && index % 2 === 1;
    return isOld ? { ...this.config, leadAfterMs: LEAD_AT_ONCE_MS } : this.config;
  }

  /**
   * A hostile program hears no votes: it never wins an election. Nor does anybody give it one whom the log has not let in:
   * the node keeps the JOIN of such a newcomer from its core.
   */
  override give(host: Host, input: Input): void {
    if (host.liar === null && input.kind === 'message' && input.message.kind === 'join') {
      if (this.hosts.some((other) => other.id === input.from && this.#isStranger(other))) return;
    }
    if (host.liar !== null && input.kind === 'message') {
      const { message } = input;
      host.liar.hear(input);
      if (message.kind === 'support' || message.kind === 'promise') return;
    }
    this.#attempt(host, () => super.give(host, input));
  }

  override drain(host: Host): void {
    this.#attempt(host, () => super.drain(host));
  }

  /** Whatever a hostile program gets for its lies, at worst it ends. */
  #attempt(host: Host, act: () => void): void {
    if (host.liar === null) {
      act();
      return;
    }
    try {
      act();
    } catch {
      this.crash(host, { power: false, survivors: 0 });
    }
  }

  /** Somebody with an old invite. */
  #isStranger({ liar }: Host): boolean {
    return liar !== null && this.options.liar?.isVoter === false;
  }

  /** What the node of an honest process does beside its core while somebody lies. */
  protected override afterTurn(host: Host, { status }: Ready): void {
    const { liar } = this.options;
    if (liar === null || host.liar !== null) return;
    const { outlook, replica } = host;
    if (status !== null) outlook.noteQuorum(this.now, status.established);
    const offer = replica && outlook.leaderAway(this.now, () => replica.status());
    if (offer !== null) {
      this.checkers.onComingAlong(host, offer.from);
      this.coverage.tookAlong++;
      this.isDivided = true;
    }
    if (liar.isOutside && outlook.isSettled(this.now)) this.#showOut(host);
  }

  /** The log has let none of them in. */
  #showOut(host: Host): void {
    for (const { pair, to } of [...host.links.values()]) {
      if (to.liar !== null) this.network.refuse(pair, host, 'WAIT');
    }
  }

  protected override hearOffer(host: Host, by: Host): void {
    if (by.liar !== null) host.outlook.hear(this.now, by.self.key, by.liar.goneOnFrom);
  }

  /**
   * Whoever has a vote ends only for what another voter says of its folder. Hostile voters say no such thing: see byzantine-peer.ts.
   */
  protected override isBelieved(host: Host, by: Host, reason: RefusalReason): boolean {
    if (by.liar === null || host.remembers(host.self.key)?.bound !== true) return true;
    if (reason !== 'ROLLED_BACK' && reason !== 'ID_IN_USE') return false;
    const { mayStop = hasVote } = this.core;
    if (!mayStop(by.self.key, host.self.key, host.disk.known)) return false;
    return violated('refusal', `host ${host.name} ends because host ${by.name} says so`);
  }

  /** The last word of both sides before a link comes up. */
  protected override admit(pair: Pair): boolean {
    if (pair.a.id === pair.b.id) {
      this.#refuseTwin(pair);
      return false;
    }
    return this.#admits(pair, pair.a, pair.b) && this.#admits(pair, pair.b, pair.a);
  }

  #admits(pair: Pair, host: Host, other: Host): boolean {
    // The probe of the links: a second process of one identity is refused while the first answers. What
    // happens when it cannot answer, nobody can tell from a machine that moved; so it always can.
    if (other.folder === 'copied') {
      this.refuse(other, 'ID_IN_USE');
      return false;
    }
    // Without a quorum nobody can tell that the invite is over.
    const isOutside = this.options.liar?.isOutside === true && this.#isStranger(other);
    if (isOutside && host.replica?.status().established === true) {
      this.network.refuse(pair, host, 'WAIT');
      this.network.redial(host);
      return false;
    }
    if (isRemoved(host, other.self.key)) {
      this.network.refuse(pair, host, 'REMOVED');
      this.refuse(other, 'REMOVED');
      return false;
    }
    const twin = this.#twinAt(host, other);
    const known = host.replica?.refusalOf(this.hello(other)) ?? null;
    if (known === null && twin !== undefined) return this.#settleClash(pair, twin, host);
    if (known === null) {
      this.#mustBeUnknowing(host, other);
      return true;
    }
    this.network.refuse(pair, host, known);
    if (known === 'DIVERGED') this.tellDiverged(other, host.id);
    else this.refuse(other, known);
    return false;
  }

  /**
   * Two machines have one id. The one on the newest list of voters, as the host knows it, keeps it. If neither is, both are
   * told. Nobody is let in yet: who has the id for good comes back.
   */
  #settleClash(newer: Pair, older: Pair, host: Host): false {
    const members = host.replica?.status().members ?? [];
    const hasVote = ({ self }: Host): boolean =>
      members.some(({ key, voter }) => voter && key === self.key);
    const [newcomer, holder] = [otherEnd(newer, host), otherEnd(older, host)];
    if (!hasVote(holder)) this.network.refuse(older, host, 'ID_CLASH');
    this.network.refuse(newer, host, 'ID_CLASH');
    if (hasVote(holder) || !hasVote(newcomer)) this.refuse(newcomer, 'ID_CLASH');
    this.network.redial(host);
    return false;
  }

  /** Two people have one id: the later one is told. */
  #refuseTwin({ a, b }: Pair): void {
    if (a.folder !== 'own' || b.folder !== 'own') return;
    const isFirst = this.checkers.isBoundTo(a.self) || a.index < b.index;
    this.refuse(isFirst && !this.checkers.isBoundTo(b.self) ? b : a, 'ID_CLASH');
  }

  /** The link to somebody else who has the newcomer's id. */
  #twinAt(host: Host, newcomer: Host): Pair | undefined {
    return this.network.pairsOf(host).find((pair) => {
      const other = otherEnd(pair, host);
      return pair.up && other !== newcomer && other.id === newcomer.id;
    });
  }

  /** A peer that remembers a higher promise than an old copy of the data has must not let that copy in. */
  #mustBeUnknowing(host: Host, other: Host): void {
    const known = other.folder === 'old' ? host.remembers(other.self.key) : undefined;
    if (known === undefined || compareEpochs(known.promised, other.disk.promised) <= 0) return;
    violated('refusal', `host ${host.name} lets host ${other.name} in with an old folder`);
  }

  /**
   * A process was refused for good: rightly, if its folder is not its own. A newcomer whose id is somebody
   * else's goes on under another one. Where two have one id and nobody can tell whose it is, one that is on a
   * list, as far as it knows, waits until that is settled.
   */
  protected override refuse(host: Host, reason: RefusalReason): void {
    if (host.liar !== null) {
      this.end(host, 'refused', false);
      return;
    }
    if (reason === 'ID_CLASH' || (reason === 'ID_TAKEN' && host.folder === 'own')) {
      const self = host.replica?.status().members.find(({ key }) => key === host.self.key);
      const waits = reason === 'ID_CLASH' && self?.voter === true;
      const stays = waits || this.checkers.isBoundTo(host.self) || host.folder !== 'own';
      if (!stays) this.#move(host);
      return;
    }
    if (reason === 'ROLLED_BACK' && host.folder === 'old') {
      this.#comeBack(host);
      return;
    }
    if (reason !== 'REMOVED' && !EXPECTED[host.folder].includes(reason)) {
      violated('refusal', `host ${host.name} was refused: ${reason}`);
    }
    this.coverage.refused++;
    host.queue?.crash(0);
    this.end(host, 'refused', false);
    if (reason === 'REMOVED') this.hooks.onStopped(host);
  }

  /**
   * Its own folder is lost, and with it the vote under its id. With the copy it goes on as another voter. What only the lost
   * folder had is lost.
   */
  #comeBack(host: Host): void {
    const { disk, self } = host;
    this.coverage.cameBack++;
    this.checkers.forgetSince(self.key, disk);
    if (host.ownFolder !== null) this.checkers.lose(host.ownFolder);
    host.ownFolder = null;
    this.#move(host);
  }

  /** The same key and the same data under an id that nobody has. */
  #move(host: Host): void {
    this.coverage.moved++;
    // It was told of machines, whatever ids they have.
    const seeds = [...host.seeds, ...host.wants];
    host.queue?.crash(0);
    this.end(host, 'refused', false);
    const id = 1 + Math.max(...this.hosts.map((other) => other.id));
    this.start(this.moveFolder(host, id), seeds);
  }

  protected override onEvent(host: Host, event: CoreEvent): void {
    switch (event.kind) {
      case 'accepted':
        this.checkers.onAccepted(host, event.message);
        break;
      case 'diverged':
        this.checkers.onDiverged(host, event.peer, event.stopped);
        break;
      case 'join-refused':
        // It may be told twice at once.
        if (host.running) this.refuse(host, 'ID_TAKEN');
        break;
      case 'left':
        this.close(host, true);
        break;
      case 'provisional':
        this.coverage.provisional++;
        break;
      case 'listed':
      case 'progress':
        break;
    }
  }
}

function hasVote(key: PeerKey, _self: PeerKey, known: Known): boolean {
  return known.get(key)?.bound === true;
}

function otherEnd({ a, b }: Pair, host: Host): Host {
  return a === host ? b : a;
}

/** A UUIDv7 text that is unique in the run. */
function messageId(number: number): MessageId {
  return `018bcfe5-6800-7000-8000-${number.toString(16).padStart(12, '0')}`;
}

/** What is remembered of the members of a group that exists when the run starts. */
function knownFrom(members: readonly Member[], disk: Disk): void {
  for (const member of members) {
    disk.known.set(member.key, { member, bound: true, promised: EPOCH_ZERO, nonce: 0 });
  }
}
