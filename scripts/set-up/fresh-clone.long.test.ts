/**
 * The ways to get Lockstep, under the oldest and the newest npm, with the real lock file and registry. To be quick, the clone borrows
 * most of the build.
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { repositoryFiles } from '../../e2e/repository-files.ts';
import { ISOLATED_ENV } from '../../e2e/setup/isolated-env.ts';
import { sampleOf } from '../../e2e/setup/sample.ts';
import { has, needs } from '../../main/platform/testing/needs.ts';
import { findInPath, root } from '../lib/paths.mjs';
import { capture } from '../lib/processes.mjs';
import { fetchNpm, NEWEST_NPM, OLDEST_NPM } from './testing/fetch-npm.ts';

const PEER = '--host=127.0.0.1 --port=0';
const LISTENS = 'peer 1 listens at 127.0.0.1';

/** A git URL is installed and built in full, which takes minutes on a busy machine. */
const LIMIT_MS = 600_000;
vi.setConfig({ testTimeout: LIMIT_MS });

/** Both start a fresh clone in every run, and they take turns with installing the headless peer. */
const [INSTALLS_PACKAGE, INSTALLS_GIT] = [
  [OLDEST_NPM, NEWEST_NPM],
  [NEWEST_NPM, OLDEST_NPM],
].map((versions) => sampleOf(versions, 1));

/** What the npm that runs the tests has put into the environment, except for the way to the registry. */
const ofOuterNpm = Object.keys(process.env).filter((name) =>
  /^npm_(?!config_(?:registry|userconfig|cache|cafile|\w*proxy)$)/i.test(name),
);

function copyRepository(to: string): void {
  for (const file of repositoryFiles()) cpSync(join(root, file), join(to, file));
}

/** The command of docs/server.md that installs this source. */
function commandInManual(source: RegExp): string {
  const manual = readFileSync(join(root, 'docs', 'server.md'), 'utf8');
  return new RegExp(`sudo (npm install [^\`\\n]*?) ${source.source}`).exec(manual)[1];
}

describe.runIf(has('Linux')).each([OLDEST_NPM, NEWEST_NPM])('with npm %s', (version) => {
  let folder: string;
  let clone: string;

  /** Runs a shell's line without a display, with this npm first on the path. */
  async function run(line: string, cwd = clone): Promise<string> {
    const others = process.env['PATH']
      .split(delimiter)
      .filter((at) => !at.includes('node_modules'));
    const env = {
      ...Object.fromEntries(ofOuterNpm.map((name) => [name, undefined])),
      ...ISOLATED_ENV,
      PATH: [join(folder, 'bin'), ...others].join(delimiter),
      DISPLAY: undefined,
      WAYLAND_DISPLAY: undefined,
      LOCKSTEP_HOME: mkdtempSync(join(folder, 'home-')),
    };
    const { code, output } = await capture('sh', ['-ec', line], { cwd, env, limitMs: LIMIT_MS });
    expect(code, output).toBe(0);
    return output;
  }

  /** Installs the headless peer as the manual says, and starts it. */
  async function installAndStart(command: string, source: string): Promise<string> {
    const prefix = mkdtempSync(join(folder, 'prefix-'));
    await run(`${command} --prefix "${prefix}" "${source}"`, folder);
    return run(`echo /quit | bin/lockstep --id=1 ${PEER}`, prefix);
  }

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'lockstep-clone-'));
    clone = join(folder, 'clone');
    mkdirSync(join(folder, 'bin'));
    symlinkSync(fetchNpm(version, join(folder, 'npm')), join(folder, 'bin', 'npm'));
    symlinkSync(process.execPath, join(folder, 'bin', 'node'));
    copyRepository(clone);
    cpSync(join(root, 'dist'), join(clone, 'dist'), { recursive: true });
    rmSync(join(clone, 'dist', 'preload'), { recursive: true });
  }, 300_000);

  afterAll(() => rmSync(folder, { recursive: true }), 300_000);

  test('a fresh clone starts, without a warning, and keeps its lock file', async () => {
    const output = await run(`npm --version; echo /quit | npm start -- ${PEER}`);
    expect(output).toContain(version);
    expect(output).toMatch(/Installing packages[^]*dist\/preload/);
    expect(output).toContain(LISTENS);
    // This machine's own settings may be unknown to this npm.
    expect(output).not.toMatch(/npm warn (?!Unknown (?:user|global) config)/);
    const lockIn = (at: string) => readFileSync(join(at, 'package-lock.json'), 'utf8');
    expect(lockIn(clone)).toBe(lockIn(root));
  });

  test.runIf(has('root, ip and network namespaces'))(
    'the second start installs nothing, and needs no network',
    async () => {
      const line = `ip link set lo up; echo /quit | npm start -- ${PEER}`;
      const output = await run(`unshare --net sh -ec '${line}'`);
      expect(output).not.toContain('Installing');
      expect(output).toContain(LISTENS);
    },
  );

  if (INSTALLS_PACKAGE.includes(version))
    test('the package installs, and starts', async () => {
      const [tarball] = /\/.*\.tgz$/m.exec(await run('npm run pack -- --server'));
      const command = commandInManual(/\.\/lockstep-peer/);
      expect(await installAndStart(command, tarball)).toContain(LISTENS);
    });

  if (INSTALLS_GIT.includes(version))
    test.runIf(needs('git', findInPath('git') !== null))(
      'a git URL installs, and starts',
      async () => {
        const cwd = join(folder, 'lockstep.git');
        copyRepository(cwd);
        const settings = '-c user.name=Test -c user.email=test@example.org -c commit.gpgSign=false';
        await run(
          `git init --quiet; git add .; git ${settings} commit --quiet --message=Test`,
          cwd,
        );
        const command = commandInManual(/git\+https:/);
        expect(await installAndStart(command, `git+${pathToFileURL(cwd).href}`)).toContain(LISTENS);
      },
    );
});
