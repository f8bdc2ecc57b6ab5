/**
 * One app in several groups, before and after a restart: each group shows its own state, and a failure in one leaves the others
 * intact. Each test continues from the previous one.
 */
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { storedSettings } from '../../main/groups/settings/testing/stored.ts';
import { FOUNDER_ID } from '../../main/peer/data-folder/ids.ts';
import { t } from '../../shared/i18n/texts.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import { freePort } from '../free-port.ts';
import { clockAhead } from '../processes/clock-skew.ts';
import { Cluster } from '../processes/cluster.ts';
import type { PeerProcess } from '../processes/peer-process.ts';
import { corruptDatabaseFile, falsify } from './damage.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { settled } from './settled.ts';
import { ANY, like } from './text-patterns.ts';
import { button, enterGroup } from './window-steps.ts';

const { alone, diverged, members } = t.health;
const [lake, lab, lunch] = [new Cluster(), new Cluster(), new Cluster()];
const talk = [
  'I can bring the stove',
  expect.stringMatching(/^Come to the lab, too:/),
  'Who drives?',
];
let app: AppDriver;
let ben: PeerProcess;
let mara: PeerProcess;

afterAll(() => Promise.all([lake, lab, lunch].map((cluster) => cluster.close())));

/** The group list as a screen reader reads it, one line per group. */
async function listed(): Promise<readonly string[]> {
  const list = app.page.getByRole('navigation', { name: t.groups.title }).getByRole('listitem');
  return (await list.allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' '));
}

function says(...parts: readonly string[]): unknown {
  return expect.stringMatching(like(parts.join(ANY)));
}

function folderOf(title: string): string {
  const group = storedSettings(app.data).groups.find((one) => one.title === title);
  return join(app.data, 'groups', group?.ref ?? '');
}

async function select(name: string): Promise<void> {
  await app.group(name).click();
  await app.page.getByRole('heading', { name, exact: true }).waitFor();
}

test('an invitation in a conversation leads to the card for joining, and later to the group', async () => {
  [ben, mara] = await Promise.all([
    lake.startPeer(1, ['--name', 'Ben', '--group-name', 'Lake weekend']),
    lab.startPeer(FOUNDER_ID, ['--name', 'Mara', '--group-name', 'Lab']),
  ]);
  const who = [
    '--id',
    '3',
    '--name',
    'Ada',
    '--host',
    '127.0.0.1',
    '--port',
    `${await freePort()}`,
  ];
  app = await launcher.open({ args: [...who, '--invite', await ben.invite()] });
  await app.untilOpen();
  await app.say('I can bring the stove');
  await ben.until('Ada is heard', () => ben.texts().length === 1);
  await app.enterNewGroup('Diary');
  await app.say('Dear diary');
  await expect.poll(() => app.messages('final')).toEqual(['Dear diary']);

  ben.send({ cmd: 'send', text: `Come to the lab, too: ${await mara.invite()}` });
  await app.group('Lake weekend').click();
  const link = app.conversation.getByRole('link', { name: /^lockstep:/ });
  await link.waitFor();
  await app.saveScreenshots('invitation-in-a-message');
  await link.click();
  const joining = app.page.getByRole('button', { name: t.invitation.join('Lab').join('') });
  await joining.waitFor();
  await app.saveScreenshots('invitation-followed');
  // Another test could take the default port during the restart.
  await app.page.getByRole('button', { name: t.start.advanced }).click();
  await app.page.getByLabel(t.start.host).fill('127.0.0.1');
  await app.page.getByLabel(t.start.port).fill(String(await freePort()));
  await joining.click();
  const heading = app.page.getByRole('heading', { name: 'Lab', exact: true });
  await heading.waitFor();
  await app.group('Lake weekend').click();
  await link.click();
  await heading.waitFor();
});

