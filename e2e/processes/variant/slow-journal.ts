/** Stands in for `node:fs` in main/storage/journal-writer.ts: a write to the journal is as slow as a transaction (slow-disk.ts). */
import { open, readFileSync, write as writeAtOnce, writeFileSync } from 'node:fs';

export { close, constants, fdatasync, open } from 'node:fs';

const controlFile = process.env['LOCKSTEP_SLOW_DISK'] ?? '';

type Written = (error: Error | null, count: number) => void;

export function write(...args: [number, Buffer, number, number, number, Written]): void {
  const [file, bytes, offset, length, at, written] = args;
  writeAtOnce(file, bytes, offset, length, at, (error, count) => {
    const delay = readFileSync(controlFile, 'utf8');
    if (delay === 'never') hang();
    else if (Number(delay) === 0) written(error, count);
    else setTimeout(written, Number(delay), error, count);
  });
}

/** Holds a thread of Node's pool, as a disk does. */
function hang(): void {
  writeFileSync(`${controlFile}.hangs`, '');
  open(`${controlFile}.never`, 'r', () => {});
}
