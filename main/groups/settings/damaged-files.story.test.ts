/** An app that starts with a damaged row grants nothing that the row had denied. */
import { t } from '../../../shared/i18n/texts.ts';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../../user/devices/testing/apps.ts';
import { answer, invitersAt, meet, writeTo } from '../../user/direct/testing/chats.ts';
import { damageRow, storedText } from './testing/stored.ts';
import { expect, test } from 'vitest';

async function restartWithDamaged(app: TestApp, table: string, key: string): Promise<void> {
  await app.quit();
  damageRow(app.root, table, key);
  await app.start();
}

test('with a damaged list of devices, no group goes to a linked device until the user shares again', async () => {
  const [laptop, desktop] = [await TestApp.open('Laptop'), await TestApp.open('Desktop')];
  await desktop.startGroup('Diary');
  await laptop.startGroup('Family');
  await laptop.link(desktop);
  await desktop.untilSettled('Family');
  expect(desktop.view.withheld).toEqual(['Diary']);

  await restartWithDamaged(desktop, 'devices', '');
  await until(() => expect(desktop.view.withheld.toSorted()).toEqual(['Diary', 'Family']));
  expect(desktop.session.view().damage).toEqual([t.errors.damaged('devices')]);
  desktop.session.dismissDamage();
  expect(desktop.session.view().damage).toBeUndefined();

  await desktop.quit();
  await desktop.start();
  await until(() => expect(desktop.view.withheld.toSorted()).toEqual(['Diary', 'Family']));
  await desktop.untilSettled('Diary', 'Family');
  expect([laptop.groupNames, desktop.status('Diary').members.length]).toEqual([['Family'], 1]);
  expect(desktop.session.view().damage).toBeUndefined();

  await desktop.devices.requests.shareGroups();
  await until(() => expect(laptop.groupNames).toEqual(['Diary', 'Family']));
});

test('with a damaged inbox, a blocked person’s invitation is not shown again', async () => {
  const [ada, ben, cy] = await Promise.all(['Ada', 'Ben', 'Cy'].map((name) => TestApp.open(name)));
  await meet('Choir', ada, ben, cy);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'block'));

  await restartWithDamaged(ben, 'direct', `inboxes/${ben.card('Choir').sharedId}`);
  await until(() => expect(ben.session.view().damage).toEqual([t.errors.damaged('direct')]));
  await until(() => expect(storedText(ben.root, 'direct')).toContain('"ignored"'));
  valueOf(await writeTo(cy, 'Choir', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Cy']));
});

test('a group’s damaged row withholds only that group, and this device stays linked', async () => {
  const [laptop, desktop] = [await TestApp.open('Laptop'), await TestApp.open('Desktop')];
  for (const name of ['Choir', 'Family']) await laptop.startGroup(name);
  await laptop.link(desktop);
  await desktop.untilSettled('Choir', 'Family');
  const ids = desktop.view.list.map(({ id }) => id);
  await restartWithDamaged(desktop, 'devices', `groups/${desktop.group('Choir').ref}`);
  await until(() => expect(desktop.view.withheld).toEqual(['Choir']));
  await until(() => expect(desktop.view.list.map(({ id }) => id)).toEqual(ids));
});
