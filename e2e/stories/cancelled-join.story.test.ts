/** Cancel joining withdraws the request: nobody is asked any more, and the guest's words leave every disk. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import type { TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { refuseCommits } from '../../main/groups/settings/testing/full-disk.ts';
import { sleep } from '../../main/util/clock.ts';
import { relayAt, RELAYS, startServices } from '../year/services.ts';
import { goHome, openLaptops, pasteLink, sayYes } from './laptops.ts';

const GREETING = 'Is this the chess club?';
const LONG_MS = 180_000;

beforeEach(startServices);

const waitingAt = (app: TestApp) => app.status('Club').applicants ?? [];

function hasGreetingOnDisk({ root }: TestApp): boolean {
  return readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .some(({ name, parentPath }) => readFileSync(join(parentPath, name)).includes(GREETING));
}

/** Gus has joined with a link of Ada's club, and has written a line. */
async function openClub(way: string, { asks }: { asks: boolean }) {
  const [ada, ben, gus] = await openLaptops('Ada', 'Ben', 'Gus');
  await meet('Club', ada, ben);
  if (way === 'by mail') {
    await sayYes('Club', ada, ben);
    goHome([gus], { blocksUdp: true });
  }
  const terms = { until: 0, uses: 50, asks };
  const { link } = valueOf(await peerIn(ada, 'Club').membership.makeInvite(terms));
  await sleep(5_000);
  if (!asks) for (const app of [ada, ben]) await app.quit();
  await pasteLink(gus, link);
  const [{ earlyMessages, ref }] = gus.manager.list();
  earlyMessages.add(GREETING);
  if (asks) await until(() => expect(waitingAt(ada)[0]?.message).toBe(GREETING), LONG_MS);
  else await until(() => expect(earlyMessages.read()[0].isPosted).toBe(true), LONG_MS);
  const cancel = async () => {
    await gus.session.startScreen.cancelJoin({ group: ref });
    expect(gus.manager.list()).toEqual([]);
  };
  const untilDone = () =>
    until(() => {
      expect(existsSync(gus.store.folderOf(ref))).toBe(false);
      expect(gus.user.view()).not.toHaveProperty('leaving');
    }, LONG_MS);
  return { ada, ben, cancel, gus, untilDone };
}

test('a cancellation that can’t be stored is refused, and the join stays', async () => {
  const { ada, gus } = await openClub('in the office', { asks: true });
  const [{ ref }] = gus.manager.list();
  const heal = refuseCommits(gus.root, /jobs/);
  expect(await gus.session.startScreen.cancelJoin({ group: ref })).toMatchObject({ ok: false });
  heal();
  await sleep(60_000);
  expect([gus.session.view().selected, gus.store.joins().length, waitingAt(ada).length]).toEqual([
    ref,
    1,
    1,
  ]);
});

test('a request with a member’s direct link, where only admins let people in, outlasts a restart and is withdrawn', async () => {
  const [ada, ben, gus] = await openLaptops('Ada', 'Ben', 'Gus');
  await meet('Club', ada, ben);
  const { link } = valueOf(await peerIn(ben, 'Club').membership.makeInvite({ until: 0, uses: 1 }));
  valueOf(await ada.request('restrictInvites', { group: ada.group('Club').ref, isOn: true }));
  await until(() => expect(ben.status('Club').invitesRestricted).toBe(true));
  await pasteLink(gus, link);
  const hasAsked = () => until(() => expect(gus.manager.list()[0].phase.approval).toBe('recorded'));
  await hasAsked();
  await gus.quit();
  await gus.start();
  await hasAsked();
  await sleep(5_000);
  expect(waitingAt(ada)).toHaveLength(1);
  await gus.session.startScreen.cancelJoin({ group: gus.manager.list()[0].ref });
  await until(() => expect(waitingAt(ada)).toEqual([]));
});

async function expectNoTrace(...apps: readonly TestApp[]) {
  await sleep(60_000);
  expect([apps[0].people('Club'), apps[0].texts('Club')]).toEqual([['Ada', 'Ben'], []]);
  for (const app of apps) await app.quit();
  expect(apps.filter(hasGreetingOnDisk).map(({ name }) => name)).toEqual([]);
}

test.each(['over a connection', 'by mail'])('%s, and no yes can follow', async (way) => {
  const { ada, ben, cancel, gus, untilDone } = await openClub(way, { asks: true });
  const [{ key }] = waitingAt(ada);
  await cancel();
  await untilDone();
  await until(() => expect(waitingAt(ada)).toEqual([]), LONG_MS);
  expect(
    await peerIn(ada, 'Club').approvals.answerApplicants({ applicants: [key], isAccepted: true }),
  ).toMatchObject({ error: { reason: 'unknown-request' } });
  await expectNoTrace(ada, ben, gus);
});

test.each(['over a connection', 'by mail'])(
  '%s, by a guest who reaches nobody and is closed before and after',
  async (way) => {
    const { ada, ben, cancel, gus, untilDone } = await openClub(way, { asks: true });
    for (const app of [ada, ben, gus]) await app.quit();
    for (const url of RELAYS) relayAt(url).disappear();
    await gus.start();
    await until(() => expect(gus.manager.list()[0].phase.kind).toBe('joining'));
    await cancel();
    expect(gus.user.view().leaving).toMatchObject([{ name: 'Club', isJoin: true }]);
    await gus.kill();
    for (const url of RELAYS) relayAt(url).reappear();
    for (const app of [ada, ben, gus]) await app.start();
    await untilDone();
    await until(() => expect(waitingAt(ada)).toEqual([]), LONG_MS);
    await expectNoTrace(ada, ben, gus);
  },
);

test('a request that needs no approval admits nobody once it is withdrawn in the mailbox', async () => {
  const { ada, ben, cancel, gus, untilDone } = await openClub('by mail', { asks: false });
  await cancel();
  await untilDone();
  for (const app of [ada, ben]) await app.start();
  await expectNoTrace(ada, ben, gus);
});

test('a guest who was let in before deletes the greeting, and leaves', async () => {
  const { ada, ben, cancel, gus, untilDone } = await openClub('by mail', { asks: true });
  await gus.quit();
  const applicants = waitingAt(ada).map(({ key }) => key);
  valueOf(await peerIn(ada, 'Club').approvals.answerApplicants({ applicants, isAccepted: true }));
  await until(() => expect(ben.texts('Club')).toEqual([GREETING]));
  await sleep(30_000);
  for (const url of RELAYS) relayAt(url).disappear();
  await gus.start();
  await until(() => expect(gus.manager.list()[0].phase.kind).toBe('joining'));
  await cancel();
  for (const url of RELAYS) relayAt(url).reappear();
  await untilDone();
  await expectNoTrace(ada, ben, gus);
});
