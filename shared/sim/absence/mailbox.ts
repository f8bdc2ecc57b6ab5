/**
 * The simulated mailbox of a randomised run. Hosts post the contents of their disks, and envelopes are delayed, duplicated,
 * reordered, partly delivered, forged or lost. It also blocks connections in runs whose hosts are rarely online together.
 */
import type { Message, MessageId, PeerKey } from '../../protocol/types.ts';
import { Random } from '../../util/random.ts';
import { isRemoved } from '../departures.ts';
import { type Host, type HostPair, actor } from '../host.ts';
import { type SimCluster, memberFor } from '../machines.ts';
import type { MailOptions } from '../options.ts';
import { type Envelope, finalityFor, envelopeOf, forged, messagesAmong } from './envelope.ts';

/** An envelope on its way to one host. */
interface Delivery {
  readonly at: number;
  readonly envelope: Envelope;
}

/** The key of a peer that no voter set has. */
const OUTSIDER = memberFor(999_999, 0).key;
/** With `meets: 'rarely'`, the probabilities per turn that the hosts become able to connect, and that they are separated again. */
const MEET_CHANCE = 0.01;
const SEPARATE_CHANCE = 0.05;
/** The probability per turn that a host is held until its next turn (M10). */
const HOLD_CHANCE = 0.02;

export class SimMailbox {
  readonly #sim: SimCluster;
  readonly #options: MailOptions;
  readonly #random: Random;
  readonly #holds: Random;
  readonly #next = actor(() => this.#turn());
  readonly #inboxes = new Map<Host, readonly Delivery[]>();
  /** The messages that each host keeps until their predecessors arrive. */
  readonly #detached = new Map<Host, Map<MessageId, Message>>();
  /** The processes that have finished their first read, and are not held. */
  readonly #haveRead = new Set<number>();
  #isApart: boolean;
  #isHealed = false;

