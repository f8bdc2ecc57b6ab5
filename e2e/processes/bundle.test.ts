/** The headless peer shares dist/main with the app, but runs without Electron. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../scripts/lib/paths.mjs';

const IMPORT = /(?:\bfrom |^import |\bimport\()"\.\/([^"]+\.js)"/gm;

const read = (file: string): string => readFileSync(join(root, 'dist', 'main', file), 'utf8');

/** The files that this one may load, by static and dynamic imports. */
function reachedFrom(entry: string): string[] {
  const found = new Set([entry]);
  for (const file of found) for (const [, next] of read(file).matchAll(IMPORT)) found.add(next);
  return [...found];
}

function isOfApp(file: string): boolean {
  const hasMap = existsSync(join(root, 'dist', 'main', `${file}.map`));
  const sources: string[] = hasMap ? JSON.parse(read(`${file}.map`)).sources : [];
  return read(file).includes('"electron"') || sources.some((at) => at.includes('/main/app/'));
}

test('the walk finds the app’s chunks, and those of commands that load on demand', () => {
  expect(reachedFrom('index.js').filter(isOfApp)).toContainEqual(expect.stringMatching(/^chunk-/));
  expect(reachedFrom('cli.js').map(read).join('\n')).toContain('function runJudge(');
});

test.each(['cli.js', 'storage-worker.js', 'stores-worker.js', 'webrtc-process.js'])(
  '%s reaches no chunk of the app',
  (entry) => {
    expect(reachedFrom(entry).filter(isOfApp)).toEqual([]);
  },
);
