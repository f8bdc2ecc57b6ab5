/** What a new device contacts before it knows what its user has chosen. */
import { beforeEach, expect, test, vi } from 'vitest';
import type { TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { sleep } from '../../main/util/clock.ts';
import { startServices } from '../year/services.ts';
import { dhtUseAt, goHome, NO_DHT, openLaptops, sayYes, untilMailing } from './laptops.ts';

beforeEach(startServices);

/** Ada is the admin of the Lab. `useOfServers` is that of the third laptop. */
async function openLab() {
  const [ada, ben, fresh] = await openLaptops('Ada', 'Ben', 'New');
  await meet('Lab', ada, ben);
  const relays = vi.spyOn(fresh.given.mailbox, 'relays');
  return { ada, ben, fresh, useOfServers: () => [relays.mock.calls.length, dhtUseAt(fresh)] };
}

async function makeFile(app: TestApp) {
  const { text, words } = valueOf(await app.recovery.makeRecoveryFile());
  await app.recovery.finishRecoveryFile({ wasSaved: true });
  await sleep(2_000);
  return { file: Buffer.from(text), words: words.join(' '), retiresOthers: true };
}

async function stayOut(app: TestApp, group = 'Lab') {
  valueOf(await app.group(group).reach.setStaysOut({ isOut: true }));
  await sleep(2_000);
}

test.each([
  ['yes, no, file', false],
  ['file, no, yes', false],
  ['yes, file, no', true],
])('after %s a restored device contacts no server', async (order, beginsLocally) => {
  const { ada, ben, fresh, useOfServers } = await openLab();
  let saved;
  for (const step of order.split(', ')) {
    if (step === 'yes') await sayYes('Lab', ada, ...(ben.status('Lab').staysOut ? [] : [ben]));
    else if (step === 'no') await stayOut(ben);
    else saved = await makeFile(ben);
  }
  await ben.quit();
  // The dialog asks exactly where the file can't tell.
  expect(valueOf(await fresh.recovery.readRecoveryFile(saved)).usesInternet).toBe(beginsLocally);
  valueOf(await fresh.recovery.restoreFromFile({ ...saved, beginsLocally }));
  await fresh.untilSettled('Lab');
  await sleep(20_000);
  expect([fresh.status('Lab').staysOut, useOfServers()]).toEqual([true, [0, NO_DHT]]);
});

test('a no in a group that is newer than the file arrives with that group', async () => {
  const { ada, ben, fresh, useOfServers } = await openLab();
  const saved = await makeFile(ben);
  await meet('Club', ada);
  await sayYes('Club', ada);
  const { link } = valueOf(await peerIn(ada, 'Club').membership.makeInvite({ uses: 1, until: 0 }));
  await ben.join(link, 'Club', 'Ben');
  await until(() => expect(ben.recovery.view()?.file?.opens).toEqual(['Club', 'Lab']));
  await stayOut(ben, 'Club');
  await ben.quit();
  valueOf(await fresh.recovery.restoreFromFile(saved));
  await fresh.untilSettled('Lab', 'Club');
  expect([fresh.status('Club').staysOut, useOfServers()]).toEqual([true, [0, NO_DHT]]);
});

test('without a no, a restore that begins in the local network goes on from anywhere', async () => {
  const { ada, ben, fresh } = await openLab();
  await sayYes('Lab', ada, ben);
  const saved = await makeFile(ben);
  await ben.quit();
  valueOf(await fresh.recovery.restoreFromFile({ ...saved, beginsLocally: true }));
  await untilMailing('Lab', [ada, fresh]);
  expect(fresh.status('Lab').staysOut).toBeUndefined();
});

test('a restore that has found nobody in the local network can be repeated with the servers', async () => {
  const { ada, ben, fresh, useOfServers } = await openLab();
  await sayYes('Lab', ada, ben);
  const saved = await makeFile(ben);
  await ben.quit();
  goHome([fresh]);
  valueOf(await fresh.recovery.restoreFromFile({ ...saved, beginsLocally: true }));
  await sleep(20_000);
  expect([fresh.groupNames, useOfServers()]).toEqual([[], [0, NO_DHT]]);
  valueOf(await fresh.recovery.restoreFromFile(saved));
  await untilMailing('Lab', [ada, fresh]);
});

test('a group that the user has left refuses a restore by mail, and leaves the list', async () => {
  const { ada, ben, fresh } = await openLab();
  await sayYes('Lab', ada, ben);
  const saved = await makeFile(ben);
  await ben.user.leaveGroup({ group: ben.group('Lab').ref });
  await until(() => expect(ada.people('Lab')).toEqual(['Ada']));
  await Promise.all([ada.quit(), ben.quit()]);
  valueOf(await fresh.recovery.restoreFromFile(saved));
  await until(() => expect(fresh.manager.list()[0].phase.mail).toBe('posted'));
  await fresh.quit();
  await ada.start();
  await sleep(20_000);
  expect(ada.status('Lab').members).toHaveLength(2);
  await ada.quit();
  await fresh.start();
  await until(() => expect(fresh.recovery.view()?.refused).toEqual(['Lab']));
  expect(fresh.store.refs()).toEqual([]);
});

test('copied links carry a no that an earlier version has stored in the data folder', async () => {
  const { ada, ben, fresh, useOfServers } = await openLab();
  await sayYes('Lab', ada, ben);
  await peerIn(ben, 'Lab').mailbox.setOptedOut({ isOut: true });
  await ben.quit();
  await ben.start();
  await ben.untilSettled('Lab');
  await fresh.paste((await ben.devices.makeLinks()).text);
  await fresh.untilSettled('Lab');
  expect([fresh.status('Lab').staysOut, useOfServers()]).toEqual([true, [0, NO_DHT]]);
});

test('a switch that goes on ends the no for itself alone', async () => {
  const { ada, ben } = await openLab();
  await sayYes('Lab', ada, ben);
  await stayOut(ben);
  valueOf(await ben.group('Lab').reach.setMailboxOptOut({ isOptedOut: false }));
  await untilMailing('Lab', [ada, ben]);
  expect(ben.status('Lab').natTraversal).toBe('off');
  valueOf(await ben.group('Lab').reach.setMailboxOptOut({ isOptedOut: true }));
  expect(ben.group('Lab').settings.staysOut).toBe(true);
  valueOf(await ben.group('Lab').reach.setNatTraversal({ isOn: true }));
  await until(() =>
    expect(ben.status('Lab')).toMatchObject({
      natTraversal: 'on',
      mailbox: { state: 'opted-out' },
    }),
  );
});
