/**
 * A cluster of headless peers on loopback, each with a port and a data folder under one temporary root that `close`
 * removes. Peers can be killed and restarted; `describe` returns their latest output for failure messages.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../free-port.ts';
import { type FinalEvent, PeerProcess, PEER_TIMEOUT_MS, type StatusEvent } from './peer-process.ts';
import { type TestNetwork, loopback } from './test-network.ts';

/** More concurrent starts would only compete for CPU, and could time out. */
const STARTS_AT_ONCE = 4;

/** Overrides for one start of one peer. */
export interface StartOptions {
  /** Another build of the program than the one in dist. */
  readonly program?: string;
  /** Command prefix. */
  readonly wrap?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Options for finding the group; by default the peer dials the peer that started first. */
  readonly joinBy?: readonly string[];
}

export class Cluster {
  readonly home = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  readonly peers = new Map<number, PeerProcess>();
  readonly #ports = new Map<number, number>();
  /** Processes of this build on a new data folder. Each adds a features record to the log by itself. */
  readonly #newcomers = new Set<PeerProcess>();
  readonly #args: readonly string[];
  readonly #wiring: TestNetwork;
  #seed: number | null = null;

  /** The caller still owns the network and closes it. */
  constructor(args: readonly string[] = [], wiring: TestNetwork = loopback) {
    this.#args = args;
    this.#wiring = wiring;
  }

