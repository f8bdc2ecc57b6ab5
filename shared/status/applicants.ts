/** Requests to join with an approval invite, as the peer reports them. */
import type { InviteKey, PeerKey } from '../model.ts';

/** A request within this time of another causes no notification, so that a class rings once. */
export const RING_PAUSE_MS = 60_000;

/** Somebody who waits for an answer. Name and message are their own words, and prove nothing. */
export interface Applicant {
  readonly key: PeerKey;
  readonly invite: InviteKey;
  readonly name: string;
  /** Empty until they write. */
  readonly message: string;
  /** Milliseconds since 1970. */
  readonly askedAt: number;
}

/**
 * What a joining peer has last heard of its own request. None of it is proven or final: a yes that crosses a no still admits.
 * - `recorded`: a member has stored it for those who may answer.
 * - `ended`: the invite is revoked, used up or expired.
 */
export type OwnApproval = 'recorded' | 'declined' | 'ended';
