/**
 * The lab: a few real peers on this computer, each a separate process with its own connections and data folder, plus
 * fault injection. It reports the peers' trace events and its own actions. Ending the lab ends the processes and
 * deletes their data.
 */
import { mkdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type LabAction, LAB_PEERS_MAX } from '../../shared/ipc/inspector.ts';
import type { PeerId, PeerKey } from '../../shared/model.ts';
import type { TraceEvent, CheckResult, ReportedTraceEvent } from '../../shared/trace/events.ts';
import { LineSplitter } from '../platform/line-splitter.ts';
import { monotonicNow } from '../util/clock.ts';
import { isDeepEqual } from '../util/deep-equal.ts';
import {
  type ObservedFinal,
  HistoryChecker,
  type ObservedProcess,
  type ObservedEvent,
} from './checker.ts';
import { LabNetwork } from './network.ts';
import { type ScenarioCommand, Scenarios } from './scenarios.ts';
import type { ListOutputLine } from './seat-race.ts';

/** Names of the lab's peers; the first three start with the lab. */
const NAMES = ['Ada', 'Ben', 'Cleo', 'Dina', 'Emil', 'Fay', 'Gus', 'Hana', 'Ivo', 'Jana'];

export const LAB_IDS: readonly PeerId[] = NAMES.slice(0, LAB_PEERS_MAX).map((_, at) => at + 1);

const FOUNDERS = 3;

/**
 * Output is checked in batches after this delay, because the order of events across the processes' pipes is undefined.
 */
const CHECK_DELAY_MS = 100;

/** A running process of the headless peer. */
export interface LabProcess {
  /** Undefined if the process exited immediately. */
  readonly pid: number | undefined;
  /** Writes a command as a line of JSON. */
  readonly write: (line: string) => void;
}

export interface LabProcessOptions {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly onOutput: (bytes: Buffer) => void;
  /** Called when the process has exited. Its last output may still arrive. */
  readonly onExit: () => void;
}

/** Starts the headless peer. */
export type StartLabProcess = (options: LabProcessOptions) => Promise<LabProcess>;

/** Receives the events that the lab reports to its renderer. */
export type LabTraceListener = (events: readonly (ReportedTraceEvent | TraceEvent)[]) => void;

interface Running {
  readonly process: LabProcess;
  readonly ended: Promise<void>;
  isPaused: boolean;
  isKilled: boolean;
}

/** A process's output, as collected for the checker. */
interface LabProcessOutput extends ObservedProcess {
  readonly events: ObservedEvent[];
  readonly final: ObservedFinal[];
}

/** A line of a peer's output. */
type LabOutputLine =
  | { readonly event: 'facts'; readonly facts: readonly ReportedTraceEvent[] }
  | { readonly event: 'history'; readonly entries: readonly ObservedFinal[] }
  | ({ readonly event: 'final' } & ObservedFinal)
  | (Extract<ObservedEvent, { event: 'ready' }> & { readonly port: number })
  /** `ref` is the id of the invited peer. */
  | { readonly event: 'invite'; readonly link: string; readonly ref: PeerId }
  | Extract<ObservedEvent, { event: 'accepted' | 'error' | 'status' }>
  | Extract<ListOutputLine, { event: 'result' }>
  | { readonly event: 'provisional' | 'progress' };

export class Lab {
  readonly #start: StartLabProcess;
  readonly #listener: LabTraceListener;
  readonly #folder: string;
  readonly #running = new Map<PeerId, Running>();
  /** The peers that are running or being spawned. */
  readonly #started = new Set<PeerId>();
  /** All members of the group, running or not. They join in ascending order. */
  readonly #members = new Set<PeerId>();
  readonly #ids = new Map<PeerKey, PeerId>();
  readonly #scenarios: Scenarios;
  readonly #checker = new HistoryChecker();
  #verdict: CheckResult = { final: 0, open: 0, broken: null };
  /** The first violation. */
  #broken: string | null = null;
  #checkTimer: NodeJS.Timeout | null = null;
  /** Messages that restarted peers found on disk, not yet checked. */
  #recovered: { readonly peer: PeerId; readonly held: ReadonlySet<string> }[] = [];
  /** The peers on the far side of the network partition. */
  #partitioned: ReadonlySet<PeerId> = new Set();
  /** Directed connections with an injected fault. */
  #faultyLinks = new Map<string, Extract<LabAction, { kind: 'treat' }>>();
  #network: LabNetwork | null = null;
  #isEnding = false;

  /** The lab owns `folder` and deletes everything in it. */
  constructor(folder: string, start: StartLabProcess, listener: LabTraceListener) {
    this.#folder = folder;
    this.#start = start;
    this.#listener = listener;
    this.#scenarios = new Scenarios({
      act: (act) => this.act(act),
      members: () => [...this.#members],
      isUp: (peer) => this.#running.has(peer),
      nameOf,
      nameOfKey: (key) => nameOf(this.#ids.get(key) ?? 0),
      command: (peer, command) => this.#command(peer, command),
      fail: (what) => this.#checkSoon([what]),
      mend: () => this.#restoreAll(),
      split: (partitioned) => this.#split(partitioned),
    });
  }

