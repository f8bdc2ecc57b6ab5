/** The mailbox on real processes: joining, faulty relays, lost mail, older apps, and staying out. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { independentRelay } from '../../main/server/testing/independent-relay.mjs';
import { clockAhead } from './clock-skew.ts';
import { Cluster } from './cluster.ts';
import {
  converseApart,
  exchangeKeys,
  groupOf,
  leaves,
  mailboxOf,
  part,
  reads,
  twoRelays,
} from './fixtures/mailbox.ts';
import { cliPath } from './peer-process.ts';
import { released } from './releases.ts';

const urlsOf = (relays) => relays.map(({ url }) => url);
const lockstep = (...args) =>
  promisify(execFile)(process.execPath, [cliPath, ...args]).catch((failure) => failure);

test('three members talk through an independent relay program', async () => {
  await converseApart([await independentRelay(), await independentRelay()]);
});

test('a peer joins without meeting a member, while the relays forge and replay', async () => {
  const relays = await twoRelays();
  for (const { faults } of relays) Object.assign(faults, { forge: true, replay: true });
  const group = await groupOf(1, urlsOf(relays));
  await exchangeKeys(group);
  await group.peer(1).say({ cmd: 'send', text: 'before' });
  const joinBy = ['--invite', await group.peer(1).invite({ uses: 1 })];
  await group.peer(1).quit();
  const asking = group.spawnPeer(2, [], { joinBy });
  onTestFinished(async () => void (await asking.kill()));
  await asking.statusWhere(
    'the request waits',
    (status) => mailboxOf(status)?.isRequestPosted === true,
  );
  await asking.quit();
  const ada = await group.startPeer(1);
  await ada.statusWhere('admitted', ({ members }) => members.length === 2);
  await leaves(ada, 'welcome');
  const ben = await group.startPeer(2, [], { joinBy });
  await reads(ben, 'before', 'welcome');
  await leaves(ben, 'thanks');
  await reads(await group.startPeer(1), 'thanks');
});

test('a relay that the own options do not name is never contacted, nor any while the mailbox is off', async () => {
  const relays = await twoRelays();
  const group = await Cluster.start(2);
  onTestFinished(() => group.close());
  expect(mailboxOf(await group.peer(1).status())).toBeUndefined();
  await group.peer(1).say({ cmd: 'mailbox', relays: urlsOf(relays) });
  await group.allStatus(
    'forbidden',
    (status) => mailboxOf(status)?.relays[0]?.state === 'forbidden',
  );
  expect(await group.peer(2).ask({ cmd: 'mailbox', relays: [] })).toMatchObject({
    code: 'BAD_COMMAND',
  });
  await group.peer(2).quit();
  const ben = await group.startPeer(2, ['--no-mailbox']);
  await ben.statusWhere('stays out', (status) => mailboxOf(status)?.state === 'opted-out');
  expect(relays.map(({ counters }) => counters.connections)).toEqual([0, 0]);
});

test('members who are all online post nothing, a released peer is named, and check finds a relay that drops', async () => {
  const relays = await twoRelays();
  const args = urlsOf(relays).flatMap((url) => ['--mailbox', url]);
  const group = new Cluster();
  onTestFinished(() => group.close());
  const ada = await group.startPeer(3, args);
  const older = await group.startPeer(2, [], released('5cbec3fa'));
  await group.settled();
  await ada.say({ cmd: 'send', text: 'hello' });
  await reads(older, 'hello');
  expect((await lockstep('status', '--data', group.dataOf(3))).stdout).toContain(
    'mail does not reach peer_2',
  );
  expect(relays.map(({ counters }) => counters.received)).toEqual([0, 0]);
  relays[1].faults.drop = true;
  for (const what of [['--data', group.dataOf(3)], urlsOf(relays)]) {
    const { code, stdout } = await lockstep('check', ...what);
    expect(code).toBe(1);
    expect(stdout).toContain(`${relays[0].url}: keeps what it is given`);
    expect(stdout).toContain(`${relays[1].url}: accepts mail, but does not keep it`);
  }
});

test('lost mail is posted again at the next start, also after weeks', async () => {
  const relays = await twoRelays();
  const group = await groupOf(3, urlsOf(relays));
  await part(group);
  const startAfter = (days, id) => {
    for (const { faults } of relays) faults.clockOffsetMs = days * 86_400_000;
    return group.startPeer(id, [], { env: clockAhead(days * 86_400_000) });
  };
  await leaves(await startAfter(0, 1), 'first');
  for (const relay of relays) relay.lose();
  const ada = await startAfter(3, 1);
  await ada.until('the repost', () => relays.every(({ events }) => events.length > 0));
  await ada.quit();
  const ben = await startAfter(3, 2);
  await reads(ben, 'first');
  await ben.quit();
  // Too long to share a letter with the later text, so only a repair can bring it.
  const long = 'x'.repeat(20_000);
  const message = await leaves(await startAfter(3, 1), long);
  for (const relay of relays) relay.lose();
  await leaves(await startAfter(21, 1), 'weeks later');
  let cleo = await startAfter(21, 3);
  await reads(cleo, 'weeks later');
  const { key } = await cleo.status();
  await cleo.quit();
  const author = await startAfter(21, 1);
  await author.until('the repair', () =>
    author.events
      .flatMap(({ deliveries = [] }) => deliveries)
      .some((one) => one.message === message && [...one.leftFor, ...one.deliveredTo].includes(key)),
  );
  await group.peer(1).quit();
  cleo = await startAfter(21, 3);
  await reads(cleo, long);
});
