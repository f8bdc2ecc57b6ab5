/**
 * The run that is on screen, and the moment that is looked at. What was played stays recorded, so looking back costs
 * nothing. An act at an earlier moment makes another future: the run is played again up to there, and goes on from it.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { PeerId } from '../../../shared/model.ts';
import { type Frame, Picture, firstFrom, lookAt } from '../../../shared/trace/timeline.ts';
import type { Act, Operation } from '../../../shared/sim/operations.ts';
import { Play } from '../../../shared/sim/interactive.ts';
import { texts } from '../../i18n/index.ts';
import { READING_SPEED, USUAL_SPEED, paceAt } from './playback-speed.ts';
import { type Lesson, type LessonId, SETTLED_MS, type Try, tour } from '../tour.ts';

/** A run as data: the same for everybody who plays it. */
export interface Run {
  readonly peers: number;
  readonly seed: number;
  /** The picture starts here, in simulated milliseconds. */
  readonly since: number;
  readonly acts: readonly Operation[];
  /** The step of the tour that it belongs to. */
  readonly lesson: LessonId | null;
}

export interface View {
  readonly run: Run;
  readonly picture: Picture;
  /** Changes with the picture, which is one object that grows. */
  readonly version: number;
  /** The moment that is looked at. */
  readonly at: number;
  /** How far it was played. */
  readonly end: number;
  readonly isPlaying: boolean;
  /** Somebody has stopped time, or goes message by message: what they do next waits until time goes on. */
  readonly isHeld: boolean;
  /** Nothing but signs of life travels any more: playing stopped by itself. */
  readonly isCalm: boolean;
  /** Simulated time for each real time. */
  readonly speed: number;
  /** The frame that the caption explains. */
  readonly picked: number | null;
  /** It happened elsewhere: it can be looked at, and nobody can do anything. */
  readonly isRecorded: boolean;
  /** The run before each thing that was done, the newest last. */
  readonly undoable: readonly Past[];
}

interface Past {
  readonly run: Run;
  readonly at: number;
}

/** After this much time without news a group is calm, simulated milliseconds: longer than any wait of a healthy one. */
const CALM_MS = 2_600;

/** So many acts can be taken back. */
const PASTS_MAX = 100;

const STILL = { isPlaying: false, isHeld: false, isCalm: false, picked: null } as const;

export const SPEEDS = [READING_SPEED, USUAL_SPEED, 0.2, 1] as const;

export class Session {
  readonly store: StoreApi<View>;
  /** Null for a recording. */
  #play: Play | null;
  /** When somebody pressed Play last: from then on it plays for a while, calm or not. */
  #playedFrom = 0;

  constructor(run: Run, at = run.since) {
    const { play, picture } = playTo(run, Math.max(at, run.since));
    this.#play = play;
    this.store = createStore<View>(() => ({
      ...shown(run, play, picture),
      ...STILL,
      speed: USUAL_SPEED,
      undoable: [],
    }));
  }

  /** Puts another run on screen. */
  show(run: Run, at = run.since): void {
    const { play, picture } = playTo(run, Math.max(at, run.since));
    this.#play = play;
    this.#playedFrom = 0;
    this.store.setState({ ...shown(run, play, picture), ...STILL, undoable: [] });
  }

  /** Shows what was recorded somewhere. */
  showRecording(picture: Picture): void {
    this.#play = null;
    const since = picture.moments[0] ?? 0;
    const { until: end, version } = picture;
    this.store.setState({
      run: { peers: picture.lanes.length, seed: 0, since, acts: [], lesson: null },
      picture,
      version,
      at: since,
      end,
      ...STILL,
      isRecorded: true,
      undoable: [],
    });
  }

  /** Does something at the moment that is looked at, and lets time run. What was played after it gives way. */
  act(...acts: readonly Act[]): void {
    const { isHeld, undoable, run: before, end } = this.store.getState();
    const now = this.#branch();
    if (now === null) return;
    const { play, at } = now;
    const past = { run: before, at: end };
    this.store.setState({ undoable: [...undoable, past].slice(-PASTS_MAX) });
    for (const act of acts) play.act(act);
    const { run } = this.store.getState();
    const more = acts.map((act) => ({ at, act }));
    this.#update(at, { run: { ...run, acts: [...run.acts, ...more] } });
    this.store.setState({ isCalm: false, isPlaying: !isHeld });
  }

  /** Does something, and shows at once what comes of it, also where time was stopped. */
  actAndPlay(...acts: readonly Act[]): void {
    this.act(...acts);
    this.store.setState({ isPlaying: true, isHeld: false });
  }

  /** Does what a button of the tour says. */
  attempt(attempt: Try): void {
    if (attempt.kind === 'do') this.actAndPlay(...attempt.acts);
    else this.lose(copyOf(attempt, this.store.getState())?.number ?? -1);
  }

  /** Takes back what was done last, and with it another past that it made. */
  undo(): void {
    const { undoable } = this.store.getState();
    const past = undoable.at(-1);
    if (past === undefined) return;
    this.show(past.run, past.at);
    this.store.setState({ undoable: undoable.slice(0, -1) });
  }

  /** Somebody new asks the others to let them in. */
  addPeer(): void {
    const ids = this.store.getState().picture.lanes.map(({ id }) => id);
    const name = texts.names[ids.length];
    if (name === undefined) return;
    this.act({ kind: 'join', id: ids.length + 1, seeds: ids, name });
  }

  /** A peer goes to the other side of a split network, or comes back from there. */
  moveAcross(id: PeerId): void {
    const { picture, at } = this.store.getState();
    const sides: number[][] = [[], []];
    for (const lane of picture.lanes) {
      const isBeyond = (lookAt(lane, at)?.side ?? 0) > 0;
      sides[isBeyond === (lane.id !== id) ? 1 : 0]?.push(lane.id - 1);
    }
    this.#takeBackSplit();
    this.act({ kind: 'split', sides: sides.filter((side) => side.length > 0) });
  }

