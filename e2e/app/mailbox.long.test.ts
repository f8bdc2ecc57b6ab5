/** The mailbox in real windows: three people who are never online together, and its settings and diagnostics. */
import { expect, onTestFinished, test } from 'vitest';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { t } from '../../shared/i18n/texts.ts';
import { describeProbe } from '../../shared/mailbox/relay-text.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { foundWithMailbox, openMailWorld, requestByMail, SENT_TICK } from './mailbox-steps.ts';

const shows = (app: AppDriver, text: string) => app.conversation.getByText(text).first().waitFor();
const untilSent = (app: AppDriver) => app.conversation.locator(SENT_TICK).last().waitFor();

test('three people who are never online together hold a conversation', async () => {
  const world = await openMailWorld(launcher);
  const { ada: founder, link } = await foundWithMailbox(world);
  await founder.page.keyboard.press('Escape');
  await shows(founder, t.mailbox.row.on('Ada'));
  await founder.closeUnasked();
  await requestByMail(world, 'Ben', link);
  await requestByMail(world, 'Cleo', link);

  let ada = await world.open('Ada');
  for (const name of ['Ben', 'Cleo']) await shows(ada, t.rows.invited([name], 'Ada'));
  await ada.say('Who comes to the lake?');
  await untilSent(ada);
  await ada.closeUnasked();

  const ben = await world.open('Ben');
  const question = ben.conversation.getByRole('article').filter({ hasText: 'Who comes' });
  await clickHoverButton(question, t.message.reply);
  await ben.say('I do, with skates.');
  await untilSent(ben);
  await ben.closeUnasked();

  const cleo = await world.open('Cleo');
  await shows(cleo, 'I do, with skates.');
  expect(await cleo.page.getByRole('alert').count()).toBe(0);
  await cleo.saveScreenshots('mailbox-three');
  await cleo.closeUnasked();

  ada = await world.open('Ada');
  await shows(ada, 'I do, with skates.');
  await ada.conversation.getByRole('article', { name: t.delivery.readBy(2, 2) }).waitFor();

  // Without a relay, closing asks first.
  for (const relay of world.relays) relay.disappear();
  await ada.chooseInGroupMenu(t.mailbox.settings);
  await ada.page.getByText(t.mailbox.standing.down).waitFor();
  await ada.page.keyboard.press('Escape');
  await ada.say('See you there.');
  await shows(ada, 'See you there.');
  expect(await ada.cancelClose()).toBe(t.closing.question(1, ['Lake weekend']));
});

test('the diagnostics probe the relays, and an admin stays out and switches the mailbox off', async () => {
  const world = await openMailWorld(launcher, 3);
  const [good, dropping, skewed] = world.relays;
  const { ada } = await foundWithMailbox(world);
  const { page } = ada;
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

  await ada.chooseInGroupMenu(t.mailbox.settings);
  const dialog = page.getByRole('dialog', { name: t.mailbox.title });
  await dialog.getByText(t.mailbox.own.title).click();
  expect(await axeViolations(ada)).toEqual([]);
  await ada.saveScreenshots('mailbox-settings');
  await dialog.getByRole('checkbox', { name: t.mailbox.stayOut }).click();
  await dialog.getByText(t.mailbox.standing.out).waitFor();
  await dialog.getByRole('button', { name: t.mailbox.switchOff }).click();
  await dialog.getByText(t.mailbox.standing.off).waitFor();
  await page.keyboard.press('Escape');
  await shows(ada, t.mailbox.row.off('Ada'));
  expect(await page.getByRole('button', { name: t.mailbox.switchOn }).count()).toBe(0);
});

test('a group with the mailbox is offered file servers, and its admin switches them on and off', async () => {
  const world = await openMailWorld(launcher);
  await (await foundWithMailbox(world)).ada.closeUnasked();
  const servers = await Promise.all([startTestFileServer(), startTestFileServer()]);
  for (const { close } of servers) onTestFinished(close);
  const ada = await world.open(
    'Ada',
    servers.flatMap(({ url }) => ['--file-server', url]),
  );
  const button = (name: string) => ada.page.getByRole('button', { name });
  await button(t.mailbox.files.switchOn).waitFor();
  await ada.saveScreenshots('file-servers-offer');
  expect(servers.flatMap(({ requests }) => requests)).toEqual([]);
  await button(t.mailbox.files.switchOn).click();
  await ada.chooseInGroupMenu(t.mailbox.settings);
  for (const { url } of servers) await ada.page.getByText(url).waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await ada.saveScreenshots('file-servers-settings');
  await button(t.mailbox.files.switchOff).click();
  await ada.page.getByText(t.mailbox.files.off).waitFor();
  await ada.page.keyboard.press('Escape');
  await expect.poll(() => button(t.mailbox.files.switchOn).count()).toBe(0);
});
