/** A temporary folder for the lifetime of this process, in memory where the OS offers that. */
import { accessSync, constants, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Makes the folder; it is removed when the process ends. */
export function scratchFolder(): string {
  const folder = mkdtempSync(join(inMemory() ?? tmpdir(), 'lockstep-fuzz-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

function inMemory(): string | null {
  const folder = '/dev/shm';
  try {
    accessSync(folder, constants.W_OK);
    return folder;
  } catch {
    return null;
  }
}
