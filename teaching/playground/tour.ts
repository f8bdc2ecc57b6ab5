/**
 * The guided tour: each lesson's setup and actions. Its texts are in ../i18n/. Hosts are identified by index, so Ada is
 * 0.
 */
import type { PeerId, Seq } from '../../shared/model.ts';
import type { SimAction, Operation } from '../../shared/sim/operations.ts';
import { texts } from '../i18n/index.ts';

export type LessonId = keyof typeof texts.lessons;

/** The action behind a lesson's button. */
export type LessonAction =
  | { readonly kind: 'do'; readonly acts: readonly SimAction[] }
  /** Drops the frame that carries this message to `to`, retroactively if it was already delivered. */
  | { readonly kind: 'lose'; readonly seq: Seq; readonly to: PeerId }
  /** Plays a part of the lesson's fixed run. */
  | { readonly kind: 'play'; readonly from: number; readonly until: number };

export interface Lesson {
  readonly id: LessonId;
  readonly peers: number;
  readonly seed: number;
  /** Operations that set the lesson up. */
  readonly before: readonly Operation[];
  /** Start of the visible timeline in simulated milliseconds, after the first election. */
  readonly since: number;
  /** What each button does. */
  readonly tries: readonly LessonAction[];
}

function does(...acts: readonly SimAction[]): LessonAction {
  return { kind: 'do', acts };
}

/** Kills the process; writes that are not persisted are lost. */
export function crash(host: number): SimAction {
  return { kind: 'crash', host, power: false, survivors: 0 };
}

function say(host: number, words: keyof typeof texts.said): SimAction {
  return { kind: 'say', host, text: texts.said[words] };
}

const CUT: SimAction = {
  kind: 'split',
  sides: [
    [2, 3, 4],
    [0, 1],
  ],
};

const REPAIR: SimAction = { kind: 'split', sides: [[0, 1, 2, 3, 4]] };

/** By now the first election is over. */
export const SETTLED_MS = 1_500;

/** A function, because the sample messages depend on the current language. */
export const tour = (): readonly Lesson[] => [
  {
    id: 'bully',
    peers: 3,
    seed: 1,
    before: [
      { at: 1_500, act: say(0, 'lunch') },
      { at: 1_800, act: say(1, 'yes') },
    ],
    since: 2_500,
    tries: [does(crash(2)), does(say(0, 'still'))],
  },
  {
    id: 'back',
    peers: 3,
    seed: 1,
    before: [
      { at: 1_500, act: crash(2) },
      { at: 2_500, act: say(0, 'hello') },
    ],
    since: 3_500,
    tries: [does({ kind: 'start', host: 2 })],
  },
  {
    id: 'sequencer',
    peers: 3,
    seed: 2,
    before: [],
    since: SETTLED_MS,
    tries: [does(say(0, 'tea'), say(1, 'coffee'))],
  },
  {
    id: 'quorum',
    peers: 3,
    seed: 1,
    before: [{ at: 1_500, act: crash(0) }],
    since: 2_500,
    tries: [does(say(1, 'enough')), does(crash(1), say(2, 'anybody'))],
  },
  {
    id: 'loss',
    peers: 3,
    seed: 1,
    before: [],
    since: SETTLED_MS,
    tries: [does(say(0, 'hello')), { kind: 'lose', seq: 3, to: 2 }],
  },
  {
    id: 'split',
    peers: 5,
    seed: 1,
    before: [],
    since: SETTLED_MS,
    tries: [does(CUT), does(say(0, 'two'), say(3, 'three'))],
  },
  {
    id: 'reunion',
    peers: 5,
    seed: 1,
    before: [
      { at: 1_500, act: CUT },
      { at: 3_500, act: say(0, 'two') },
      { at: 3_500, act: say(3, 'three') },
    ],
    since: 5_000,
    tries: [does(REPAIR)],
  },
  {
    id: 'half-cut',
    peers: 5,
    seed: 1,
    before: [],
    since: SETTLED_MS,
    tries: [
      does({ kind: 'cut', a: 0, b: 4 }),
      does({ kind: 'cut', a: 1, b: 4 }, { kind: 'cut', a: 2, b: 4 }),
    ],
  },
  {
    id: 'textbook',
    peers: 5,
    seed: 1,
    before: [
      { at: 1_550, act: CUT },
      { at: 3_550, act: say(0, 'two') },
      { at: 3_550, act: say(3, 'three') },
      { at: 3_750, act: REPAIR },
    ],
    since: SETTLED_MS,
    tries: [
      { kind: 'play', from: SETTLED_MS, until: 3_500 },
      { kind: 'play', from: 3_500, until: 3_700 },
      { kind: 'play', from: 3_700, until: Infinity },
    ],
  },
];

/** The index of the first action that the user has not applied since the lesson began; -1 if there is none. */
export function nextTryIndex(
  { before, tries }: Lesson,
  acts: readonly Operation[],
  at: number,
): number {
  const done = acts.slice(before.length).map(({ act }) => act);
  // A message counts whatever its text, which depends on the language.
  const keyOf = (act: SimAction): string => JSON.stringify({ ...act, text: null });
  const isDone = (act: SimAction): boolean => done.some((other) => keyOf(other) === keyOf(act));
  return tries.findIndex((attempt) => {
    if (attempt.kind === 'play') return at <= attempt.from;
    if (attempt.kind === 'lose') return !done.some(({ kind }) => kind === 'lose');
    return !attempt.acts.every(isDone);
  });
}
