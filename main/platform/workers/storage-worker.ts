/**
 * A storage thread: SQLite runs here, so that an fsync never delays a heartbeat. It opens folders and collects their
 * requests: whatever was queued while one transaction ran goes into the next. Its folders take turns, a transaction each.
 */
import { type MessagePort, parentPort } from 'node:worker_threads';
import { must } from '../../../shared/assert.ts';
import { corrupt, LogDatabase } from '../../peer/storage/database.ts';
import type { TailLimits } from '../../peer/storage/log-store.ts';
import { type Reply, type Request, StorageServer } from '../../peer/storage/storage-server.ts';

/** What the main thread tells this one. The requests of a folder come through a port of their own. */
export type Order =
  | {
      readonly kind: 'open';
      readonly folder: string;
      readonly tail: TailLimits;
      readonly port: MessagePort;
    }
  | { readonly kind: 'end' };

/** Bytes of writes after which a transaction is committed though more waits: bounds one fsync. */
const TRANSACTION_BYTES_MAX = 4 * 1024 * 1024;

/** Opens a folder and serves its requests until `close`. */
function serve({ folder, port, tail }: Extract<Order, { kind: 'open' }>): void {
  const reply = (message: Reply): void => port.postMessage(message, ownedBy(message));
  const opened = LogDatabase.open(folder);
  const stored = opened.ok ? opened.value.load(tail) : opened;
  if (!opened.ok || !stored.ok) {
    if (opened.ok) opened.value.close();
    reply({ kind: 'refused', error: stored.ok ? corrupt(folder, 'unreadable') : stored.error });
    port.close();
    return;
  }
  const server = new StorageServer(opened.value, folder, reply);
  const waiting: Request[] = [];
  let isClosed = false;
  const takeTurn = (): void => {
    isClosed = server.run(takeBatch(waiting)) === 'closed';
    if (isClosed) port.close();
    else if (waiting.length > 0) setImmediate(takeTurn);
  };
  // No transaction runs in here: Node stays with one port for as long as messages come through it.
  port.on('message', (request: Request) => {
    if (isClosed) return;
    if (waiting.length === 0) setImmediate(takeTurn);
    waiting.push(request);
  });
  reply({ kind: 'opened', stored: stored.value });
  server.checkInBackground();
}

/** Takes the requests for one transaction out of the queue. */
function takeBatch(waiting: Request[]): readonly Request[] {
  let bytes = 0;
  let count = 0;
  for (const request of waiting) {
    if (bytes >= TRANSACTION_BYTES_MAX) break;
    bytes += sizeOf(request);
    count += 1;
  }
  return waiting.splice(0, count);
}

/** Bytes that were read go over without a copy. */
function ownedBy(reply: Reply): ArrayBuffer[] {
  const isLarge = reply.kind === 'answered' && reply.bytes.length > 0;
  return isLarge ? [reply.bytes.buffer as ArrayBuffer] : [];
}

function sizeOf(request: Request): number {
  return request.kind === 'write' ? request.packed.length : 0;
}

const orders = must(parentPort, 'this file runs as a worker');
orders.on('message', (order: Order) => {
  if (order.kind === 'open') serve(order);
  else orders.close();
});
