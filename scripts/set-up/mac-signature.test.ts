import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { capture } from '../lib/processes.mjs';
import { say } from '../lib/terminal.mjs';
import { signatureIsMissing, signedExecutable, signElectron } from './mac-signature.mjs';

vi.mock('../lib/processes.mjs', () => ({ capture: vi.fn(), tail: String }));
vi.mock('../lib/terminal.mjs', () => ({ say: vi.fn() }));

test.each([
  ['darwin', 'official', true],
  ['darwin', 'override', false],
  ['win32', 'official', false],
  ['linux', 'official', false],
])('on %s, an %s Electron needs a signature: %s', (platform, kind, expected) => {
  expect(signatureIsMissing({ kind, dist: 'nowhere' }, platform)).toBe(expected);
});

test('a checkout in iCloud gets a signed copy; a failure is reported, and tried again', async () => {
  const home = mkdtempSync(join(tmpdir(), 'lockstep-mac-'));
  onTestFinished(() => (vi.unstubAllEnvs(), rmSync(home, { recursive: true })));
  const [dist, cache] = [join(home, 'Documents'), join(home, 'Caches')];
  vi.stubEnv('LOCKSTEP_CACHE', cache);
  mkdirSync(join(dist, 'Electron.app', 'Contents', 'MacOS'), { recursive: true });
  writeFileSync(join(dist, 'Electron.app', 'Contents', 'MacOS', 'Electron'), '');
  const runtime = { kind: 'official', dist, version: '45.0.0' };
  for (const fails of [true, false]) {
    // iCloud's marks survive a plain copy.
    let isMarked = true;
    vi.mocked(capture).mockImplementation(async (command, args) => {
      if (command === 'ditto') cpSync(args.at(-2), args.at(-1), { recursive: true });
      if (command === 'ditto') isMarked = !args.includes('--norsrc');
      const isRefused = fails || isMarked || args.at(-1).startsWith(dist);
      return { code: Number(command === 'codesign' && isRefused), output: 'detritus not allowed' };
    });
    await signElectron(runtime);
    expect(signatureIsMissing(runtime, 'darwin')).toBe(fails);
  }
  expect(say).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('detritus'));
  expect(signedExecutable('45.0.0')).toContain(cache);
  expect(signedExecutable('46.0.0')).toBeNull();
  expect(readdirSync(cache)).toHaveLength(1);
});
