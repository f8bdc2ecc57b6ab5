/**
 * Churn scenarios on real peers: members chat, quit in the evening, and on later days only some return.
 * `runChurnScenario` generates and runs one from a seed; the other exports are steps for scripted scenarios.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { Random } from '../../shared/util/random.ts';
import type { StatusEvent } from './peer-process.ts';
import { Trial, plainNetwork } from './trial.ts';
import { type TestNetwork, loopback } from './test-network.ts';

/** The result of one scenario. */
export interface ChurnResult {
  readonly size: number;
  readonly days: number;
  /** Days on which the peers that were up had a quorum. */
  readonly quorumDays: number;
  readonly newcomers: number;
  /** For each message, the time until every other running peer showed it, milliseconds. */
  readonly heardMs: readonly number[];
  readonly violations: readonly string[];
  /** Folder with the preserved data and logs; null on success. */
  readonly folder: string | null;
}

/** One message that a peer sent. */
interface Line {
  readonly text: string;
  /** How long it took until every other peer showed it, milliseconds. */
  readonly heardMs: number;
}

type Group = Trial<TestNetwork>;

/** Deadline for a message to reach every running peer, milliseconds. */
export const DELIVERY_MS_MAX = 2_000;

/** Deadline for convergence once all peers are back, milliseconds. */
const restMsMax = 30_000;

/** Some scenarios remove a silent voter after this time, which a day may exceed, milliseconds. */
const shortEvictionMs = 3_500;

/** Each of these peers sends a message and waits until it shows those of the others. */
export async function exchangeMessages(
  group: Group,
  ids: readonly number[],
): Promise<readonly Line[]> {
  return await Promise.all(
    ids.map(async (id) => {
      const begun = performance.now();
      const [text = ''] = group.send(id, 1);
      const others = ids.filter((other) => other !== id);
      await Promise.all(others.map((other) => group.shown(other, text)));
      return { text, heardMs: performance.now() - begun };
    }),
  );
}

/** Restarts peers, which find each other by the addresses in their data folders. */
export async function restartPeers(group: Group, ids: readonly number[]): Promise<void> {
  await Promise.all(ids.map((id) => group.start(id, { joinBy: [] })));
}

/** A newcomer joins by the invite of a peer that is up. */
export async function joinThrough(group: Group, id: number, host: number): Promise<void> {
  const invite = await group.peer(host).invite();
  await group.start(id, { joinBy: ['--invite', invite] });
}

/** Quits a peer gracefully, as closing the app does. */
export async function quit(group: Group, id: number): Promise<void> {
  const { code, signal } = await group.peer(id).quit();
  if (code !== 0) throw new Error(`peer ${id} quit and ended with ${code ?? signal}`);
}

/** True if each of these peers reports a quorum. */
function haveQuorum(statuses: readonly StatusEvent[]): boolean {
  const up = new Set(statuses.map(({ id }) => id));
  return statuses.every(({ lists }) =>
    lists.every((list) => {
      const votes = list.filter((id) => up.has(id)).length;
      return votes * 2 > list.length || (votes * 2 === list.length && up.has(Math.max(...list)));
    }),
  );
}

/** Generates a scenario (an evening and the following days) from a seed, and runs it. */
export async function runChurnScenario(seed: number): Promise<ChurnResult> {
  const story = new Story(seed);
  try {
    await story.tell();
  } catch (error) {
    story.violations.push(String(error));
  }
  return await story.end();
}

class Story {
  readonly violations: string[] = [];
  readonly #random: Random;
  readonly #group: Group;
  /** Peers of the first evening. They know each other. */
  readonly #first: readonly number[];
  readonly #newcomers: number[] = [];
  readonly #evicts: boolean;
  readonly #heardMs: number[] = [];
  readonly #diary: string[] = [];
  readonly #begun = performance.now();
  #days = 0;
  #quorumDays = 0;

  constructor(seed: number) {
    const random = new Random(seed);
    const size = random.pick([3, 4, 5, 9]);
    this.#random = random;
    // Ids have gaps, so that a joining peer may be the highest, the lowest, or in between.
    this.#first = Array.from({ length: size }, (_, i) => (i + 1) * 10);
    this.#evicts = random.chance(0.25);
    const args = this.#evicts ? ['--evict-after-ms', String(shortEvictionMs)] : [];
    this.#group = new Trial({ ids: this.#first, wiring: plainNetwork, args }, loopback);
  }

