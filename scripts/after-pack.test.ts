import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import afterPack from '../build/after-pack.mjs';

test.each([
  ['darwin', ['LICENSE.electron.txt', 'LICENSES.chromium.html']],
  ['linux', []],
])('the resources of a package for %s get the licences %j', async (electronPlatformName, names) => {
  const electronDist = mkdtempSync(join(tmpdir(), 'lockstep-pack-'));
  onTestFinished(() => rmSync(electronDist, { recursive: true }));
  const resources = join(electronDist, 'Resources');
  mkdirSync(resources);
  for (const name of ['LICENSE', 'LICENSES.chromium.html'])
    writeFileSync(join(electronDist, name), '');
  const packager = { config: { electronDist }, getResourcesDir: () => resources };
  await afterPack({ appOutDir: electronDist, electronPlatformName, packager });
  expect(readdirSync(resources).toSorted()).toEqual(names);
});

test('Windows’s crash helper is named after the program', async () => {
  const appOutDir = mkdtempSync(join(tmpdir(), 'lockstep-pack-'));
  onTestFinished(() => rmSync(appOutDir, { recursive: true }));
  writeFileSync(join(appOutDir, 'electron_wer.dll'), '');
  const packager = { appInfo: { productFilename: 'Lockstep' }, getResourcesDir: () => appOutDir };
  await afterPack({ appOutDir, electronPlatformName: 'win32', packager });
  expect(readdirSync(appOutDir)).toEqual(['Lockstep_wer.dll']);
});
