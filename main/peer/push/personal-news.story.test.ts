/** Phones that are never online together are rung once for what has happened to their owners. */
import { eventListOf } from '../../../shared/i18n/event-text.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { quit } from '../mailbox/scenarios/testing/world.ts';
import { until, valueOf } from '../testing/peers.ts';
import { startClub } from './testing/club.ts';
import { expect, test } from 'vitest';

test('a seat, an appointment and a move each ring once, and only for those concerned', async () => {
  const { addPhone, openLaptop } = await startClub();
  const ben = await addPhone('Ben', { level: 'calls' });
  const cleo = await addPhone('Cleo', { level: 'calls' });
  const dan = await addPhone('Dan');
  const schedule = { isAllDay: false, start: Date.now() + 9 * DAY_MS, end: null, place: '' };
  let ada = await openLaptop();
  const message = valueOf(
    await ada.messages.sendList({ ...eventListOf(1), text: 'Regatta', schedule }),
  );
  await quit(ada);
  for (const [phone, option] of [
    [ben, 1],
    [cleo, 1],
    [ben, 3],
  ]) {
    const peer = await phone.open();
    await until(async () => expect(await peer.lists.resultOf(message)).not.toBeNull());
    valueOf(await peer.lists.pick({ message, option, isOn: true }));
    await quit(peer);
  }
  expect(cleo.rings()).toEqual([]);

  ada = await openLaptop();
  await until(() => expect(cleo.rings()).toHaveLength(1));
  await quit(ada);
  // The restarted leader finds its notice in the log, and writes no second one.
  ada = await openLaptop();
  const who = ada.status().members.find(({ name }) => name === 'Ben').key;
  valueOf(await ada.membership.setAdmin({ who, isAdmin: true }));
  await quit(ada);

  // Without a quorum.
  const admin = await ben.open();
  const moved = { message, schedule: { ...schedule, place: 'Quay' } };
  await until(async () => valueOf(await admin.lists.moveEvent(moved)));
  await quit(admin);
  await quit(await openLaptop());

  const move = expect.stringMatching(/^Ben: Moved to .* · Quay\s@Cleo$/);
  expect([ben.rings(), cleo.rings(), dan.rings()]).toEqual([
    ['You are an admin now'],
    ['The seat is yours now: Regatta', move],
    [expect.stringContaining('Ada: Regatta'), move],
  ]);
});
