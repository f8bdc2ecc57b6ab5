/**
 * Replaces main/peer/storage/database.ts in a test build. Each transaction blocks the storage thread, as a slow disk
 * would, for the milliseconds currently in the file named by LOCKSTEP_SLOW_DISK, or for ever.
 */
import { openSync, readFileSync, writeFileSync } from 'node:fs';
import { LogDatabase } from '../../../main/peer/storage/database.ts';

export * from '../../../main/peer/storage/database.ts';

const controlFile = process.env['LOCKSTEP_SLOW_DISK'] ?? '';
const nothing = new Int32Array(new SharedArrayBuffer(4));
// oxlint-disable-next-line typescript/unbound-method -- called with the right `this` below
const { transaction } = LogDatabase.prototype;

LogDatabase.prototype.transaction = function (this: LogDatabase, work) {
  const result = transaction.call(this, work);
  const delay = readFileSync(controlFile, 'utf8');
  if (delay === 'never') hang();
  // The cell never changes, so the wait always runs to its timeout.
  Atomics.wait(nothing, 0, 0, Number(delay));
  return result;
};

/** Blocks in a system call, like a hung disk: neither an exception nor terminating the thread interrupts it. */
function hang(): void {
  writeFileSync(`${controlFile}.hangs`, '');
  // A pipe without a writer.
  openSync(`${controlFile}.never`, 'r');
}
