import { t } from '../../../shared/i18n/texts.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import { must } from '../../../shared/util/assert.ts';
import { MailServerProvider } from '../../groups/mailbox/mail-server-provider.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import { subscriptionAt } from '../../peer/push/testing/phones.ts';
import { SILENT, until, valueOf } from '../../peer/testing/peers.ts';
import { MockPushService } from '../../platform/web-push/testing/mock-push-service.ts';
import { startTestRelay } from '../../server/testing/test-relay.ts';
import { linkedApp, TestApp, untilInStep } from '../devices/testing/apps.ts';
import {
  answer,
  contactIn,
  invitersAt,
  meet,
  peerIn,
  untilChatting,
  writeTo,
} from './testing/chats.ts';
import { stageText, storedText } from '../../groups/settings/testing/stored.ts';
import { expect, onTestFinished, test } from 'vitest';

const MINUTE_MS = 60_000;
const pass = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

async function chatting() {
  const [ada, ben, cleo] = await Promise.all(
    ['Ada', 'Ben', 'Cleo'].map((name) => TestApp.open(name)),
  );
  await meet('Choir', cleo, ada, ben);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await ada.say('Ben', 'hello');
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'accept'));
  await untilChatting(ada, ben, ['hello']);
  await ben.untilSettled('Ada');
  return { ada, ben, cleo, hers: ada.group('Ben').ref, his: ben.group('Ada').ref };
}

function textsIn(session: GroupSession): readonly string[] {
  const { conversation, pending } = session.snapshot();
  return [...conversation.rows, ...pending.map(({ payload }) => payload)].flatMap((content) =>
    content.kind === 'text' ? content.text : [],
  );
}

/** The names in the list, without the archive. */
function rowsOf({ manager }: TestApp): readonly string[] {
  const cards = manager.list().map((session) => session.card());
  return cards.flatMap(({ isArchived, name }) => (isArchived ? [] : name)).toSorted();
}

test('nothing changes in a blocked chat, also after a restart and after the block', async () => {
  const { ada, ben, hers, his } = await chatting();
  const before = ben.manager.get(his).snapshot().conversation.rows;
  const { messages, info } = peerIn(ada, 'Ben');
  const message = must(
    before.find(({ kind }) => kind === 'text'),
    'her text',
  ).id;
  ben.ringing.clear();
  valueOf(await ben.direct.block(contactIn(ben, 'Choir', 'Ada')));
  valueOf(await messages.sendText({ text: 'meanwhile' }));
  valueOf(await messages.react({ message, emoji: '👍', isOn: true }));
  valueOf(await messages.editMessage({ message, text: 'edited' }));
  valueOf(await info.renameSelf({ name: 'Rude' }));
  await until(() => expect(ada.manager.get(hers).card().closing).toBe('left'));
  expect(
    await ada.session.drafts.sendText({ group: hers, text: 'no', replyTo: null }),
  ).toMatchObject({ ok: false });

  await ben.kill();
  await ben.start();
  await pass(MINUTE_MS);
  expect(ben.manager.get(his).card()).toMatchObject({ name: 'Ada', closing: 'blocked' });
  expect(invitersAt(ben)).toEqual([]);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  const second = must(ada.session.selected, 'her second chat');
  valueOf(await ada.session.drafts.sendText({ group: second, text: 'please', replyTo: null }));
  await pass(MINUTE_MS);

  valueOf(await ben.direct.unblock({ group: his, who: null }));
  await until(() => expect(ada.manager.get(second).card().closing).toBe('left'));
  expect(ben.card('Choir').blocked).toBeUndefined();
  expect([invitersAt(ben), [...ben.ringing]]).toEqual([[], []]);
  valueOf(await ben.direct.openDirectChat({ group: his, who: null }));
  await ben.say('Ada', 'again');
  await until(() => expect(invitersAt(ada)).toEqual(['Ben']));
  valueOf(await answer(ada, 'accept'));
  const third = must(ada.session.selected, 'the new chat');
  await until(() => expect(textsIn(ada.manager.get(third))).toEqual(['again']));
  await pass(MINUTE_MS);
  expect(ben.texts('Ada')).toEqual(['again']);
  expect(ben.manager.get(his).snapshot().conversation.rows).toEqual(before);
  expect([ada, ben].map(rowsOf)).toEqual([
    ['Ben', 'Choir'],
    ['Ada', 'Choir'],
  ]);
});

