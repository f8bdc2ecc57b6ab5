/**
 * The first module of Electron's main process. Node compiles all static imports before it runs any, so only this separate module can
 * start the worker threads early enough to load in parallel with the app. Electron emits `ready` after this module has finished.
 */
import { dropEmptyVariables } from '../platform/environment.ts';
import { prestartWorker } from '../platform/workers/worker-thread.ts';

dropEmptyVariables(process.env);
prestartWorker('storage-worker');
prestartWorker('view-worker');
await import('../index.ts');
