/** JSON text without terminal control characters. */

const CONTROLS = /[\u007f-\u009f]/g;

/**
 * Escapes DEL and the C1 controls in JSON text. JSON.stringify escapes only those below U+0020, but terminals interpret
 * these too.
 */
export function escapeJsonControls(json: string): string {
  if (json.search(CONTROLS) === -1) return json;
  return json.replaceAll(CONTROLS, (character) => `\\u00${character.charCodeAt(0).toString(16)}`);
}

/** `JSON.stringify` whose output is safe to print on a terminal. */
export function safeJson(value: unknown): string {
  return escapeJsonControls(JSON.stringify(value));
}
