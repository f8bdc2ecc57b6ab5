/** The payload of a CALL or CUT_RING record, which is all that a conversation keeps of a call. */

/** `missed`: no other person joined. `failed`: one did, but no connection came about. */
export const CALL_OUTCOMES = ['held', 'missed', 'failed'] as const;

/** Why a chat of two has stopped ringing early: the caller has hung up, or the other person has declined. */
export const RING_CUTS = ['cancelled', 'declined'] as const;

/** The author of a `missed` call's record is the caller. */
export interface CallSummary {
  /** When the call began, milliseconds since 1970. It identifies the call. */
  readonly call: number;
  readonly outcome: (typeof CALL_OUTCOMES)[number];
  readonly seconds: number;
  /** Only for a `missed` call. */
  readonly reason?: (typeof RING_CUTS)[number] | undefined;
}

/** Whether a row or payload is a call that counts as unread for all but its author. `IS_MISSED_CALL` is the same rule in SQL. */
export function isMissedCall(content: { readonly kind: string }): boolean {
  const { outcome, reason } = content as Partial<CallSummary>;
  return content.kind === 'call' && outcome === 'missed' && reason !== 'declined';
}