  /** Starts peers 1 … size and waits until all are voters, the highest leads, and nothing is in flight. */
  static async start(
    size: number,
    args: readonly string[] = [],
    wiring: TestNetwork = loopback,
  ): Promise<Cluster> {
    const cluster = new Cluster(args, wiring);
    try {
      const ids = Array.from({ length: size }, (_, i) => i + 1);
      await startTogether(ids, (id) => cluster.startPeer(id));
      await cluster.settled();
      return cluster;
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  /** The running peer with this id. */
  peer(id: number): PeerProcess {
    const peer = this.peers.get(id);
    if (peer === undefined) throw new Error(`peer ${id} was not started`);
    return peer;
  }

  /** Peers whose process runs. */
  running(): readonly PeerProcess[] {
    return [...this.peers.values()].filter((peer) => peer.exit === null);
  }

  /** Data folder of a peer. */
  dataOf(id: number): string {
    return join(this.home, `peer-${id}`);
  }

  /** Whether a database of any peer holds these words. */
  isOnDisk(words: string): boolean {
    return [...this.peers.keys()].some((id) =>
      readdirSync(this.dataOf(id))
        .filter((name) => /\.(?:db|db-wal|journal)$/.test(name))
        .some((name) => readFileSync(join(this.dataOf(id), name)).includes(words)),
    );
  }

  portOf(id: number): number {
    const port = this.#ports.get(id);
    if (port === undefined) throw new Error(`peer ${id} never listened`);
    return port;
  }

  /** Starts or restarts a peer with its data folder, and waits until it is ready. */
  async startPeer(
    id: number,
    args: readonly string[] = [],
    options: StartOptions = {},
  ): Promise<PeerProcess> {
    mkdirSync(this.dataOf(id), { recursive: true });
    // A restart needs the same port, which the OS could meanwhile give away if it had picked it.
    if (!this.#ports.has(id) && this.#wiring.portOf(id) === 0)
      this.#ports.set(id, await freePort());
    const peer = this.spawnPeer(id, args, options);
    this.peers.set(id, peer);
    const ready = await peer.until('ready', () => {
      if (peer.exit !== null) throw new Error(`peer ${id} ended\n${peer.describe()}`);
      return peer.events.find((event) => event.event === 'ready');
    });
    if (ready.commit === 0 && options.program === undefined) this.#newcomers.add(peer);
    this.#ports.set(id, ready.port);
    this.#wiring.listening(id, ready.port);
    this.#seed ??= id;
    return peer;
  }

  /** Starts a process for a peer without waiting for anything. */
  spawnPeer(
    id: number,
    args: readonly string[] = [],
    { program, wrap = [], env = {}, joinBy = this.#firstPeer(id) }: StartOptions = {},
  ): PeerProcess {
    const wiring = this.#wiring;
    const port = String(this.#ports.get(id) ?? wiring.portOf(id));
    return new PeerProcess({
      home: this.home,
      logFile: join(this.home, `peer-${id}.log`),
      ...(program === undefined ? {} : { program }),
      wrap: [...wiring.wrapOf(id), ...wrap],
      env,
      args: [
        ...['--json', '--id', String(id), '--data', this.dataOf(id)],
        ...['--host', wiring.hostOf(id), '--port', port],
        ...joinBy,
        ...wiring.argsOf(id),
        ...this.#args,
        ...args,
      ],
    });
  }

  /** The peer that started first, as a seed for this one. */
  #firstPeer(id: number): readonly string[] {
    const seed = this.#seed;
    if (seed === null || seed === id) return [];
    return ['--seed', `${seed}:${this.#wiring.hostOf(seed)}:${this.portOf(seed)}`];
  }

  /**
   * Waits until the group has converged (`look`) under its highest running peer. Call it before asserting anything
   * about the group as a whole.
   */
  async settled(limitMs = PEER_TIMEOUT_MS): Promise<void> {
    const deadline = Date.now() + limitMs;
    for (;;) {
      if ((await this.pollConvergence('highest')).isSettled) return;
      if (Date.now() > deadline) {
        throw new Error(`not settled within ${limitMs} ms\n${this.describe()}`);
      }
      await this.running()[0]?.change(50);
    }
  }

  /** Polls every running peer's status. The group has converged if they agree and none has an outstanding write. */
  async pollConvergence(
    leader: 'highest' | 'any',
  ): Promise<{ readonly isSettled: boolean; readonly statuses: readonly StatusEvent[] }> {
    const peers = this.running();
    // Remembered, because benchmarks discard the entries that a peer has reported.
    for (const peer of peers)
      if (this.#newcomers.has(peer) && hasAnnounced(peer)) this.#newcomers.delete(peer);
    // Check before the statuses, which count a message as pending only once it is persisted.
    const isIdle = peers.every((peer) => peer.unanswered.size === 0 && !this.#newcomers.has(peer));
    const statuses = await Promise.all(peers.map((peer) => peer.status()));
    return { isSettled: isIdle && isAgreed(statuses, leader), statuses };
  }

  /** Waits until the status of every running peer satisfies `accepts`. */
  async allStatus(
    what: string,
    accepts: Parameters<PeerProcess['statusWhere']>[1],
    limitMs = PEER_TIMEOUT_MS,
  ): Promise<void> {
    await Promise.all(this.running().map((peer) => peer.statusWhere(what, accepts, limitMs)));
  }

  /** Waits until every running peer has reported these messages as final. */
  async allFinal(messages: readonly string[], limitMs = PEER_TIMEOUT_MS): Promise<void> {
    await Promise.all(
      this.running().map((peer) =>
        peer.until(
          `${messages.length} messages final`,
          () => {
            const told = new Set(peer.final.map((entry) => entry.message));
            return messages.every((message) => told.has(message));
          },
          limitMs,
        ),
      ),
    );
  }

  /** Ends every process. */
  async stop(): Promise<void> {
    await Promise.all([...this.peers.values()].map((peer) => peer.kill()));
  }

  /** Ends every process and removes every file. */
  async close(): Promise<void> {
    await this.stop();
    rmSync(this.home, { recursive: true, force: true });
  }

  /** The latest output of every peer, for failure messages. */
  describe(): string {
    return [...this.peers.values()].map((peer) => peer.describe()).join('\n\n');
  }
}

/**
 * True if all peers share an established leader, a voter set that includes them and a history, with nothing pending.
 */
export function isAgreed(statuses: readonly StatusEvent[], leader: 'highest' | 'any'): boolean {
  const ids = statuses.map(({ id }) => id);
  const views = new Set(statuses.map((s) => [s.leader, s.epoch, s.commit, s.hash].join(' ')));
  return (
    views.size === 1 &&
    (leader === 'any' || statuses[0]?.leader === Math.max(...ids)) &&
    statuses.every(
      ({ established, lists, pending, voters }) =>
        established &&
        pending === 0 &&
        lists.length === 1 &&
        ids.every((id) => voters.includes(id)),
    )
  );
}

/** True once the peer's own features record is final. */
function hasAnnounced({ events, final }: PeerProcess): boolean {
  const key = events.find((event) => event.event === 'ready')?.key;
  return final.some(({ author, features }) => author === key && features !== undefined);
}

/** Starts the first of these peers and then the others, who join through it. */
export async function startTogether(
  ids: readonly number[],
  start: (id: number) => Promise<unknown>,
): Promise<void> {
  const [first, ...others] = ids;
  if (first !== undefined) await start(first);
  while (others.length > 0) await Promise.all(others.splice(0, STARTS_AT_ONCE).map(start));
}

/** Returns the inconsistencies among the histories that the processes reported. */
export function historyViolations(
  histories: readonly (readonly FinalEvent[])[],
): readonly string[] {
  const faults: string[] = [];
  const canonical = new Map<number, FinalEvent>();
  for (const history of histories) {
    let expected = history[0]?.seq;
    const seen = new Set<string>();
    for (const entry of history) {
      if (entry.seq !== expected) faults.push(`seq ${entry.seq} where ${expected} was due`);
      expected = entry.seq + 1;
      if (seen.has(entry.message)) faults.push(`message ${entry.message} is told twice`);
      seen.add(entry.message);
      const known = canonical.get(entry.seq);
      if (known === undefined) canonical.set(entry.seq, entry);
      else if (known.hash !== entry.hash || known.message !== entry.message) {
        faults.push(`seq ${entry.seq} differs: ${known.message} and ${entry.message}`);
      }
    }
  }
  return faults;
}

/** Returns violations of per-author FIFO order: messages committed in another order than they were accepted. */
export function orderViolations(
  history: readonly FinalEvent[],
  sent: ReadonlyMap<number, readonly string[]>,
): readonly string[] {
  const faults: string[] = [];
  const order = new Map(history.map(({ message, seq }) => [message, seq]));
  for (const [author, messages] of sent) {
    let last = 0;
    for (const message of messages) {
      const seq = order.get(message);
      if (seq === undefined) faults.push(`message ${message} of ${author} is lost`);
      else if (seq < last) faults.push(`message ${message} of ${author} stands too early`);
      else last = seq;
    }
  }
  return faults;
}
