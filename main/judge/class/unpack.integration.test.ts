/** Listing a class, and copying a submission with its archives. */
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { has } from '../../platform/testing/needs.ts';
import { tarGzOf, zipOf } from '../testing/archives.ts';
import { listSubmissions } from './submissions.ts';
import { copySubmission, unpackClass } from './unpack.ts';

const LIMITS = { bytes: 100_000, entries: 40, depth: 2 };
let folder: string;
let target: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep class '));
  target = join(folder, 'a', 'b', 'copy');
  mkdirSync(target, { recursive: true });
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function save(files: Record<string, string | Buffer>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, 'class', path)), { recursive: true });
    writeFileSync(join(folder, 'class', path), content);
  }
}
const list = () => listSubmissions(join(folder, 'class'), join(folder, 'class', 'points'));
const copy = () => copySubmission(list()[0].parts, target, LIMITS);

test('makes one submission of a student’s entries from Moodle or Canvas', () => {
  const names = [
    'Bo Li_102_assignsubmission_file/peer.py',
    'Bo Li_102_assignsubmission_onlinetext/text.html',
    'Bo Li_103_assignsubmission_file_/peer.py',
    'Eva_Roth_7_assignsubmission_file_my_peer.go',
    'Ida Lind.tar.gz',
    'kimjo_LATE_4711_98765_peer-1.py',
    'kimjo_LATE_4711_98766_log_2_100_x.py',
    'points/points.csv',
    '.DS_Store',
  ];
  save(Object.fromEntries(names.map((name) => [name, ''])));
  expect(
    list().map(({ id, name, parts, student }) => [
      name,
      student,
      id,
      parts.map((part) => part.name),
    ]),
  ).toEqual([
    ['Bo Li_102', 'Bo Li', '102', ['', '']],
    ['Bo Li_103_assignsubmission_file_', 'Bo Li', '103', ['']],
    [names[3], 'Eva_Roth', '7', ['my_peer.go']],
    [names[4], 'Ida Lind', null, [names[4]]],
    ['kimjo_4711', 'kimjo', '4711', ['peer.py', 'log_2_100_x.py']],
  ]);
});

test('unpacks archives within archives, without litter', async () => {
  const inner = tarGzOf({
    './work/peer.py': 'mine',
    'work/._peer.py': '',
    'work/node_modules/a.js': '',
  });
  save({ 'Ida/hw.ZIP': await zipOf({ 'Übung\\inner.tgz': inner, '__MACOSX/peer.py': '' }) });
  const path = 'hw.ZIP.d/Übung/inner.tgz.d/work/peer.py';
  expect((await copy()).value).toEqual({
    files: ['hw.ZIP', 'hw.ZIP.d/Übung/inner.tgz', path],
    omissions: [],
  });
  expect(readFileSync(join(target, path), 'utf8')).toBe('mine');
});

test.each([
  ['a.zip', zipOf],
  ['a.tar.gz', tarGzOf],
])('keeps every path of %s in its folder, makes no link, and loses no file', async (name, pack) => {
  save({
    [name]: await pack({
      up: { linkTo: '../..' },
      'up/x': '',
      '../../y': '',
      '/y': '',
      'C:\\..\\z': '',
    }),
  });
  await copy();
  const made = readdirSync(join(folder, 'a'), { recursive: true, withFileTypes: true }).filter(
    (one) => !one.isDirectory(),
  );
  const inside = [name, `${name}.d/up/x`, `${name}.d/y`, `${name}.d/y~`, `${name}.d/z`];
  expect(made.map((one) => join(one.parentPath, one.name.replace(/\d+$/, ''))).sort()).toEqual(
    inside.map((path) => join(target, path)),
  );
});

const many = Object.fromEntries(Array.from({ length: 50 }, (_, index) => [`f${index}`, '']));

test.each([
  ['a.zip', () => zipOf({ first: '', big: 'x'.repeat(200_000) }), 'limit of 100,000 bytes'],
  ['a.tgz', () => tarGzOf({ first: '', big: 'x'.repeat(200_000) }), 'limit of 100,000 bytes'],
  ['a.zip', () => zipOf(many), 'limit of 40 files'],
  ['a.zip', () => zipOf({ [`${'d/'.repeat(50)}f`]: '' }), 'limit of 40 files'],
  ['a.zip', () => 'no archive', 'damaged'],
  ['a.tgz', () => 'no archive', 'damaged'],
  ['a.tgz', () => tarGzOf({ ...many }).subarray(0, 60), 'damaged'],
  ['a.rar', () => 'Rar!', 'opens only'],
])('leaves out %s whole, and says why (%#)', async (name, pack, reason) => {
  save({ 'Ida/peer.py': '', [`Ida/${name}`]: await pack() });
  expect((await copy()).value).toEqual({
    files: [name, 'peer.py'],
    omissions: [expect.stringContaining(reason)],
  });
  expect(readdirSync(target).sort()).toEqual([name, 'peer.py']);
});

test('bounds the depth of archives', async () => {
  save({ 'a.tgz': tarGzOf({ 'b.tgz': tarGzOf({ 'c.tgz': tarGzOf({ 'peer.py': '' }) }) }) });
  expect((await copy()).value.omissions).toEqual([
    expect.stringContaining('within 2 other archives'),
  ]);
});

test('a name that is too long for the disk does not stop a class', async () => {
  save({ 'all.zip': await zipOf({ [`Ann/${'ü'.repeat(200)}.py`]: '', 'Ben.py': '' }) });
  await unpackClass(join(folder, 'class', 'all.zip'), target);
  expect(readdirSync(join(target, 'Ann'))).toEqual([expect.stringMatching(/^ü+\.py$/)]);
});

test('bounds a folder too', async () => {
  save({ 'Ida/video': 'x'.repeat(200_000) });
  expect((await copy()).error).toContain('limit of 100,000 bytes');
});

test.runIf(has('Linux'))(
  'follows no link out of a submission, and copies a name that is no UTF-8',
  async () => {
    save({ 'Ann/real.py': 'Ann', 'Anna/peer.py': 'Anna' });
    const own = join(folder, 'class', 'Ann');
    symlinkSync('real.py', join(own, 'own.py'));
    symlinkSync('../Anna/peer.py', join(own, 'peer.py'));
    symlinkSync('.', join(own, 'loop'));
    writeFileSync(Buffer.concat([Buffer.from(`${own}/`), Buffer.from('ü.pdf', 'latin1')]), '');
    expect((await copy()).value).toEqual({
      files: ['own.py', 'real.py', '\ufffd.pdf'],
      omissions: [expect.stringContaining('"loop"'), expect.stringContaining('"peer.py"')],
    });
  },
);

test('finds a class within the folder that its archive was made of', async () => {
  save({ 'all.zip': await zipOf({ 'hw/Ann/peer.py': '', 'hw/Ben.zip': '', '__MACOSX/hw': '' }) });
  const { value } = await unpackClass(join(folder, 'class', 'all.zip'), target);
  expect(readdirSync(value).sort()).toEqual(['Ann', 'Ben.zip']);
});
