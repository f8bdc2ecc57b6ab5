/**
 * Members who are unreachable at first, or for days: the app explains a failed join, and does not offer a fork too
 * early.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { clockAhead } from '../processes/clock-skew.ts';
import type { AppDriver } from './electron-app.ts';
import { cluster, launcher } from './launcher-per-test.ts';
import { inviteLinkFrom } from './two-people.ts';
import { settled } from './settled.ts';
import { ANY, like } from './text-patterns.ts';

/** Starts an app that shares no keys with the others. */
function openAt(home: string, port: number, more: readonly string[] = []): Promise<AppDriver> {
  const args = ['--name', home, '--host', '127.0.0.1', '--port', String(port), ...more];
  return launcher.open({ args, env: { LOCKSTEP_HOME: join(launcher.folder, home) } });
}

/** Restarts a member's app. */
function comeBack({ data }: AppDriver, home: string): Promise<AppDriver> {
  return launcher.open({ data, env: { LOCKSTEP_HOME: join(launcher.folder, home) } });
}

test('a joining user is warned of another group at the invite address, and joins once the inviter is online', async () => {
  const port = await freePort();
  const at = ['--port', String(port)];
  const ann = await cluster.startPeer(1, ['--name', 'Ann', ...at]);
  ann.send({ cmd: 'send', text: 'Who comes along?' });
  const link = await ann.invite();
  await ann.quit();

  const env = { LOCKSTEP_HOME: join(cluster.home, 'Eve') };
  const neighbour = await cluster.startPeer(2, ['--name', 'Eve', ...at], { env, joinBy: [] });
  const bill = await openAt('Bill', await freePort());
  await bill.joinByLink(link);
  await bill.page.getByRole('heading', { name: t.joining.needsInvitation }).waitFor();
  await bill.saveScreenshots('apart-strangers');
  await neighbour.quit();
  await bill.page.getByText(t.common.details).click();
  await bill.page.getByText(t.errors.joinFailures.silent(`127.0.0.1:${port}`)).waitFor();
  await bill.saveScreenshots('apart-nobody');

  await cluster.startPeer(1);
  await bill.untilOpen();
  await expect.poll(() => bill.messages('final')).toEqual(['Who comes along?']);
  await bill.saveScreenshots('apart-in');
});

test('the app offers no fork while a member may still return', async () => {
  const ann = await openAt('Ann', await freePort(), ['--start-group', '--id', '1']);
  await ann.untilOpen();
  await ann.say('Who comes along?');
  const joinBy = ['--invite', await inviteLinkFrom(ann)];
  const bill = await cluster.startPeer(2, ['--name', 'Bill'], { joinBy });
  await settled([ann], { leader: 2, connected: 2 });
  await ann.closeWindow();
  bill.send({ cmd: 'send', text: 'Me!' });
  await bill.quit();

  const back = await comeBack(ann, 'Ann');
  await back.untilOpen();
  const carl = await openAt('Carl', await freePort(), ['--id', '3']);
  await carl.joinByLink(await inviteLinkFrom(back));
  await carl.untilOpen();
  await carl.say('Hello Ann!');
  await back.conversation.getByText('Hello Ann!').waitFor();
  await back.saveScreenshots('apart-ann');
  await carl.saveScreenshots('apart-carl');
  for (const app of [back, carl]) {
    const shown = await app.page.innerText('body');
    expect(shown).toContain('Bill');
    const { beside, offer, without } = t.fork;
    for (const text of [offer, without(ANY), without(null), beside(ANY), beside(null)]) {
      expect(shown).not.toMatch(like(text));
    }
  }

  const third = await cluster.startPeer(2);
  const all = ['Who comes along?', 'Me!', 'Hello Ann!'];
  for (const app of [back, carl]) {
    await expect.poll(async () => (await app.messages('final')).toSorted()).toEqual(all.toSorted());
  }
  const heard = () => new Set([...bill.texts(), ...third.texts()]);
  await expect.poll(heard).toEqual(new Set(all));
  await carl.saveScreenshots('apart-all');
});

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** As in shared/fork-policy.ts, which must not export it (e2e/processes/injected-wait.ts). */
const MISSING_MS = 15_000;

