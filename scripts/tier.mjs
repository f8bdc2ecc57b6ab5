/**
 * Runs one tier by itself, with everything it needs: `node scripts/tier.mjs app [--short | --long] [vitest arguments]`.
 * Without `--short` or `--long` it runs the files of both suites.
 */
import { targets } from './lib/freshness.mjs';
import { UserError, runScript } from './lib/terminal.mjs';
import { tiers } from './lib/tiers.mjs';
import { buildIfStale } from './build.mjs';
import { hasDisplay, setUp } from './set-up.mjs';

runScript(async () => {
  const [name = '', ...words] = process.argv.slice(2);
  const suite = words.includes('--long') ? 'long' : words.includes('--short') ? 'short' : 'both';
  const args = words.filter((word) => word !== `--${suite}`);
  const windows = name === 'app';
  const displayServer = windows && !hasDisplay();
  const ofLongSuite = { internet: suite !== 'short', webKit: windows && suite !== 'short' };
  const workerd = name === 'integration' && suite !== 'short';
  const ofProcesses = name === 'processes' &&
    suite !== 'short' && { languages: true, tmux: true, wine: true };
  await setUp({
    electron: windows,
    displayServer,
    sleep: windows,
    workerd,
    ...ofProcesses,
    ...ofLongSuite,
  });
  if (!Object.hasOwn(tiers, name)) {
    throw new UserError(`There is no tier "${name}". There are: ${Object.keys(tiers).join(', ')}`);
  }
  await buildIfStale(targets);
  return (await tiers[/** @type {keyof typeof tiers} */ (name)]({ suite, args })).code;
});
