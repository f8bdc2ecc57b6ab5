/**
 * The content of a CALL record, which is all that a conversation keeps of a call.
 *
 *     call 8 · outcome 1 · seconds 4
 */

/** `missed`: no other person joined. `failed`: one did, but no connection came about. */
const OUTCOMES = ['held', 'missed', 'failed'] as const;
const SUMMARY_BYTES = 13;

export interface CallSummary {
  /** When the call began, milliseconds since 1970. It identifies the call. */
  readonly call: number;
  readonly outcome: (typeof OUTCOMES)[number];
  readonly seconds: number;
}

export function encodeCallSummary({ call, outcome, seconds }: CallSummary): Uint8Array {
  const view = new DataView(new ArrayBuffer(SUMMARY_BYTES));
  view.setBigUint64(0, BigInt(call));
  view.setUint8(8, OUTCOMES.indexOf(outcome));
  view.setUint32(9, Math.max(0, seconds));
  return new Uint8Array(view.buffer);
}

export function decodeCallSummary(content: Uint8Array): CallSummary | null {
  if (content.length !== SUMMARY_BYTES) return null;
  const view = new DataView(content.buffer, content.byteOffset, SUMMARY_BYTES);
  const [call, outcome] = [Number(view.getBigUint64(0)), OUTCOMES[view.getUint8(8)]];
  if (outcome === undefined || !Number.isSafeInteger(call)) return null;
  return { call, outcome, seconds: view.getUint32(9) };
}
