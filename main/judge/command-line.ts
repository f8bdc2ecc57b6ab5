/** The judge's command as the user has to type it. */
import { dirname, isAbsolute, relative } from 'node:path';

export function commandLineOf(args: readonly string[]): string {
  return [...invocation(), ...args].map(quote).join(' ');
}

function invocation(): readonly string[] {
  const { npm_lifecycle_event: script, npm_package_json: manifest } = process.env;
  if (script !== 'judge' || manifest === undefined) return ['lockstep', 'judge'];
  const root = dirname(manifest);
  const path = relative(root, process.cwd());
  const prefix = path.startsWith('..') || isAbsolute(path) ? ['--prefix', root] : [];
  // PowerShell's `npm` is a script, which drops the dashes.
  return [process.platform === 'win32' ? 'npm.cmd' : 'npm', ...prefix, 'run', 'judge', '--'];
}

function quote(word: string): string {
  if (process.platform === 'win32') return /^[\w./:=\\-]+$/.test(word) ? word : `"${word}"`;
  return /^[\w./:=-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
