/** The files in a data folder, and whether somebody has taken them away while they are open. */
import { type BigIntStats, statSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { NodeError } from '../../shared/model.ts';

/** Name of the database in its data folder. */
export const DATABASE_FILE = 'lockstep.db';

/**
 * The files of an open database. Most systems let anybody delete or replace them; SQLite then goes on writing to files
 * that nobody finds again.
 */
export class OpenFiles {
  readonly #identities: ReadonlyMap<string, string | null>;

  constructor(folder: string) {
    this.#identities = new Map(removableIn(folder).map((each) => [each, identityOf(each)]));
  }

  /** Whether they are still where they were opened. */
  areThere(): boolean {
    return [...this.#identities].every(([file, identity]) => identityOf(file) === identity);
  }
}

/** A text that changes when one of these files, or the further one, is deleted or replaced. It does not hold up this thread. */
export async function identityOfFiles(folder: string, further: string): Promise<string> {
  const identities: (string | null)[] = [];
  for (const file of removableIn(folder, further)) {
    identities.push(await stat(file, { bigint: true }).then(identityIn, () => null));
  }
  return identities.join();
}

/** Windows keeps files that are open. */
function removableIn(folder: string, ...further: readonly string[]): readonly string[] {
  const names = [DATABASE_FILE, `${DATABASE_FILE}-wal`, ...further];
  return process.platform === 'win32' ? [] : names.map((name) => join(folder, name));
}

/** Which file has this name; null if there is none. */
function identityOf(file: string): string | null {
  try {
    return identityIn(statSync(file, { bigint: true }));
  } catch {
    // Deleted, or the drive is gone.
    return null;
  }
}

function identityIn({ dev, ino }: BigIntStats): string {
  return `${dev}:${ino}`;
}

/** The error for files that are not there any more. */
export function vanished(folder: string): NodeError {
  return {
    code: 'DISK',
    message:
      `The data in ${folder} are gone: somebody has deleted or moved them, or their drive was taken out. Nothing that ` +
      'was said since then is stored there. Bring them back and start again, or join the group again in a new folder, ' +
      'with a new id.',
    fatal: true,
    isGone: true,
  };
}

/** The error for a write that the system has refused. */
export function diskError(folder: string, reason: string): NodeError {
  const message = `The disk refused to store data in ${folder} (${reason}).`;
  return { code: 'DISK', message, fatal: true };
}
