/**
 * The worker's entry point, which must stay empty. WebKit runs this file once more if a chunk imports it, and that chunk would
 * then use second copies of the modules in it. build/page-and-worker.ts checks that none does.
 */
// oxlint-disable-next-line import/no-unassigned-import -- it starts the worker
import './main.ts';
