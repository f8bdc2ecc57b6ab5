/** Events through the JSON interface, in a group with a released peer. */
import { expect, test } from 'vitest';
import { group } from './fixtures/released.ts';
import { released } from './releases.ts';

test('an event is an ordinary list to an older app, changes only for its author and admins, and is erased whole', async () => {
  const admin = await group.startPeer(3, []);
  const invite = ['--invite', await admin.invite()];
  let author = await group.startPeer(2, invite);
  const older = await group.startPeer(1, invite, released('93946768'));
  const says = async (peer, command) => {
    const message = await peer.say(command);
    await group.allFinal([message]);
    return message;
  };
  const event = { cmd: 'list', text: 'Regatta', start: '2127-03-27T13:00+01:00' };
  const message = await says(author, {
    ...event,
    end: '2127-03-27T14:00Z',
    place: 'Zanzibar',
    seats: 1,
  });
  const resultAt = (peer) => () => peer.ask({ cmd: 'result', message });
  await expect.poll(resultAt(admin)).toMatchObject({
    text: 'Regatta',
    start: '2127-03-27T12:00:00.000Z',
    end: '2127-03-27T14:00:00.000Z',
    place: 'Zanzibar',
    cancelled: false,
  });
  expect((await resultAt(older)()).text).toMatch(/^Regatta\n.*Mar 2127.* · Zanzibar$/);

  await says(author, { cmd: 'pick', message });
  await says(older, { cmd: 'pick', message });
  await says(author, { cmd: 'pick', message, option: 2 });
  const { key } = await older.event('ready');
  await expect
    .poll(() => author.final.flatMap(({ movedUp }) => movedUp ?? []))
    .toEqual([{ message, who: key }]);
  const { options } = await resultAt(older)();
  expect(options[0]).toMatchObject({ label: 'Going', seated: [key] });
  expect((await resultAt(admin)()).options).toEqual(options);

  await says(author, { cmd: 'move-event', message, start: '2127-04-03' });
  await says(author, { cmd: 'edit', message, text: 'Race' });
  expect(await resultAt(admin)()).toMatchObject({
    text: 'Race',
    start: '2127-04-03',
    place: null,
    options,
  });
  expect((await resultAt(older)()).text).toMatch(/^Race\n.* 3 Apr 2127$/);

  const others = await says(admin, event);
  await expect
    .poll(() => author.ask({ cmd: 'cancel-event', message: others }))
    .toMatchObject({ reason: 'not-owner' });
  expect(await author.ask({ ...event, end: '2127-03-27T11:00Z' })).toMatchObject({
    message: 'the event ends before it starts',
  });
  await says(admin, { cmd: 'cancel-event', message });
  await expect.poll(resultAt(author)).toMatchObject({ cancelled: true, closed: true });
  await expect.poll(resultAt(older)).toMatchObject({ closed: true });
  expect(older.texts().at(-1)).toMatch(/^Cancelled: /);

  // The author finds its schedules again after a restart.
  await author.kill();
  author = await group.startPeer(2, []);
  expect(group.isOnDisk('Zanzibar')).toBe(true);
  await says(author, { cmd: 'delete', message });
  await expect.poll(() => group.isOnDisk('Zanzibar')).toBe(false);
});
