/** `npm run judge -- …`: sets up and builds the judge, and runs it in the folder in which the user has typed the command. */
import { join } from 'node:path';
import { buildIfStale } from './build.mjs';
import { becomePeer } from './lib/headless.mjs';
import { root } from './lib/paths.mjs';
import { runScript } from './lib/terminal.mjs';
import { setUp } from './set-up.mjs';

runScript(async () => {
  await setUp({});
  await buildIfStale(['server', 'playground']);
  process.chdir(process.env['INIT_CWD'] ?? process.cwd());
  return becomePeer(['judge', ...process.argv.slice(2)], join(root, 'dist', 'server', 'cli.js'));
});
