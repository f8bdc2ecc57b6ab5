/**
 * Harness for fault scenarios: a cluster on a faulty network, a record of submitted messages, and history checks on all
 * output. `withTrial` runs one scenario, checks it and always cleans up; a failure includes each peer's latest output.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Random } from '../../shared/util/random.ts';
import { Cluster, isAgreed, type StartOptions, startTogether } from './cluster.ts';
import { ProcessHistoryChecker } from './histories.ts';
import { type PeerProcess, type StatusEvent, PEER_TIMEOUT_MS } from './peer-process.ts';
import { type TestNetwork, loopback } from './test-network.ts';

export interface TrialOptions<W extends TestNetwork> {
  /** Peers that start. The others join through the first. */
  readonly ids: readonly number[];
  /** Opens the peers' network, which is closed with the trial. */
  readonly wiring: (ids: readonly number[]) => Promise<W>;
  /** Further options of every peer. */
  readonly args?: readonly string[];
  /** How long the group may take to form, milliseconds. */
  readonly settleMs?: number;
  /** Per-peer overrides. */
  readonly start?: (id: number) => StartOptions;
}

/** The loopback network without faults, as a trial option. */
export function plainNetwork(): Promise<TestNetwork> {
  return Promise.resolve(loopback);
}

/** The context of a scenario. */
export class Trial<W extends TestNetwork> {
  readonly cluster: Cluster;
  readonly network: W;
  readonly histories = new ProcessHistoryChecker();
  readonly ids: readonly number[];
  readonly #startOptions: (id: number) => StartOptions;
  readonly #numbers = new Map<number, number>();

  constructor(options: TrialOptions<W>, network: W) {
    this.network = network;
    this.ids = options.ids;
    this.cluster = new Cluster(options.args ?? [], network);
    this.#startOptions = options.start ?? (() => ({}));
  }

  peer(id: number): PeerProcess {
    return this.cluster.peer(id);
  }

  /** Starts a peer, or starts it again, and waits until it is ready. */
  async start(id: number, options = this.#startOptions(id)): Promise<PeerProcess> {
    const peer = await this.cluster.startPeer(id, [], options);
    this.histories.follow(id, peer);
    return peer;
  }

