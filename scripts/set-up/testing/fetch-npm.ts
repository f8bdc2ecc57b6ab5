/** Real versions of npm, from the registry. They run on the repository's Node. */
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

/** Node 20 and 22 ship npm 10. */
export const OLDEST_NPM = '10.9.11';
export const NEWEST_NPM = '12.2.3';

/** Unpacks that version into a new folder, and returns the path of its program. */
export function fetchNpm(version: string, cwd: string): string {
  mkdirSync(cwd);
  execFileSync('npm', ['pack', '--silent', `npm@${version}`], { cwd });
  execFileSync('tar', ['-xzf', `npm-${version}.tgz`], { cwd });
  return join(cwd, 'package', 'bin', 'npm-cli.js');
}
