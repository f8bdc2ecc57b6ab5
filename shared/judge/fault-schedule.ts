/** Carries out the starts and steps of a plan, at their times or after their triggers, and keeps the story of what has happened. */
import type { PeerId } from '../model.ts';
import type { TraceListener } from '../trace/events.ts';
import { must } from '../util/assert.ts';
import { type Network, randomOf } from './network.ts';
import {
  type Action,
  type Deed,
  type Noise,
  type Plan,
  type Start,
  STARTS_UNTIL_MS,
  type Step,
  type Target,
} from './plan.ts';
import { capitalised, peersNamed, quoted } from './wording.ts';

/** A trigger that no answer has set off lapses after this long. */
const TRIGGER_MS = 4_000;

export interface Happening {
  readonly at: number;
  readonly text: string;
}

/** What the schedule needs of its run. */
export interface ScheduleOwner {
  readonly network: Network;
  readonly now: () => number;
  readonly at: (at: number, perform: () => void) => void;
  readonly trace: TraceListener;
  readonly isRunning: (peer: PeerId) => boolean;
  readonly start: (peer: PeerId) => void;
  readonly crash: (peer: PeerId, lossPercent: number) => void;
  /** The write is the run's next event. */
  readonly write: (peer: PeerId, text: string) => void;
  /** A restart or a repair counts as a fault, and so does a peer's first start. */
  readonly onFault: () => void;
  /** Every step is over. */
  readonly onDone: (lastStepAt: number) => void;
}

type ActionOf<Kind extends Action['kind']> = Extract<Action, { kind: Kind }>;

const DEEDS: Readonly<Record<Deed, string>> = {
  stores: 'has stored something',
  replies: 'has replied to a message',
  delivers: 'has delivered a text',
  names: 'has named a new leader',
};

const NOISES: Readonly<Record<Noise, string>> = {
  lost: 'lost',
  doubled: 'doubled',
  late: 'up to 2 s late',
};

export class FaultSchedule {
  readonly story: Happening[] = [];
  readonly #plan: Plan;
  readonly #owner: ScheduleOwner;
  /** The steps that wait for their trigger, with the matching answers that each still lets pass. */
  readonly #armed = new Map<Step, number>();
  readonly #taken = new Set<Step>();
  readonly #dueStarts = new Set<Start>();
  #openTasks = 0;
  #lastStepAt = 0;

  constructor(plan: Plan, owner: ScheduleOwner) {
    this.#plan = plan;
    this.#owner = owner;
    for (const peer of plan.peers) {
      const drawn = { peer, at: randomOf(plan.seed, peer).below(STARTS_UNTIL_MS) };
      const start = plan.starts?.find((other) => other.peer === peer) ?? drawn;
      if (start.at === null) this.story.push({ at: 0, text: `Peer ${peer} never starts.` });
      else {
        this.#dueStarts.add(start);
        this.#at(start.at, () => this.#startFirst(start));
      }
    }
    for (const step of plan.steps) {
      const { after, at } = step;
      if (after === undefined) this.#at(at, () => this.#take(step, null));
      else {
        this.#at(at, () => this.#armed.set(step, after.skips));
        this.#at(at + TRIGGER_MS, () => this.#armed.delete(step));
      }
    }
  }

  /** The steps that have had an effect, in the plan's order. */
  get steps(): readonly Step[] {
    return this.#plan.steps.filter((step) => this.#taken.has(step));
  }

