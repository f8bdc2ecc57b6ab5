/** Somebody asks why others are not reached: the window says what stands in the way, and has the button that helps. */
import { expect, test } from 'vitest';
import { type App, PATIENCE_MS } from './electron-app.ts';
import { cluster, desk } from './own-desk.ts';

const patient = { timeout: PATIENCE_MS };

async function found(app: App): Promise<string> {
  return app.page.getByRole('dialog').getByRole('list').innerText();
}

test('a window tells why others are not reached, and lets them in', async () => {
  const ben = await cluster.startPeer(1, ['--name', 'Ben']);
  const invite = await ben.invite();
  const args = ['--id', '2', '--name', 'Ada', '--host', '127.0.0.1', '--port', '0'];
  const app = await desk.open({ args: [...args, '--invite', invite] });
  await app.untilOpen();
  await expect.poll(() => app.voters(), patient).toContain('2 of 2 connected');
  await ben.quit();
  await app.page.getByRole('button', { name: 'Invite' }).first().click();
  await app.page.getByText('More options').click();
  await app.page.getByRole('button', { name: 'Why can’t I connect?' }).click();
  await expect.poll(() => found(app), patient).toContain('Ben lets no other computer in yet.');
  await expect
    .poll(() => found(app), patient)
    .toContain('Other computers can’t reach this one yet.');
  await app.photograph('ways');
  await app.page.getByRole('button', { name: 'Let other computers in' }).click();
  await expect
    .poll(() => found(app), patient)
    .toContain('Nobody is here who could call this computer.');
  await app.photograph('ways-open');
});
