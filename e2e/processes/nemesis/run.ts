/**
 * One nemesis run: real peers are killed, paused, partitioned, slowed and made to leave by a plan, while all of them
 * send. After each phase all faults are healed; the group must converge in bounded time and all reported histories must
 * be consistent. The first violation ends the run and preserves logs, data and plan.
 */
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Random } from '../../../shared/util/random.ts';
import { ProxyNetwork } from '../chaos-proxy.ts';
import type { CheckerCounts } from '../../../main/lab/checker.ts';
import { Nemesis, type InjectedFault } from './faults.ts';
import type { FaultKind, NemesisPhase, NemesisPlan } from './plan.ts';
import { NamespaceNetwork, openNetwork } from '../network.ts';
import { SlowDisk } from '../slow-disk.ts';
import { Trial } from '../trial.ts';
import type { FaultyNetwork } from '../test-network.ts';

/** Network implementations: the best that this machine supports, or a specific one. */
export const networks = {
  auto: openNetwork,
  namespaces: (ids: readonly number[]) => NamespaceNetwork.open(ids),
  proxies: (ids: readonly number[]) => ProxyNetwork.open(ids),
  /** With five peers, four of the ten connections go through HyperDHT. */
  mixed: (ids: readonly number[]) => NamespaceNetwork.openMixed(ids),
} as const;

/** What to run. */
export interface RunOptions {
  readonly plan: NemesisPlan;
  readonly ids: readonly number[];
  readonly network: FaultyNetwork;
  /** Receives a progress report for every phase. */
  readonly say: (line: string) => void;
  /** Aborts the run: heals all faults and skips the checks. */
  readonly signal?: AbortSignal;
}

/** How a run went. */
export interface NemesisResult {
  readonly seconds: number;
  /** Number of injected faults by kind. */
  readonly struck: ReadonlyMap<FaultKind, number>;
  readonly counts: CheckerCounts;
  /** Convergence time after each phase, milliseconds. */
  readonly restMs: readonly number[];
  readonly violations: readonly string[];
  /** Folder with the preserved data and logs; null on success. */
  readonly folder: string | null;
}

/** Deadline for convergence after a phase: a dead connection is detected in 6 s, and redialled within 2. */
const restMsMax = 45_000;

/** A peer whose connection has broken repeatedly backs off for up to ten minutes. A run waits only for a takeover that is this near. */
const takeoverMsMax = 60_000;

/** Interval between history checks, milliseconds. */
const checkMs = 250;

/** Runs a plan. The caller owns the network and closes it. */
export async function runNemesis(options: RunOptions): Promise<NemesisResult> {
  const run = await Run.begin(options);
  try {
    await run.carryOut();
  } catch (error) {
    run.violations.push(String(error));
  }
  return await run.end();
}

class Run {
  readonly violations: string[] = [];
  readonly #options: RunOptions;
  readonly #trial: Trial<FaultyNetwork>;
  readonly #slowDisk: SlowDisk;
  readonly #nemesis: Nemesis;
  readonly #random: Random;
  readonly #struck = new Map<FaultKind, number>();
  readonly #restMs: number[] = [];
  readonly #begun = performance.now();

  static async begin(options: RunOptions): Promise<Run> {
    return new Run(options, await SlowDisk.build());
  }

