import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createRotatingAppender, openDiagnosticLog } from './log-file.ts';

let root = '';

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-log-'));
});

afterEach(() => rmSync(root, { recursive: true }));

test.each([
  ['debug', ['a', 'b']],
  ['info', ['b']],
  ['loud', ['log-level-unknown', 'b']],
])('the level %s lets through %j', (level, events) => {
  const { logger, file } = openDiagnosticLog(root, level);
  logger.debug('a');
  logger.info('b');
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  expect(lines.map((line) => (JSON.parse(line) as { event: string }).event)).toEqual(events);
});

test.each([
  ['', 2],
  [', also where the old file cannot be replaced', 1],
])('the log stays below one megabyte while the app runs%s', (_, files) => {
  const [file, old] = [join(root, 'now.log'), join(root, 'old.log')];
  if (files === 1) mkdirSync(join(old, 'in the way'), { recursive: true });
  const append = createRotatingAppender(file, old);
  for (let i = 0; i < 3_000; i += 1) append(`${i} ${'x'.repeat(1_000)}\n`);
  const sizes = [file, old]
    .map((path) => statSync(path))
    .filter((found) => found.isFile())
    .map(({ size }) => size);
  expect(sizes).toHaveLength(files);
  expect(Math.max(...sizes)).toBeLessThan(500_000);
  expect(readFileSync(file, 'utf8')).toMatch(/\n2999 x+\n$/);
});