  /** Starts the peers: the first one founds a group, the others are invited. */
  async begin(): Promise<void> {
    // A crash of the app may have left an earlier lab's data.
    await this.#deleteAll();
    this.#network = await LabNetwork.open(LAB_IDS);
    this.#emit({ at: monotonicNow(), kind: 'judged', ...this.#verdict });
    const [first = 1, ...others] = LAB_IDS.slice(0, FOUNDERS);
    this.#members.add(first);
    await this.#startPeer(first, ['--port', '0']);
    for (const id of others) this.#invite(id);
    void this.#scenarios.open();
  }

  /** Applies an action. An action that no longer applies is ignored. */
  act(act: LabAction): void {
    if (this.#isEnding) return;
    switch (act.kind) {
      case 'play':
        void this.#scenarios.play(act.scenario);
        break;
      case 'join': {
        const id = LAB_IDS.find((candidate) => !this.#members.has(candidate));
        if (id !== undefined) this.#invite(id);
        break;
      }
      case 'treat':
        this.#treat(act);
        break;
      case 'start':
        if (!this.#started.has(act.peer) && this.#members.has(act.peer)) {
          void this.#startPeer(act.peer, []);
        }
        break;
      case 'cross': {
        const partitioned = new Set(this.#partitioned);
        if (!partitioned.delete(act.peer)) partitioned.add(act.peer);
        this.#split(partitioned);
        break;
      }
      case 'say':
        this.#command(act.peer, { cmd: 'send', text: act.text, ref: act.text });
        break;
      default:
        this.#signal(act.peer, act.kind);
    }
  }

  /** Ends every process and deletes what it stored. */
  async end(): Promise<void> {
    this.#isEnding = true;
    this.#scenarios.stop();
    if (this.#checkTimer !== null) clearTimeout(this.#checkTimer);
    const running = [...this.#running.values()];
    for (const { process } of running) sendSignal(process, 'SIGKILL');
    await Promise.all(running.map(({ ended }) => ended));
    await this.#network?.close();
    await this.#deleteAll();
  }

  async #deleteAll(): Promise<void> {
    await rm(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  #signal(peer: PeerId, kind: 'kill' | 'pause' | 'resume'): void {
    const running = this.#running.get(peer);
    if (running === undefined) return;
    // Read before the signal: on a busy computer the other peers react to it before this process runs again.
    const at = monotonicNow();
    switch (kind) {
      case 'kill':
        if (running.isKilled || !sendSignal(running.process, 'SIGKILL')) break;
        running.isKilled = true;
        this.#emit({ at, peer, kind: 'ends', how: 'crashed' });
        break;
      case 'pause':
        if (running.isPaused || !sendSignal(running.process, 'SIGSTOP')) break;
        running.isPaused = true;
        this.#emit({ at, peer, kind: 'freezes' });
        break;
      case 'resume':
        if (!running.isPaused) break;
        running.isPaused = false;
        this.#emit({ at, peer, kind: 'thaws' });
        sendSignal(running.process, 'SIGCONT');
        break;
    }
  }

  #command(peer: PeerId, command: ScenarioCommand): void {
    const running = this.#running.get(peer);
    if (running === undefined) return;
    if (command.ref !== undefined) this.#checker.sent(peer, command.ref);
    running.process.write(JSON.stringify(command));
  }

  /** Has a member create an invite, with which the new peer then starts. */
  #invite(id: PeerId): void {
    const [host] = this.#running.values();
    if (host === undefined) return;
    this.#members.add(id);
    host.process.write(JSON.stringify({ cmd: 'invite', ref: id }));
  }

  /** Resolves when the peer listens and knows its group. */
  async #startPeer(id: PeerId, options: readonly string[]): Promise<void> {
    this.#started.add(id);
    const data = join(this.#folder, String(id));
    const home = join(this.#folder, 'home');
    mkdirSync(home, { recursive: true });
    const own = ['--json', '--facts', '--id', String(id), '--name', nameOf(id), '--data', data];
    const args = [...own, ...options, ...(this.#network?.optionsFor(id) ?? [])];
    const output: LabProcessOutput = { pid: id, exit: null, events: [], final: [], garbage: [] };
    this.#checker.follow(id, output);
    return new Promise((resolve) => {
      const splitter = new LineSplitter(
        (line) => {
          const parsed = JSON.parse(line) as LabOutputLine;
          this.#handleLine(id, parsed, output);
          if (parsed.event === 'ready') resolve();
        },
        () => undefined,
      );
      let onEnded = (): void => undefined;
      const ended = new Promise<void>((settle) => {
        onEnded = settle;
      });
      const onExit = (): void => {
        this.#onExit(id);
        onEnded();
      };
      const onOutput = (bytes: Buffer): void => splitter.feed(bytes);
      void this.#start({ args, env: { LOCKSTEP_HOME: home }, onOutput, onExit }).then((process) => {
        this.#running.set(id, { process, ended, isPaused: false, isKilled: false });
        // The lab was closed meanwhile.
        if (this.#isEnding) sendSignal(process, 'SIGKILL');
      });
    });
  }

  #onExit(id: PeerId): void {
    const isReported = this.#running.get(id)?.isKilled === true;
    this.#running.delete(id);
    this.#started.delete(id);
    this.#scenarios.onExit(id);
    if (this.#isEnding) return;
    if (!isReported) this.#emit({ at: monotonicNow(), peer: id, kind: 'ends', how: 'crashed' });
    void this.#network?.down(id);
  }

  #handleLine(id: PeerId, line: LabOutputLine, output: LabProcessOutput): void {
    if (line.event === 'accepted' || line.event === 'final' || line.event === 'result')
      this.#scenarios.onListLine(id, line);
    switch (line.event) {
      case 'facts':
        for (const fact of line.facts) this.#track(id, fact);
        this.#emit(...line.facts);
        return;
      case 'invite':
        void this.#startPeer(line.ref, ['--port', '0', '--invite', line.link]);
        return;
      case 'history':
        this.#checkSoon(this.#checker.learn(line.entries));
        return;
      case 'final':
        output.final.push(line);
        break;
      case 'ready':
        void this.#network?.up(id, line.port);
        this.#ids.set(line.key, id);
        output.events.push(line);
        break;
      case 'accepted':
      case 'error':
      case 'status':
        output.events.push(line);
        break;
      default:
        return;
    }
    this.#checkSoon();
  }

  #track(id: PeerId, fact: ReportedTraceEvent): void {
    // A process's last output may arrive after its exit.
    if (this.#running.has(id)) this.#scenarios.onTraceEvent(id, fact);
    if (fact.kind !== 'begins') return;
    const logged = fact.log.flatMap(({ content }) =>
      content.kind === 'message' ? [content.message] : [],
    );
    const held = new Set([...logged, ...fact.waiting].map((message) => message.id));
    this.#recovered.push({ peer: id, held });
  }

  #emit(...events: readonly (ReportedTraceEvent | TraceEvent)[]): void {
    this.#listener(events);
    this.#scenarios.checkAwaited();
  }

  #checkSoon(faults: readonly string[] = []): void {
    this.#broken ??= faults[0] ?? null;
    this.#checkTimer ??= setTimeout(() => {
      this.#checkTimer = null;
      this.#emitCheckResult();
    }, CHECK_DELAY_MS);
  }