  private constructor(options: RunOptions, slowDisk: SlowDisk) {
    const { plan, ids, network } = options;
    this.#options = options;
    this.#slowDisk = slowDisk;
    this.#trial = new Trial<FaultyNetwork>(
      {
        ids,
        wiring: () => Promise.resolve(network),
        args: ['--evict-after-ms', String(plan.evictAfterMs)],
        start: (id) => (id === plan.slowPeer ? slowDisk.start : slowDisk.unchanged),
      },
      network,
    );
    this.#nemesis = new Nemesis(this.#trial, { disk: slowDisk, peer: plan.slowPeer });
    this.#random = new Random(plan.seed ^ 0x5e4d);
  }

  async carryOut(): Promise<void> {
    const { plan, ids, signal } = this.#options;
    for (const id of ids) await this.#trial.start(id);
    await this.#rest('highest', restMsMax);
    for (const [i, phase] of plan.phases.entries()) {
      if (this.#isOver()) return;
      const before = total(this.#struck);
      await this.#phase(phase);
      if (signal?.aborted === true || this.violations.length > 0) return;
      const begin = performance.now();
      await this.#rest('any', restMsMax);
      const restMs = performance.now() - begin;
      this.#restMs.push(restMs);
      const { final } = this.#trial.histories.counts();
      this.#options.say(
        `phase ${i + 1}/${plan.phases.length}: ${total(this.#struck) - before} faults, ` +
          `at rest after ${(restMs / 1000).toFixed(1)} s, ${final} messages final`,
      );
    }
    if (this.#isOver()) return;
    const statuses = await Promise.all(this.#trial.cluster.running().map((peer) => peer.status()));
    const takeoverAt = Math.max(...statuses.map(({ leadWait }) => leadWait?.until ?? 0));
    const isNear = takeoverAt - Date.now() <= takeoverMsMax;
    await this.#rest(isNear ? 'highest' : 'any', takeoverMsMax + restMsMax);
    if (this.#isOver()) return;
    this.violations.push(...(await this.#trial.histories.atRest(this.#trial.cluster.running())));
  }

  #isOver(): boolean {
    return this.violations.length > 0 || this.#options.signal?.aborted === true;
  }

  /** Runs one phase: injects faults and sends messages on schedule, then heals all faults. */
  async #phase(phase: NemesisPhase): Promise<void> {
    const begin = performance.now();
    const now = (): number => performance.now() - begin;
    const faults = [...phase.faults];
    const active: { readonly untilMs: number; readonly struck: InjectedFault }[] = [];
    const mending: Promise<void>[] = [];
    const mend = (struck: InjectedFault): void => {
      this.#log('mend', struck);
      mending.push(
        struck.mend().catch((error: unknown) => {
          this.violations.push(`mending ${struck.kind} ${struck.what}: ${String(error)}`);
        }),
      );
    };
    let checkAt = 0;
    let sendAt = 0;
    while (now() < phase.lastsMs && !this.#isOver()) {
      while (faults[0] !== undefined && faults[0].atMs <= now()) {
        const fault = faults.shift();
        const struck = fault === undefined ? null : this.#strike(fault);
        if (struck !== null && fault !== undefined) {
          active.push({ untilMs: fault.atMs + fault.lastsMs, struck });
        }
      }
      for (const one of active.filter(({ untilMs }) => untilMs <= now())) {
        active.splice(active.indexOf(one), 1);
        mend(one.struck);
      }
      if (sendAt <= now()) {
        this.#send();
        sendAt = now() + (phase.sendEveryMs / this.#trial.ids.length) * 2 * this.#random.unit();
      }
      if (checkAt <= now()) {
        this.#check();
        checkAt = now() + checkMs;
      }
      const due = [faults[0]?.atMs, ...active.map(({ untilMs }) => untilMs), sendAt, checkAt];
      const next = Math.min(phase.lastsMs, ...due.filter((ms) => ms !== undefined));
      await pause(Math.max(0, next - now()));
    }
    for (const { struck } of active) mend(struck);
    await Promise.all(mending);
    this.#options.network.heal();
  }

  #strike(fault: NemesisPhase['faults'][number]): InjectedFault | null {
    const struck = this.#nemesis.injectFault(fault);
    if (struck === null) return null;
    this.#struck.set(struck.kind, (this.#struck.get(struck.kind) ?? 0) + 1);
    this.#log('strike', struck);
    return struck;
  }

  /** One peer sends a message, occasionally a burst or a long one, or deletes an older one. */
  #send(): void {
    const random = this.#random;
    const reachable = this.#nemesis.reachable();
    if (reachable.length === 0) return;
    if (random.chance(0.05)) {
      this.#trial.deleteOne(random.pick(reachable), random);
      return;
    }
    const count = random.chance(0.03) ? random.between(5, 30) : 1;
    const padding = random.chance(0.02) ? ` ${'x'.repeat(random.between(1_000, 40_000))}` : '';
    this.#trial.send(random.pick(reachable), count, padding);
  }

  /** Checks the histories so far, and that no peer has exited unexpectedly. */
  #check(): void {
    this.violations.push(...this.#trial.histories.check());
    for (const id of this.#nemesis.present()) {
      const peer = this.#trial.peer(id);
      if (peer.exit !== null) this.violations.push(`peer ${id} ended by itself`);
    }
  }

  async #rest(leader: 'highest' | 'any', limitMs: number): Promise<void> {
    for (const id of this.#trial.ids) this.#trial.send(id, 1);
    this.#check();
    if (this.violations.length > 0) return;
    this.violations.push(...(await this.#trial.waitForConvergence(limitMs, leader)));
  }

  /** Stops all peers; preserves the folder on failure. */
  async end(): Promise<NemesisResult> {
    const { cluster, histories } = this.#trial;
    const isSound = this.violations.length === 0;
    await cluster.stop();
    if (isSound) await cluster.close();
    else this.#keep();
    this.#slowDisk.close();
    return {
      seconds: (performance.now() - this.#begun) / 1000,
      struck: this.#struck,
      counts: histories.counts(),
      restMs: this.#restMs,
      violations: this.violations,
      folder: isSound ? null : cluster.home,
    };
  }

  #keep(): void {
    const plan = JSON.stringify(this.#options.plan, null, 1);
    writeFileSync(join(this.#trial.cluster.home, 'plan.json'), plan);
    this.#trial.keepEvidence(this.violations);
  }

  #log(verb: 'strike' | 'mend', { kind, what }: InjectedFault): void {
    const line = `${new Date().toISOString()} ${verb} ${kind} ${what}\n`;
    appendFileSync(join(this.#trial.cluster.home, 'nemesis.log'), line);
  }
}

function total(struck: ReadonlyMap<FaultKind, number>): number {
  return [...struck.values()].reduce((sum, count) => sum + count, 0);
}
