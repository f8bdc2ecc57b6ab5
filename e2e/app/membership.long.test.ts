/** Membership through the UI: invites, join codes, key verification and removal. */
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { cluster, launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';

/** Starts an app with this name and a free port in its start card. */
async function openAs(name: string): Promise<AppDriver> {
  const port = String(await freePort());
  return launcher.open({ args: ['--name', name, '--host', '127.0.0.1', '--port', port] });
}

async function openInvites(app: AppDriver): Promise<void> {
  await app.page.getByRole('button', { name: t.header.invite, exact: true }).click();
}

function linkIn(app: AppDriver): Promise<string> {
  return app.page.getByLabel(t.invite.link, { exact: true }).inputValue();
}

/** The digits that members compare to verify their keys. */
async function codeIn(app: AppDriver): Promise<string> {
  await app.chooseInGroupMenu(t.people.compare);
  return app.page.getByRole('list', { name: t.safetyNumber.digits }).innerText();
}

test(
  'members invite, use a join code, verify keys, remove a member, and hide messages',
  { timeout: 240_000 },
  async () => {
    const ada = await launcher.open();
    await ada.startGroup({ id: 9, name: 'Ada', port: await freePort() }, 'Lake weekend');
    await ada.untilOpen();
    await ada.say('Who comes along?');

    // A single-use invite admits one peer.
    await openInvites(ada);
    await ada.page.getByText(t.invite.more).click();
    const replaced = await linkIn(ada);
    await ada.choose(t.invite.people, t.invite.uses(1));
    await expect.poll(() => linkIn(ada)).not.toBe(replaced);
    await ada.page.getByText(t.invite.all(1)).waitFor();
    const link = await linkIn(ada);
    const ben = await cluster.startPeer(2, ['--name', 'Ben'], { joinBy: ['--invite', link] });
    const eve = await openAs('Eve');
    await eve.joinByLink(link);
    await eve.page.getByText(t.form.inviteUsed).waitFor();
    await eve.page.getByRole('button', { name: t.recovery.comeBack }).waitFor();
    await eve.saveScreenshots('invite-used');

    // A revoked invite admits no peer.
    await ada.page.getByRole('button', { name: t.invite.renew }).click();
    const another = await linkIn(ada);
    await ada.page.getByText(t.invite.all(1)).click();
    await ada.saveScreenshots('invite');
    await ada.page.getByRole('button', { name: t.invite.takeBack }).click();
    await ada.page.getByRole('button', { name: t.invite.renew }).waitFor();
    await eve.joinByLink(another);
    await eve.page.getByText(t.form.inviteRevoked).waitFor();

    await ada.page.getByRole('tab', { name: t.invite.ways.address }).click();
    const read = ada.page.getByRole('region', { name: t.code.title }).getByRole('definition');
    await read.first().waitFor();
    const [address = '', code = ''] = await read.allInnerTexts();
    await ada.saveScreenshots('code');
    await ada.page.keyboard.press('Escape');
    const typed = code.toLowerCase().replaceAll('-', ' ');
    await eve.joinGroup({ id: 3, name: 'Eve', port: await freePort() }, address, typed);
    await eve.untilOpen();
    await expect.poll(() => eve.messages('final')).toEqual(['Who comes along?']);

    await ada.page.getByText(t.rows.joined(['Eve'])).waitFor();
    await settled([ada, eve], { leader: 9, connected: 3 });
    await ben.statusWhere('Ben knows Eve', ({ members }) => members.some(({ id }) => id === 3));
    ben.send({ cmd: 'group-code' });
    const { digits } = await ben.event('group-code');
    expect((await codeIn(ada)).split(/\s+/)).toEqual(digits);
    await ada.saveScreenshots('compare');
    await ada.page.getByRole('button', { name: t.safetyNumber.isSame }).click();
    await ada.page.getByText(t.safetyNumber.done).waitFor();
    await ada.page.keyboard.press('Escape');
    expect(await ada.page.getByLabel(t.people.compared, { exact: true }).count()).toBe(2);

    await ada.page.getByRole('button', { name: 'Eve', exact: true }).click();
    await ada.saveScreenshots('person');
    await ada.page.getByRole('button', { name: t.person.remove }).click();
    await ada.page.getByRole('button', { name: t.person.removing.remove, exact: true }).click();
    await eve.page.getByText(t.health.removed.headline('Ada')).first().waitFor();
    await ada.page.getByText(t.rows.removed('Ada', 'Eve')).waitFor();
    await ada.say('Only the two of us now.');
    await expect.poll(() => ben.texts()).toContain('Only the two of us now.');
    ben.send({ cmd: 'send', text: 'Good riddance!' });
    const rude = ada.page.getByRole('article').filter({ hasText: 'Good riddance!' });
    await rude.click({ button: 'right' });
    await ada.page.getByRole('menuitem', { name: t.message.hide }).click();
    await ada.saveScreenshots('hide');
    await ada.page.getByRole('button', { name: t.hiding.hide }).click();
    await ada.page.getByText(t.rows.hidden('Ada')).waitFor();
    await ada.saveScreenshots('hidden');
    expect(await rude.count()).toBe(0);
    await ada.page.getByRole('button', { name: t.hiding.showAgain }).click();
    await rude.waitFor();

    expect(await eve.messages('final')).toEqual(['Who comes along?']);
    expect(await eve.composer.count()).toBe(0);
    await eve.saveScreenshots('removed');
    await eve.page.getByRole('button', { name: t.health.removed.forget }).click();
    await eve.page.getByRole('button', { name: t.leaving.removed.leave }).click();
    await eve.page.getByText(t.start.first.title).waitFor();

    await ada.page.getByRole('button', { name: 'Ben', exact: true }).click();
    await ada.page.getByRole('button', { name: t.person.appoint }).click();
    await ben.statusWhere('Ben is an admin', ({ members }) =>
      members.some(({ id, admin }) => id === 2 && admin === true),
    );
  },
);
