/** Ben loses his phone, which is still switched on later, and Ada confirms his new one. */
import { SILENT, until, valueOf } from '../../peer/testing/peers.ts';
import { startTestRelay } from '../../server/testing/test-relay.ts';
import { TestApp } from '../devices/testing/apps.ts';
import { MailServerProvider } from '../../groups/mailbox/mail-server-provider.ts';
import { untilContacts } from '../people/testing/people.ts';
import { answer, invitersAt, meet, peerIn, untilChatting, writeTo } from './testing/chats.ts';
import { expect, onTestFinished, test } from 'vitest';

test.each([
  ['Cleo has begun in that group', 'Choir', 'cleo'],
  ['Ben has begun in another group, with a mailbox,', 'Chess', 'ben'],
  ['Cleo is still joining', 'Choir', 'joining'],
])('a chat that %s sends nothing more to a replaced phone', async (_, carrier, story) => {
  const relay = await startTestRelay();
  onTestFinished(() => relay.close());
  const [ada, cleo, lost, ben] = await Promise.all(
    ['Ada', 'Cleo', 'Ben', 'Ben'].map((name) =>
      TestApp.open(name, {
        mailbox: new MailServerProvider({ allowed: [relay.url], candidates: [], logger: SILENT }),
      }),
    ),
  );
  await meet('Choir', ada, cleo, lost, ben);
  await meet('Chess', cleo, lost);
  await untilContacts(lost, ['Ada 1', 'Ben (2) 1', 'Cleo 2']);
  await untilContacts(cleo, ['Ada 1', 'Ben (2) 1', 'Ben 2']);
  if (story === 'ben') {
    valueOf(await peerIn(cleo, 'Chess').mailbox.servers.chooseRelays({ relays: [relay.url] }));
    await until(() => expect(lost.status('Chess').mailbox?.state).toBe('on'));
  }
  const [who, replacedBy] = [lost, ben].map((app) => app.status('Choir').key);
  const [inviter, invited] = story === 'cleo' ? [cleo, lost] : [lost, cleo];
  const contact = { group: inviter.group(carrier).ref, who: invited.status(carrier).key };
  valueOf(await inviter.direct.openDirectChat(contact));
  await inviter.say(invited.name, 'before');
  await until(() => expect(invitersAt(invited)).toEqual([inviter.name]));
  if (story === 'joining') await lost.quit();
  valueOf(await answer(invited, 'accept'));
  const group = cleo.session.selected;
  const chat = () => cleo.manager.get(group);
  if (story === 'joining') cleo.session.drafts.queueEarlyMessage({ group, text: 'unsent' });
  else {
    await untilChatting(cleo, lost, ['before']);
    await until(() => expect(peerIn(cleo, 'Ben').direct.aliases).toHaveLength(4));
    await until(() => expect(cleo.status('Ben').mailbox?.unreachable ?? []).toEqual([]));
    await lost.quit();
    relay.disappear();
    await cleo.say('Ben', 'unsent');
  }

  valueOf(await peerIn(ada, 'Choir').membership.removeMember({ who, replacedBy }));
  const offered = { group: cleo.group('Choir').ref, who: replacedBy };
  await until(() => expect(chat().card().replacement).toEqual({ admin: 'Ada', ...offered }));
  relay.reappear();
  await lost.start();
  for (const round of ['running', 'restarted']) {
    if (round === 'restarted') await cleo.quit().then(() => cleo.start());
    await until(() => expect(chat().phase.kind).toBe(story === 'joining' ? 'joining' : 'open'));
    expect((await cleo.session.drafts.sendText({ group, text: 'late', replyTo: null })).ok).toBe(
      false,
    );
    // The two still reach each other in the group that knows of no replacement.
    await until(() => expect(cleo.group('Chess').hasConnectedPeer).toBe(true));
    await cleo.say('Chess', round);
    await until(() => expect(lost.texts('Chess')).toContain(round));
    expect([lost.group('Cleo').hasConnectedPeer, lost.texts('Cleo')]).toEqual([false, ['before']]);
    expect(JSON.stringify([chat().snapshot(), chat().earlyMessages.read()])).toContain('unsent');
    expect(chat().unreplicated.messages).toBe(0);
  }
  if (story !== 'joining') {
    valueOf(await writeTo(cleo, 'Chess', 'Ben'));
    expect(cleo.session.selected).toBe(group);
  }

  valueOf(await cleo.direct.openDirectChat(offered));
  await until(() => expect(invitersAt(ben)).toEqual(['Cleo']));
  valueOf(await answer(ben, 'accept'));
  await cleo.say('Ben', 'after');
  await until(() => expect(ben.texts('Cleo')).toEqual(['after']));
  expect(lost.texts('Cleo')).toEqual(['before']);
  await cleo.user.leaveGroup({ group });
  expect(chat()).toBeNull();
});
