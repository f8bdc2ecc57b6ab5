/** The peer's logging interface. Never pass it a group id, a private key or the text of a message. */

/** Field values are primitives: the caller converts bytes to hex. */
export type LogFields = Readonly<Record<string, string | number | boolean | null | undefined>>;

/** Writes the events at or above its level. */
export interface Logger {
  readonly debug: (event: string, fields?: LogFields) => void;
  readonly info: (event: string, fields?: LogFields) => void;
  readonly warn: (event: string, fields?: LogFields) => void;
  readonly error: (event: string, fields?: LogFields) => void;
}
