/**
 * Prints the path of the Electron executable that `npm start` and the tests use, and nothing else on stdout. Runs
 * set-up first if needed.
 */
import { setUp } from './set-up.mjs';
import { runScript } from './lib/terminal.mjs';
import { requireElectron } from './set-up/electron-runtime.mjs';

runScript(async () => {
  await setUp({ electron: true });
  process.stdout.write(`${requireElectron().executable}\n`);
});
