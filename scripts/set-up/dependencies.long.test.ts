/** Set-up's nested install, started by real versions of npm, against a registry on loopback. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { nodePackage, root } from '../lib/paths.mjs';
import { capture } from '../lib/processes.mjs';
import { fetchNpm, NEWEST_NPM, OLDEST_NPM } from './testing/fetch-npm.ts';

/** The project's only dependency, since set-up insists on it. */
const NAME = basename(nodePackage ?? 'node');
const folder = mkdtempSync(join(tmpdir(), 'lockstep-npm-'));
afterAll(() => rmSync(folder, { recursive: true }));

function tarballOf(version: string): Buffer {
  mkdirSync(join(folder, 'package', 'bin'), { recursive: true });
  writeFileSync(join(folder, 'package', 'bin', 'node'), version);
  writeFileSync(join(folder, 'package', 'package.json'), JSON.stringify({ name: NAME, version }));
  return execFileSync('tar', ['-czf', '-', 'package'], { cwd: folder });
}

async function openRegistry() {
  const [versions, time] = [{}, {}];
  const tarballs = new Map<string, Buffer>();
  const server = createServer(({ url = '' }, response) => {
    // The real registry lets a list of versions expire after five minutes.
    response.setHeader('cache-control', 'public, max-age=0');
    if (url !== `/${NAME}`) return void response.end(tarballs.get(url));
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ name: NAME, 'dist-tags': {}, versions, time }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(async () => void (await once(server.close(), 'close')));
  const url = `http://127.0.0.1:${server.address().port}`;
  const publish = (version: string): string => {
    const [path, bytes] = [`/${NAME}/-/${NAME}-${version}.tgz`, tarballOf(version)];
    const integrity = `sha512-${createHash('sha512').update(bytes).digest('base64')}`;
    tarballs.set(path, bytes);
    time[version] = new Date().toISOString();
    versions[version] = { name: NAME, version, dist: { tarball: url + path, integrity } };
    return integrity;
  };
  return { publish, url };
}

/** A project with our scripts, and a user with an empty npm cache. */
async function openProject(npm: string) {
  const registry = await openRegistry();
  const home = mkdtempSync(join(folder, 'home-'));
  const [cwd, npmrc] = [join(home, 'project'), join(home, '.npmrc')];
  for (const name of ['scripts', '.npmrc'])
    cpSync(join(root, name), join(cwd, name), { recursive: true });
  const program = `import { installDependencies } from './scripts/set-up/dependencies.mjs';`;
  writeFileSync(join(cwd, 'start.mjs'), `${program} await installDependencies();`);
  writeFileSync(npmrc, `registry=${registry.url}\n`);
  const inherited = Object.keys(process.env).filter((name) => /^npm_/i.test(name));
  const env = { ...Object.fromEntries(inherited.map((name) => [name, undefined])), HOME: home };
  const run = (...args: string[]) => capture(process.execPath, [npm, ...args], { cwd, env });
  return {
    npmrc,
    run,
    readLock: () => readFileSync(join(cwd, 'package-lock.json'), 'utf8'),
    /** Publishes this version, and locks it without a download address. */
    pull(version: string): void {
      const dependencies = { [NAME]: version };
      const locked = { version, integrity: registry.publish(version) };
      const packages = { '': { dependencies }, [`node_modules/${NAME}`]: locked };
      const scripts = { start: 'node start.mjs' };
      writeFileSync(join(cwd, 'package.json'), JSON.stringify({ dependencies, scripts }));
      writeFileSync(
        join(cwd, 'package-lock.json'),
        JSON.stringify({ lockfileVersion: 3, packages }),
      );
    },
    /** Returns the version that is installed afterwards. */
    async start(): Promise<string> {
      const { code, output } = await run('start');
      expect(code, output).toBe(0);
      return readFileSync(join(cwd, 'node_modules', NAME, 'bin', 'node'), 'utf8');
    },
  };
}

describe.each([OLDEST_NPM, '11.19.1', NEWEST_NPM])('with npm %s', (version) => {
  let npm: string;

  beforeAll(() => {
    npm = fetchNpm(version, join(folder, version));
  });

  test('a pull may bring a version that was published after the last start', async () => {
    const project = await openProject(npm);
    project.pull('1.0.0');
    expect(await project.start()).toBe('1.0.0');
    project.pull('1.0.1');
    appendFileSync(project.npmrc, 'prefer-offline=true\n');
    const lock = project.readLock();
    expect(await project.start()).toBe('1.0.1');
    expect(project.readLock()).toBe(lock);
  });

  test('a failure shows npm’s reason, and guesses no other', async () => {
    const project = await openProject(npm);
    project.pull('1.0.0');
    await project.run('pkg', 'set', `dependencies.${NAME}=2.0.0`);
    const { output } = await project.run('start');
    expect(output).toMatch(/npm error[^]*npm ci failed; its reason is above\.$/m);
  });

  test('a user who refuses new packages is told so, and the advice works', async () => {
    const project = await openProject(npm);
    const isOld = version.startsWith('10.');
    appendFileSync(project.npmrc, isOld ? 'before=2020-01-01\n' : 'min-release-age=7\n');
    project.pull('1.0.0');
    const { output } = await project.run('start');
    const [advice] = (isOld ? /ci .*--before=.*/ : /ci .*--min-release-age=.*/).exec(output);
    expect(await project.run(...advice.split(' '))).toMatchObject({ code: 0 });
    expect(await project.start()).toBe('1.0.0');
  });

  test('the user’s own settings may allow the scripts of some packages', async () => {
    const project = await openProject(npm);
    appendFileSync(project.npmrc, 'allow-scripts=esbuild\n');
    project.pull('1.0.0');
    expect(await project.start()).toBe('1.0.0');
  });
});
