/** The headless peers of a room. Each final entry is checked against those of the other peers. */
import { setTimeout as wait } from 'node:timers/promises';
import { Cluster, type StartOptions } from '../../e2e/processes/cluster.ts';
import type { PeerProcess, StatusEvent } from '../../e2e/processes/peer-process.ts';
import { loopback } from '../../e2e/processes/test-network.ts';
import { must } from '../../shared/util/assert.ts';
import { textOf } from '../measure.ts';
import { type LockstepSide, type Members, poll } from './room.ts';

/** The newcomer has the lowest id, so that it is no cause for an election. */
const NEWCOMER = 1;
const FOUNDER = 2;
const POLL_MS = 5;
const CHAT_PAUSE_MS = 250;

/** A peer, and what it has reported so far. */
interface Member {
  readonly id: number;
  readonly peer: PeerProcess;
  status: StatusEvent | null;
  hasHadLeader: boolean;
  seq: number;
  texts: number;
}

export class LockstepMembers implements Members {
  readonly #cluster: Cluster;
  readonly #build: StartOptions;
  readonly #size: number;
  readonly #live: Member[] = [];
  readonly #hashes = new Map<number, string>();
  #sent = 0;
  #elections = 0;
  #leaderChanges = 0;
  #slowestTextMs: number | null = null;

  constructor({ args, build }: LockstepSide, size: number) {
    this.#cluster = new Cluster(args, { ...loopback, portOf: (id) => 6_000 + id });
    this.#build = build;
    this.#size = size;
  }

  /** Starts the peer through which the others join. */
  async found(): Promise<void> {
    const peer = await this.#cluster.startPeer(FOUNDER, [], this.#build);
    await peer.statusWhere('it leads', ({ established }) => established);
    this.#add(FOUNDER, peer);
  }

  join(): Promise<void> {
    const highest = FOUNDER + this.#size - 1;
    for (let id = FOUNDER + 1; id <= highest; id++) this.#spawn(id);
    return this.#untilAll(
      ({ status }) => status?.established === true && status.leader === highest,
    );
  }

  /** Resolves when all peers vote, are connected to each other, and have the same log. */
  settle(): Promise<void> {
    return this.#untilAll(
      ({ seq, status }) =>
        seq === this.#hashes.size &&
        status?.established === true &&
        status.lists.every((ids) => ids.length === this.#size) &&
        status.peers.filter(({ connected }) => connected).length === this.#size - 1,
    );
  }

  async failover(): Promise<void> {
    const leader = must(this.#live.at(-1), 'the highest peer');
    await this.#untilAll(({ status }) => status?.leader === leader.id);
    this.#live.pop();
    leader.peer.signal('SIGKILL');
    await this.burst([textOf(0)]);
  }

  burst(texts: readonly string[]): Promise<void> {
    for (const text of texts) this.#send(text, this.#live);
    return this.#untilAll((member) => member.texts === this.#sent);
  }

  /** The members chat, one text at a time, until a newcomer has the history. */
  async catchUp(): Promise<void> {
    const [members, history] = [[...this.#live], this.#sent];
    const newcomer = this.#spawn(NEWCOMER);
    while (newcomer.texts < history) {
      await wait(CHAT_PAUSE_MS);
      const begun = performance.now();
      this.#send(textOf(this.#sent), members);
      await this.#untilAll((member) => {
        // Updated while it waits, so that a text that never becomes final counts too.
        this.#slowestTextMs = Math.max(this.#slowestTextMs ?? 0, performance.now() - begun);
        return member === newcomer || member.texts === this.#sent;
      });
    }
  }

  counts(): ReturnType<Members['counts']> {
    for (const member of this.#live) this.#read(member);
    return Promise.resolve({
      elections: this.#elections,
      'leader changes shown': this.#leaderChanges,
      ...(this.#slowestTextMs !== null && { 'ms for the slowest text': this.#slowestTextMs }),
    });
  }

  close(): Promise<void> {
    // A phase that has run out of time still polls, and would take the exits for crashes.
    this.#live.length = 0;
    return this.#cluster.close();
  }

  #spawn(id: number): Member {
    return this.#add(id, this.#cluster.spawnPeer(id, [], this.#build));
  }

  #add(id: number, peer: PeerProcess): Member {
    const member = { id, peer, status: null, hasHadLeader: false, seq: 0, texts: 0 };
    this.#cluster.peers.set(id, peer);
    this.#live.push(member);
    return member;
  }

  #send(text: string, authors: readonly Member[]): void {
    const ref = this.#sent++;
    must(authors[ref % authors.length], 'an author').peer.send({ cmd: 'send', text, ref });
  }

  #untilAll(accepts: (member: Member) => boolean): Promise<void> {
    return poll(() => {
      for (const member of this.#live) this.#read(member);
      return this.#live.every(accepts);
    }, POLL_MS);
  }

  /** Consumes a peer's output. Throws if the peer has ended, refused a text, or left the common order. */
  #read(member: Member): void {
    const { id, peer } = member;
    if (peer.exit !== null) throw new Error(`peer ${id} has ended\n${peer.describe()}`);
    for (const event of peer.events.splice(0)) {
      if (event.event === 'error' && typeof event.ref === 'number')
        throw new Error(`peer ${id} has refused a text: ${event.message}`);
      if (event.event !== 'status') continue;
      if (member.hasHadLeader && event.leader !== member.status?.leader) this.#leaderChanges++;
      member.hasHadLeader ||= event.leader !== null;
      member.status = event;
    }
    for (const { hash, kind, seq, text } of peer.final.splice(0)) {
      const known = this.#hashes.get(seq);
      if (seq !== member.seq + 1 || (known ?? hash) !== hash)
        throw new Error(`peer ${id} has another order at seq ${seq}`);
      this.#hashes.set(seq, hash);
      member.seq = seq;
      if (known === undefined && kind === 'leader') this.#elections++;
      if (text !== null) member.texts++;
    }
  }
}