  /** Reports the verdict if it has changed. */
  #emitCheckResult(): void {
    const faults = [
      ...this.#checker.check(),
      ...this.#recovered.flatMap(({ peer, held }) => this.#checker.checkRecovered(peer, held)),
    ];
    this.#recovered = [];
    const { final, open } = this.#checker.counts();
    this.#broken ??= faults[0] ?? null;
    const verdict = { final, open, broken: this.#broken };
    if (!isDeepEqual(verdict, this.#verdict)) {
      this.#verdict = verdict;
      this.#emit({ at: monotonicNow(), kind: 'judged', ...verdict });
    }
    this.#fillGap();
  }

  /** The peers that knew an entry may have died before reporting it, so it is requested from another peer's log. */
  #fillGap(): void {
    const { gap } = this.#checker;
    const [running] = this.#running.values();
    if (gap === null || running === undefined) return;
    const command = { cmd: 'history', from: gap.from, limit: gap.to - gap.from + 1 };
    running.process.write(JSON.stringify(command));
  }

  /** Brings every peer back and heals the network. */
  #restoreAll(): void {
    if (this.#partitioned.size > 0) this.#split(new Set());
    for (const link of this.#faultyLinks.values()) this.#treat({ ...link, how: 'whole' });
    for (const peer of this.#members) {
      this.act({ kind: 'resume', peer });
      this.act({ kind: 'start', peer });
    }
  }

  #treat(act: Extract<LabAction, { kind: 'treat' }>): void {
    const { from, to, how } = act;
    if (how === 'whole') this.#faultyLinks.delete(`${from} ${to}`);
    else this.#faultyLinks.set(`${from} ${to}`, act);
    this.#network?.treat(from, to, how);
    this.#emit({ at: monotonicNow(), kind: 'treats', from, to, how });
  }

  #split(partitioned: ReadonlySet<PeerId>): void {
    this.#partitioned = partitioned;
    this.#network?.split(partitioned);
    const ids = [...this.#members];
    const both = [
      ids.filter((id) => !partitioned.has(id)),
      ids.filter((id) => partitioned.has(id)),
    ];
    const sides = both.filter(({ length }) => length > 0);
    this.#emit({ at: monotonicNow(), kind: 'splits', sides });
  }
}

function nameOf(id: PeerId): string {
  return NAMES[id - 1] ?? String(id);
}

/** False if the OS lacks this signal or the process has exited. */
function sendSignal({ pid }: LabProcess, name: NodeJS.Signals): boolean {
  try {
    return pid !== undefined && process.kill(pid, name);
  } catch {
    return false;
  }
}
