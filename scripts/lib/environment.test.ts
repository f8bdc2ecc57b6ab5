/** The app must also start from an editor's integrated terminal. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { environmentOfApp } from './environment.mjs';

test('variables leaked by an editor do not reach the app', () => {
  const kept = {
    PATH: process.env['PATH'],
    GTK_THEME: 'Adwaita:dark',
    ELECTRON_OZONE_PLATFORM_HINT: 'auto',
  };
  const foreign = {
    ELECTRON_RUN_AS_NODE: '1',
    NODE_OPTIONS: '--no-warnings',
    GTK_PATH: '/snap/code/133/usr/lib/x86_64-linux-gnu/gtk-3.0',
    LOCPATH: '/var/lib/snapd/snap/code/133/usr/lib/locale',
  };
  const env = { ...foreign, ...environmentOfApp({ ...kept, ...foreign }) };
  const program = 'process.stdout.write(JSON.stringify(process.env))';
  const { stdout } = spawnSync(process.execPath, ['-e', program], { env });
  const arrived = Object.keys(JSON.parse(String(stdout)) as object);
  expect(arrived).toEqual(expect.arrayContaining(Object.keys(kept)));
  expect(arrived.filter((name) => Object.hasOwn(foreign, name))).toEqual([]);
});
