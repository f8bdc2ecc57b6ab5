/** The peer's warnings and errors, in the browser's console. */
import type { Logger } from '../../../main/util/logger.ts';

export function consoleLogger(): Logger {
  const ignore = (): void => undefined;
  return {
    debug: ignore,
    info: ignore,
    /* oxlint-disable no-console -- a browser has no log file */
    warn: (event, fields = {}) => console.warn(event, JSON.stringify(fields)),
    error: (event, fields = {}) => console.error(event, JSON.stringify(fields)),
    /* oxlint-enable no-console */
  };
}
