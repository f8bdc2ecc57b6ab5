/** An attendee of an event is reminded once, on their own terms, also on a closed phone. */
import { eventListOf } from '../../../shared/i18n/event-text.ts';
import { HOUR_MS } from '../../../shared/util/durations.ts';
import { advance } from '../../../e2e/host/clock.ts';
import { quit } from '../mailbox/scenarios/testing/world.ts';
import { finalAt, joinPeer, startPeer, startVoter, until, valueOf } from '../testing/peers.ts';
import { startClub } from './testing/club.ts';
import { expect, test } from 'vitest';

const terms = (leadHours, zone = 'UTC', locale = 'en-GB') => ({
  level: 'calls',
  reminder: { leadHours, zone, locale, notice: 'Reminder' },
});

test('a computer reminds the closed phones of those who have a seat, and an open one reminds itself', async () => {
  const { addPhone, openLaptop, service } = await startClub();
  const ben = await addPhone('Ben', terms(3, 'Asia/Tokyo', 'de'));
  const cleo = await addPhone('Cleo', terms(1));
  const never = await addPhone('Dan', { level: 'calls' });
  const waiting = await addPhone('Eva', terms(3));
  const start = Date.now() + 3.2 * HOUR_MS;
  const rule = { every: 'week', zone: 'UTC', last: null };
  const schedule = { isAllDay: false, start, end: null, place: '', rule };
  let ada = await openLaptop();
  const message = valueOf(
    await ada.messages.sendList({ ...eventListOf(3), text: 'Training', schedule }),
  );
  for (const phone of [ben, cleo, never, waiting]) {
    const peer = await phone.open();
    await until(async () => expect((await peer.lists.resultOf(message))?.list.event).toBeDefined());
    valueOf(await peer.lists.checkedPick({ message, option: 1, isOn: true }));
    await quit(peer);
  }
  const rings = () => [ben, cleo, never, waiting].map((phone) => phone.rings());
  await advance(0.3 * HOUR_MS);
  const inTokyo = new Date(start + 9 * HOUR_MS).toISOString().slice(11, 16).replace(/^0/, '0?');
  const bens = [
    expect.stringMatching(new RegExp(`^Reminder · \\w\\w\\.?,? ${inTokyo}: Training$`)),
  ];
  expect(rings()).toEqual([bens, [], [], []]);
  // The push service drops the reminder when the event begins.
  expect(Number(service.received.at(-1).headers.ttl) / 3_600).toBeCloseTo(2.95, 1);

  // Ben's page finds its reminder in the log. Cleo's has none yet, and tells the others that it has reminded her.
  await quit(ada);
  const remindersOn = async (phone, leadHours) => {
    const peer = await phone.open({ reminderLead: () => leadHours });
    await peer.ownSubscription.publish(phone.subscription);
    await advance(60_000);
    await quit(peer);
    return phone.person.events.filter(({ kind }) => kind === 'reminder');
  };
  expect(await remindersOn(ben, 3)).toEqual([]);
  await advance(2 * HOUR_MS);
  expect(await remindersOn(cleo, 1)).toMatchObject([{ message, start, title: 'Training' }]);
  ada = await openLaptop();
  await advance(0.1 * HOUR_MS);
  expect(rings()).toEqual([bens, [], [], []]);
});

test('a closed phone’s reminder has the event’s current title, and a deleted event has none', async () => {
  const { addPhone, openLaptop } = await startClub();
  const ben = await addPhone('Ben', terms(1));
  const schedule = { isAllDay: false, start: Date.now() + 1.2 * HOUR_MS, end: null, place: '' };
  const ada = await openLaptop();
  const events = [];
  for (const text of ['Surprise for Cleo', 'Cancelled plan'])
    events.push(valueOf(await ada.messages.sendList({ ...eventListOf(0), text, schedule })));
  const peer = await ben.open();
  for (const message of events) {
    await until(async () => expect((await peer.lists.resultOf(message))?.list.event).toBeDefined());
    valueOf(await peer.lists.checkedPick({ message, option: 1, isOn: true }));
  }
  await quit(peer);
  valueOf(await ada.messages.editMessage({ message: events[0], text: 'Training' }));
  valueOf(await ada.messages.deleteMessage({ message: events[1] }));
  await advance(0.3 * HOUR_MS);
  expect(ben.rings()).toEqual([expect.stringMatching(/^Reminder · .*: Training$/)]);
});