test('a member who returns after a fork is asked to follow it, and has every message', async () => {
  const ann = await openAt('Ann', await freePort(), ['--id', '1']);
  await ann.skewClock(-11 * DAY_MS);
  await ann.page.getByRole('button', { name: t.start.start.door }).click();
  await ann.page.getByRole('button', { name: t.start.start.button, exact: true }).click();
  await ann.untilOpen();
  await ann.say('Who comes along?');
  const bill = await openAt('Bill', await freePort(), ['--id', '2']);
  await bill.skewClock(-11 * DAY_MS);
  await bill.joinByLink(await inviteLinkFrom(ann));
  await bill.untilOpen();
  await settled([ann, bill], { leader: 2 });
  await ann.closeWindow();
  const own = ['I bring the tent.', 'And the stove.', 'And soup.', 'And a map.'];
  for (const text of own) await bill.say(text);
  await expect.poll(() => bill.messages('final')).toEqual(['Who comes along?', ...own]);
  await bill.closeWindow();

  // Bill has been offline for a week.
  const alone = await comeBack(ann, 'Ann');
  await alone.untilOpen();
  await alone.skewClock(-3 * DAY_MS);
  await alone.page.getByRole('button', { name: t.fork.offer }).click();
  await alone.page.getByRole('button', { name: t.fork.goOn, exact: true }).click();
  await alone.page.getByText(t.rows.forked('Ann')).waitFor();
  await alone.say('I go alone.');
  await alone.saveScreenshots('apart-gone-on');

  // Three days later Bill is back.
  await alone.skewClock(3 * DAY_MS);
  const back = await comeBack(bill, 'Bill');
  await back.untilOpen();
  await back.advanceMonotonicClock(MISSING_MS);
  const asked = back.page.getByRole('alert').filter({
    hasText: t.fork.without('Ann'),
  });
  await asked.waitFor();
  await back.saveScreenshots('apart-asked');
  await asked.getByRole('button', { name: t.fork.comeAlong }).click();
  const all = ['Who comes along?', 'I go alone.', ...own];
  const told = t.rows.forked('Ann');
  for (const app of [alone, back]) {
    await expect.poll(() => app.messages('final')).toEqual(all);
    await app.page.getByText(told).waitFor();
  }
  // Only Ann's messages since then are unread for him.
  const shown = await back.conversation.innerText();
  const news = shown.slice(shown.indexOf(`${t.conversation.unreadDivider}\n`));
  expect([news.includes('I go alone.'), news.includes('Who comes along?')]).toEqual([true, false]);
  await back.saveScreenshots('apart-along');
  await back.say('Sorry, I was on a train.');
  await expect.poll(() => alone.messages('final')).toContain('Sorry, I was on a train.');
});

test('a message from a member with a slow clock shows the true time of writing', async () => {
  const ann = await openAt('Ann', await freePort(), ['--start-group']);
  await ann.untilOpen();
  const joinBy = ['--invite', await inviteLinkFrom(ann)];
  const env = clockAhead(-26 * HOUR_MS);
  const bill = await cluster.startPeer(2, ['--name', 'Bill'], { joinBy, env });
  await ann.say('When do you come?');
  await expect.poll(() => bill.texts()).toEqual(['When do you come?']);
  bill.send({ cmd: 'send', text: 'I am at the door.' });
  await expect.poll(() => ann.messages('final')).toContain('I am at the door.');
  await ann.saveScreenshots('apart-slow-clock');
  expect(await ann.conversation.innerText()).not.toMatch(like(t.message.unsigned(ANY).join('')));
  // Ann’s window shows the same after a restart.
  await ann.closeWindow();
  const back = await comeBack(ann, 'Ann');
  await back.untilOpen();
  const times = back.conversation.locator('article time');
  const writtenAt = await times.evaluateAll((all) =>
    all.map((time) => Date.parse((time as HTMLTimeElement).dateTime)),
  );
  expect(writtenAt).toHaveLength(2);
  for (const at of writtenAt) expect(Math.abs(Date.now() - at)).toBeLessThan(HOUR_MS);
});
