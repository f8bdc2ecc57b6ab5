/** A released app beside a member who loses a phone and comes back. It knows no inheritance, and must never show other seats. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import {
  answerInvitation,
  placeOf,
  requestsOf,
  untilContacts,
} from '../../main/user/people/testing/people.ts';
import { finalAt, linkOf, SILENT, until, valueOf } from '../../main/peer/testing/peers.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import type { MessageId } from '../../shared/model.ts';
import { personKeyOf } from '../../shared/persons.ts';
import { seatedIn, waitingListOf } from '../../shared/view/seats.ts';
import { mailboxOf } from './fixtures/mailbox.ts';
import { group } from './fixtures/released.ts';
import { released } from './releases.ts';

const CLUB = 'Club';
const keyOf = (app: TestApp) => personKeyOf(app.status(CLUB));

/** A list with one seat, which `lost` takes. */
async function seat(lost: TestApp): Promise<MessageId> {
  const peer = peerIn(lost, CLUB);
  const options = [{ label: 'Bow', seats: 1 }];
  const message = await finalAt(
    peer,
    peer.messages.sendList({ text: 'Boat', style: 'list', isSingle: true, options }),
  );
  await finalAt(peer, peer.lists.pick({ message, option: 1, isOn: true }));
  return message;
}

async function seatsAt(app: TestApp, message: MessageId) {
  const [option] = (await peerIn(app, CLUB).lists.resultOf(message)).list.options;
  return { seated: seatedIn(option), line: waitingListOf(option) };
}

async function lockOut(ada: TestApp, lost: TestApp, heir: TestApp): Promise<void> {
  const people = [placeOf(lost, CLUB, ada)];
  valueOf(
    await requestsOf(ada).lockOut({ people, heir: placeOf(heir, CLUB, ada), passesRights: false }),
  );
}

describe('36bebdaa5', () => {
  const older = released('36bebdaa5');

  test('stays through device proofs, a lock-out and a return, and has our seats', async () => {
    const [ada, lost, ben] = await Promise.all(
      ['Ada', 'Ben', 'Benjamin'].map((name) => TestApp.open(name)),
    );
    await meet(CLUB, ada, lost, ben);
    const joinBy = ['--invite', await linkOf(peerIn(ada, CLUB))];
    const otto = await group.startPeer(1, ['--name', 'Otto'], { ...older, joinBy });
    const { key } = await otto.event('ready');
    await meet('Chess', ada, lost);
    await untilContacts(ada, ['Ben 2', 'Benjamin 1', 'Otto 1']);
    const message = await seat(lost);
    await otto.until('the list', () => otto.texts().includes('Boat'));
    await otto.say({ cmd: 'pick', message });

    /** Ada's text follows her earlier records, so the seats are compared after those. */
    async function expectSeats(text: string, expected: object): Promise<void> {
      await ada.say(CLUB, text);
      await otto.until(text, () => otto.texts().includes(text));
      await until(async () => {
        expect((await otto.ask({ cmd: 'result', message })).options).toMatchObject([expected]);
        for (const app of [ada, ben]) expect(await seatsAt(app, message)).toEqual(expected);
      });
    }
    const before = { seated: [keyOf(lost)], line: [key] };
    await expectSeats('before', before);
    expect(await requestsOf(ada).getStandings(placeOf(lost, CLUB, ada))).toMatchObject([
      { olderApps: ['Otto'] },
      { olderApps: [] },
    ]);
    await lockOut(ada, lost, ben);
    await expectSeats('locked out', before);
    valueOf(await answerInvitation(ben, [CLUB]));
    await until(() =>
      expect(ada.status(CLUB).members).toContainEqual(
        expect.objectContaining({ replacedBy: keyOf(ben) }),
      ),
    );
    await expectSeats('back', { seated: [key], line: [] });

    await otto.say({ cmd: 'send', text: 'still here' });
    await until(() => expect(ben.texts(CLUB)).toContain('still here'));
    expect(ada.people(CLUB)).toEqual(['Ada', 'Ben', 'Otto']);
    expect(otto.events.filter(({ event }) => event === 'error')).toEqual([]);
  });

  test('can’t join after an inheritance, its invite stays unused, and by mail the inviter is told', async () => {
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const mailbox = new MailServerProvider({
      allowed: [relay.url],
      candidates: [],
      logger: SILENT,
    });
    const [ada, lost, ben] = await Promise.all([
      TestApp.open('Ada', { mailbox }),
      TestApp.open('Ben'),
      TestApp.open('Benjamin'),
    ]);
    await meet(CLUB, ada, lost, ben);
    const message = await seat(lost);
    await lockOut(ada, lost, ben);
    valueOf(await answerInvitation(ben, [CLUB]));
    await until(async () => expect((await seatsAt(ada, message)).seated).toEqual([keyOf(ben)]));
    const peer = peerIn(ada, CLUB);
    await finalAt(peer, peer.mailbox.servers.chooseRelays({ relays: [relay.url] }));
    const invite = valueOf(await peer.membership.makeInvite({ uses: 1, until: 0 }));
    const ask = (id: number, args: readonly string[], program = {}) => {
      const asking = group.spawnPeer(id, args, { ...program, joinBy: ['--invite', invite.link] });
      group.peers.set(id, asking);
      return asking;
    };
    const expectUnused = (): void => {
      expect(peerIn(ada, CLUB).membership.invites()).toContainEqual(
        expect.objectContaining({ key: invite.key, used: 0 }),
      );
      expect(ada.people(CLUB)).toEqual(['Ada', 'Ben']);
    };

    expect(await ask(1, [], older).event('error', ({ code }) => code === 'VERSION')).toMatchObject({
      message: expect.stringContaining('Update it'),
    });
    expectUnused();

    await Promise.all([ada, lost, ben].map((app) => app.kill()));
    const byMail = ['--name', 'Otto', '--mailbox', relay.url];
    const otto = ask(2, byMail, older);
    await otto.statusWhere(
      'the request waits',
      (status) => mailboxOf(status)?.isRequestPosted === true,
    );
    await otto.quit();
    await ada.start();
    await until(() =>
      expect(ada.card(CLUB).turnedAway).toMatchObject([{ name: 'Otto', why: 'too-old' }]),
    );
    expectUnused();

    // The same data folder after an update. A refusal on the relay would end its attempt.
    await ada.kill();
    const known = new Set(relay.events.map(({ id }) => id));
    const updated = ask(2, byMail);
    await until(() => expect(relay.events.filter(({ id }) => !known.has(id))).not.toEqual([]));
    await updated.quit();
    await ada.start();
    await until(() => expect(ada.people(CLUB)).toEqual(['Ada', 'Ben', 'Otto']));
  });
});
