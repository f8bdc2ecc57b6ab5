/** Marks a saved file as one from somebody else, as browsers do. The system then asks before it runs a program. */
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** Some disks keep no marks: then the file stays without one. */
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
    // See above.
  }
}
