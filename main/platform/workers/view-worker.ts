/** Entry point of the view thread, which all groups share, so that neither a search nor a rebuild blocks the main thread. */
import { parentPort } from 'node:worker_threads';
import { must } from '../../../shared/util/assert.ts';
import { serveViews } from '../../view/view-server.ts';
import { portOver } from './worker-thread.ts';

serveViews(portOver(must(parentPort, 'this file runs as a worker')));