test('a device that has missed both a block and its end closes the chat too', async () => {
  const { ada, ben, hers, his } = await chatting();
  const desktop = await linkedApp('desktop', ben);
  const there = desktop.group('Ada').ref;
  await desktop.quit();
  valueOf(await ben.direct.block({ group: his, who: null }));
  await until(() => expect(ada.manager.get(hers).card().closing).toBe('left'));
  expect(ben.card('Choir').blocked).toHaveLength(1);
  valueOf(await ben.direct.unblock(contactIn(ben, 'Choir', 'Ada')));
  await desktop.start();
  await until(() => expect(desktop.manager.get(there).card().closing).toBe('ended'));
  await untilInStep(ben, desktop);
});

test.each(['was removed from', 'shares no more'])(
  'a partner who %s the group is blocked in the chat, on all devices',
  async (how) => {
    const { ada, ben, cleo, his } = await chatting();
    await meet('Chess', ben, cleo);
    const desktop = await linkedApp('desktop', ben);
    const there = desktop.group('Ada').ref;
    if (how === 'shares no more') await ben.user.leaveGroup({ group: ben.group('Choir').ref });
    else
      valueOf(
        await peerIn(cleo, 'Choir').membership.removeMember({ who: ada.status('Choir').key }),
      );
    await pass(MINUTE_MS);
    valueOf(await ben.direct.block({ group: his, who: null }));
    await until(() => expect(desktop.manager.get(there).card().closing).toBe('blocked'));
    await ada.say('Ben', 'meanwhile');
    await pass(MINUTE_MS);
    expect([ben.manager.get(his), desktop.manager.get(there)].map(textsIn)).toEqual([
      ['hello'],
      ['hello'],
    ]);
  },
);

test.each(['Ada', 'Cleo'])(
  'a stored block of %s is compared with the chat before that connects',
  async (name) => {
    const { ada, ben, his } = await chatting();
    const [{ who }, { sharedId }] = [contactIn(ben, 'Choir', name), ben.card('Choir')];
    await ben.quit();
    const stored = JSON.parse(storedText(ben.root, 'direct'));
    stored.inboxes[sharedId].blocks = [{ person: who, isOn: true, at: Date.now() }];
    stageText(ben.root, 'direct', JSON.stringify(stored));
    await ada.say('Ben', 'meanwhile');
    await ben.start();
    await pass(MINUTE_MS);
    expect(textsIn(ben.manager.get(his))).toEqual(
      name === 'Ada' ? ['hello'] : ['hello', 'meanwhile'],
    );
  },
);

test('in a shared group a blocked member’s messages are not unread, and do not notify', async () => {
  const { ada, ben, cleo } = await chatting();
  ben.read('Choir');
  valueOf(await ben.direct.block(contactIn(ben, 'Choir', 'Ada')));
  await ben.kill();
  await ben.start();
  ben.ringing.clear();
  await ada.say('Choir', 'rude');
  await until(() => expect(ben.texts('Choir')).toEqual(['rude']));
  await pass(MINUTE_MS);
  expect(ben.card('Choir')).toMatchObject({
    unread: 0,
    newest: { text: t.direct.blocking.folded },
  });
  const [{ id: message }] = ben.manager
    .get(ben.group('Choir').ref)
    .snapshot()
    .conversation.rows.filter(({ kind }) => kind === 'text');
  valueOf(await peerIn(ada, 'Choir').messages.editMessage({ message, text: 'rude @Ben' }));
  await pass(MINUTE_MS);
  expect([...ben.ringing]).toEqual([]);
  await cleo.say('Choir', 'kind');
  await until(() => expect([ben.card('Choir').unread, ben.ringing.size]).toEqual([1, 1]));
  valueOf(await ben.direct.unblock(contactIn(ben, 'Choir', 'Ada')));
  await until(() => expect(ben.card('Choir').unread).toBe(2));
});

