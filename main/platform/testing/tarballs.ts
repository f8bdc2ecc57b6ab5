/** Frozen data is stored as `.tar.gz`, and packed and unpacked by the system's `tar`. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const CACHE = fileURLToPath(new URL('../../../node_modules/.cache/unpacked', import.meta.url));

/** The folder with a tarball's files. All tests share it, so one that writes makes a copy. */
export function unpacked(tarball: URL): string {
  const bytes = readFileSync(tarball);
  // The digest keeps another branch's tarball of the same name apart.
  const digest = createHash('sha256').update(bytes).digest('hex').slice(0, 12);
  const folder = join(CACHE, `${basename(tarball.pathname, '.tar.gz')}-${digest}`);
  if (!existsSync(folder)) unpack(bytes, folder);
  return join(folder, 'files');
}

/** The folder appears whole or not at all, also to a parallel test process. */
function unpack(bytes: Uint8Array, folder: string): void {
  mkdirSync(CACHE, { recursive: true });
  const partial = mkdtempSync(`${folder}.partial-`);
  try {
    mkdirSync(join(partial, 'files'));
    execFileSync('tar', ['-xzf', '-'], { cwd: join(partial, 'files'), input: bytes });
    renameSync(partial, folder);
  } catch (error) {
    rmSync(partial, { recursive: true, force: true });
    // Another process may have been faster.
    if (!existsSync(folder)) throw error;
  }
}

/** Needs GNU tar. The tarball names no user and no time, and never replaces another. */
export function pack(folder: string, tarball: URL): void {
  const neutral = ['--sort=name', '--mtime=@0', '--owner=0', '--group=0', '--numeric-owner'];
  const args = ['-czf', '-', ...neutral, '--exclude=*.sock', '.'];
  const bytes = execFileSync('tar', args, { cwd: folder, maxBuffer: Infinity });
  writeFileSync(tarball, bytes, { flag: 'wx' });
}