  async tell(): Promise<void> {
    const group = this.#group;
    for (const id of this.#first) await group.start(id);
    await group.cluster.settled();
    await this.#talk(this.#first);
    await this.#everybodyGoes(this.#first);
    for (let days = this.#random.between(1, 4); days > 0; days--) await this.#day();
    const everybody = [...this.#first, ...this.#newcomers];
    this.#narrate('everybody is back');
    await restartPeers(group, everybody);
    this.violations.push(...(await group.waitForConvergence(restMsMax, 'any')));
    if (this.violations.length > 0) return;
    this.violations.push(...(await group.histories.atRest(group.cluster.running())));
  }

  /** Stops all peers; preserves the folder on failure. */
  async end(): Promise<ChurnResult> {
    const { cluster } = this.#group;
    const isSound = this.violations.length === 0;
    await cluster.stop();
    if (isSound) await cluster.close();
    else this.#group.keepEvidence([...this.violations, '', ...this.#diary]);
    return {
      size: this.#first.length,
      days: this.#days,
      quorumDays: this.#quorumDays,
      newcomers: this.#newcomers.length,
      heardMs: this.#heardMs,
      violations: this.violations,
      folder: isSound ? null : cluster.home,
    };
  }

  /** One day: some peers return, new ones may join, and all send and quit again. */
  async #day(): Promise<void> {
    const random = this.#random;
    this.#days += 1;
    const back = this.#whoIsBack();
    this.#narrate(`day ${this.#days}: ${back.join(', ')}`);
    await restartPeers(this.#group, back);
    const newcomers = random.chance(0.3) ? this.#newIds(random.between(1, 2)) : [];
    await Promise.all(
      newcomers.map((id) => {
        const host = random.pick(back);
        this.#narrate(`${id} joins through ${host}`);
        return joinThrough(this.#group, id, host);
      }),
    );
    const up = [...back, ...newcomers];
    if (await this.#talk(up)) this.#quorumDays += 1;
    if (this.#evicts && random.chance(0.5)) {
      this.#narrate('a long day');
      await pause(shortEvictionMs + random.between(500, 1_500));
      await this.#talk(up);
    }
    await this.#everybodyGoes(up);
  }

  /**
   * Picks at most half of the peers, usually two or more. One is from the first evening, since two later joiners may
   * not know each other.
   */
  #whoIsBack(): readonly number[] {
    const first = this.#shuffled(this.#first);
    const others = this.#shuffled([...first.slice(1), ...this.#newcomers]);
    const least = this.#random.chance(0.9) ? 1 : 0;
    const more = this.#random.between(least, Math.ceil(others.length / 2));
    return [...first.slice(0, 1), ...others.slice(0, more)];
  }

  #newIds(count: number): readonly number[] {
    const highest = Math.max(...this.#first) + 9;
    const ids: number[] = [];
    while (ids.length < count) {
      const id = this.#random.between(1, highest);
      const isTaken = [this.#first, this.#newcomers, ids].some((taken) => taken.includes(id));
      if (!isTaken) ids.push(id);
    }
    this.#newcomers.push(...ids);
    return ids;
  }

  /**
   * Every peer sends, and receives all messages. Returns whether they had a quorum; if so, also waits until all
   * messages are final.
   */
  async #talk(up: readonly number[]): Promise<boolean> {
    const lines = await exchangeMessages(this.#group, up);
    this.#heardMs.push(...lines.map(({ heardMs }) => heardMs));
    for (const { text, heardMs } of lines) {
      if (heardMs <= DELIVERY_MS_MAX) continue;
      this.violations.push(`${text} was heard after ${heardMs.toFixed(0)} ms`);
    }
    const statuses = await Promise.all(up.map((id) => this.#group.peer(id).status()));
    if (!haveQuorum(statuses)) return false;
    const texts = lines.map(({ text }) => text);
    await this.#group.final(up, texts);
    return true;
  }

  /** Quits peers in random order, one by one or all at once. Occasionally a peer is killed instead. */
  async #everybodyGoes(up: readonly number[]): Promise<void> {
    const random = this.#random;
    const pauseMsMax = random.pick([0, 0, 50, 1_000]);
    let atMs = 0;
    await Promise.all(
      this.#shuffled(up).map(async (id) => {
        atMs += random.chance(0.3) ? 0 : random.between(0, pauseMsMax);
        const dies = random.chance(0.1);
        await pause(atMs);
        this.#narrate(`${id} ${dies ? 'dies' : 'quits'}`);
        await (dies ? this.#group.peer(id).kill() : quit(this.#group, id));
      }),
    );
    this.violations.push(...this.#group.histories.check());
  }

  #shuffled(ids: readonly number[]): readonly number[] {
    return ids
      .map((id) => ({ id, order: this.#random.unit() }))
      .toSorted((a, b) => a.order - b.order)
      .map(({ id }) => id);
  }

  #narrate(what: string): void {
    this.#diary.push(`${(performance.now() - this.#begun).toFixed(0).padStart(6)} ms  ${what}`);
  }
}
