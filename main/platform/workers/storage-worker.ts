/** Entry point of a storage thread. It runs one storage server per data folder; the servers take turns, a transaction each. */
import { type MessagePort, parentPort } from 'node:worker_threads';
import { must } from '../../../shared/util/assert.ts';
import type { TailLimits } from '../../peer/storage/log-store.ts';
import { serveStorage } from '../../peer/storage/storage-server.ts';
import { portOver } from './worker-thread.ts';

/** Control messages from the main thread. Each folder's requests come through a port of their own. */
export type StorageThreadCommand =
  | {
      readonly kind: 'open';
      readonly folder: string;
      readonly tail: TailLimits;
      readonly port: MessagePort;
    }
  | { readonly kind: 'end' };

const commands = must(parentPort, 'this file runs as a worker');
commands.on('message', (command: StorageThreadCommand) => {
  if (command.kind === 'end') {
    commands.close();
    return;
  }
  const { folder, port, tail } = command;
  serveStorage({ ...portOver(port), close: () => port.close() }, folder, tail);
});
