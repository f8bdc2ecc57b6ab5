/** The groups whose claims are checked, each with the faults that it meets before the drawn ones. */

/** `leader` and `followers` are the devices that have these roles when the fault begins. */
export type Target = 'leader' | 'followers' | readonly number[];

/** Each fault lasts until a `return`. A number is a device's position in the group, from 1. */
export type Fault =
  /** `unplug` cuts each device off by itself, `split` all of them together. `pause` also stalls their disks. */
  | { readonly kind: 'unplug' | 'split' | 'pause' | 'quit' | 'crash'; readonly who: Target }
  /** Each moves to a network of its own, or has none. A hotel blocks UDP. Only for a plan with `works`. */
  | { readonly kind: 'go-home' | 'go-to-hotel' | 'go-offline'; readonly who: Target }
  /** Their disks stall while everybody writes, and then they lose power. */
  | { readonly kind: 'lose-writes'; readonly who: Target }
  /** They start again from the backups that were made once the group had formed. */
  | { readonly kind: 'restore'; readonly who: Target }
  | { readonly kind: 'return' };

export interface Plan {
  readonly size: number;
  /** The ids are typed: 1, 2, 3, … */
  readonly hasTypedIds?: true;
  readonly hasMailbox?: true;
  /** The laptops meet in an office, and also move between networks. */
  readonly works?: 'locally' | 'anywhere';
  readonly faults: readonly Fault[];
}

export const RETURN: Fault = { kind: 'return' };

const LEADER_ALONE: readonly Fault[] = [
  { kind: 'unplug', who: 'leader' },
  RETURN,
  { kind: 'pause', who: 'followers' },
  RETURN,
];

const LOST_WRITES: readonly Fault[] = [{ kind: 'lose-writes', who: 'followers' }, RETURN];

export const GROUPS: Readonly<Record<string, Plan>> = {
  three: {
    size: 3,
    hasTypedIds: true,
    faults: [...LEADER_ALONE, { kind: 'crash', who: 'leader' }, RETURN],
  },
  restored: {
    size: 3,
    faults: [{ kind: 'crash', who: [3] }, { kind: 'restore', who: [1] }, RETURN],
  },
  five: { size: 5, hasTypedIds: true, faults: [{ kind: 'split', who: [1, 2] }, RETURN] },
  pair: { size: 2, hasTypedIds: true, faults: [...LOST_WRITES, ...LEADER_ALONE] },
  mailbox: { size: 2, hasMailbox: true, faults: [...LOST_WRITES, ...LEADER_ALONE] },
  office: {
    size: 3,
    works: 'locally',
    faults: [{ kind: 'go-home', who: 'leader' }, { kind: 'go-offline', who: [2] }, RETURN],
  },
  homes: {
    size: 3,
    works: 'anywhere',
    faults: [
      { kind: 'go-home', who: [1, 2, 3] },
      { kind: 'go-to-hotel', who: 'leader' },
      { kind: 'go-to-hotel', who: [1, 2, 3] },
      RETURN,
    ],
  },
};

/** See mutants.ts. */
export const MUTANT_NAMES = ['guessed-tick', 'early-receipt', 'counted-quorum'] as const;

export type MutantName = (typeof MUTANT_NAMES)[number];
