/** Entry point of the thread that runs a `StoreDatabase`, so that neither an fsync nor a signature check delays the peer's heartbeats. */
import { parentPort, workerData } from 'node:worker_threads';
import { must } from '../../../shared/util/assert.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { StoreDatabase, type StoreOptions, type StoreUsage } from './store-database.ts';

export interface StoreCall {
  readonly method: keyof StoreDatabase;
  readonly args: readonly unknown[];
}

export type StoreReply = Result<
  { readonly returned: unknown; readonly usage: StoreUsage | null },
  string
>;

const port = must(parentPort, 'this file runs as a worker');
let database: StoreDatabase | undefined;

/** The first call opens the database. */
function answer({ args, method }: StoreCall): StoreReply {
  try {
    database ??= new StoreDatabase(workerData as StoreOptions);
    const returned: unknown = Reflect.apply(database[method], database, args);
    return ok({ returned, usage: method === 'close' ? null : database.usage() });
  } catch (error) {
    return err((error as Error).message);
  }
}

port.on('message', (call: StoreCall) => port.postMessage(answer(call)));
