/**
 * npm's `prepare` hook, run when the headless peer is installed from a git URL. It builds release/server, which
 * provides the `lockstep` command.
 */
import { buildIfStale } from './build.mjs';
import { makeServerFolder } from './lib/pack-server.mjs';
import { UserError, runScript } from './lib/terminal.mjs';
import { dependenciesArePresent, installDependencies } from './set-up/dependencies.mjs';

runScript(async () => {
  const { _PACOTE_NO_PREPARE_: clone, npm_package_resolved: resolved } = process.env;
  // npm also runs this hook after a developer's `npm install`, when no package is being made.
  if (resolved === undefined) return;
  if (clone !== undefined && resolved === 'null') {
    throw new UserError(
      'npm would install a link to a folder that it deletes afterwards (github.com/npm/cli/issues/6984). ' +
        'Add --install-links, then it works.',
    );
  }
  // With --global, npm installs none of the clone's packages before it runs this hook.
  if (!dependenciesArePresent()) await installDependencies();
  await buildIfStale(['server']);
  makeServerFolder({ hasPage: false });
});
