/** Makes the portable archive for Linux with the system's own tar. */
import { basename } from 'node:path';
import { capture, tail } from '../scripts/lib/processes.mjs';
import { UserError } from '../scripts/lib/terminal.mjs';

/**
 * Packs a folder's contents under the archive's own name, without their owner. Returns `file`.
 * @param {string} folder
 * @param {string} file ends in .tar.gz
 */
export async function packTarball(folder, file) {
  // The flag S leaves the targets of symbolic links alone.
  const rename = `--transform=s,^\\.,${basename(file, '.tar.gz')},S`;
  const options = [rename, '--owner=0', '--group=0', '--numeric-owner'];
  const { code, output } = await capture('tar', ['-czf', file, ...options, '-C', folder, '.']);
  if (code !== 0) throw new UserError(`${tail(output)}\n\ntar failed; its reason is above.`);
  return file;
}