  onAnswer(peer: PeerId, deeds: readonly Deed[]): void {
    for (const start of this.#dueStarts)
      if (start.interrupts === peer && deeds.includes('names')) this.#startFirst(start);
    for (const [step, skips] of this.#armed) {
      const { among, deed, delayMs } = must(step.after, 'an armed step has a trigger');
      if (!deeds.includes(deed) || !among.includes(peer)) continue;
      if (skips > 0) this.#armed.set(step, skips - 1);
      else {
        this.#armed.delete(step);
        this.#at(this.#owner.now() + delayMs, () => this.#take(step, peer));
      }
    }
  }

  #at(at: number, perform: () => unknown): void {
    this.#openTasks += 1;
    this.#owner.at(at, () => {
      perform();
      this.#openTasks -= 1;
      if (this.#openTasks === 0) this.#owner.onDone(this.#lastStepAt);
    });
  }

  #startFirst(start: Start): void {
    if (!this.#dueStarts.delete(start)) return;
    this.#lastStepAt = this.#owner.now();
    this.#owner.onFault();
    this.#owner.start(start.peer);
  }

  #tell(text: string): void {
    this.#lastStepAt = this.#owner.now();
    this.story.push({ at: this.#lastStepAt, text });
  }

  #tellFault(text: string): void {
    this.#tell(text);
    this.#owner.onFault();
  }

  #take(step: Step, trigger: PeerId | null): void {
    const { action, after } = step;
    const idOf = (target: Target): PeerId =>
      target === 'trigger' ? must(trigger, 'the step has a trigger') : target;
    if ('peer' in action && !this.#owner.isRunning(idOf(action.peer))) return;
    this.#taken.add(step);
    switch (action.kind) {
      case 'write':
        return this.#write(idOf(action.peer), action.text);
      case 'crash':
        return this.#crash(
          idOf(action.peer),
          action,
          after && `, right after it ${DEEDS[after.deed]}`,
        );
      case 'split': {
        const { apart, forMs } = action;
        return this.#split(apart === 'trigger' ? this.#apartAfterMove(idOf(apart)) : apart, forMs);
      }
      case 'noise':
        return this.#disturb(action);
    }
  }

  #write(peer: PeerId, text: string): void {
    this.#tell(`The user of peer ${peer} writes ${quoted(text)}.`);
    this.#owner.write(peer, text);
  }

  #crash(peer: PeerId, { forMs, lossPercent }: ActionOf<'crash'>, when = ''): void {
    const share =
      lossPercent === 100
        ? 'Its messages that are under way are'
        : 'Some of its messages that are under way may be';
    this.#tellFault(`Peer ${peer} crashes${when}.${lossPercent === 0 ? '' : ` ${share} lost.`}`);
    this.#owner.crash(peer, lossPercent);
    if (forMs === null) return;
    this.#at(this.#owner.now() + forMs, () => {
      this.#tellFault(`Peer ${peer} starts again.`);
      this.#owner.start(peer);
    });
  }

  #apartAfterMove(peer: PeerId): readonly PeerId[] {
    const { apart } = this.#owner.network;
    const { peers } = this.#plan;
    const moved = peers.filter((other) => apart.includes(other) !== (other === peer));
    return moved.length === peers.length ? [] : moved;
  }

  #split(sides: readonly PeerId[], forMs: number): void {
    // A later split replaces this one, and then ends by its own time.
    const apart = [...sides];
    this.#setApart(apart);
    this.#at(this.#owner.now() + forMs, () => {
      if (this.#owner.network.apart === apart && apart.length > 0) this.#setApart([]);
    });
  }

  #setApart(apart: readonly PeerId[]): void {
    const { network, now, trace } = this.#owner;
    const others = this.#plan.peers.filter((peer) => !apart.includes(peer));
    const isWhole = apart.length === 0;
    network.apart = apart;
    trace({ kind: 'splits', at: now(), sides: isWhole ? [others] : [others, [...apart]] });
    this.#tellFault(
      isWhole
        ? 'The split ends.'
        : `The network is split: ${peersNamed(others)} on one side, ${peersNamed(apart)} on the other.`,
    );
  }

  #disturb(action: ActionOf<'noise'>): void {
    const { between, forMs, noise, percent } = action;
    const { network, now, trace } = this.#owner;
    const messages = between === null ? 'messages' : `messages between ${peersNamed(between)}`;
    const tell = (text: string): void => {
      this.#tellFault(text);
      trace({ kind: 'notes', at: now(), text });
    };
    network.noises.add(action);
    tell(
      `From now on, ${percent === 100 ? 'all' : `${percent} % of the`} ${messages} are ${NOISES[noise]}.`,
    );
    this.#at(now() + forMs, () => {
      network.noises.delete(action);
      tell(`${capitalised(messages)} are no longer ${noise}.`);
    });
  }
}