  /** Peers that change sides at one moment do it together, so a link between them does not break. */
  #takeBackSplit(): void {
    const { run, at } = this.store.getState();
    const last = run.acts.at(-1);
    if (last?.act.kind !== 'split' || last.at < at) return;
    const before = { ...run, acts: run.acts.slice(0, -1) };
    const { play, picture } = playTo(before, last.at);
    this.#play = play;
    this.store.setState(shown(before, play, picture));
  }

  /** Takes a frame off its way; one that has arrived by now is lost in another past. */
  lose(number: number): void {
    const { picture, at } = this.store.getState();
    const frame = picture.frame(number);
    if (frame === undefined || frame.end?.fate === 'lost') return;
    const end = frame.end?.at ?? Infinity;
    if (end <= at) this.go((frame.sentAt + end) / 2);
    this.actAndPlay({ kind: 'lose', frame: number });
  }

  /** Looks at another moment, as far as it was played. */
  go(at: number): void {
    const { run, end } = this.store.getState();
    const to = Math.min(Math.max(at, run.since), end);
    this.#playedFrom = 0;
    this.store.setState({ ...STILL, at: to });
  }

  /** Goes on until the next message has arrived, or something else is worth telling. */
  stepOn(): void {
    const { picture, at } = this.store.getState();
    const limit = at + CALM_MS;
    const play = this.#play;
    while (play !== null && (picture.stops.at(-1) ?? 0) <= at && play.nextAt <= limit) {
      play.runTo(play.nextAt);
    }
    const next = picture.stops[firstFrom(picture.stops, (stop) => stop > at)];
    const isCalm = next === undefined;
    this.#update(next ?? limit, { ...STILL, isHeld: !isCalm, isCalm });
  }

  stepBack(): void {
    const { picture, at, run } = this.store.getState();
    this.go(picture.stops[firstFrom(picture.stops, (stop) => stop >= at) - 1] ?? run.since);
    this.store.setState({ isHeld: true });
  }

  toggle(): void {
    const { isPlaying, at } = this.store.getState();
    this.#playedFrom = at;
    this.store.setState({ ...STILL, isPlaying: !isPlaying, isHeld: isPlaying });
  }

  setSpeed(speed: number): void {
    this.store.setState({ speed });
  }

  pick(picked: number | null): void {
    this.store.setState({ picked, isPlaying: false });
  }

  /** So much real time has passed. */
  readonly tick = (elapsedMs: number): void => {
    const { picture, at, end, speed, isPlaying } = this.store.getState();
    if (!isPlaying) return;
    const { isBusy, last, rate } = paceAt(picture, at, speed);
    const next = at + elapsedMs * rate;
    const isCalm = at - Math.max(last, this.#playedFrom) > CALM_MS && !isBusy && at >= end;
    this.#update(next, { isPlaying: !isCalm, isCalm });
  };

  #update(at: number, changes: Partial<View>): void {
    if (this.#play === null) {
      const { end } = this.store.getState();
      const isOver = at >= end;
      this.store.setState({ at: Math.min(at, end), ...changes, ...(isOver && STILL) });
      return;
    }
    this.#play.runTo(at);
    const { version } = this.store.getState().picture;
    this.store.setState({ at, end: this.#play.now, version, ...changes });
  }

  /** Forgets everything after the moment that is looked at. Null for a recording, which has one future only. */
  #branch(): { readonly play: Play; readonly at: number } | null {
    if (this.#play === null) return null;
    const { run, at: seen } = this.store.getState();
    const at = Math.ceil(seen * 1_000) / 1_000;
    if (at < this.#play.now) {
      const acts = run.acts.filter((operation) => operation.at <= at);
      const { play, picture } = playTo({ ...run, acts }, at);
      this.#play = play;
      this.store.setState(shown({ ...run, acts }, play, picture));
    } else this.#update(at, {});
    return { play: this.#play, at };
  }
}

/** The message on its way to the one who should lose it; undefined while nobody has sent it. */
export function copyOf(
  { seq, to }: Extract<Try, { kind: 'lose' }>,
  { picture, run }: Pick<View, 'picture' | 'run'>,
): Frame | undefined {
  const first = picture.firstFrameFrom(run.since);
  return picture.frames
    .slice(first)
    .find(
      ({ content, to: receiver }) =>
        receiver === to &&
        content.kind === 'accept' &&
        content.cells.some((cell) => cell.seq === seq),
    );
}

function shown(
  run: Run,
  play: Play,
  picture: Picture,
): Pick<View, 'run' | 'picture' | 'version' | 'at' | 'end' | 'isRecorded'> {
  const { now } = play;
  return { run, picture, version: picture.version, at: now, end: now, isRecorded: false };
}

/** Plays a run from its start. */
function playTo({ peers, seed, acts }: Run, until: number): { play: Play; picture: Picture } {
  const picture = new Picture();
  const play = new Play({ seed, names: texts.names.slice(0, peers) }, picture.see);
  for (const { at, act } of acts) {
    if (at > until) break;
    play.runTo(at);
    play.act(act);
  }
  play.runTo(until);
  return { play, picture };
}

/** A step of the tour, from its beginning. */
export function lessonRun(id: LessonId): Run {
  const lesson = tour().find((each) => each.id === id) ?? (tour()[0] as Lesson);
  const { peers, seed, since, before } = lesson;
  return { peers, seed, since, acts: before, lesson: id };
}

/** A group to do anything with. */
export function freeRun(peers: number): Run {
  return { peers, seed: 1, since: SETTLED_MS, acts: [], lesson: null };
}
