/** An app that starts with a damaged file of state grants nothing that the file had denied. */
import { t } from '../../../shared/i18n/texts.ts';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../../user/devices/testing/apps.ts';
import { answer, invitersAt, meet, writeTo } from '../../user/direct/testing/chats.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

/** Quits the app, cuts the file off, and starts the app again. Resolves with what is left of the file. */
async function restartWithTruncated(app: TestApp, name: string): Promise<string> {
  await app.quit();
  const path = join(app.store.folder, name);
  const rest = readFileSync(path, 'utf8').slice(0, 40);
  writeFileSync(path, rest);
  await app.start();
  return rest;
}

test('with a truncated devices.json, no group goes to a linked device until the user shares again', async () => {
  const [laptop, desktop] = [await TestApp.open('Laptop'), await TestApp.open('Desktop')];
  await desktop.startGroup('Diary');
  await laptop.startGroup('Family');
  await laptop.link(desktop);
  await desktop.untilSettled('Family');
  expect(desktop.view.withheld).toEqual(['Diary']);

  const rest = await restartWithTruncated(desktop, 'devices.json');
  await until(() => expect(desktop.view.withheld.toSorted()).toEqual(['Diary', 'Family']));
  expect(desktop.session.view().damage).toEqual([t.errors.damaged('devices.json')]);
  desktop.session.dismissDamage();
  expect(desktop.session.view().damage).toBeUndefined();

  await desktop.quit();
  await desktop.start();
  await until(() => expect(desktop.view.withheld.toSorted()).toEqual(['Diary', 'Family']));
  await desktop.untilSettled('Diary', 'Family');
  expect([laptop.groupNames, desktop.status('Diary').members.length]).toEqual([['Family'], 1]);
  expect(desktop.session.view().damage).toBeUndefined();
  expect(readFileSync(join(desktop.store.folder, 'devices.json.damaged'), 'utf8')).toBe(rest);

  await desktop.devices.requests.shareGroups();
  await until(() => expect(laptop.groupNames).toEqual(['Diary', 'Family']));
});

test('with a truncated direct.json, a blocked person’s invitation is not shown again', async () => {
  const [ada, ben, cy] = await Promise.all(['Ada', 'Ben', 'Cy'].map((name) => TestApp.open(name)));
  await meet('Choir', ada, ben, cy);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'block'));

  await restartWithTruncated(ben, 'direct.json');
  await until(() => expect(ben.session.view().damage).toEqual([t.errors.damaged('direct.json')]));
  await until(() =>
    expect(readFileSync(join(ben.store.folder, 'direct.json'), 'utf8')).toContain('"ignored"'),
  );
  valueOf(await writeTo(cy, 'Choir', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Cy']));
});
