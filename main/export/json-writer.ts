/** JSON text that is one line for every reader, without terminal control characters. */

const CONTROLS = /[\u007f-\u009f\u2028\u2029]/g;

/**
 * Escapes what JSON.stringify leaves raw: DEL and the C1 controls, which terminals interpret, and U+2028 and U+2029, at which
 * Node's `readline` splits.
 */
export function escapeJsonControls(json: string): string {
  if (json.search(CONTROLS) === -1) return json;
  return json.replaceAll(
    CONTROLS,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** `JSON.stringify` whose output is safe to print as a line, also on a terminal. */
export function safeJson(value: unknown): string {
  return escapeJsonControls(JSON.stringify(value));
}
