/** The bound on invite requests, and how one can end without an invite. */

/** Requests that may await a member's decision at once. */
export const PENDING_REQUESTS_MAX = 64;

/**
 * What a member's peer answers. `unanswered`: the request has expired. `closed`: this peer takes no requests, or none from that
 * network. `busy`: too many requests.
 */
export const INVITE_REFUSALS = ['declined', 'unanswered', 'closed', 'busy'] as const;

export type InviteRefusal = (typeof INVITE_REFUSALS)[number];

/** `unreachable`: no peer is at that address, or it has gone. */
export type InviteRequestFailure = InviteRefusal | 'unreachable';
