/** What the peer logs to. Never pass a group id, a private key or the text of a message. */

/** Values that a field may have; bytes are the caller's to turn into hex. */
export type LogFields = Readonly<Record<string, string | number | boolean | null | undefined>>;

/** Writes events that matter enough. */
export interface Logger {
  readonly debug: (event: string, fields?: LogFields) => void;
  readonly info: (event: string, fields?: LogFields) => void;
  readonly warn: (event: string, fields?: LogFields) => void;
  readonly error: (event: string, fields?: LogFields) => void;
  /** A logger whose events carry these fields too. */
  readonly with: (fields: LogFields) => Logger;
}
