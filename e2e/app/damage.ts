/** Simulates disk corruption in a database file. */
import { closeSync, openSync, statSync, writeSync } from 'node:fs';

/** Overwrites everything after the first page of a database. */
export function corruptDatabaseFile(path: string): void {
  const { size } = statSync(path);
  const file = openSync(path, 'r+');
  const noise = Buffer.alloc(1024, 0x5a);
  for (let at = 4096; at < size; at += noise.length) writeSync(file, noise, 0, noise.length, at);
  closeSync(file);
}
