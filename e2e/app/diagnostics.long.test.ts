/** Connection diagnostics in the window: it names why members are unreachable, and offers the fix. */
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import type { AppDriver } from './electron-app.ts';
import { cluster, launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';

async function found(app: AppDriver): Promise<string> {
  return app.page.getByRole('dialog').getByRole('list').innerText();
}

test('the window explains why members are unreachable, and opens the group to them', async () => {
  const ben = await cluster.startPeer(1, ['--name', 'Ben']);
  const invite = await ben.invite();
  const args = ['--id', '2', '--name', 'Ada', '--host', '127.0.0.1', '--port', '0'];
  const app = await launcher.open({ args: [...args, '--invite', invite] });
  await app.untilOpen();
  await settled([app], { leader: 2, connected: 2 });
  await ben.quit();
  await app.page.getByRole('button', { name: t.header.invite }).first().click();
  await app.page.getByText(t.invite.more).click();
  await app.page.getByRole('button', { name: t.diagnostics.title }).click();
  await expect.poll(() => found(app)).toContain(t.diagnostics.answers['for-itself']('Ben'));
  await expect.poll(() => found(app)).toContain(t.diagnostics.onlyHere);
  await app.saveScreenshots('ways');
  await app.page.getByRole('button', { name: t.invite.letIn }).click();
  await expect.poll(() => found(app)).toContain(t.diagnostics.nobodyToCall);
  await app.saveScreenshots('ways-open');
});
