/**
 * Marks a saved file as downloaded, as browsers do (Mark of the Web on Windows, com.apple.quarantine on macOS). The
 * system then asks before running it.
 */
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** Never rejects. */
export async function quarantine(path: string): Promise<void> {
  try {
    if (process.platform === 'win32') {
      await writeFile(`${path}:Zone.Identifier`, '[ZoneTransfer]\r\nZoneId=3\r\n');
    } else if (process.platform === 'darwin') {
      const now = Math.floor(Date.now() / 1000).toString(16);
      const mark = `0081;${now};Lockstep;`;
      await run('/usr/bin/xattr', ['-w', 'com.apple.quarantine', mark, path]);
    }
  } catch {
    // Some file systems cannot store the mark.
  }
}