test.each(['a removal frees her seat', 'the event is shown again'])(
  'a guest is reminded after %s',
  async (story) => {
    const { peer: ada } = await startPeer(9);
    const { peer: ben } = await joinPeer(8, ada);
    const { link: inviteLink } = valueOf(await ada.membership.makeInvite({ until: 0, uses: 1 }));
    const { events, peer: eva } = await startVoter(7, { inviteLink, reminderLead: () => 1 });
    const start = Date.now() + 1.1 * HOUR_MS;
    const schedule = { isAllDay: false, start, end: null, place: '' };
    const message = valueOf(
      await ada.messages.sendList({ ...eventListOf(1), text: 'Training', schedule }),
    );
    const isRemoval = story.includes('removal');
    for (const peer of isRemoval ? [ben, eva] : [eva]) {
      await until(async () =>
        expect((await peer.lists.resultOf(message))?.list.event).toBeDefined(),
      );
      await finalAt(peer, peer.lists.checkedPick({ message, option: 1, isOn: true }));
    }
    if (!isRemoval) valueOf(await ada.messages.hideMessage({ message, isHidden: true }));
    await advance(60_000);
    valueOf(
      await (isRemoval
        ? ada.membership.removeMember({ who: ben.status().key })
        : ada.messages.hideMessage({ message, isHidden: false })),
    );
    await advance(0.1 * HOUR_MS);
    expect(events.filter(({ kind }) => kind === 'reminder')).toMatchObject([{ message }]);
  },
);

test('a late yes gets the shorter lead, by the time of the pick in the log', async () => {
  const { data, peer } = await startPeer(1);
  const schedule = { isAllDay: false, start: Date.now() + 1.05 * HOUR_MS, end: null, place: '' };
  const list = { ...eventListOf(0), text: 'Training', schedule };
  const message = await finalAt(peer, peer.messages.sendList(list));
  await finalAt(peer, peer.lists.checkedPick({ message, option: 1, isOn: true }));
  await peer.close();
  const { events } = await startPeer(1, { data, reminderLead: () => 3 });
  const reminders = () => events.filter(({ kind }) => kind === 'reminder');
  await advance(0.04 * HOUR_MS);
  expect(reminders()).toEqual([]);
  await advance(0.02 * HOUR_MS);
  expect(reminders()).toMatchObject([{ message }]);
});

test('a guest who goes every time is reminded of each date that she has not declined, also after a restart', async () => {
  const { data, peer: first } = await startPeer(1);
  const start = Date.now() + 1.1 * HOUR_MS;
  const at = (minutes) => ({
    isAllDay: false,
    start: start + minutes * 60_000,
    end: null,
    place: '',
  });
  const schedule = { ...at(0), rule: { every: 'week', zone: 'UTC', last: null } };
  const list = { ...eventListOf(0), text: 'Training\n\nWarm-up', schedule };
  const message = await finalAt(first, first.messages.sendList(list));
  await finalAt(first, first.lists.pickEveryTime({ message, option: 1, isOn: true }));
  // Withdrawing from one date would change nothing, so it is refused.
  expect(await first.lists.checkedPick({ message, option: 1, isOn: false })).toMatchObject({
    error: { message: expect.stringContaining('every time') },
  });
  for (const occurrence of [2, 3])
    await finalAt(first, first.lists.moveEvent({ message, occurrence, schedule: at(occurrence) }));
  await finalAt(first, first.lists.pick({ message, occurrence: 2, option: 3, isOn: true }));
  await first.close();
  const { events } = await startPeer(1, { data, reminderLead: () => 1 });
  await advance(0.2 * HOUR_MS);
  expect(events.filter(({ kind }) => kind === 'reminder')).toMatchObject([
    { start, title: 'Training' },
    { start: at(3).start },
  ]);
});
