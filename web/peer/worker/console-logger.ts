/** The peer's warnings and errors, in the browser's console. */
import type { LogFields, Logger } from '../../../main/util/logger.ts';

export function consoleLogger(base: LogFields = {}): Logger {
  const ignore = (): void => undefined;
  return {
    debug: ignore,
    info: ignore,
    /* oxlint-disable no-console -- a browser has no log file */
    warn: (event, fields) => console.warn(event, JSON.stringify({ ...base, ...fields })),
    error: (event, fields) => console.error(event, JSON.stringify({ ...base, ...fields })),
    /* oxlint-enable no-console */
    with: (fields) => consoleLogger({ ...base, ...fields }),
  };
}
