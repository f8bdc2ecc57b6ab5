/**
 * The playground's state: the current run and the playhead. Simulated events stay in the timeline, so seeking back is
 * free. An action in the past branches the run: it is simulated again up to that time and continues from there.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Language } from '../../../shared/i18n/texts.ts';
import type { PeerId } from '../../../shared/model.ts';
import { CALM_MS, isCalmAt, quietMsAt } from '../../../shared/trace/calm.ts';
import { type TracedFrame, TraceTimeline, snapshotAt } from '../../../shared/trace/timeline.ts';
import type { SimAction, Operation } from '../../../shared/sim/operations.ts';
import { InteractiveRun } from '../../../shared/sim/interactive.ts';
import { setTeachingLanguage, teachingLanguage, texts } from '../../i18n/index.ts';
import { READING_SPEED, DEFAULT_PLAYBACK_SPEED, playbackRateAt } from './playback-speed.ts';
import { textbookTimeline } from './textbook.ts';
import { type Lesson, type LessonId, SETTLED_MS, type LessonAction, tour } from '../tour.ts';

/** A run as data; simulating it is deterministic. */
export interface PlaygroundRun {
  readonly peers: number;
  readonly seed: number;
  /** Start of the visible timeline, in simulated milliseconds. */
  readonly since: number;
  readonly acts: readonly Operation[];
  /** The lesson that the run belongs to. */
  readonly lesson: LessonId | null;
}

export interface PlaygroundState {
  readonly run: PlaygroundRun;
  readonly timeline: TraceTimeline;
  /** Textbook Bully under the same faults, in the lesson that compares it with Lockstep. Both runs are then read-only. */
  readonly textbook: TraceTimeline | null;
  /** Views with room for one run show the textbook's, and `picked` is one of its frames. */
  readonly isTextbookShown: boolean;
  /** Counts the visits to a recording's fault. Each brings the diagram back into view. */
  readonly faultVisits: number;
  /** The playhead. */
  readonly at: number;
  /** How far the run has been simulated. */
  readonly end: number;
  readonly isPlaying: boolean;
  /** The user has paused or is single-stepping, so actions do not resume playback. */
  readonly isPausedByUser: boolean;
  /** Playback stopped by itself because only heartbeats remain. */
  readonly isIdle: boolean;
  /** Simulated time per unit of wall-clock time. */
  readonly speed: number;
  /** The frame that the caption explains. */
  readonly picked: number | null;
  /** The timeline is a recording, and so is read-only. */
  readonly isRecorded: boolean;
  /** The undo stack: the run before each action or change of run, the newest last. */
  readonly undoStack: readonly UndoEntry[];
  readonly language: Language;
  /** What the user tried to open in vain, until that is dismissed or another run opens. */
  readonly damaged: 'link' | 'file' | null;
}

interface UndoEntry {
  readonly run: PlaygroundRun;
  readonly at: number;
  /** A recording can't be simulated again, so the entry keeps it. */
  readonly recording?: TraceTimeline;
}

/** The group with which free play begins. */
const FREE_PEERS = 5;

/** One step skips at most this much of a wait, in simulated milliseconds. */
const WAIT_MAX_MS = 60_000;

/** The greatest speed-up of a long wait. */
const HASTE_MAX = 20;

/** Playback stops after this much silence even if the group is not calm; longer than any wait of flap damping. */
const SILENCE_MAX_MS = 660_000;

/** Depth of the undo stack. */
const UNDO_MAX = 100;

const STOPPED = { isPlaying: false, isPausedByUser: false, isIdle: false, picked: null } as const;

export const SPEEDS = [READING_SPEED, DEFAULT_PLAYBACK_SPEED, 0.2, 1] as const;

/** Owns the playground's store, and has the commands that change it. */
export class PlaygroundSession {
  readonly store: StoreApi<PlaygroundState>;
  /** Null for a recording. */
  #simulation: InteractiveRun | null = null;
  /** When Play was last pressed. Playback continues for a while after that, even if the group is idle. */
  #playedFrom = 0;
  /** The end of the part of a lesson that is playing. */
  #playsUntil = Infinity;

  constructor(run: PlaygroundRun) {
    this.store = createStore<PlaygroundState>(() => ({
      ...this.#simulate(run, Math.max(run.since, run.acts.at(-1)?.at ?? 0)),
      at: run.since,
      ...STOPPED,
      isTextbookShown: true,
      faultVisits: 0,
      speed: DEFAULT_PLAYBACK_SPEED,
      undoStack: [],
      language: teachingLanguage,
      damaged: null,
    }));
  }

