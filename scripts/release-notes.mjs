/**
 * Prints a version's section of CHANGELOG.md for its release page: `node scripts/release-notes.mjs v1.2.0`. Fails if
 * the tag differs from the version in package.json, or if the changelog has no section for it.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './lib/paths.mjs';
import { notesOf } from './lib/release-notes.mjs';
import { Complaint, runScript } from './lib/terminal.mjs';

runScript(async () => {
  const tag = process.argv[2] ?? '';
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  if (tag !== `v${version}`) {
    throw new Complaint(`package.json says ${version}, so its tag is v${version}, not "${tag}".`);
  }
  const notes = notesOf(version, readFileSync(join(root, 'CHANGELOG.md'), 'utf8'));
  if (notes === '') throw new Complaint(`CHANGELOG.md has nothing under "## ${version}".`);
  process.stdout.write(`${notes}\n`);
  return 0;
});
