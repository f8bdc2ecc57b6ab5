/**
 * `npm run peer -- …`: sets up and builds the headless peer, then execs it. The script's own output goes to stderr.
 * Programs that drive a peer should start `node dist/main/cli.js` directly.
 */
import { becomePeer } from './lib/headless.mjs';
import { runScript } from './lib/terminal.mjs';
import { buildIfStale } from './build.mjs';
import { setUp } from './set-up.mjs';

runScript(async () => {
  await setUp({});
  await buildIfStale();
  return becomePeer(process.argv.slice(2));
});
