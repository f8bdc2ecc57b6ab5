/** People decide who is in their group: they invite, read out a code, compare, and remove somebody. */
import { expect, test } from 'vitest';
import { freePort } from '../free-port.ts';
import { type App, PATIENCE_MS } from './electron-app.ts';
import { cluster, desk } from './own-desk.ts';

/** Three apps start and agree, on a machine that may be busy. */
const patient = { timeout: 2 * PATIENCE_MS };

/** An app whose first card has this name, and a port that is free. */
async function openAs(name: string): Promise<App> {
  const port = String(await freePort());
  return desk.open({ args: ['--name', name, '--host', '127.0.0.1', '--port', port] });
}

async function openInvites(app: App): Promise<void> {
  await app.page.getByRole('button', { name: 'Invite', exact: true }).click();
}

function linkIn(app: App): Promise<string> {
  return app.page.getByLabel('Invite link', { exact: true }).inputValue();
}

/** The digits that people compare. */
async function codeIn(app: App): Promise<string> {
  await app.page.getByRole('button', { name: 'Safety check (optional)…' }).click();
  return app.page.getByRole('list', { name: 'The code in digits' }).innerText();
}

test(
  'people invite, read out a code, compare, remove somebody, and hide what was said',
  { timeout: 240_000 },
  async () => {
    const ada = await desk.open();
    await ada.startGroup({ id: 9, name: 'Ada', port: await freePort() }, 'Lake weekend');
    await ada.untilOpen();
    await ada.say('Who comes along?');

    // An invite for one person lets in one.
    await openInvites(ada);
    await ada.page.getByText('More options').click();
    await ada.choose('How many people', 'one person');
    await ada.page.getByText('All open invitations (1)').waitFor();
    await ada.page.getByRole('img', { name: 'QR code of the invite link' }).waitFor();
    const link = await linkIn(ada);
    const ben = await cluster.startPeer(2, ['--name', 'Ben'], { joinBy: ['--invite', link] });
    const eve = await openAs('Eve');
    await eve.joinByLink(link);
    await eve.page.getByText('As many people have joined with this link as it is for.').waitFor();
    await eve.photograph('invite-used');

    // One that is taken back lets in nobody.
    await ada.page.getByRole('button', { name: 'Make a new link' }).click();
    const another = await linkIn(ada);
    await ada.page.getByText('All open invitations (1)').click();
    await ada.photograph('invite');
    await ada.page.getByRole('button', { name: 'Take back' }).click();
    await ada.page.getByRole('button', { name: 'Make a new link' }).waitFor();
    await eve.joinByLink(another);
    await eve.page.getByText('This link was taken back.').waitFor();

    await ada.page.getByRole('button', { name: 'Read out a code…' }).click();
    const read = ada.page.locator('.to-read dd');
    await read.first().waitFor();
    const [address = '', code = ''] = await read.allInnerTexts();
    await ada.photograph('code');
    await ada.page.keyboard.press('Escape');
    const typed = code.toLowerCase().replaceAll('-', ' ');
    await eve.joinGroup({ id: 3, name: 'Eve', port: await freePort() }, address, typed);
    await eve.untilOpen();
    await expect.poll(() => eve.messages('final'), patient).toEqual(['Who comes along?']);

    await ada.page.getByText('Eve joined, invited by Ada').waitFor();
    await ben.statusWhere('Ben knows Eve', ({ members }) => members.some(({ id }) => id === 3));
    ben.send({ cmd: 'group-code' });
    const { digits } = await ben.event('group-code');
    expect((await codeIn(ada)).split(/\s+/)).toEqual(digits);
    await ada.photograph('compare');
    await ada.page.getByRole('button', { name: 'It is the same' }).click();
    await ada.page.getByText('Everybody who is in the group now has a mark').waitFor();
    await ada.page.keyboard.press('Escape');
    expect(await ada.page.getByLabel('checked', { exact: true }).count()).toBe(2);

    await ada.page.getByRole('button', { name: 'Eve', exact: true }).click();
    await ada.photograph('person');
    await ada.page.getByRole('button', { name: 'Remove…' }).click();
    await ada.page.getByRole('button', { name: 'Remove', exact: true }).click();
    await eve.page.getByText('Ada has removed you from this group.').first().waitFor();
    await ada.page.getByText('Ada removed Eve').waitFor();
    await ada.say('Only the two of us now.');
    await expect.poll(() => ben.texts(), patient).toContain('Only the two of us now.');
    ben.send({ cmd: 'send', text: 'Good riddance!' });
    const rude = ada.page.getByRole('article').filter({ hasText: 'Good riddance!' });
    await rude.click({ button: 'right' });
    await ada.page.getByRole('menuitem', { name: 'Hide for everybody…' }).click();
    await ada.photograph('hide');
    await ada.page.getByRole('button', { name: 'Hide for everybody' }).click();
    await ada.page.getByText('Hidden by Ada.').waitFor();
    await ada.photograph('hidden');
    expect(await rude.count()).toBe(0);
    await ada.page.getByRole('button', { name: 'Show again' }).click();
    await rude.waitFor();

    expect(await eve.messages('final')).toEqual(['Who comes along?']);
    expect(await eve.page.getByRole('textbox', { name: 'Message' }).count()).toBe(0);
    await eve.photograph('removed');
    await eve.page.getByRole('button', { name: 'Forget the group…' }).click();
    await eve.page.getByRole('button', { name: 'Forget it' }).click();
    await eve.page.getByText('A chat that belongs to your group').waitFor();

    await ada.page.getByRole('button', { name: 'Ben', exact: true }).click();
    await ada.page.getByRole('button', { name: 'Make admin' }).click();
    await ben.statusWhere('Ben is an admin', ({ members }) =>
      members.some(({ id, admin }) => id === 2 && admin === true),
    );
  },
);
