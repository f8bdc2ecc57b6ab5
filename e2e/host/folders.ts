/** Copies of data folders. */
import { cpSync, rmSync } from 'node:fs';

export function replaceFolder(folder: string, source: string): void {
  rmSync(folder, { recursive: true, force: true });
  cpSync(source, folder, { recursive: true, preserveTimestamps: true });
}

/** Leaves the folder as a crash at this moment would: undoes what `end` still writes. */
export async function crash(folder: string, end: () => Promise<void>): Promise<void> {
  replaceFolder(`${folder}.crash`, folder);
  await end();
  replaceFolder(folder, `${folder}.crash`);
}
