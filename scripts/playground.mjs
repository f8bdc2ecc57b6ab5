/**
 * `npm run playground`: builds dist/playground and prints its path. It is a single page that any browser opens offline,
 * from a file or a web server.
 */
import { join } from 'node:path';
import { buildIfStale } from './build.mjs';
import { root } from './lib/paths.mjs';
import { runScript, say } from './lib/terminal.mjs';
import { setUp } from './set-up.mjs';

runScript(async () => {
  await setUp({});
  await buildIfStale(['playground']);
  say(`Open this file in a browser:\n${join(root, 'dist', 'playground', 'index.html')}`);
});
