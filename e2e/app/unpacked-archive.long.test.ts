/**
 * The README's two commands as people meet them: without git, in a folder with a space and an umlaut, and not as root. To be quick, it
 * borrows the packages and most of the build, and runs only some test files.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findInPath, nodeModules, root } from '../../scripts/lib/paths.mjs';
import { requireElectron } from '../../scripts/set-up/electron-runtime.mjs';
import { repositoryFiles } from '../repository-files.ts';
import { ISOLATED_ENV } from '../setup/isolated-env.ts';
import { has, needs } from '../../main/platform/testing/needs.ts';

const NOBODY = '65534';
/** In a mount namespace, which ends with the command. The tools write into three folders of node_modules. */
const AS_NOBODY = `
  mount --bind "$1" node_modules
  mount --bind "$2" "$ELECTRON_OVERRIDE_DIST_PATH"
  for name in .cache .vite .vite-temp; do
    mkdir -p node_modules/$name
    mount -t tmpfs tmpfs node_modules/$name
  done
  shift 2
  exec setpriv --reuid ${NOBODY} --regid ${NOBODY} --clear-groups "$@"`;

/** Stands in for the window tests, which the suite has run already. */
const WINDOW_TEST = `
  import { expect, test } from 'vitest';
  import { has } from '../../main/platform/testing/needs.ts';
  import { launcher } from './launcher-per-test.ts';
  test('window', async () => {
    const app = await launcher.open();
    await app.enterNewGroup('Lake');
    await app.say('Hello');
    await expect.poll(() => app.messages('final')).toEqual(['Hello']);
  });
  test.runIf(has('root on Linux'))('skipped', () => {});`;

describe.runIf(has('root, ip and network namespaces'))('in an unpacked archive', () => {
  let home: string;
  let cwd: string;

  function run(command: readonly string[], more = {}, input = '') {
    const env = {
      ...ISOLATED_ENV,
      ...more,
      HOME: home,
      PATH: process.env['PATH'].replaceAll(/[^:]*node_modules[^:]*:/g, ''),
      NO_COLOR: '1',
      ELECTRON_OVERRIDE_DIST_PATH: join(home, 'electron'),
    };
    const shell = ['--mount', 'sh', '-ec', AS_NOBODY, 'sh', nodeModules, requireElectron().dist];
    const options = { cwd, env, input, encoding: 'utf8', timeout: 170_000 } as const;
    const { status, stdout, stderr } = spawnSync('unshare', [...shell, ...command], options);
    return { status, output: stdout + stderr };
  }

  function outputOf(...args: Parameters<typeof run>): string {
    const { status, output } = run(...args);
    expect(status, output).toBe(0);
    return output;
  }

  /** Deletes the other test files of this folder. */
  function keepOnly(folder: string, kept: RegExp): void {
    for (const file of repositoryFiles())
      if (file.startsWith(folder) && file.includes('.test.') && !kept.test(file))
        rmSync(join(cwd, file));
  }

  beforeAll(() => {
    home = mkdtempSync(join(tmpdir(), 'lockstep-archive-'));
    cwd = join(home, 'Meine Bücher', 'lockstep-main');
    for (const file of [...repositoryFiles(), 'dist'])
      cpSync(join(root, file), join(cwd, file), { recursive: true });
    rmSync(join(cwd, 'dist', 'preload'), { recursive: true });
    for (const folder of [join(cwd, 'node_modules'), join(home, 'electron')]) mkdirSync(folder);
    execFileSync('chown', ['-R', `${NOBODY}:${NOBODY}`, home]);
  });

  afterAll(() => rmSync(home, { recursive: true }));

  test('`npm start` builds, and starts a peer', () => {
    const output = outputOf(['npm', 'start', '--', '--host=127.0.0.1', '--port=0'], {}, '/quit\n');
    expect(output).toContain('dist/preload');
    expect(output).toContain('peer 1 listens at 127.0.0.1');
  });

  test.runIf(needs('g++', findInPath('g++') !== null))(
    'the SQLite addon’s build finds every header',
    () => {
      // Set-up compiles it for real. Here the sources are only preprocessed, and linked as data.
      const program = `import('./scripts/set-up/native-addon.mjs').then(({ compile }) => compile('addon.node', '-E'))`;
      outputOf(['node', '-e', program], {
        LINK: 'c++ -nostdlib -nostartfiles -Wl,--format=binary',
      });
      expect(existsSync(join(cwd, 'addon.node'))).toBe(true);
    },
  );

  test('the tests that read the repository’s files pass', () => {
    const files = ['e2e/tidy', 'e2e/default-relays', 'service-worker.test'];
    expect(outputOf(['npm', 'run', 'unit', '--', ...files])).toMatch(/Test Files +3 passed/);
  });

  test('`npm test` opens a window, and counts a test that needs root as skipped', () => {
    keepOnly('e2e/app/', /^$/);
    writeFileSync(join(cwd, 'e2e', 'app', 'window.test.ts'), WINDOW_TEST);
    const output = outputOf(['npm', 'test', '--', '--tier=app']);
    expect(output).toMatch(/^1 tests were skipped\.\n1 passed, 0 failed$/m);
  });

  test('the summary names what a skipped test needs, and CI forbids the skip', () => {
    keepOnly('e2e/processes/', /nearby\.test/);
    expect(run(['npm', 'test', '--', '--tier=processes', '--forbid-skips'])).toEqual({
      status: 1,
      output: expect.stringMatching(/nearby\.test\.ts needs root[^]*No test may be skipped/),
    });
  });
});
