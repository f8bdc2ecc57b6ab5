/**
 * Detects stale build targets. Each target in dist/ stores a hash of its inputs, written last, so that an interrupted
 * build counts as stale.
 */
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { readIfPresent } from './files.mjs';
import { root } from './paths.mjs';

/** The source folders of each target. */
const inputsOf = {
  main: ['main', 'shared'],
  server: ['main', 'shared'],
  preload: ['preload', 'shared'],
  renderer: ['renderer', 'teaching', 'shared'],
  web: [
    'web/peer',
    'main/groups',
    'main/user',
    'main/peer',
    'main/util',
    'main/view',
    'renderer',
    'shared',
  ],
  playground: ['teaching', 'renderer', 'shared'],
};
/** Files that are inputs of every target, as is the folder build/. */
const common = ['vite.config.ts', 'package-lock.json', 'scripts/lib/licences.mjs'];
const leftOut = /\.(?:test|acceptance)\.tsx?$|\.md$|\.txt$|tsconfig[^/]*\.json$/;
const foldersLeftOut = new Set(['node_modules', 'testing', 'testdata']);

/** @typedef {keyof typeof inputsOf} Target */

export const targets = /** @type {readonly Target[]} */ (Object.keys(inputsOf));

/**
 * The targets that the app and the headless peer need.
 * @type {readonly Target[]}
 */
export const programs = ['main', 'preload', 'renderer', 'web'];

/**
 * The targets whose sources have changed since they were built.
 * @param {readonly Target[]} wanted
 * @returns {readonly Target[]}
 */
export function staleTargets(wanted) {
  return wanted.filter((target) => readIfPresent(stampFileOf(target)) !== fingerprint(target));
}

/** @param {Target} target @param {string} builtFrom the fingerprint taken before the build */
export function markBuilt(target, builtFrom) {
  writeFileSync(stampFileOf(target), builtFrom);
}

/** @param {Target} target */
export function markUnbuilt(target) {
  rmSync(stampFileOf(target), { force: true });
}

/** @param {Target} target */
function stampFileOf(target) {
  return join(root, 'dist', target, '.built-from');
}

/** @param {Target} target */
export function fingerprint(target) {
  const hash = createHash('sha256');
  const sources = ['build', ...inputsOf[target]].flatMap(sourcesIn);
  for (const file of [...common.map((name) => join(root, name)), ...sources]) {
    hash.update(`${relative(root, file).split(sep).join('/')}\0`).update(readFileSync(file));
  }
  return hash.digest('hex');
}

/** @param {string} folder @returns {readonly string[]} */
function sourcesIn(folder) {
  const isLeftOut = (/** @type {string} */ part) => foldersLeftOut.has(part);
  return readdirSync(join(root, folder), { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((file) => !leftOut.test(file) && !relative(root, file).split(sep).some(isLeftOut))
    .toSorted();
}