test('the list shows each group’s newest message, and the title counts the unread ones', async () => {
  await expect
    .poll(listed)
    .toEqual([
      says('Lab', t.groups.noMessages),
      says('Lake weekend', 'Ben: Come to the lab, too'),
      says('Diary', `${t.groups.says(t.groups.you)}Dear diary`),
    ]);

  ben.send({ cmd: 'send', text: 'Who drives?' });
  mara.send({ cmd: 'send', text: 'The queue is open' });
  await expect.poll(() => app.messages('final')).toEqual(['The queue is open']);
  await expect
    .poll(listed)
    .toContainEqual(says('Lake weekend', 'Ben: Who drives?', t.groups.unread(1)));
  await expect.poll(() => app.page.title()).toBe(t.groups.windowTitle(1));
  await app.saveScreenshots('groups');
  await app.group('Lake weekend').click();
  await expect.poll(() => app.messages('final')).toEqual(talk);
  await expect.poll(() => app.page.title()).toBe(t.groups.windowTitle(0));
  await app.group('Diary').click();
  await expect.poll(() => app.messages('final')).toEqual(['Dear diary']);
  expect(app.complaints).toEqual([]);
});

test('a message from a member with a slow clock is not marked as unsigned', async () => {
  const joinBy = ['--invite', await ben.invite()];
  const env = clockAhead(-26 * HOUR_MS);
  await select('Lake weekend');
  const bill = await lake.startPeer(2, ['--name', 'Bill'], { joinBy, env });
  await settled([app], { leader: 3, connected: 3 });
  bill.send({ cmd: 'send', text: 'I am at the door.' });
  talk.push('I am at the door.');
  await expect.poll(() => app.messages('final')).toEqual(talk);
  await app.saveScreenshots('apart-slow-clock');
  expect(await app.conversation.innerText()).not.toMatch(like(t.message.unsigned(ANY).join('')));
});

