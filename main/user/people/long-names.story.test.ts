/** Names in scripts whose letters take three or four bytes. */
import { expect, test } from 'vitest';
import { payloadOf } from '../../../shared/record/payload.ts';
import { parseInvite } from '../../peer/keys/invite.ts';
import { namesAt, quit, requestToJoin, World } from '../../peer/mailbox/scenarios/testing/world.ts';
import { startClub } from '../../peer/push/testing/club.ts';
import { linkOf, until, valueOf } from '../../peer/testing/peers.ts';
import { linkedApp } from '../devices/testing/apps.ts';
import { answer, invitersAt, peerIn, writeTo } from '../direct/testing/chats.ts';
import { addable, answerInvitation, linkTo, open, requestsOf } from './testing/people.ts';

const THAI = 'สุภาภรณ์ ศรีสวัสดิ์วงศ์';
const HINDI = 'लक्ष्मीनारायण सुब्रह्मण्यम';
const ASTRAL = '𠮷'.repeat(32);

const renamesIn = (app, group) =>
  app
    .group(group)
    .snapshot()
    .conversation.rows.filter(({ kind }) => kind === 'member-name');

test('long names found, join, rename, link a device, and reach a new group and a chat', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  const form = { id: null, name: THAI, host: '127.0.0.1', port: 0, groupName: 'Club' };
  valueOf(await ada.session.startScreen.startGroup(form));
  await ada.untilSettled('Club');
  await ben.join(await linkTo(ada, 'Club'), 'Club', HINDI);
  const untilNames = (group, ...names) =>
    until(() => expect([ada.people(group), ben.people(group)]).toEqual([names, names]));
  await untilNames('Club', HINDI, THAI);

  expect((await requestsOf(ben).setProfileName({ name: `${ASTRAL}x` })).ok).toBe(false);
  valueOf(await requestsOf(ben).setProfileName({ name: ASTRAL }));
  await untilNames('Club', THAI, ASTRAL);
  const tablet = await linkedApp('Tablet', ben);
  await until(async () => expect((await requestsOf(tablet).getProfile()).name).toBe(ASTRAL));
  await tablet.quit();
  await ben.quit();
  await ben.start();
  await ben.untilSettled('Club');
  await untilNames('Club', THAI, ASTRAL);
  expect(renamesIn(ada, 'Club')).toMatchObject([{ previousName: HINDI }]);

  const entries = await peerIn(ada, 'Club').history.entries(1, 1_000);
  const payloads = entries.flatMap(({ body, kind }) => (kind === 'message' ? payloadOf(body) : []));
  expect(payloads.filter(({ kind }) => kind === 'member-name')).toMatchObject([{ name: ASTRAL }]);

  const people = await addable(ada, [ASTRAL]);
  valueOf(await requestsOf(ada).startGroupWith({ groupName: 'Board', people }));
  valueOf(await answerInvitation(ben, ['Board']));
  await untilNames('Board', THAI, ASTRAL);
  valueOf(await requestsOf(ben).setProfileName({ name: HINDI }));
  for (const group of ['Board', 'Club']) await untilNames(group, HINDI, THAI);

  valueOf(await writeTo(ada, 'Club', HINDI));
  await until(() => expect(invitersAt(ben)).toEqual([THAI]));
  valueOf(await answer(ben, 'accept'));
  await until(() => expect(ada.people(HINDI)).toEqual([HINDI, THAI]));
});

test('a phone with a long name joins by mail', async () => {
  const { addPhone, openLaptop } = await startClub();
  const phone = await addPhone(THAI);
  await quit(await phone.open());
  const ada = await openLaptop();
  await until(() => expect(namesAt(ada)).toContain(THAI));
});

test('a member with a long name welcomes a guest by mail', async () => {
  const world = await World.create();
  const [host, guest] = [world.person(2, THAI), world.person(1, HINDI)];
  const founder = await host.startAndRead();
  const inviteLink = await linkOf(founder);
  await quit(founder);
  await requestToJoin(guest, inviteLink);
  const admitter = await host.startAndRead();
  await until(() => expect(namesAt(admitter)).toHaveLength(2));
  await quit(admitter);
  const joined = await guest.start({ inviteLink });
  await until(() => expect(namesAt(joined)).toEqual([HINDI, THAI]));
  expect(valueOf(parseInvite(inviteLink)).inviterName).toBe(THAI);
});
