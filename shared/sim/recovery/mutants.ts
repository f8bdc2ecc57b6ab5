/** One mutant for each rule of recovery: edits that remove the rule, and the property that the model must then find broken. */
import type { SourceEdit } from '../mutants/mutant.ts';
import type { Traits } from './schedule.ts';

export interface RecoveryMutant {
  readonly edits: readonly SourceEdit[];
  /** The rule's tag in the specification, if it has one. */
  readonly rule?: string;
  /** How the checker's message begins or, for a case that the model leaves out, the unit test that must fail. */
  readonly breaks: string;
  /** The first seed that kills it, if that is slow to find; tests start there. */
  readonly seed?: number;
  /** In place of those that the seed draws. */
  readonly traits?: Traits;
}

const STANCE = '../recovery/stance.ts';
const REDUCER = '../recovery/recovery.ts';
const FORKS = '../recovery/forks.ts';
const ROSTER = '../record/roster/roster.ts';
const STANCE_TEST = '../recovery/stance.test.ts';
const PROOF_TEST = '../record/roster/exclusion-proof.test.ts';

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
    traits: { hasTypedIds: false, membersFork: false, adminsTapAtOnce: false },
    edits: [
      {
        file: REDUCER,
        find: 'unmet: event.unmet,',
        replace: "unmet: [''],",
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
    'voterSets.length === 0 && status.commit === 0',
    'voterSets.length === 0',
  ),
  'typed-copy-gives-up-its-id': {
    rule: 'R1',
    ...mutant(
      'numbers',
      STANCE,
      'if (status.commit === 0) return',
      'if (!status.succession) return',
    ),
  },
  'typed-copy-votes-in-doubt': {
    rule: 'R1',
    ...mutant(
      'waiting',
      STANCE,
      "doubt?.kind === 'restored') ||",
      "doubt?.kind === 'restored' && !situation.hasTypedIds) ||",
    ),
  },
  'rivals-are-ranked-by-the-log': {
    seed: 1_985,
    rule: 'R2',
    ...mutant('history', FORKS, 'weightOf(a) !== null && weightOf(b) !== null', 'false'),
  },
  'fork-forgets-its-ancestors-weight': {
    rule: 'R2',
    ...mutant('../recovery/forks.test.ts', FORKS, '(parent.weight ?? parent.forks)', '0'),
  },
  'split-is-silent': {
    rule: 'R3',
    ...mutant(STANCE_TEST, STANCE, 'splitBy(fork, status))', '[])'),
  },
  'any-device-answers-a-repeat': {
    rule: 'R4',
    ...mutant(
      '../recovery/overruled.test.ts',
      '../recovery/overruled.ts',
      '(undoneAt.get(author) ?? Infinity)',
      'Math.min(...undoneAt.values())',
    ),
  },
  'newcomer-is-asked': {
    rule: 'R5',
    ...mutant(STANCE_TEST, '../fork-policy.ts', "isNewcomer ? 'follow' : 'ask'", "'ask'"),
  },
  'proof-lacks-the-admission': {
    rule: 'R6',
    ...mutant(PROOF_TEST, ROSTER, 'addRightsOf(device);', ''),
  },
  'proof-revives-an-appointment': {
    rule: 'R6',
    ...mutant(PROOF_TEST, ROSTER, 'sentAt > (known?.sentAt ?? 0)', 'true'),
  },
  'own-fork-ends-the-consent': {
    seed: 441,
    rule: 'R7',
    ...mutant(
      'taps',
      REDUCER,
      'state.repair && { askedAt: state.repair.askedAt, cuts: 0, after: 0 }',
      'null',
    ),
  },
  'consent-needs-a-rival': {
    rule: 'R7',
    seed: 28_068_229,
    ...mutant(
      'taps',
      STANCE,
      'isSettled = hasFollowers',
      'isSettled = (hasTypedIds && hasFollowers)',
    ),
  },
  'typed-ids-know-no-consent': {
    rule: 'R7',
    ...mutant(
      'taps',
      STANCE,
      'isChosen && repair !== null',
      'isChosen && repair !== null && !hasTypedIds',
    ),
  },
  'typed-fork-ends-with-its-author': {
    seed: 2_941,
    rule: 'R8',
    ...mutant(
      'history',
      STANCE,
      "'removed' && !hasFollowers",
      "'removed' && (hasTypedIds || !hasFollowers)",
    ),
  },
  'void-fork-hides-a-followed-one': {
    rule: 'R8',
    seed: 44_083_529,
    ...mutant('numbers', FORKS, 'return isDecided ? isFollowed :', 'return'),
  },
  'copy-leads-with-a-found-vote': {
    rule: 'R9',
    seed: 8_029_919,
    ...mutant('waiting', STANCE, "oldCopy !== 'in-new-fork' ||", 'true ||'),
  },
  'typed-sole-voter-awaits-the-removed': {
    rule: 'R8',
    seed: 31_943,
    ...mutant('numbers', '../succession.ts', 'return isUnanswered ?', 'return false ?'),
  },
  'lost-typed-fork-never-stalls': {
    rule: 'R8',
    ...mutant('numbers', '../succession.ts', 'isForkLost(status, observed) ?', 'false ?'),
  },
};
