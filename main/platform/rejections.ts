/** Unhandled rejections in programs that also run as Electron's utility processes. */

/** Makes an unhandled rejection an uncaught exception, as in Node. From version 37 on, Electron's utility processes only warn, and run on. */
export function throwUnhandledRejections(): void {
  process.on('unhandledRejection', (reason) => {
    throw reason instanceof Error ? reason : new Error(String(reason));
  });
}
