/**
 * The first module of Electron's main process. Node compiles all static imports before it runs any, so only from here
 * can the worker threads load while the app does. Electron emits `ready` after this module has finished.
 */
import { prestartWorker } from '../platform/workers/worker-thread.ts';

prestartWorker('storage-worker');
prestartWorker('view-worker');
await import('../index.ts');
