/**
 * Makes the learners (non-voting members) of a randomised run behave like browser peers: they join in batches, are suspended for
 * hours, and lose their storage.
 */
import { HOUR_MS } from '../../util/durations.ts';
import { Random } from '../../util/random.ts';
import { Disk } from '../disk.ts';
import { type Host, actor } from '../host.ts';
import type { SimCluster } from '../machines.ts';
import type { LearnerOptions } from '../options.ts';

/** Above the ids of the other hosts, so that a learner would lead if it had a vote. */
const FIRST_ID = 500;

export class SimBrowsers {
  /** Learners that stay suspended when all faults are healed. */
  readonly frozen = new Set<Host>();
  readonly #sim: SimCluster;
  readonly #options: LearnerOptions;
  readonly #random: Random;
  readonly #next = actor(() => this.#actAtRandom());
  #joined = 0;

  constructor(sim: SimCluster, options: LearnerOptions) {
    this.#sim = sim;
    this.#options = options;
    this.#random = new Random(sim.options.seed ^ 0x5be0_cd19);
    sim.queue.schedule(this.#next, 0);
  }

  /** Stops adding, suspending and wiping simulated browsers. */
  heal(): void {
    this.#sim.queue.cancel(this.#next);
    for (const host of this.frozen) if (host.state !== 'paused') this.frozen.delete(host);
  }

  thawAll(): void {
    for (const host of this.frozen) this.#thaw(host);
  }

  #actAtRandom(): void {
    const sim = this.#sim;
    const random = this.#random;
    const { count, erases, freezes, gapMs } = this.#options;
    sim.queue.schedule(this.#next, sim.now + gapMs * 2 * random.unit() + 0.01);
    // Spare founders because of a known limit: losing a founder before it has handed over its vote also loses the quorum.
    const learners = sim.hosts.filter(
      ({ folder, isLearner, running, self }) =>
        isLearner && running && folder === 'own' && !sim.checkers.isFounder(self.key),
    );
    if (this.#joined < count && (learners.length === 0 || random.chance(0.5))) this.#join();
    if (learners.length === 0) return;
    const host = random.pick(learners);
    if (this.frozen.has(host)) {
      if (random.chance(0.3)) this.#thaw(host);
    } else if (random.chance(freezes)) {
      sim.pause(host);
      this.frozen.add(host);
      sim.coverage.frozen++;
    } else if (random.chance(erases)) {
      this.#erase(host);
    }
  }

  #join(): void {
    const sim = this.#sim;
    const up = sim.hosts.filter(({ state }) => state === 'up');
    if (up.length === 0 || sim.hosts.some(({ folder }) => folder === 'old')) return;
    const { count, atOnce } = this.#options;
    for (let i = 0; i < atOnce && this.#joined < count; i++) {
      this.#joined++;
      sim.coverage.learners++;
      const host = sim.addHost(Math.max(FIRST_ID, ...sim.hosts.map(({ id }) => id + 1)));
      host.isLearner = true;
      sim.start(host, [this.#random.pick(up).id]);
    }
  }

  /** Resumes a suspended host, and advances its clocks by hours. */
  #thaw(host: Host): void {
    this.frozen.delete(host);
    if (host.state !== 'paused') return;
    const ms = HOUR_MS * this.#random.between(1, 48);
    host.clockBase += ms;
    host.wallOffset += ms;
    this.#sim.resume(host);
  }

  /** Erases the host's key and data permanently, including the messages that only this host had. */
  #erase(host: Host): void {
    const sim = this.#sim;
    sim.coverage.erased++;
    sim.crash(host, { power: this.#random.chance(0.5), survivors: 0 });
    sim.checkers.forget(({ author }) => author === host.self.key);
    host.folder = 'moved';
    host.disk = new Disk(sim.groupHash);
  }
}
