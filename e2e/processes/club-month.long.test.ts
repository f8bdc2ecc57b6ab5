/** A seeded month of a club whose members are never online together: wrong clocks, a newcomer, a removal, and a released peer. */
import { expect, onTestFinished, test } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { Random } from '../../shared/util/random.ts';
import { clockAhead } from './clock-skew.ts';
import { Cluster, historyViolations } from './cluster.ts';
import { hasRead, leaves, mailboxOf, reads, twoRelays } from './fixtures/mailbox.ts';
import { released } from './releases.ts';

const [LAPTOP, RELEASED, REMOVED, TRAVELLER, NEWCOMER] = [1, 2, 3, 7, 8];
/** What these members' clocks are behind. Relays refuse events from the future. */
const SLOW_BY = { 4: 3 * HOUR_MS, 5: 2 * DAY_MS, 6: 5 * 60_000 };

test('in a month of a club every member gets every text', { timeout: 400_000 }, async () => {
  const [random, relays, club] = [new Random(1), await twoRelays(), new Cluster()];
  onTestFinished(() => club.close());
  const args = relays.flatMap(({ url }) => ['--mailbox', url]);
  const old = released('74bf3fa6');
  let day = 0;
  const optionsOf = (id, more = {}) => ({
    ...(id === RELEASED && old),
    env: clockAhead(day * DAY_MS - (SLOW_BY[id] ?? 0)),
    ...more,
  });
  const visits = Array.from({ length: NEWCOMER + 1 }, () => []);
  const start = async (id, more) => {
    visits[id].push(await club.startPeer(id, args, optionsOf(id, more)));
    return visits[id].at(-1);
  };
  const goTo = (next) => {
    day = next;
    for (const { faults } of relays) faults.clockOffsetMs = day * DAY_MS;
  };
  const texts = [];
  const had = (id, text) => visits[id].some((peer) => hasRead(peer, text));
  const readsNews = (peer, id) => reads(peer, ...texts.filter((text) => !had(id, text)));
  const visit = async (id, more) => {
    const peer = await start(id, more);
    await readsNews(peer, id);
    texts.push(`day ${day}, from ${id}`);
    await leaves(peer, texts.at(-1));
  };

  const founder = await start(LAPTOP);
  await founder.statusWhere('the mailbox is on', (status) => mailboxOf(status)?.state === 'on');
  const joining = { joinBy: ['--invite', await founder.invite({ uses: 7 })] };
  const ask = async (id) => {
    const asking = club.spawnPeer(id, args, optionsOf(id, joining));
    onTestFinished(async () => void (await asking.kill()));
    await asking.statusWhere('the request waits', (s) => mailboxOf(s)?.isRequestPosted === true);
    await asking.quit();
  };
  const admit = async (count) => {
    const laptop = await start(LAPTOP);
    await laptop.statusWhere('all are admitted', ({ members }) => members.length === count);
    texts.push(`now we are ${count}`);
    const message = await laptop.say({ cmd: 'send', text: texts.at(-1) });
    await laptop.until('it is left for all', () =>
      laptop.events.some(({ deliveries = [] }) =>
        deliveries.some((one) => one.message === message && one.leftFor.length === count - 1),
      ),
    );
    await laptop.quit();
  };
  await founder.quit();
  const members = [2, 3, 4, 5, 6, 7];
  await Promise.all(members.map(ask));
  await admit(7);
  for (const id of members) await visit(id, joining);

  goTo(4);
  await ask(NEWCOMER);
  await admit(8);
  await visit(NEWCOMER, joining);
  const removed = (await (await start(REMOVED)).status()).key;
  await club.peer(REMOVED).quit();

  goTo(8);
  const admin = await start(LAPTOP);
  await admin.say({ cmd: 'remove', member: removed });
  await admin.quit();
  const beforeRemoval = texts.length;

  // The traveller is away until the end, for longer than the relays keep anything.
  for (const next of [9, 13, 17, 21, 25]) {
    goTo(next);
    const order = [4, 5, 6, NEWCOMER].map((id) => [random.unit(), id]).sort(([a], [b]) => a - b);
    for (const [, id] of order.slice(0, 2)) await visit(id);
    await visit(LAPTOP);
    if (next % 8 === 1) await visit(RELEASED);
  }

  goTo(30);
  // Those who were away for long ask, and the laptop answers.
  const stayers = [RELEASED, 4, 5, 6, TRAVELLER, NEWCOMER];
  const laptop = await start(LAPTOP);
  const runs = await Promise.all([...stayers, REMOVED].map((id) => start(id)));
  for (const [index, id] of stayers.entries()) await readsNews(runs[index], id);
  const late = texts.slice(beforeRemoval);
  expect(late.filter((text) => had(REMOVED, text))).toEqual([]);
  expect(historyViolations([laptop, ...runs].map(({ final }) => final))).toEqual([]);
});
