/** What a request that waits for a day adds to the log, and what *Details* says of those entries. */
import { expect, test } from 'vitest';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { earlyStore, letPass, World } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { openTestPeer, SILENT, until, valueOf } from '../../main/peer/testing/peers.ts';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { answer, invitersAt, meet, peerIn, writeTo } from '../../main/user/direct/testing/chats.ts';
import { sleep } from '../../main/util/clock.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';

async function club() {
  const urls = (await World.create()).relays.map(({ url }) => url);
  const mailbox = () => new MailServerProvider({ allowed: urls, candidates: [], logger: SILENT });
  const [ada, ben] = [
    await TestApp.open('Ada', { mailbox: mailbox() }),
    await TestApp.open('Ben', { mailbox: mailbox() }),
  ];
  await meet('Club', ada, ben);
  valueOf(await peerIn(ada, 'Club').mailbox.servers.chooseRelays({ relays: urls }));
  await sleep(60_000);
  return { ada, ben, mailbox };
}

/** The records after `commit`, counted by cause. Ben's restarts also change the leader and the voters. */
async function causesAfter(app: TestApp, commit: number) {
  const range = { group: app.group('Club').ref, from: commit + 1, to: app.status('Club').commit };
  const gap = await app.request('getSeqGap', range);
  const records = gap.filter(({ cause }) => cause !== 'election' && cause !== 'voters');
  return Object.fromEntries(records.map(({ cause, times }) => [cause, times]));
}

async function letDayPass(restarting: TestApp): Promise<void> {
  for (let quarter = 0; quarter < 4; quarter++) {
    await restarting.quit();
    letPass(6 * HOUR_MS);
    await restarting.start();
    await sleep(120_000);
  }
}

test('a join request adds entries only when it arrives, and when it is answered', async () => {
  const { ada, ben, mailbox } = await club();
  const terms = { until: 0, uses: 50, asks: true };
  const { link } = valueOf(await peerIn(ada, 'Club').membership.makeInvite(terms));
  await sleep(10_000);
  const { commit } = ada.status('Club');
  const guest = { name: 'Mia', inviteLink: link, earlyMessages: earlyStore('Hello') };
  const { peer: mia } = await openTestPeer(1, { ...guest, mailbox: mailbox() });
  await sleep(120_000);
  const atFirst = await causesAfter(ada, commit);
  // Each of the two members may write two records for her connection, and two for her mail.
  expect(atFirst.housekeeping).toBeLessThanOrEqual(8);
  await letDayPass(ben);
  expect(await causesAfter(ada, commit)).toEqual(atFirst);
  const applicants = [mia.status().key];
  valueOf(await peerIn(ada, 'Club').approvals.answerApplicants({ applicants, isAccepted: false }));
  await sleep(60_000);
  expect(Object.keys(await causesAfter(ada, commit))).toEqual(['housekeeping']);
});

test('a chat’s invitation adds entries only when its writer writes', async () => {
  const { ada, ben } = await club();
  const { commit } = ada.status('Club');
  valueOf(await writeTo(ben, 'Club', 'Ada'));
  await until(() => expect(invitersAt(ada)).toEqual(['Ben']));
  for (const text of ['Hello', 'Are you there?']) {
    valueOf(await peerIn(ben, 'Ada').messages.sendText({ text }));
    await sleep(10_000);
  }
  const atFirst = await causesAfter(ada, commit);
  // Ben's device proof, the invitation, a note with one text, its deletion, and a note with both.
  expect(atFirst).toEqual({ housekeeping: 5 });
  await letDayPass(ben);
  expect(await causesAfter(ada, commit)).toEqual(atFirst);
  valueOf(await answer(ada, 'accept'));
  await sleep(60_000);
  expect(Object.keys(await causesAfter(ada, commit))).toEqual(['housekeeping']);
});
