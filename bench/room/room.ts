/** A room: members that share one network's rate, as on one Wi-Fi, and what is measured there. */
import { setTimeout as wait } from 'node:timers/promises';

export interface Room {
  /** The last phase. `failover` follows `join`, and `burst` follows `failover`; `catch-up` follows `join`. */
  readonly upTo: 'join' | 'failover' | 'burst' | 'catch-up';
  readonly peers: number;
  /** The shared rate in Mbit/s; 0 is unlimited. */
  readonly mbit: number;
  /** The number of texts in the burst, or in the history that the newcomer loads, and the size of each. */
  readonly texts: number;
  readonly bytes: number;
}

const UNLIMITED = { mbit: 0, texts: 0, bytes: 100 };

export const ROOMS = {
  'long-texts': { upTo: 'burst', peers: 5, mbit: 1, texts: 8, bytes: 50_000 },
  crowd: { upTo: 'burst', peers: 20, mbit: 10, texts: 2_000, bytes: 100 },
  flood: { upTo: 'burst', peers: 25, mbit: 0, texts: 20_000, bytes: 100 },
  'failover-3': { ...UNLIMITED, upTo: 'failover', peers: 3 },
  'failover-10': { ...UNLIMITED, upTo: 'failover', peers: 10 },
  'failover-30': { ...UNLIMITED, upTo: 'failover', peers: 30 },
  'join-25': { ...UNLIMITED, upTo: 'join', peers: 25 },
  'join-50': { ...UNLIMITED, upTo: 'join', peers: 50 },
  newcomer: { upTo: 'catch-up', peers: 4, mbit: 10, texts: 10_000, bytes: 1_000 },
} as const satisfies Record<string, Room>;

export interface LockstepSide {
  readonly kind: 'lockstep';
  /** Empty for this checkout's build. */
  readonly build: { readonly program?: string };
  readonly args: readonly string[];
}

export type Side = LockstepSide | { readonly kind: 'etcd'; readonly program: string };

/** One measurement of one side. */
export interface Visit {
  readonly room: Room;
  readonly side: Side;
  /** The time limit of each phase. */
  readonly limitMs: number;
  /** The pause before a phase that follows the join, in which the failure detectors see an idle network. */
  readonly restMs: number;
}

export interface PhaseResult {
  readonly phase: string;
  /** If false, the figures are those at the time limit. */
  readonly hasEnded: boolean;
  readonly figures: Readonly<Record<string, number>>;
}

/** The processes of one side. */
export interface Members {
  /** Starts them at once, and resolves when all follow one leader. */
  readonly join: () => Promise<void>;
  /** Kills the leader, and resolves when a new text is final at all others. */
  readonly failover: () => Promise<void>;
  /** Sends the texts at once, from all members in rotation, and resolves when they are final everywhere. */
  readonly burst: (texts: readonly string[]) => Promise<void>;
  /** Running totals, by name. */
  readonly counts: () => Promise<PhaseResult['figures']>;
  readonly close: () => Promise<void>;
}

/** Has no deadline: the process ends at the phase's time limit. */
export async function poll(
  isMet: () => boolean | Promise<boolean>,
  everyMs: number,
): Promise<void> {
  while (!(await isMet())) await wait(everyMs);
}