  constructor(sim: SimCluster, options: MailOptions) {
    this.#sim = sim;
    this.#options = options;
    this.#random = new Random(sim.options.seed ^ 0x1f83_d9ab);
    this.#holds = new Random(sim.options.seed ^ 0x5be0_cd18);
    this.#isApart = options.meets !== 'often';
    sim.queue.schedule(this.#next, 0);
  }

  /** True if these two hosts can't connect now. With `meets: 'never'`, only the first host is isolated. */
  keepsApart({ a }: HostPair): boolean {
    return this.#isApart && (this.#options.meets === 'rarely' || a.index === 0);
  }

  /**
   * Mail stays unreliable after faults are healed. Only with `meets: 'never'` do the hosts keep posting, and the first host
   * stays isolated until {@link meet}.
   */
  heal(gone: ReadonlySet<PeerKey>): void {
    this.#isHealed = true;
    this.#detached.clear();
    // A removal that no remaining host holds is treated as if it never happened, so drop the envelopes that carry it.
    const isVoid = ({ id }: Message): boolean => {
      const who = this.#sim.departures.removedBy(id);
      return who !== null && !gone.has(who);
    };
    for (const [host, inbox] of this.#inboxes) {
      this.#inboxes.set(
        host,
        inbox.filter(({ envelope }) => !envelope.messages.some(isVoid)),
      );
    }
    if (this.#options.meets === 'rarely') this.meet();
  }

  meet(): void {
    this.#isApart = false;
    for (const host of this.#sim.hosts) this.#sim.network.redial(host);
  }

  /** Envelopes name their group, so a fork ignores the earlier ones. */
  onFork(): void {
    this.#inboxes.clear();
  }

  onDetached(host: Host, messages: readonly Message[]): void {
    const detached = this.#detached.get(host) ?? new Map<MessageId, Message>();
    for (const message of messages) detached.set(message.id, message);
    this.#detached.set(host, detached);
    this.#sim.coverage.detached += messages.length;
  }

  #turn(): void {
    const sim = this.#sim;
    const random = this.#random;
    sim.queue.schedule(this.#next, sim.now + this.#options.gapMs * 2 * random.unit() + 0.01);
    if (this.#options.meets === 'rarely' && !this.#isHealed) this.#maybeMeetOrSeparate();
    const up = sim.hosts.filter(({ state }) => state === 'up');
    if (up.length === 0) return;
    const host = random.pick(up);
    // Known limit: a host restored from an old copy of its data is no longer detected as rolled back once it catches up by mail.
    if (host.folder === 'own') {
      if (!this.#isHealed || this.#isApart) this.#post(host);
      this.#read(host);
    }
    if (host.state !== 'up') return;
    const hasRead = this.#haveRead.has(host.process);
    if (hasRead && (this.#isHealed || !this.#holds.chance(HOLD_CHANCE))) return;
    if (hasRead) this.#haveRead.delete(host.process);
    else this.#haveRead.add(host.process);
    sim.stepReplica(host, { kind: 'mail', mail: { kind: hasRead ? 'hold' : 'read' } });
    sim.drain(host);
  }

  #maybeMeetOrSeparate(): void {
    if (!this.#random.chance(this.#isApart ? MEET_CHANCE : SEPARATE_CHANCE)) return;
    if (this.#isApart) {
      this.meet();
      return;
    }
    this.#isApart = true;
    const { network } = this.#sim;
    for (const { pair } of network.directions()) network.breakConnection(pair);
  }

  #post(host: Host): void {
    const sim = this.#sim;
    const random = this.#random;
    const { doubled, lateMs, lost } = this.#options;
    const envelope = this.#maybeForged(envelopeOf(host));
    for (const to of sim.hosts) {
      if (!to.running && to.state !== 'down') continue;
      const copies = random.chance(lost) ? 0 : random.chance(doubled) ? 2 : 1;
      const deliveries = Array.from({ length: copies }, () => ({
        at: sim.now + lateMs * random.unit() ** 2,
        envelope,
      }));
      this.#inboxes.set(to, [...(this.#inboxes.get(to) ?? []), ...deliveries]);
    }
  }

  /** A forger can sign only as itself: as an outsider, or as a learner that has never voted. */
  #maybeForged(envelope: Envelope): Envelope {
    const sim = this.#sim;
    const random = this.#random;
    if (!random.chance(this.#options.forged)) return envelope;
    sim.coverage.forgedMail++;
    const learners = sim.hosts.filter(({ isLearner }) => isLearner).map(({ self }) => self.key);
    const signers = learners.filter((key) => !sim.checkers.isFounder(key));
    return forged(envelope, sim.chainHash, random.pick([null, OUTSIDER, ...signers.slice(0, 1)]));
  }

  #read(host: Host): void {
    const sim = this.#sim;
    const inbox = this.#inboxes.get(host) ?? [];
    this.#inboxes.set(
      host,
      inbox.filter(({ at }) => at > sim.now),
    );
    const due = inbox.filter(({ at }) => at <= sim.now).sort((a, b) => a.at - b.at);
    for (const { envelope } of due) {
      if (host.state === 'up' && !isRemoved(host, envelope.from.key)) this.#open(host, envelope);
    }
  }

  #open(host: Host, envelope: Envelope): void {
    const sim = this.#sim;
    const random = this.#random;
    // Unless the reader trusts the checkpoint, it treats the messages of final entries as pending.
    const final = envelope.log.slice(Math.max(0, host.delivered - random.below(30)));
    const all = [...messagesAmong(final), ...envelope.messages];
    sim.hear(host, all);
    if (host.state !== 'up') return;
    sim.coverage.mail++;
    const members = [{ ...envelope.from, address: '' }];
    sim.stepReplica(host, { kind: 'mail', mail: { kind: 'members', members } });
    const inputs = finalityFor(host, envelope, random.chance(0.8));
    if (inputs !== 'conflict')
      for (const mail of inputs) sim.stepReplica(host, { kind: 'mail', mail });
    const received = random.chance(0.3) ? all.filter(() => random.chance(0.7)) : all;
    const messages = [...(this.#detached.get(host)?.values() ?? []), ...received];
    this.#detached.delete(host);
    if (random.chance(0.2)) messages.reverse();
    sim.stepReplica(host, { kind: 'mail', mail: { kind: 'messages', messages } });
    sim.drain(host);
  }
}
