/** The groups' folders in an app's data root. The app keeps some files of its own beside them. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

export function groupFoldersIn(data: string): readonly string[] {
  return readdirSync(join(data, 'groups'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(data, 'groups', name));
}
