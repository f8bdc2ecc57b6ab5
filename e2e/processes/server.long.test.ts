/** The server package: it is self-contained, and reports the status of its running peer. */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { needs } from '../../main/platform/testing/needs.ts';
import { packagesIn } from '../bundled-packages.ts';
import { freePort } from '../free-port.ts';
import { projectNode } from '../../scripts/lib/paths.mjs';
import { installServer } from './installed-server.ts';
import { PeerProcess } from './peer-process.ts';
import { findWine, runInWine, windowsPath } from './wine.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

let folder: string;
let program: string;
let data: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-server-'));
  data = join(folder, 'data');
  program = await installServer(folder);
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

function ask(...args: readonly string[]): { readonly code: number | null; readonly out: string } {
  const { status, stdout } = spawnSync(join(root, 'node_modules', '.bin', 'node'), [
    program,
    ...args,
    '--data',
    data,
  ]);
  return { code: status, out: String(stdout) };
}

test('the package contains the files that its README refers to', () => {
  const readme = readFileSync(join(folder, 'package', 'README.md'), 'utf8');
  const files = [...readme.matchAll(/\]\((?!https?:)([^)#]+)/g)].map((link) => link[1] ?? '');
  expect(files.filter((file) => !existsSync(join(folder, 'package', file)))).toEqual([]);
});

test('the package lists all its third-party components', () => {
  const licences = readFileSync(join(folder, 'package', 'licences.txt'), 'utf8');
  const named = [...packagesIn('server'), 'libsodium', 'SQLite'];
  expect(named.filter((name) => !licences.includes(`\n${name}`))).toEqual([]);
});

test('a running peer reports its status and creates invite links, also after a crash', async () => {
  expect(ask('status')).toEqual({ code: 1, out: '' });
  const args = ['--json', '--data', data];
  const first = new PeerProcess({
    program,
    home: folder,
    args: [...args, '--id', '2000000', '--port', '0'],
  });
  await first.event('ready');
  await first.kill();
  expect(ask('status')).toEqual({ code: 1, out: '' });

  const second = new PeerProcess({ program, home: folder, args });
  await second.event('ready');
  await second.statusWhere('it leads', ({ role }) => role === 'leader');
  expect(ask('status').out).toContain('peer 2000000 leads');
  expect(JSON.parse(ask('status', '--json').out)).toMatchObject({ id: 2_000_000, role: 'leader' });
  expect(ask('invite')).toEqual({
    code: 0,
    out: expect.stringMatching(/^lockstep:\/\/join\S+\n$/),
  });
  await second.quit();
});

test('the package hosts a club', async () => {
  const origin = `http://127.0.0.1:${await freePort()}`;
  const args = ['--json', '--data', join(folder, 'club'), '--serve', origin];
  const server = new PeerProcess({ program, home: folder, args });
  onTestFinished(async () => void (await server.kill()));
  const { link } = await server.event('admin-invite');
  expect(await (await fetch(link)).text()).toContain('name="club-server"');
  await server.statusWhere('its relay answers', ({ mailbox }) => mailbox.relays[0].state === 'ok');
});

const wine = findWine();

test.runIf(needs('Wine', wine !== null))(
  'on Windows a peer without stdin keeps running, creates invite links, and reports joins',
  { timeout: 600_000 },
  () => {
    const story = join(root, 'e2e', 'processes', 'windows-story.mjs');
    const args = [story, program, join(folder, 'windows')].map(windowsPath);
    expect(runInWine(wine ?? '', args, folder)).toMatch(/^The first one has heard: Grüße 👋\s*$/);
  },
);

test.runIf(needs('Wine', wine !== null))(
  'on Windows the judge gives the same verdict',
  { timeout: 600_000 },
  () => {
    const peer = join(folder, 'a peer.mjs');
    const line = `({ event, peers }) => event === 'start' ? { leader: peers.at(-1) } : {}`;
    writeFileSync(
      peer,
      `import { createInterface } from 'node:readline';
    createInterface(process.stdin).on('line', (text) => console.log(JSON.stringify((${line})(JSON.parse(text)))));`,
    );
    const judge = (pathOf) => [
      pathOf(program),
      'judge',
      '--stage',
      'failover',
      '--runs',
      '1',
      '--out',
      pathOf(folder),
      '--',
    ];
    // Gives the judge the Node on which it runs itself.
    const launcher = join(folder, 'judge-here.mjs');
    writeFileSync(
      launcher,
      `import { spawnSync } from 'node:child_process';
    const args = [...process.argv.slice(3), process.execPath, process.argv[2]];
    console.log(spawnSync(process.execPath, args, { encoding: 'utf8' }).stdout);`,
    );
    const stages = (pathOf) => [pathOf(launcher), pathOf(peer), ...judge(pathOf)];
    const verdict = (text) => text.replaceAll('\r', '').split('See it:')[0];
    const onLinux = execFileSync(projectNode, stages(String), { encoding: 'utf8' });
    expect(onLinux).toContain('breaks rule 1');
    expect(verdict(runInWine(wine ?? '', stages(windowsPath), folder))).toBe(verdict(onLinux));
  },
);

describe('where Node is too old for the database', () => {
  let inOldNode: string;

  beforeAll(() => {
    // No old Node is available, so this one fakes its version.
    inOldNode = join(folder, 'in-old-node.mjs');
    const versions = '{ ...process.versions, node: "20.19.0", napi: "9" }';
    const pretend = `Object.defineProperty(process, 'versions', { value: ${versions} });`;
    writeFileSync(
      inOldNode,
      `${pretend}\nawait import(${JSON.stringify(pathToFileURL(program))});\n`,
    );
  });

  test('the error is one sentence', () => {
    const node = join(root, 'node_modules', '.bin', 'node');
    const { status, stderr } = spawnSync(node, [inOldNode, '--help'], { encoding: 'utf8' });
    expect(stderr).toMatch(
      /^Lockstep needs Node\.js 22\.14 or newer, and this is 20\.19\.0\..*\n$/,
    );
    expect(status).toBe(1);
  });

  test('the newer Node that npm installed takes over, and exits with its parent', async () => {
    const isWindows = process.platform === 'win32';
    const name = `node-${isWindows ? 'win' : process.platform}-${process.arch}`;
    const brought = join(folder, 'package', 'node_modules', name);
    mkdirSync(join(brought, 'bin'), { recursive: true });
    writeFileSync(join(brought, 'package.json'), '{}');
    const node = isWindows ? 'node.exe' : 'node';
    symlinkSync(projectNode, join(brought, 'bin', node));

    const args = ['--json', '--data', join(folder, 'old'), '--port', '0', '--id', '1'];
    const peer = new PeerProcess({ program: inOldNode, home: folder, args });
    await peer.event('ready');
    await peer.kill();
    const again = new PeerProcess({ program: inOldNode, home: folder, args });
    await again.event('ready');
    again.signal('SIGTERM');
    expect(await again.ended()).toEqual({ code: 0, signal: null });
  });
});