describe('the next day', () => {
  test('missed messages appear below the unread divider, however they arrive', async () => {
    const founder = await lunch.startPeer(2, ['--group-name', 'Lunch']);
    await lunch.startPeer(3);
    await enterGroup(app, 'Lunch', await founder.invite(), 1);
    await app.say('We meet at noon.');
    await settled([app], { leader: 3, connected: 3 });
    await expect.poll(() => app.messages('final')).toEqual(['We meet at noon.']);
    const { seq } = (await app.rows()).find(({ kind }) => kind === 'message');
    await select('Lab');
    await app.closeWindow();
    await expect.poll(async () => (await mara.status()).voters).toEqual([FOUNDER_ID]);

    // Overnight, something happens to each group.
    falsify(folderOf('Lunch'), seq, 'We meet at nine.');
    await Promise.all(lake.running().map((peer) => peer.quit()));
    await lunch.startPeer(FOUNDER_ID, ['--data', folderOf('Diary')], { joinBy: [] });
    mara.send(...Array.from({ length: 300 }, (_, i) => ({ cmd: 'send', text: `missed ${i + 1}` })));
    await mara.until('all are final', () => mara.texts().includes('missed 300'));

    // More rows than the renderer receives in one batch.
    app = await launcher.open({ data: app.data });
    await app.untilOpen();
    const jump = app.page.getByRole('button', { name: t.conversation.toLatest });
    // Those on screen are read, and the others are counted.
    const counted = async () => {
      const below = Number(/\d+/.exec(await jump.innerText())?.[0]);
      const onScreen = await app.conversation.evaluate((element) => {
        const { bottom } = element.getBoundingClientRect();
        return [...element.querySelectorAll('article')].filter(
          (row) => row.innerText.includes('missed') && row.getBoundingClientRect().bottom <= bottom,
        ).length;
      });
      return onScreen > 0 && below + onScreen;
    };
    await expect.poll(counted).toBe(300);
    const divider = app.page.getByRole('separator', { name: t.conversation.unreadDividerAloud });
    const list = app.conversation;
    const fromTop = async (): Promise<number> =>
      ((await divider.boundingBox())?.y ?? Infinity) - ((await list.boundingBox())?.y ?? 0);
    await expect.poll(fromTop).toBeLessThan(100);
    expect(await fromTop()).toBeGreaterThanOrEqual(0);
    const below = divider.locator('xpath=following::article[1]');
    expect((await below.locator('.text').innerText()).trim()).toBe('missed 1');
    await app.saveScreenshots('missed');
    // Sending scrolls to the sent message, and the user can return to the divider.
    await app.say('Good morning.');
    const newest = async (): Promise<string | undefined> => (await app.messages('final')).at(-1);
    await expect.poll(newest).toBe('Good morning.');
    await expect.poll(() => app.page.title()).toBe(t.groups.windowTitle(0));
    await list.press('Home');
    await expect.poll(() => below.locator('.text').innerText()).toMatch(/^missed 1\s*$/);
    await jump.click();
    await jump.waitFor({ state: 'hidden' });
  });

  test('a group that is in use elsewhere, and then damaged, leaves the others working', async () => {
    await app.group('Diary').click();
    const alert = app.page.getByRole('alert');
    await expect.poll(() => alert.innerText()).toContain(t.endings.DATA_IN_USE.title);
    await app.saveScreenshots('data-in-use');
    mara.send({ cmd: 'send', text: 'one' }, { cmd: 'send', text: 'two' });
    await lunch.peer(FOUNDER_ID).quit();
    corruptDatabaseFile(join(folderOf('Diary'), 'lockstep.db'));
    await button(app, t.cards.openAgain).click();
    await expect.poll(() => alert.innerText()).toContain(t.endings.CORRUPT.title);
    await expect
      .poll(listed)
      .toEqual(
        expect.arrayContaining([
          says('Lab', 'Mara: two', t.groups.unread(2)),
          says('Lake weekend', 'Bill: I am at the door.'),
          says('Diary', t.endings.CORRUPT.short),
        ]),
      );
    await app.saveScreenshots('groups-damaged');
    await button(app, t.common.newGroup).click();
    await app.page.getByRole('heading', { name: t.start.start.title }).waitFor();

    await select('Lab');
    const divider = app.page.getByRole('separator', { name: t.conversation.unreadDividerAloud });
    await divider.locator('xpath=following::article[1]').getByText('one').waitFor();
  });

  test('the slow clock’s message still shows the true time of writing', async () => {
    await select('Lake weekend');
    await expect.poll(() => app.messages('final')).toEqual(talk);
    const times = app.conversation.getByRole('article').last().locator('time');
    const writtenAt = Date.parse(await times.getAttribute('datetime'));
    expect(Math.abs(Date.now() - writtenAt)).toBeLessThan(HOUR_MS);
  });

  test('the first member online sees who is offline, and can write', async () => {
    await expect.poll(() => app.statusLine()).toBe(members(3, 1));
    await app.page.getByText(alone(t.or(['Ben', 'Bill']))).waitFor();
    const away = app.page.getByRole('list', { name: t.people.others });
    await expect.poll(() => away.innerText()).toContain('Ben');
    await app.say('Is anybody up?');
    await app.saveScreenshots('first-one-up');
    ben = await lake.startPeer(1);
    await expect.poll(() => app.messages('final')).toEqual([...talk, 'Is anybody up?']);
  });

  test('a diverged history stops only that app, with a visible error and a repair', async () => {
    const [two, three] = [lunch.peer(2), lunch.peer(3)];
    await select('Lunch');
    const alarm = app.page.getByRole('alert').filter({ hasText: diverged.headline });
    await alarm.waitFor();
    await expect.poll(() => app.statusLine()).toContain(t.health.diverged.label);
    await expect
      .poll(() => app.page.getByRole('banner').innerText())
      .toContain(t.health.diverged.label);
    await expect.poll(() => app.messages('diverged')).toEqual(['We meet at nine.']);
    expect(await app.messages('final')).toEqual([]);
    await app.say('Did you not get this?');
    await app.page.locator('article[data-state=unsendable]').waitFor();
    await app.saveScreenshots('diverged');

    await two.event('error', ({ code }) => code === 'DIVERGED');
    two.send({ cmd: 'send', text: 'Noon it is.' });
    for (const peer of [two, three]) {
      await peer.until('the others go on', () => peer.texts().includes('Noon it is.'));
      expect(peer.texts()).not.toContain('Did you not get this?');
    }
    expect(await app.messages('diverged')).toEqual(['We meet at nine.']);
    expect(await app.leader()).toBeNull();
    await app.page.getByRole('tab', { name: t.protocolPanel.title }).click();
    const hood = app.page.getByRole('tabpanel', { name: t.protocolPanel.title });
    const own = app.page.getByRole('region', { name: t.status.title });
    await own.getByText(t.protocolPanel.stopped, { exact: true }).waitFor();
    await hood.waitFor();
    expect(await hood.getByRole('region', { name: t.protocolPanel.quorum }).count()).toBe(0);

    await alarm.getByRole('button', { name: t.fork.repair }).click();
    await app.page.getByText(t.fork.repaired).waitFor();
    await expect
      .poll(() => app.messages('final'))
      .toEqual(['We meet at noon.', 'Noon it is.', 'Did you not get this?']);
    await app.saveScreenshots('repaired');
  });
});
