/** Joining by an invite link from the OS protocol handler or the clipboard. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';

test('an invite link comes from the system or the clipboard, and is enough to join', async () => {
  const port = await freePort();
  const listen = ['--host', '127.0.0.1', '--port', String(port)];
  const ada = await launcher.open({
    args: ['--start-group', '--id', '1', '--name', 'Ada', ...listen],
  });
  await ada.untilOpen();
  await ada.say('before');
  await expect.poll(() => ada.messages('final')).toEqual(['before']);
  await ada.page.getByRole('button', { name: t.header.invite, exact: true }).click();
  const dialog = ada.page.getByRole('dialog', { name: t.invite.title });
  const link = dialog.getByLabel(t.invite.link, { exact: true });
  const first = await link.inputValue();
  await ada.saveScreenshots('invite');

  // The OS passes the link, and it does not appear in the process list.
  const who = ['--id', '2', '--name', 'Ben', '--host', '127.0.0.1'];
  const ben = await launcher.open({ args: [first, ...who, '--port', String(await freePort())] });
  const invitation = ben.page.getByLabel(t.invitation.label);
  await ben.page.getByRole('button', { name: t.invitation.another }).click();
  expect(await invitation.inputValue()).toBe(first);
  if (process.platform === 'linux') {
    const { stdout } = spawnSync('ps', ['-ww', '-eo', 'args']);
    expect(stdout.toString()).toContain('lockstep');
    expect(stdout.toString()).not.toContain(first.slice(-40));
  }

  // A second instance on the same folder forwards its link and exits.
  await ada.choose(t.invite.people, t.invite.uses(1));
  await expect.poll(() => link.inputValue()).not.toBe(first);
  const second = await link.inputValue();
  expect(await launcher.startAgain(ben, [second])).toBe(0);
  await ben.page.getByRole('button', { name: t.invitation.another }).click();
  expect(await invitation.inputValue()).toBe(second);

  // The whole invitation text is on the clipboard at the first start.
  await dialog.getByRole('button', { name: t.invite.copy }).click();
  await dialog.getByText(t.invite.copied).waitFor();
  const cleo = await launcher.open({ args: [...who, '--port', String(await freePort())] });
  await cleo.page.getByText(t.invitation.copied).waitFor();
  await cleo.saveScreenshots('invited');
  await cleo.page.getByRole('button', { name: t.start.invite.button, exact: true }).click();
  await cleo.untilOpen();
  await settled([ada, cleo], { leader: 2 });

  // The group is reachable only from this computer until the user opens it.
  await dialog.getByRole('button', { name: t.invite.renew }).click();
  await ada.saveScreenshots('invite-local');
  await dialog.getByRole('button', { name: t.invite.places.here.name }).click();
  const remembered = (): string => readFileSync(join(ada.data, 'lockstep.json'), 'utf8');
  await expect.poll(remembered).toMatch(new RegExp(`"host": "0.0.0.0",\\s*"port": ${port}`));
  // The dialog hides the invite, with its warning, until the group has reopened.
  await dialog.getByRole('button', { name: t.invite.copy }).waitFor();
  await expect.poll(() => dialog.getByText(t.invite.local).count()).toBe(0);
  await ada.saveScreenshots('invite-open');
  await ada.page.keyboard.press('Escape');
  await ada.conversation.getByText('before').click();
  await ada.page.keyboard.type('after');
  await ada.page.keyboard.press('Enter');
  for (const app of [ada, cleo]) {
    await expect.poll(() => app.messages('final')).toEqual(['before', 'after']);
  }
});
