/** The value of a CALL record, which is all that a conversation keeps of a call. */

/** `missed`: no other person joined. `failed`: one did, but no connection came about. */
export const CALL_OUTCOMES = ['held', 'missed', 'failed'] as const;

export interface CallSummary {
  /** When the call began, milliseconds since 1970. It identifies the call. */
  readonly call: number;
  readonly outcome: (typeof CALL_OUTCOMES)[number];
  readonly seconds: number;
}