  /** Gives a peer messages to send, in one go; their texts are their refs. */
  send(id: number, count: number, padding = ''): readonly string[] {
    const texts = Array.from({ length: count }, () => {
      const number = (this.#numbers.get(id) ?? 0) + 1;
      this.#numbers.set(id, number);
      return `p${id}.${number}${padding}`;
    });
    for (const text of texts) this.histories.sent(id, text);
    this.peer(id).send(...texts.map((text) => ({ cmd: 'send', text, ref: text })));
    return texts;
  }

  /** Makes a peer delete a message that its process has accepted, if one is left. */
  deleteOne(id: number, random: Random): void {
    const peer = this.peer(id);
    const left = [...peer.accepted].flatMap(([text, message]) => {
      const isText = typeof text === 'string' && text.startsWith(`p${id}.`);
      return isText && !this.histories.isDeletionRequested(message) ? { text, message } : [];
    });
    if (left.length === 0) return;
    const gone = random.pick(left);
    peer.send({ cmd: 'delete', message: gone.message, ref: this.histories.deletes(id, gone) });
  }

  /** Waits until the peer has accepted these messages, which means that they are persisted. */
  async accepted(id: number, texts: readonly string[]): Promise<void> {
    const peer = this.peer(id);
    let next = 0;
    await peer.until(`${texts.length} accepted`, () => {
      // Texts may be long, and a peer emits hundreds of events a second, so check each text once.
      while (next < texts.length && peer.accepted.has(texts[next])) next++;
      return next === texts.length;
    });
  }

  /** Waits until these peers have reported these texts as final. */
  async final(
    ids: readonly number[],
    texts: readonly string[],
    limitMs = PEER_TIMEOUT_MS,
  ): Promise<void> {
    await Promise.all(
      ids.map((id) => {
        const peer = this.peer(id);
        const open = new Set(texts);
        let seen = 0;
        return peer.until(
          `${texts.length} messages final at peer ${id}`,
          () => {
            for (; seen < peer.final.length; seen++) open.delete(peer.final[seen]?.text ?? '');
            return open.size === 0;
          },
          limitMs,
        );
      }),
    );
  }

  /** Waits until this peer has shown this text, final or not. */
  async shown(id: number, text: string, limitMs = PEER_TIMEOUT_MS): Promise<void> {
    const peer = this.peer(id);
    let finals = 0;
    let events = 0;
    await peer.until(
      `“${text}” shown by peer ${id}`,
      () => {
        for (; finals < peer.final.length; finals++) {
          if (peer.final[finals]?.text === text) return true;
        }
        for (; events < peer.events.length; events++) {
          const event = peer.events[events];
          if (event?.event === 'provisional' && event.text === text) return true;
        }
        return false;
      },
      limitMs,
    );
  }

  /**
   * Waits until the group has converged (`Cluster.look`) and every accepted message is final, checking all reports
   * meanwhile. Returns the violations.
   */
  async waitForConvergence(limitMs: number, leader: 'highest' | 'any'): Promise<Faults> {
    const deadline = Date.now() + limitMs;
    for (;;) {
      const peers = this.cluster.running();
      const { isSettled, statuses } = await this.cluster.pollConvergence(leader);
      const faults = [...this.histories.check()];
      const [first] = peers;
      if (this.histories.gap !== null && first !== undefined && isAgreed(statuses, 'any')) {
        faults.push(...(await this.histories.fillGap(first)));
      }
      if (faults.length > 0) return faults;
      if (isSettled && this.histories.counts().open === 0) return [];
      if (Date.now() > deadline) return [this.#unrest(statuses, limitMs)];
      await peers[0]?.change(50);
    }
  }

  /** Waits for convergence, then also checks all data folders. */
  async atRest(limitMs = PEER_TIMEOUT_MS): Promise<Faults> {
    const faults = await this.waitForConvergence(limitMs, 'highest');
    return faults.length > 0 ? faults : await this.histories.atRest(this.cluster.running());
  }

  /** Saves the violations and every peer's output beside the data folders and logs. */
  keepEvidence(violations: readonly string[]): void {
    const { home, peers } = this.cluster;
    const words = `${violations.join('\n')}\n\n${this.cluster.describe()}\n`;
    writeFileSync(join(home, 'violations.txt'), words);
    for (const [id, peer] of peers) {
      const lines = [...peer.events, ...peer.final].map((event) => JSON.stringify(event));
      writeFileSync(join(home, `peer-${id}.events.jsonl`), lines.join('\n'));
    }
  }

  /** Starts all peers and waits until they form a group. */
  async begin(settleMs?: number): Promise<void> {
    await startTogether(this.ids, (id) => this.start(id));
    await this.cluster.settled(settleMs);
  }

  /** Runs a scenario. On failure the error includes every peer's latest output. */
  async runScenario<Result>(story: (trial: this) => Promise<Result>): Promise<Result> {
    try {
      return await story(this);
    } catch (error) {
      throw new Error(`${String(error)}\n\n${this.cluster.describe()}`, { cause: error });
    }
  }

  /** Ends every process, removes every file, and undoes the network. */
  async close(): Promise<void> {
    await this.cluster.close();
    await this.network.close();
  }

  /** Explains why the group has not converged. */
  #unrest(statuses: readonly StatusEvent[], limitMs: number): string {
    const open = this.histories.open();
    const lines = [
      `no rest within ${limitMs} ms, ${open.length} messages open: ${open.slice(0, 5).join(', ')}`,
      ...statuses.map((status) => JSON.stringify({ ...status, members: undefined })),
    ];
    return lines.join('\n');
  }
}

type Faults = readonly string[];

/** Starts a group and waits until it has converged. The caller closes it. */
export async function openTrial<W extends TestNetwork>(
  options: TrialOptions<W>,
): Promise<Trial<W>> {
  const group = new Trial(options, await options.wiring(options.ids));
  try {
    await group.runScenario(() => group.begin(options.settleMs));
    return group;
  } catch (error) {
    await group.close();
    throw error;
  }
}

/** Runs a scenario on a fresh, converged group, and cleans up afterwards. */
export async function withTrial<W extends TestNetwork, Result>(
  options: TrialOptions<W>,
  story: (trial: Trial<W>) => Promise<Result>,
): Promise<Result> {
  const group = await openTrial(options);
  try {
    return await group.runScenario(story);
  } finally {
    await group.close();
  }
}
