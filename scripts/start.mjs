/**
 * `npm start`: runs set-up, builds stale targets, and opens the app with the given arguments. The phones' page is built
 * while the app is open. Without a display it prints a notice and starts the headless peer instead.
 */
import { programs } from './lib/freshness.mjs';
import { becomePeer } from './lib/headless.mjs';
import { appCommandOf, sayIfUnsandboxed } from './lib/open-app.mjs';
import { passThrough } from './lib/processes.mjs';
import { runScript, say } from './lib/terminal.mjs';
import { buildIfStale, buildInBackground } from './build.mjs';
import { hasDisplay, setUp } from './set-up.mjs';

runScript(async () => {
  const args = process.argv.slice(2);
  const windows = hasDisplay();
  const first = programs.filter((target) => !windows || target !== 'web');
  await setUp({ electron: windows, meanwhile: () => buildIfStale(first) });
  if (!windows) {
    say('There is no display here, so this is the terminal peer (/help says what it can do).');
    return becomePeer(peerArguments(args));
  }
  sayIfUnsandboxed();
  const { command, args: all, env } = appCommandOf(args, { usesPublicRelays: true });
  const page = buildInBackground('web');
  const code = await passThrough(command, all, { env });
  await page;
  return code;
});

/**
 * Supplies the id that a first peer needs, which the app's form would otherwise propose.
 * @param {readonly string[]} args
 */
function peerArguments(args) {
  const hasId = args.some((argument) => /^--(?:id|data|help)(?:=|$)/.test(argument));
  return hasId ? args : ['--id', '1', ...args];
}
