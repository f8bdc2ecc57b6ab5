/** The last change of the leader, derived from the log's final `leader` entries. So it is the same on every peer, and after a restart. */
import type { PeerKey } from '../model.ts';
import type { Entry } from '../protocol/types.ts';

export interface LeaderChange {
  /** Null for the first leader that a view has seen, which may have led before. */
  readonly from: PeerKey | null;
  readonly to: PeerKey;
  /** By the new leader's clock, milliseconds since 1970. */
  readonly at: number;
}

/** Applies a `leader` entry. A re-election is no change. */
export function leaderChangeAfter(
  last: LeaderChange | undefined,
  { author, sentAt }: Entry,
): LeaderChange {
  return last?.to === author ? last : { from: last?.to ?? null, to: author, at: sentAt };
}
