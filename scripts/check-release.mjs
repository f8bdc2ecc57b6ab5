/**
 * Checks every precondition of a release, and prints the version's section of CHANGELOG.md for its release page. It
 * needs no dependencies, and reads the tag and the repository's settings from the environment: see
 * .github/workflows/installers.yml.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readManifest } from './lib/files.mjs';
import { root } from './lib/paths.mjs';
import { notesOf } from './lib/release-notes.mjs';
import { releaseProblems } from './lib/release-preconditions.mjs';
import { UserError, runScript } from './lib/terminal.mjs';

runScript(async () => {
  const { version } = readManifest();
  const changelog = readFileSync(join(root, 'CHANGELOG.md'), 'utf8');
  const problems = releaseProblems({ version, changelog, env: process.env });
  if (problems.length > 0) throw new UserError(problems.join('\n'));
  process.stdout.write(`${notesOf(version, changelog)}\n`);
  return 0;
});