  /** Replaces the current run, and simulates all of it. `undo` brings back a recording, or a run in which the user has acted. */
  show(run: PlaygroundRun, at = run.since, end = at): void {
    this.#keepForUndo();
    this.#load(run, at, end);
  }

  #load(run: PlaygroundRun, at: number, end = at): void {
    this.#playedFrom = 0;
    this.#playsUntil = Infinity;
    const playhead = Math.max(at, run.since);
    const until = Math.max(playhead, end, run.acts.at(-1)?.at ?? 0);
    this.store.setState({ ...this.#simulate(run, until), at: playhead, ...STOPPED });
  }

  #keepForUndo(): void {
    const { at, end, isRecorded, run, timeline, undoStack } = this.store.getState();
    if (!isRecorded && !hasUserActs(run)) return;
    const past = isRecorded ? { run, at, recording: timeline } : { run, at: end };
    this.store.setState({ undoStack: [...undoStack, past].slice(-UNDO_MAX) });
  }

  /** Leaves the tour. The run stays if the user has acted in it. */
  playFreely(): void {
    const { isRecorded, run } = this.store.getState();
    if (hasUserActs(run)) this.store.setState({ run: { ...run, lesson: null }, textbook: null });
    else if (run.lesson !== null || isRecorded) this.show(freeRun(FREE_PEERS));
  }

  setDamaged(damaged: PlaygroundState['damaged']): void {
    this.store.setState({ damaged });
  }

  /** Replaces the current run with a recording. If something goes wrong in it, it opens at that moment. */
  showRecording(timeline: TraceTimeline): void {
    this.#keepForUndo();
    this.#loadRecording(timeline);
  }

