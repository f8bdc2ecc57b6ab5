/**
 * The guided tour: how each step begins, and what its buttons do. Its words are in texts/. Hosts are named by their
 * place, so Ada is 0.
 */
import type { PeerId, Seq } from '../../shared/model.ts';
import type { Act, Operation } from '../../shared/sim/operations.ts';
import { texts } from '../i18n/index.ts';

export type LessonId = keyof typeof texts.lessons;

/** What a button of a step does. */
export type Try =
  | { readonly kind: 'do'; readonly acts: readonly Act[] }
  /** The copy of this message that somebody should have got is lost on its way, also after it has arrived. */
  | { readonly kind: 'lose'; readonly seq: Seq; readonly to: PeerId };

export interface Lesson {
  readonly id: LessonId;
  readonly peers: number;
  readonly seed: number;
  /** What happened before it begins. */
  readonly before: readonly Operation[];
  /** The picture starts here, in simulated milliseconds: the group has found its leader. */
  readonly since: number;
  /** What each button does. */
  readonly tries: readonly Try[];
}

function does(...acts: readonly Act[]): Try {
  return { kind: 'do', acts };
}

/** The process ends; what waited for the disk is lost. */
export function crash(host: number): Act {
  return { kind: 'crash', host, power: false, survivors: 0 };
}

function say(host: number, words: keyof typeof texts.said): Act {
  return { kind: 'say', host, text: texts.said[words] };
}

const CUT: Act = {
  kind: 'split',
  sides: [
    [2, 3, 4],
    [0, 1],
  ],
};

/** By now the first election is over. */
export const SETTLED_MS = 1_500;

/** Its people speak the language of the page. */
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
    tries: [does({ kind: 'split', sides: [[0, 1, 2, 3, 4]] })],
  },
];

/** Whether somebody has pressed this button of a step, by what was done since it began. */
export function isTried({ before }: Lesson, attempt: Try, acts: readonly Operation[]): boolean {
  const done = acts.slice(before.length).map(({ act }) => act);
  if (attempt.kind === 'lose') return done.some(({ kind }) => kind === 'lose');
  return attempt.acts.every((act) =>
    done.some((other) => JSON.stringify(other) === JSON.stringify(act)),
  );
}
