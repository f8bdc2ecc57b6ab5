/** The mailbox in one app, before and after a restart: mail, file servers, diagnostics and settings. Each test continues from the previous one. */
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { FOUNDER_ID } from '../../main/peer/data-folder/ids.ts';
import { createRelayPool } from '../../main/peer/mailbox/nostr/pool.ts';
import { finalAt, linkOf, SILENT, startPeer } from '../../main/peer/testing/peers.ts';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { t } from '../../shared/i18n/texts.ts';
import { describeProbe } from '../../shared/mailbox/relay-text.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import {
  foundWithMailbox,
  openMailboxSettings,
  REQUEST_POSTED,
  SENT_TICK,
  startMailWorld,
} from './mailbox-steps.ts';
import { button } from './window-steps.ts';

const world = await startMailWorld(launcher, 3);
const servers = await Promise.all([startTestFileServer(), startTestFileServer()]);
let ada: AppDriver;

afterAll(() => Promise.all([world, ...servers].map(({ close }) => close())));

const shows = (text: string) => ada.conversation.getByText(text).first().waitFor();

/** Opens the app of Ben, who has founded “Choir”. */
async function startBen() {
  const urls = world.relays.map(({ url }) => url);
  const pool = createRelayPool({ allowed: urls, logger: SILENT });
  onTestFinished(() => pool.close());
  const mailbox = { relays: async () => pool, choose: urls };
  const data = join(launcher.folder, 'Ben');
  return (await startPeer(FOUNDER_ID, { data, name: 'Ben', groupName: 'Choir', mailbox })).peer;
}

test('“Work from anywhere” switches the mailbox on', async () => {
  ({ ada } = await foundWithMailbox(world));
  await ada.page.keyboard.press('Escape');
  await shows(t.reach.row.anywhere('Ada'));
});

test('a guest who is never online with the inviter joins, and replies', async () => {
  let ben = await startBen();
  await expect.poll(() => ben.status().mailbox?.relays).toHaveLength(3);
  const link = await linkOf(ben);
  await ben.stop();
  await button(ada, t.common.newGroup).click();
  await ada.joinByLink(link);
  await ada.page.locator(REQUEST_POSTED).waitFor();
  await ada.saveScreenshots('mailbox-joining');
  await ada.closeUnasked();

  ben = await startBen();
  await expect.poll(() => ben.status().members).toHaveLength(2);
  await finalAt(ben, ben.messages.sendText({ text: 'Who comes to the lake?' }));
  await expect.poll(() => ben.status().mailbox?.unposted).toBe(0);
  await ben.stop();

  const args = servers.flatMap(({ url }) => ['--file-server', url]);
  ada = await world.open('Ada', args);
  await ada.group('Choir').click();
  await shows(t.rows.invited(['Ada'], 'Ben'));
  const question = ada.conversation.getByRole('article').filter({ hasText: 'Who comes' });
  await clickHoverButton(question, t.message.reply);
  await ada.say('I do, with skates.');
  await ada.conversation.locator(SENT_TICK).waitFor();
  expect(await ada.page.getByRole('alert').count()).toBe(0);
  await ada.saveScreenshots('mailbox-three');
});

test('a group with the mailbox is offered file servers, and its admin switches them on and off', async () => {
  await ada.group('Lake weekend').click();
  await button(ada, t.mailbox.files.switchOn).waitFor();
  await ada.saveScreenshots('file-servers-offer');
  expect(servers.flatMap(({ requests }) => requests)).toEqual([]);
  await button(ada, t.mailbox.files.switchOn).click();
  await openMailboxSettings(ada);
  for (const { url } of servers) await ada.page.getByText(url).waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await ada.saveScreenshots('file-servers-settings');
  await button(ada, t.mailbox.files.switchOff).click();
  await ada.page.getByText(t.mailbox.files.off).waitFor();
  await ada.page.keyboard.press('Escape');
  await expect.poll(() => button(ada, t.mailbox.files.switchOn).count()).toBe(0);
});

test('the diagnostics probe the relays', async () => {
  const [good, dropping, skewed] = world.relays;
  const { page } = ada;
  await page.getByRole('button', { name: t.header.invite }).first().click();
  dropping.faults.drop = true;
  skewed.faults.clockOffsetMs = -86_400_000;
  await page.getByText(t.invite.more).click();
  await page.getByRole('button', { name: t.diagnostics.title }).click();
  for (const probe of [
    { url: good.url, result: 'keeps' },
    { url: dropping.url, result: 'dropping' },
    { url: skewed.url, result: 'refusing', detail: 'clock' },
  ] as const)
    await page.getByText(describeProbe(probe)).waitFor();
  await ada.saveScreenshots('mailbox-diagnostics');
  await page.keyboard.press('Escape');
});

test('an admin stays out, and switches the mailbox off', async () => {
  const { page } = ada;
  await openMailboxSettings(ada);
  const dialog = page.getByRole('dialog', { name: t.reach.title });
  await dialog.getByText(t.mailbox.own.title).click();
  expect(await axeViolations(ada)).toEqual([]);
  await ada.saveScreenshots('mailbox-settings');
  await dialog.getByRole('checkbox', { name: t.reach.stayOut }).click();
  await dialog.getByText(t.mailbox.standing.out).waitFor();
  await dialog.getByRole('button', { name: t.mailbox.switchOff }).click();
  await dialog.getByText(t.mailbox.standing.off).waitFor();
  await page.keyboard.press('Escape');
  await shows(t.mailbox.row.off('Ada'));
  expect(await page.getByRole('button', { name: t.mailbox.switchOn }).count()).toBe(0);
});

test('without a relay, closing asks first', async () => {
  await ada.group('Choir').click();
  await shows('I do, with skates.');
  for (const relay of world.relays) relay.disappear();
  await openMailboxSettings(ada);
  await ada.page.getByText(t.mailbox.standing.down).waitFor();
  await ada.page.keyboard.press('Escape');
  await ada.say('See you there.');
  await shows('See you there.');
  expect(await ada.cancelClose()).toBe(t.closing.question(1, ['Choir']));
});