test('no member rings a phone for the messages and invitations of somebody whom it blocks', async () => {
  const [relay, service] = await Promise.all([startTestRelay(), MockPushService.start()]);
  onTestFinished(() => relay.close());
  const mailbox = () =>
    new MailServerProvider({ allowed: [relay.url], candidates: [], logger: SILENT });
  const apps = await Promise.all(
    ['Ada', 'Ben', 'Cleo'].map((name) => TestApp.open(name, { mailbox: mailbox() })),
  );
  const [ada, ben, cleo] = apps;
  await meet('Choir', cleo, ada, ben);
  valueOf(await peerIn(cleo, 'Choir').mailbox.servers.chooseRelays({ relays: [relay.url] }));
  await until(() => {
    for (const app of apps)
      expect(app.status('Choir').mailbox).toMatchObject({ state: 'on', unreachable: [] });
  });
  await peerIn(ben, 'Choir').ownSubscription.publish({
    target: await service.newTarget(),
    navigate: 'https://site.invalid/#group=g',
    tag: 'g',
    notice: 'New message',
    level: 'all',
    muted: [],
    previews: true,
    blocked: [shortKeyOf(ada.status('Choir').key)],
  });
  const { key } = ben.status('Choir');
  await until(() => {
    for (const app of [ada, cleo])
      expect(subscriptionAt(app.store.folderOf(app.group('Choir').ref), key)).toBeTruthy();
  });
  await ben.quit();
  await ada.say('Choir', 'rude');
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await pass(MINUTE_MS);
  await cleo.say('Choir', 'kind');
  await until(() =>
    expect(service.received.map(({ text }) => text)).toEqual([expect.stringContaining('kind')]),
  );
});

test('a deleted chat leaves its partner one row once there is a new one', async () => {
  const { ada, ben, hers, his } = await chatting();
  await ben.user.leaveGroup({ group: his });
  await until(() => expect(ada.manager.get(hers).card().closing).toBe('left'));
  expect(rowsOf(ada)).toEqual(['Ben', 'Choir']);
  valueOf(await ada.direct.openDirectChat({ group: hers, who: null }));
  await until(() => expect(ada.manager.get(hers).card().isArchived).toBe(true));
  expect(rowsOf(ada)).toEqual(['Ben', 'Choir']);
  expect(textsIn(ada.manager.get(hers))).toEqual(['hello']);
});

test.each([
  ['online', false],
  ['away', true],
])(
  'a device that is locked out while it is %s says so in its group and in its chat',
  async (_, isAway) => {
    const { ada, ben, cleo, his } = await chatting();
    const heir = await TestApp.open('New');
    const invite = valueOf(
      await peerIn(cleo, 'Choir').membership.makeInvite({ uses: 1, until: 0 }),
    );
    await heir.join(invite.link, 'Choir', 'New');
    const [choir, lost] = [ben.group('Choir').ref, contactIn(cleo, 'Choir', 'Ben')];
    if (isAway) await ben.quit();
    valueOf(
      await cleo.user.people.lockOut({
        people: [lost],
        heir: contactIn(cleo, 'Choir', 'New'),
        passesRights: false,
      }),
    );
    const { id } = await until(() => must(heir.user.view().people?.invitations[0], 'an offer'));
    valueOf(await heir.user.people.answerGroupInvitation({ id, answer: 'accept' }));
    await until(() => expect(ada.people('Choir')).toEqual(['Ada', 'Ben', 'Cleo']));
    await pass(MINUTE_MS);
    await ben.quit();
    await ben.start();
    await until(() =>
      expect([choir, his].map((ref) => ben.manager.get(ref).card().problem)).toEqual([
        t.health.lockedOut.label,
        t.closed.labels.replaced,
      ]),
    );
    expect(ben.manager.get(his).card().replacement).toMatchObject({ admin: 'Cleo', isOwn: true });
  },
);
