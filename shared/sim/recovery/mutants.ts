/** One mutant for each rule of recovery: edits that remove the rule, and the property that the model must then find broken. */
import type { SourceEdit } from '../mutants/mutant.ts';

export interface RecoveryMutant {
  readonly edits: readonly SourceEdit[];
  /** How the checker's message begins. */
  readonly breaks: string;
  /** The first seed that kills it, if that is slow to find; tests start there. */
  readonly seed?: number;
}

const STANCE = '../recovery/stance.ts';
const REDUCER = '../recovery/recovery.ts';

function mutant(breaks: string, file: string, find: string, replace: string): RecoveryMutant {
  return { breaks, edits: [{ file, find, replace }] };
}

export const RECOVERY_MUTANTS: Readonly<Record<string, RecoveryMutant>> = {
  'copy-without-a-vote-awaits-nobody': {
    ...mutant(
      'waiting',
      STANCE,
      'if (!needsChallenge(kind) || isQuorumOfEach(',
      'if (!needsChallenge(kind) || !voterIds.includes(status.id) || isQuorumOfEach(',
    ),
    seed: 1_101,
  },
  'one-recovery-explains-every-refusal': {
    breaks: 'waiting',
    seed: 9_761,
    edits: [
      {
        file: REDUCER,
        find: "'restored' ? event.unmet : unmet",
        replace: "'restored' ? [''] : unmet",
      },
      { file: STANCE, find: 'unmet.includes(by)', replace: 'unmet.length > 0' },
    ],
  },
  'conflict-offers-nothing': mutant(
    'history',
    REDUCER,
    'if (conflict === null || conflict.differs) return [];',
    'if (conflict === null || conflict.differs || self) return [];',
  ),
  'old-copy-gives-up-its-id': mutant(
    'numbers',
    STANCE,
    "isExplained ? 'promise-again' : 'restart-as-old-copy'",
    "isExplained ? 'promise-again' : 'take-new-id'",
  ),
  'overruled-decisions-stay': mutant(
    'decisions',
    '../recovery/overruled.ts',
    'author === self',
    'author === self && now < 0',
  ),
  'departed-copy-goes-on': mutant(
    'members',
    REDUCER,
    'state.hasLeft ? state : { ...state, hasLeft: true }',
    'state',
  ),
  'following-is-no-consent': mutant(
    'taps',
    REDUCER,
    'askedAt === null ? running :',
    'askedAt !== 0 ? running :',
  ),
  'stopped-peer-stays-a-rival': mutant(
    'taps',
    REDUCER,
    'event.hasYielded ? withoutRival(state, event.by) :',
    '',
  ),
  'only-signers-are-rivals': mutant(
    'history',
    REDUCER,
    "weight === 'member' && conflict?.differs === true",
    "weight === 'member'",
  ),
  'lost-fork-never-stalls': mutant(
    'numbers',
    '../succession.ts',
    '(succession === undefined || status.commit === 0)',
    'true',
  ),
};
