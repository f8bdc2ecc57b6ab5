/** The peer's warnings and errors, in the browser's console. Each is one string, since WebKit's log omits further arguments. */
import type { Logger } from '../../../main/util/logger.ts';

export const consoleLogger: Logger = {
  debug: () => undefined,
  info: () => undefined,
  /* oxlint-disable no-console -- a browser has no log file */
  warn: (event, fields = {}) => console.warn(`${event} ${JSON.stringify(fields)}`),
  error: (event, fields = {}) => console.error(`${event} ${JSON.stringify(fields)}`),
  /* oxlint-enable no-console */
};
