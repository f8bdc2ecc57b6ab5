/** One app in three groups at once: each group shows its own state, and a failure in one leaves the others intact. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { Cluster } from '../processes/cluster.ts';
import type { PeerProcess } from '../processes/peer-process.ts';
import { corruptDatabaseFile } from './damage.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { cluster, launcher } from './launcher-per-test.ts';
import { ANY, like } from './text-patterns.ts';

/** A second group of headless peers. */
let others: Cluster;

beforeEach(() => {
  others = new Cluster();
});

afterEach(() => others.close());

/** Starts a founder, and returns it with an invite. */
async function startGroup(
  where: Cluster,
  name: string,
  group: string,
): Promise<{ readonly peer: PeerProcess; readonly invite: string }> {
  const peer = await where.startPeer(1, ['--name', name, '--group-name', group]);
  return { peer, invite: await peer.invite() };
}

/** The group list as a screen reader reads it, one line per group. */
async function listed(app: AppDriver): Promise<readonly string[]> {
  const list = app.page.getByRole('navigation', { name: t.groups.title }).getByRole('listitem');
  return (await list.allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' '));
}

function says(...parts: readonly string[]): unknown {
  return expect.stringMatching(like(parts.join(ANY)));
}

/** Looks up a group's data folder in the app's settings. */
function folderOf(app: AppDriver, title: string): string {
  const { groups } = JSON.parse(readFileSync(join(app.data, 'lockstep.json'), 'utf8')) as {
    readonly groups: readonly { readonly ref: string; readonly title: string }[];
  };
  return join(app.data, 'groups', groups.find((group) => group.title === title)?.ref ?? '');
}

test('three groups in one app, one of them in use elsewhere and then damaged', async () => {
  const [lake, lab] = await Promise.all([
    startGroup(cluster, 'Ben', 'Lake weekend'),
    startGroup(others, 'Mara', 'Lab'),
  ]);
  const listen = ['--host', '127.0.0.1', '--port', String(await freePort())];
  const app = await launcher.open({ args: ['--name', 'Ada', ...listen, '--invite', lake.invite] });
  await app.untilOpen();
  await app.say('I can bring the stove');
  await lake.peer.until('Ada is heard', () => lake.peer.texts().length === 1);

  await app.page.getByRole('button', { name: t.common.newGroup, exact: true }).click();
  await app.startGroup({ id: 5, name: 'Ada', port: await freePort() }, 'Diary');
  await app.untilOpen();
  await app.say('Dear diary');
  await expect.poll(() => app.messages('final')).toEqual(['Dear diary']);

  // An invitation in a conversation leads to the card for joining, and later to the group.
  lake.peer.send({ cmd: 'send', text: `Come to the lab, too: ${lab.invite}` });
  await app.group('Lake weekend').click();
  const link = app.conversation.getByRole('link', { name: /^lockstep:/ });
  await link.waitFor();
  await app.saveScreenshots('invitation-in-a-message');
  await link.click();
  const joining = app.page.getByRole('button', { name: t.invitation.join('Lab').join('') });
  await joining.waitFor();
  await app.saveScreenshots('invitation-followed');
  await joining.click();
  const heading = app.page.getByRole('heading', { name: 'Lab', exact: true });
  await heading.waitFor();
  await app.group('Lake weekend').click();
  await link.click();
  await heading.waitFor();
  await expect
    .poll(() => listed(app))
    .toEqual([
      says('Lab', t.groups.noMessages),
      says('Lake weekend', 'Ben: Come to the lab, too'),
      says('Diary', `${t.groups.says(t.groups.you)}Dear diary`),
    ]);

  lake.peer.send({ cmd: 'send', text: 'Who drives?' });
  lab.peer.send({ cmd: 'send', text: 'The queue is open' });
  await expect.poll(() => app.messages('final')).toEqual(['The queue is open']);
  await expect
    .poll(() => listed(app))
    .toContainEqual(says('Lake weekend', 'Ben: Who drives?', t.groups.unread(1)));
  await expect.poll(() => app.page.title()).toBe(t.groups.windowTitle(1));
  await app.saveScreenshots('groups');
  await app.group('Lake weekend').click();
  const talk = [
    'I can bring the stove',
    expect.stringMatching(/^Come to the lab, too:/),
    'Who drives?',
  ];
  await expect.poll(() => app.messages('final')).toEqual(talk);
  await expect.poll(() => app.page.title()).toBe(t.groups.windowTitle(0));
  await app.group('Diary').click();
  await expect.poll(() => app.messages('final')).toEqual(['Dear diary']);
  expect(app.complaints).toEqual([]);
  await app.closeWindow();
  for (const { peer } of [lake, lab]) {
    await expect.poll(async () => (await peer.status()).voters).toEqual([1]);
  }

  // Another process has the “diary” group open, and the app must not take it over.
  const diary = folderOf(app, 'Diary');
  expect(readdirSync(diary)).toContain('lockstep.db');
  const holder = await cluster.startPeer(5, ['--data', diary], { joinBy: [] });
  lab.peer.send({ cmd: 'send', text: 'one' }, { cmd: 'send', text: 'two' });
  const again = await launcher.open({ data: app.data });
  const alert = again.page.getByRole('alert');
  await expect.poll(() => alert.innerText()).toContain(t.endings.DATA_IN_USE.title);
  await again.saveScreenshots('data-in-use');
  await holder.quit();
  corruptDatabaseFile(join(diary, 'lockstep.db'));
  await again.page.getByRole('button', { name: t.cards.openAgain }).click();
  await expect.poll(() => alert.innerText()).toContain(t.endings.CORRUPT.title);
  await again.saveScreenshots('damaged');
  await expect
    .poll(() => listed(again))
    .toEqual([
      says('Lab', 'Mara: two', t.groups.unread(2)),
      says('Lake weekend', 'Ben: Who drives?'),
      says('Diary', t.endings.CORRUPT.short),
    ]);
  await again.saveScreenshots('groups-damaged');
  await again.page.getByRole('button', { name: t.common.newGroup, exact: true }).click();
  await again.page.getByRole('heading', { name: t.start.start.title }).waitFor();

  await again.group('Lake weekend').click();
  await expect.poll(() => again.messages('final')).toEqual(talk);
  await again.say('Me, then');
  await lake.peer.until('Ada is heard again', () => lake.peer.texts().includes('Me, then'));
  await again.group('Lab').click();
  await again.page.getByRole('separator', { name: t.conversation.unreadDividerAloud }).waitFor();
  await expect.poll(() => again.messages('final')).toEqual(['The queue is open', 'one', 'two']);
});
