/** `lockstep backup` of the running app, and an app that is started on the copy. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { cliPath } from '../processes/peer-process.ts';
import { WINDOW_TIMEOUT_MS } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';

const patient = { timeout: WINDOW_TIMEOUT_MS };

test('the backup of a running app opens with its group, and commits again after a fork', async () => {
  const listen = ['--host', '127.0.0.1', '--port', String(await freePort())];
  const app = await launcher.open({
    args: ['--id', '1', '--name', 'Ada', ...listen, '--start-group'],
  });
  await app.untilOpen();
  await app.say('before the backup');
  await expect.poll(() => app.messages('final'), patient).toEqual(['before the backup']);
  const copy = join(launcher.folder, 'copy');
  const run = spawnSync(process.execPath, [cliPath, 'backup', copy, '--data', app.data]);
  expect([run.status, String(run.stderr)]).toEqual([0, '']);
  await app.kill();

  const restored = await launcher.open({ data: copy });
  await restored.page.getByText(t.fork.oldCopy).waitFor();
  await restored.say('after the restore');
  await restored.conversation.getByText('after the restore').waitFor();
  await expect.poll(() => restored.messages('final')).toEqual(['before the backup']);
  await restored.saveScreenshots('restored-backup');
  await restored.page.getByRole('button', { name: t.fork.alone }).click();
  await restored.page.getByRole('button', { name: t.fork.goOn, exact: true }).click();
  const both = ['before the backup', 'after the restore'];
  await expect.poll(() => restored.messages('final'), patient).toEqual(both);
  await expect.poll(() => restored.page.getByText(t.fork.oldCopy).count()).toBe(0);
});
