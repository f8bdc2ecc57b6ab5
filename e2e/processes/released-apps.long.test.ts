/** What released apps have stored opens whole, and goes on working. make-fixtures.ts has written it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { TestApp } from '../../main/groups/devices/testing/apps.ts';
import { peerIn } from '../../main/groups/direct/testing/chats.ts';
import {
  answerInvitation,
  keyIn,
  peopleViewOf,
  requestsOf,
  untilContacts,
} from '../../main/groups/people/testing/people.ts';
import { atStoredPorts } from '../../main/peer/network/testing/stored-ports.ts';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { selfMemberOf } from '../../shared/persons.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import { setClockAfter } from './fixtures/frozen-mailbox.ts';
import { frozenData, releasesSince } from './releases.ts';

describe.each(releasesSince('cff1efbd2'))('of %s', (release) => {
  test('a profile, open invitations, a lock-out and an inheritance hold, and go on', async () => {
    const frozen = frozenData(release, 'people');
    const told = JSON.parse(readFileSync(join(frozen, 'told.json'), 'utf8'));
    const picture = Buffer.from(told.picture, 'base64');
    setClockAfter(frozen, HOUR_MS);
    const given = { createTransport: atStoredPorts() };
    const open = (name: string) => TestApp.open(name, given, join(frozen, name));
    const lineAt = async (app: TestApp, group: string) =>
      (await peerIn(app, group).lists.resultOf(told.lists[group])).list.options[0].by;

    // Alone, Ada has only what she has stored.
    const ada = await open('ada');
    await untilContacts(ada, ['Ben 1', 'Cleo 2']);
    await until(() =>
      expect(peopleViewOf(ada)).toMatchObject({
        invitations: [{ groupNames: ['Chess'] }],
        sent: [{ to: { name: 'Ben' } }],
      }),
    );
    const profile = await requestsOf(ada).getProfile();
    expect([profile.name, Buffer.from(profile.picture)]).toEqual(['Ada L.', picture]);
    const entries = await peerIn(ada, 'Club').history.entries(1, told.hashes.length);
    expect(entries.map(({ hash }) => Buffer.from(hash).toString('hex'))).toEqual(told.hashes);
    expect(entries.map(({ body }) => body[0])).toEqual(expect.arrayContaining([103, 104, 105]));

    const [cleo, ben] = [await open('cleo'), await open('ben')];
    for (const app of [ada, cleo, ben])
      await until(async () => {
        expect(await lineAt(app, 'Club')).toEqual([keyIn(ben, 'Club'), keyIn(cleo, 'Club')]);
        expect(app.people('Club')).toEqual(['Ada L.', 'Ben', 'Cleo']);
      });
    const waiting = keyIn(cleo, 'Committee');
    expect(await lineAt(ada, 'Committee')).toEqual([told.earlier.Committee, waiting]);

    // The lost phone has been off since before the lock-out.
    for (const group of ['Club', 'Committee']) await ada.say(group, 'secret');
    await ada.untilSettled('Club', 'Committee');
    const lost = await open('lost');
    await until(() =>
      expect(lost.manager.list().map((one) => one.hasMembershipEnded)).toEqual([true, true]),
    );
    expect(JSON.stringify(lost.manager.list().map((one) => one.snapshot()))).not.toContain(
      'secret',
    );

    valueOf(await answerInvitation(ben, ['Committee']));
    valueOf(await answerInvitation(ada, ['Chess']));
    await until(async () => {
      expect(await lineAt(cleo, 'Committee')).toEqual([keyIn(ben, 'Committee'), waiting]);
      expect(cleo.people('Chess')).toEqual(['Ada L.', 'Cleo']);
      expect(selfMemberOf(ada.status('Chess')).picture?.size).toBe(picture.length);
      for (const app of [ada, cleo, ben])
        expect(peopleViewOf(app)).toMatchObject({ invitations: [], sent: [] });
    });
    // The logs alone would bring most of this back, but a damaged file costs the device's id.
    const { deviceId } = selfMemberOf(ada.status('Club'));
    await until(() => expect(selfMemberOf(ada.status('Chess')).deviceId).toBe(deviceId));
  });
});
