/** A group's data is deleted only once a relay or a member has all that the user has sent, or the user gives that up. */
import { existsSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { letPass } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { until } from '../../main/peer/testing/peers.ts';
import { linkedApp, TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { sleep } from '../../main/util/clock.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { relayAt, RELAYS, startServices } from '../year/services.ts';
import { openLaptops, sayYes } from './laptops.ts';

const TEXT = 'The key is under the mat';

/** Resolves with a function that says whether the group's folder is still there. */
async function writeAndLeave(app: TestApp) {
  const { ref } = app.group('Club');
  await app.say('Club', TEXT);
  await app.user.leaveGroup({ group: ref });
  expect(app.manager.list()).toEqual([]);
  return () => existsSync(app.store.folderOf(ref));
}

async function untilToldAt(ada: TestApp) {
  await until(() => {
    expect(ada.texts('Club')).toEqual([TEXT]);
    expect(ada.people('Club')).toEqual(['Ada']);
  }, 120_000);
}

async function restartAfter(app: TestApp, ms: number) {
  await app.kill();
  letPass(ms);
  await app.start();
  await sleep(60_000);
}

test('in one network it waits for a member, also over a restart four days later', async () => {
  const [ada, ben] = [await TestApp.open('Ada'), await TestApp.open('Ben')];
  await meet('Club', ada, ben);
  await ada.quit();
  const hasData = await writeAndLeave(ben);
  await restartAfter(ben, 4 * DAY_MS);
  expect([hasData(), ben.manager.list(), ben.user.view().leaving]).toMatchObject([
    true,
    [],
    [{ name: 'Club' }],
  ]);

  await ada.start();
  await untilToldAt(ada);
  await until(() => expect(hasData()).toBe(false), 120_000);
  await until(() => expect(ben.user.view()).not.toHaveProperty('leaving'));
  expect([ben.store.groups(), ben.user.owed]).toEqual([[], null]);
});

test('with a mailbox it waits for a relay, and for nobody else', async () => {
  startServices();
  const [ada, ben] = await openLaptops('Ada', 'Ben');
  await meet('Club', ada, ben);
  await sayYes('Club', ada, ben);
  await ada.quit();
  for (const url of RELAYS) relayAt(url).disappear();
  const hasData = await writeAndLeave(ben);
  expect(ben.user.view().leaving).toMatchObject([{ name: 'Club' }]);
  await restartAfter(ben, 4 * DAY_MS);
  expect(hasData()).toBe(true);

  for (const url of RELAYS) relayAt(url).reappear();
  await until(() => expect(hasData()).toBe(false), 600_000);
  await ben.quit();
  await ada.start();
  await untilToldAt(ada);
});

test('the user’s own device, which leaves too, is no proof', async () => {
  const [ada, ben] = [await TestApp.open('Ada'), await TestApp.open('Ben')];
  await meet('Club', ada, ben);
  const phone = await linkedApp('Phone', ben);
  await ada.quit();
  const hasData = await writeAndLeave(ben);
  await until(() => expect(phone.manager.list()).toEqual([]));
  await sleep(60_000);
  expect([hasData(), phone.store.groups().length]).toEqual([true, 1]);

  await ada.start();
  await untilToldAt(ada);
  await until(() => expect([hasData(), phone.store.groups()]).toEqual([false, []]), 120_000);
});

test.each([
  [4, false],
  [8, true],
])(
  'after %i days a member is back: the data waits for the only copy of a file: %s',
  async (days, waits) => {
    const [ada, ben] = [await TestApp.open('Ada'), await TestApp.open('Ben')];
    await meet('Club', ada, ben);
    await ada.quit();
    const { ref } = ben.group('Club');
    const file = await sendFile(peerIn(ben, 'Club'), Uint8Array.of(1, 2, 3));
    await ben.user.leaveGroup({ group: ref });
    await restartAfter(ben, days * DAY_MS);
    await ada.start();
    await sleep(180_000);
    // A file that is older than a week doesn't download by itself.
    expect(existsSync(ben.store.folderOf(ref))).toBe(waits);
    peerIn(ada, 'Club').files.setDownloadRequested(file, true);
    await until(() => expect(existsSync(ben.store.folderOf(ref))).toBe(false), 120_000);
    expect(peerIn(ada, 'Club').files.stateOf(file)).toMatchObject({ localBytes: 3 });
  },
);

test('the user’s other devices leave too, although another group is slow to start', async () => {
  const [ada, ben] = [await TestApp.open('Ada'), await TestApp.open('Ben')];
  for (const name of ['Club', 'Chess']) await meet(name, ada, ben);
  const phone = await linkedApp('Phone', ben);
  vi.spyOn(ben.group('Chess').opener, 'whenStarted').mockReturnValueOnce(
    new Promise(() => undefined),
  );
  await ben.user.leaveGroup({ group: ben.group('Club').ref });
  await until(
    () => expect([phone.groupNames, ada.people('Club')]).toEqual([['Chess'], ['Ada']]),
    120_000,
  );
});

test('the user can give up waiting', async () => {
  const [ada, ben] = [await TestApp.open('Ada'), await TestApp.open('Ben')];
  await meet('Club', ada, ben);
  await ada.quit();
  const hasData = await writeAndLeave(ben);
  const [{ ref }] = ben.user.view().leaving;
  await ben.user.giveUpLeftGroup({ ref });
  await until(() => expect([hasData(), ben.user.view().leaving]).toEqual([false, undefined]));
});

test.each([
  ['the last member', []],
  ['beside a member who is online', ['Ben']],
])('the data is gone when the tap is answered: %s', async (_, names) => {
  const [ada, ...others] = await Promise.all(['Ada', ...names].map((name) => TestApp.open(name)));
  await meet('Club', ada, ...others);
  const hasData = await writeAndLeave(ada);
  expect(hasData()).toBe(false);
});