  #loadRecording(timeline: TraceTimeline): void {
    this.#simulation = null;
    // The judge's sentences count from the start of the run.
    const since = timeline.isProgram ? 0 : (timeline.moments[0] ?? 0);
    this.store.setState({
      run: { peers: timeline.lanes.length, seed: 0, since, acts: [], lesson: null },
      timeline,
      textbook: null,
      at: since,
      end: timeline.until,
      ...STOPPED,
      isRecorded: true,
    });
    this.showFault();
  }

  /** Seeks to the moment at which the run goes wrong, if it does. */
  readonly showFault = (): void => {
    const { faultVisits, timeline } = this.store.getState();
    if (timeline.fault === null) return;
    this.go(timeline.fault.at);
    this.store.setState({ faultVisits: faultVisits + 1 });
  };

  showTextbook(isTextbookShown: boolean): void {
    this.store.setState({ isTextbookShown, picked: null });
  }

  /** Applies actions at the playhead, discards the run's later part, and resumes playback unless paused. */
  act(...acts: readonly SimAction[]): void {
    const { isPausedByUser, undoStack, run: before, end } = this.store.getState();
    const now = this.#branch();
    if (now === null) return;
    const { simulation, at } = now;
    const past = { run: before, at: end };
    this.store.setState({ undoStack: [...undoStack, past].slice(-UNDO_MAX) });
    for (const act of acts) {
      // As in a replay, what one action causes at once comes before the next.
      simulation.runTo(at);
      simulation.act(act);
    }
    const { run } = this.store.getState();
    const more = acts.map((act) => ({ at, act }));
    this.#update(at, { run: { ...run, acts: [...run.acts, ...more] } });
    this.store.setState({ isIdle: false, isPlaying: !isPausedByUser });
  }

  /** Like `act`, but resumes playback even if paused. */
  actAndPlay(...acts: readonly SimAction[]): void {
    this.act(...acts);
    this.store.setState({ isPlaying: true, isPausedByUser: false });
  }

  /** Applies a lesson's action. */
  attempt(attempt: LessonAction): void {
    if (attempt.kind === 'do') this.actAndPlay(...attempt.acts);
    else if (attempt.kind === 'play') this.#playPart(attempt.from, attempt.until);
    else this.lose(frameToDrop(attempt, this.store.getState())?.number ?? -1);
  }

  #playPart(from: number, until: number): void {
    this.go(from);
    this.toggle();
    this.#playsUntil = until;
  }

  /** Undoes the last action, including any branch that it created, or the last change of run. */
  readonly undo = (): void => {
    const { undoStack } = this.store.getState();
    const past = undoStack.at(-1);
    if (past === undefined) return;
    if (past.recording === undefined) this.#load(past.run, past.at);
    else {
      this.#loadRecording(past.recording);
      this.go(past.at);
    }
    this.store.setState({ undoStack: undoStack.slice(0, -1) });
  };

  /** Starts a new peer that asks to join, on the first side of a partition. */
  addPeer(): void {
    const [near, far] = this.#sides();
    const ids = [...near, ...far].map((host) => host + 1).sort((a, b) => a - b);
    const name = texts.names[ids.length];
    if (name === undefined) return;
    const join: SimAction = { kind: 'join', id: ids.length + 1, seeds: ids, name };
    if (far.length === 0) this.act(join);
    else this.act(join, { kind: 'split', sides: [[...near, ids.length], far] });
  }

  /** Moves a peer to the other side of the network partition. */
  moveAcross(id: PeerId): void {
    const host = id - 1;
    const sides = this.#sides().map((side) =>
      side.includes(host)
        ? side.filter((other) => other !== host)
        : [...side, host].sort((a, b) => a - b),
    );
    this.#undoLastSplit();
    this.act({ kind: 'split', sides: sides.filter((side) => side.length > 0) });
  }

  /** The hosts on each side of the partition, without those that join after the playhead. */
  #sides(): readonly [number[], number[]] {
    const { timeline, at } = this.store.getState();
    const hostsOn = (side: number): number[] =>
      timeline.lanes.filter((lane) => snapshotAt(lane, at)?.side === side).map(({ id }) => id - 1);
    return [hostsOn(0), hostsOn(1)];
  }

  /** Peers that change sides at the same instant move together, so the connection between them survives. */
  #undoLastSplit(): void {
    const { run, at } = this.store.getState();
    const last = run.acts.at(-1);
    if (last?.act.kind !== 'split' || last.at !== instantOf(at)) return;
    this.store.setState(this.#simulate({ ...run, acts: run.acts.slice(0, -1) }, last.at));
  }

  /** Drops a frame. If it was already delivered, the run branches from before its delivery. */
  readonly lose = (number: number): void => {
    const { timeline, at } = this.store.getState();
    const frame = timeline.frame(number);
    if (isReadOnly(this.store.getState())) return;
    if (frame === undefined || frame.end?.fate === 'lost') return;
    const end = frame.end?.at ?? Infinity;
    if (end <= at) this.go((frame.sentAt + end) / 2);
    this.actAndPlay({ kind: 'lose', frame: number });
  };

  /** Seeks within the simulated part of the run. */
  readonly go = (at: number): void => {
    const { run, end } = this.store.getState();
    const to = Math.min(Math.max(at, run.since), end);
    this.#playedFrom = 0;
    this.store.setState({ ...STOPPED, at: to });
  };

  /** Advances to the next delivered frame or narrated event. */
  readonly stepForward = (): void => {
    const { timeline, at } = this.store.getState();
    let limit = at + CALM_MS;
    let next = this.#nextStop(limit);
    while (next === Infinity && !isCalmAt(timeline, limit) && limit < at + WAIT_MAX_MS) {
      limit += CALM_MS;
      next = this.#nextStop(limit);
    }
    const isIdle = next === Infinity && isCalmAt(timeline, limit);
    const to = next === Infinity ? limit : next;
    this.#update(to, { ...STOPPED, isPausedByUser: !isIdle, isIdle });
  };

  /** The first stop after the playhead, simulating up to `limit` to find it; Infinity if there is none. */
  #nextStop(limit: number): number {
    const { textbook, timeline, at } = this.store.getState();
    const simulation = this.#simulation;
    while (
      simulation !== null &&
      (timeline.stops.at(-1) ?? 0) <= at &&
      simulation.nextAt <= limit
    ) {
      simulation.runTo(simulation.nextAt);
    }
    return Math.min(timeline.stopAfter(at) ?? Infinity, textbook?.stopAfter(at) ?? Infinity);
  }

  readonly stepBack = (): void => {
    const { textbook, timeline, at, run } = this.store.getState();
    this.go(Math.max(timeline.stopBefore(at) ?? run.since, textbook?.stopBefore(at) ?? run.since));
    this.store.setState({ isPausedByUser: true });
  };

  readonly toggle = (): void => {
    const { isPlaying, at } = this.store.getState();
    this.#playedFrom = at;
    this.#playsUntil = Infinity;
    this.store.setState({ ...STOPPED, isPlaying: !isPlaying, isPausedByUser: isPlaying });
  };

  setSpeed(speed: number): void {
    this.store.setState({ speed });
  }

  setLanguage(language: Language): void {
    setTeachingLanguage(language);
    this.store.setState({ language });
    // The tour's sample messages are localised too, unless they are part of what the user has done.
    const { at, end, run } = this.store.getState();
    if (run.lesson !== null && !hasUserActs(run)) this.#load(lessonRun(run.lesson), at, end);
  }

  readonly pick = (picked: number | null): void => {
    this.store.setState({ picked, isPlaying: false });
  };

  /** Advances playback by the elapsed wall-clock time. */
  readonly tick = (elapsedMs: number): void => {
    const { textbook, timeline, at, end, speed, isPlaying } = this.store.getState();
    if (!isPlaying) return;
    // A wait for a timer may last minutes. It passes ever faster, up to the event that ends it.
    const waitedMs = isCalmAt(timeline, at) ? 0 : quietMsAt(timeline, at);
    const haste = Math.min(Math.max(1, waitedMs / CALM_MS), HASTE_MAX);
    const rate = Math.min(
      ...[timeline, textbook ?? timeline].map((each) => playbackRateAt(each, at, speed)),
    );
    const limit = at + elapsedMs * rate * haste;
    const next = haste > 1 ? Math.min(limit, this.#nextStop(limit)) : limit;
    if (next >= this.#playsUntil) {
      this.#update(this.#playsUntil, { isPlaying: false, isIdle: true });
      this.#playsUntil = Infinity;
      return;
    }
    this.#update(next, {});
    if (next < end || at - this.#playedFrom <= CALM_MS) return;
    const isIdle = isCalmAt(timeline, next);
    if (isIdle || waitedMs > SILENCE_MAX_MS) this.store.setState({ isPlaying: false, isIdle });
  };

  #update(at: number, changes: Partial<PlaygroundState>): void {
    if (this.#simulation === null) {
      const { end } = this.store.getState();
      const isOver = at >= end;
      this.store.setState({ at: Math.min(at, end), ...changes, ...(isOver && STOPPED) });
      return;
    }
    this.#simulation.runTo(at);
    this.store.setState({ at, end: this.#simulation.now, ...changes });
  }

  /** Discards everything after the playhead. Null for a recording, which cannot branch. */
  #branch(): { readonly simulation: InteractiveRun; readonly at: number } | null {
    if (this.#simulation === null || isReadOnly(this.store.getState())) return null;
    const { run, at: seen } = this.store.getState();
    const at = instantOf(seen);
    if (at < this.#simulation.now) {
      const acts = run.acts.filter((operation) => operation.at <= at);
      this.store.setState(this.#simulate({ ...run, acts }, at));
    } else this.#update(at, {});
    return { simulation: this.#simulation, at };
  }

  /** Replaces the simulation with one of this run, from its start up to `until`. Returns the state that shows it. */
  #simulate(run: PlaygroundRun, until: number) {
    const timeline = new TraceTimeline();
    const names = texts.names.slice(0, run.peers);
    const simulation = new InteractiveRun({ seed: run.seed, names }, timeline.apply);
    for (const { at, act } of run.acts) {
      if (at > until) break;
      simulation.runTo(at);
      simulation.act(act);
    }
    simulation.runTo(until);
    this.#simulation = simulation;
    const textbook = run.lesson === 'textbook' ? textbookTimeline(timeline.lanes, run.acts) : null;
    return { run, timeline, textbook, at: simulation.now, end: simulation.now, isRecorded: false };
  }
}

/** Nothing that the user does can change the run. */
export function isReadOnly({ isRecorded, textbook }: PlaygroundState): boolean {
  return isRecorded || textbook !== null;
}

/** The timeline for views that have room for one only. */
export function shownTimeline(state: PlaygroundState): TraceTimeline {
  return (state.isTextbookShown ? state.textbook : null) ?? state.timeline;
}

/** The time of an action at the playhead: whole microseconds, which keep a link short. */
function instantOf(at: number): number {
  // The addend keeps a whole microsecond from being rounded up once more.
  return Math.max(at, Math.ceil(at * 1_000 - 1e-3) / 1_000);
}

/** Whether the run has actions beyond its lesson's setup. */
function hasUserActs({ acts, lesson }: PlaygroundRun): boolean {
  return acts.length > (lesson === null ? 0 : lessonRun(lesson).acts.length);
}

/** The frame that a lesson's `lose` action targets; undefined until it has been sent. */
export function frameToDrop(
  { seq, to }: Extract<LessonAction, { kind: 'lose' }>,
  { timeline, run }: Pick<PlaygroundState, 'timeline' | 'run'>,
): TracedFrame | undefined {
  return timeline
    .framesSent(run.since)
    .find(
      ({ content, to: receiver }) =>
        receiver === to &&
        content.kind === 'accept' &&
        content.cells.some((cell) => cell.seq === seq),
    );
}

/** A lesson's initial run. */
export function lessonRun(id: LessonId): PlaygroundRun {
  const lesson = tour().find((candidate) => candidate.id === id) ?? (tour()[0] as Lesson);
  const { peers, seed, since, before } = lesson;
  return { peers, seed, since, acts: before, lesson: id };
}

/** The initial run for free play. */
export function freeRun(peers: number): PlaygroundRun {
  return { peers, seed: 1, since: SETTLED_MS, acts: [], lesson: null };
}
