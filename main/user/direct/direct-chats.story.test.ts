import { partnerOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { NOTE } from '../../../shared/record/record-types.ts';
import { SILENT, until, valueOf } from '../../peer/testing/peers.ts';
import { startTestRelay } from '../../server/testing/test-relay.ts';
import { linkedApp, TestApp } from '../devices/testing/apps.ts';
import { MailServerProvider } from '../../groups/mailbox/mail-server-provider.ts';
import { writeNote } from '../common/note-bus.ts';
import {
  answer,
  contactIn,
  invitersAt,
  meet,
  peerIn,
  untilChatting,
  writeTo,
} from './testing/chats.ts';
import { storedText } from '../../groups/settings/testing/stored.ts';
import { expect, onTestFinished, test } from 'vitest';

const FILE = {
  name: 'a.bin',
  media: 'file',
  width: 0,
  height: 0,
  thumbnail: new Uint8Array(0),
} as const;

const openApps = (...names: string[]) => Promise.all(names.map((name) => TestApp.open(name)));

test('who deletes a chat while the other is away tells them in their group, and nobody else can', async () => {
  const [ada, ben, cleo] = await openApps('Ada', 'Ben', 'Cleo');
  await meet('Choir', cleo, ada, ben);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await ada.say('Ben', 'first');
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'accept'));
  await untilChatting(ada, ben, ['first']);
  const [old, chat] = [ada.group('Ben').ref, ada.card('Ben').sharedId];
  const hasLeft = () => partnerOf(ada.manager.get(old).lastStatus)?.departed === true;

  const to = [ada.status('Choir').key];
  await writeNote(peerIn(cleo, 'Choir'), 'direct', { kind: 'withdrawal', chat }, to);
  // Her invitation comes after that note.
  valueOf(await writeTo(cleo, 'Choir', 'Ada'));
  await until(() => expect(invitersAt(ada)).toEqual(['Cleo']));
  expect(hasLeft()).toBe(false);

  await ada.quit();
  await ben.user.leaveGroup({ group: ben.group('Ada').ref });
  await ada.start();
  await until(() => expect(hasLeft()).toBe(true));
  await ada.quit();
  await ada.start();
  await until(() => expect(hasLeft()).toBe(true));
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  expect(ada.session.selected).not.toBe(old);
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
});

test('a chat begins while the addressee is away, and is found again from another group', async () => {
  const [ada, ben, cleo] = await openApps('Ada', 'Ben', 'Cleo');
  await meet('Choir', cleo, ada, ben);
  await meet('Chess', ada, ben);
  await ben.quit();
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await ada.say('Ben', 'first');
  await until(async () => expect(await notesIn(cleo, 'Choir')).toBe(2));
  await ada.quit();

  await ben.start();
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  expect(invitersAt(cleo)).toEqual([]);
  expect([...ben.ringing.values()].map(({ body }) => body)).toContain(t.direct.wantsToWrite('Ada'));
  const first = { name: 'Ada', colour: 1, texts: [{ text: 'first', sentAt: expect.any(Number) }] };
  await until(() => expect(ben.direct.view()?.invitations).toMatchObject([first]));
  valueOf(await answer(ben, 'accept'));
  expect(ben.direct.view()).toMatchObject({ invitations: [], chats: [first] });
  expect([...ben.ringing.values()].map(({ body }) => body)).not.toContain(
    t.direct.wantsToWrite('Ada'),
  );
  await ben.quit();
  await ben.start();
  expect(ben.session.view().groups.find(({ name }) => name === 'Ada')).toMatchObject({
    isDirect: true,
    colours: { own: 2, partner: 1 },
  });
  await ada.start();
  await untilChatting(ada, ben, ['first']);
  // Both copies go: the note in the choir, and Ben's.
  await until(async () => expect(await notesIn(cleo, 'Choir')).toBe(1));
  await until(() => expect(storedText(ben.root, 'direct')).not.toContain('"first"'));
  // Their colours in the choir, which they have joined second and third.
  await until(() =>
    expect([ada.card('Ben').colours, ben.card('Ada').colours]).toEqual([
      { own: 1, partner: 2 },
      { own: 2, partner: 1 },
    ]),
  );

  for (const [from, to] of [
    [ada, 'Ben'],
    [ben, 'Ada'],
  ] as const) {
    await until(() => expect(peerIn(from, to).direct.aliases).toHaveLength(4));
    from.session.select(null);
    valueOf(await writeTo(from, 'Chess', to));
    expect(from.session.selected).toBe(from.group(to).ref);
    expect(from.groupNames).toEqual([to, 'Chess', 'Choir']);
  }
});

test('a first text that is deleted before the addressee accepts is not shown', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ben, ada);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  const { messages } = peerIn(ada, 'Ben');
  const message = valueOf(await messages.sendText({ text: 'regretted' }));
  valueOf(await messages.sendText({ text: 'meant' }));
  const stored = () => storedText(ben.root, 'direct');
  await until(() => expect(stored()).toContain('meant'));
  valueOf(await messages.deleteMessage({ message }));
  await until(() => expect(stored()).not.toContain('regretted'));
  await until(async () => expect(await notesIn(ben, 'Choir')).toBe(2));
  await ada.quit();
  valueOf(await answer(ben, 'accept'));
  await until(() =>
    expect(ben.direct.view()?.chats).toMatchObject([{ texts: [{ text: 'meant' }] }]),
  );
});

test('a first text counts as sent once its note is in the mailbox, and an ignored invitation leaves the screen', async () => {
  const relays = await Promise.all([startTestRelay(), startTestRelay()]);
  for (const relay of relays) onTestFinished(() => relay.close());
  const urls = relays.map(({ url }) => url);
  const open = (name: string) =>
    TestApp.open(name, {
      mailbox: new MailServerProvider({ allowed: urls, candidates: [], logger: SILENT }),
    });
  const [ada, ben] = await Promise.all([open('Ada'), open('Ben')]);
  await meet('Choir', ada, ben);
  valueOf(await peerIn(ada, 'Choir').mailbox.servers.chooseRelays({ relays: urls }));
  await until(() => {
    for (const app of [ada, ben])
      expect(app.status('Choir').mailbox).toMatchObject({ state: 'on', unreachable: [] });
  });
  await ben.quit();
  await until(() => expect(ada.status('Choir').peers.some((peer) => peer.connected)).toBe(false));
  for (const relay of relays) relay.disappear();
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await ada.say('Ben', 'first');
  await ada.say('Ben', 'too long for the note'.repeat(30));
  const stored = () => storedText(ada.root, 'direct');
  await until(() => expect(stored()).toContain('"unsent"'));
  expect(ada.card('Ben').sentAhead).toBeUndefined();
  for (const relay of relays) relay.reappear();
  await until(() => expect(ada.card('Ben').sentAhead).toHaveLength(1));
  await ada.kill();

  await ben.start();
  await until(() =>
    expect(ben.direct.view()?.invitations[0]?.texts).toMatchObject([{ text: 'first' }]),
  );
  const { chat, group } = ben.direct.view().invitations[0];
  ben.session.selectGroup({ group: chat });
  expect(ben.session.view()).toMatchObject({ selected: null, shownInvitation: chat });
  valueOf(await answer(ben, 'ignore'));
  expect([ben.session.selected, ben.session.view().shownInvitation]).toEqual([group, undefined]);
});

async function notesIn(app: TestApp, group: string): Promise<number> {
  const entries = await peerIn(app, group).history.entries(1, 1_000);
  return entries.filter(({ body, kind }) => kind === 'message' && body[0] === NOTE).length;
}

test.each([
  ['the same group', 'Choir'],
  ['different groups', 'Chess'],
])(
  'two who begin at once in %s end up in one chat, with every message and its expiry',
  async (_, bens) => {
    const [ada, ben] = await openApps('Ada', 'Ben');
    for (const group of new Set(['Choir', bens])) await meet(group, ada, ben);
    const sides = [
      [ada, 'Choir', 'Ben'],
      [ben, bens, 'Ada'],
    ] as const;
    await ben.quit();
    for (const [app, group, to] of sides) {
      if (app === ben) {
        await Promise.all([ada.quit(), ben.start()]);
        await until(() => expect(ben.groupNames).toContain(bens));
      }
      valueOf(await writeTo(app, group, to));
      // Without proofs of their devices, the other person has a number in the second group.
      const title = app.groupNames.find((name) => name.startsWith(to))!;
      await app.say(title, `from ${app.name}`);
      valueOf(await peerIn(app, title).expiries.setLifetime({ seconds: 86_400 }));
      const { files } = app.group(title).openGroup!;
      valueOf(await files.beginFileImport({ size: 3 }));
      valueOf(await files.appendToFileImport({ bytes: Uint8Array.of(1, 2, 3) }));
      valueOf(await files.sendFile({ ...FILE, text: `file of ${app.name}`, replyTo: null }));
    }
    await ada.start();
    await untilChatting(ada, ben, ['file of Ada', 'file of Ben', 'from Ada', 'from Ben']);
    for (const [app, , to] of sides) {
      const files = app
        .group(to)
        .snapshot()
        .conversation.rows.flatMap((row) => (row.kind === 'text' && row.file?.size) || []);
      expect(files).toEqual([3, 3]);
      const { rows } = app.group(to).snapshot().conversation;
      const expiring = rows.flatMap((row) => (row.expiresAt === undefined ? [] : row.text));
      expect(new Set(expiring)).toEqual(new Set(['file of Ada', 'file of Ben']));
      // An invitation that arrives after its sender has joined the other chat shows until its withdrawal arrives.
      await until(() => expect(invitersAt(app)).toEqual([]));
    }
  },
);

test('a block holds for new chats, in all groups and on all devices, and sends the writer nothing', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ada, ben);
  await meet('Chess', ada, ben);
  const desktop = await linkedApp('desktop', ben);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await until(() => expect([ben, desktop].map(invitersAt)).toEqual([['Ada'], ['Ada']]));
  valueOf(await answer(ben, 'block'));
  await until(() => expect(desktop.direct.view()?.blocked).toHaveLength(2));

  await ada.user.leaveGroup({ group: ada.group('Ben').ref });
  valueOf(await writeTo(ada, 'Chess', 'Ben'));
  await ada.say('Ben', 'please');
  await until(async () =>
    expect(await peerIn(desktop, 'Chess').notes.read('direct')).not.toEqual([]),
  );
  await desktop.quit();
  await desktop.start();
  await until(() => expect(desktop.direct.view()?.blocked).toHaveLength(2));
  expect([ben, desktop].map(invitersAt)).toEqual([[], []]);
  for (const group of ['Choir', 'Chess'])
    expect(await peerIn(ada, group).notes.read('direct')).toEqual([]);

  valueOf(await desktop.direct.unblock(contactIn(desktop, 'Chess', 'Ada')));
  await until(() => expect(ada.card('Ben').closing).toBe('left'));
  expect([ben, desktop].map(invitersAt)).toEqual([[], []]);
  await ada.user.leaveGroup({ group: ada.group('Ben').ref });
  valueOf(await writeTo(ada, 'Chess', 'Ben'));
  await ada.say('Ben', 'sorry');
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'accept'));
  await untilChatting(ada, ben, ['sorry']);
  await until(() => expect(desktop.texts('Ada')).toEqual(['sorry']));
  expect(invitersAt(desktop)).toEqual([]);
});

test('an ignored invitation stays away after a restart, and writing to its sender joins that chat', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ada, ben);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await ada.say('Ben', 'hello?');
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'ignore'));
  await ben.quit();
  await ben.start();
  await ben.untilSettled('Choir');
  // A command waits for the notes to be read.
  valueOf(await ben.direct.unblock(contactIn(ben, 'Choir', 'Ada')));
  expect(invitersAt(ben)).toEqual([]);
  valueOf(await writeTo(ben, 'Choir', 'Ada'));
  await untilChatting(ada, ben, ['hello?']);
});

test('the invitation is withdrawn with its chat', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ada, ben);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  await ada.user.leaveGroup({ group: ada.group('Ben').ref });
  await until(() => expect(invitersAt(ben)).toEqual([]));
  expect(ada.groupNames).toEqual(['Choir']);
});

test('with the shared group’s mailbox, two who are never online together get into a chat', async () => {
  const relays = await Promise.all([startTestRelay(), startTestRelay()]);
  onTestFinished(async () => void (await Promise.all(relays.map((relay) => relay.close()))));
  const urls = relays.map(({ url }) => url);
  const withMail = () => ({
    mailbox: new MailServerProvider({ allowed: urls, candidates: [], logger: SILENT }),
  });
  const [ada, ben] = await Promise.all(
    ['Ada', 'Ben'].map((name) => TestApp.open(name, withMail())),
  );
  await meet('Choir', ada, ben);
  valueOf(await peerIn(ada, 'Choir').mailbox.servers.chooseRelays({ relays: urls }));
  // The apps don't allow this address, so it is never contacted.
  const servers = [urls[0].replace('ws', 'http')];
  valueOf(await peerIn(ada, 'Choir').mailbox.servers.chooseFileServers({ servers }));
  await until(() => {
    for (const app of [ada, ben])
      expect(app.status('Choir').mailbox).toMatchObject({ state: 'on', unreachable: [] });
  });
  /** One is on, does something, and goes once its mail is out. */
  const visit = async (app: TestApp, work: () => Promise<unknown>) => {
    app.given = withMail();
    await app.start();
    await until(() => expect(app.groupNames).toContain('Choir'));
    await work();
    await until(async () => {
      await app.manager.flushMail();
      expect([app.manager.unreplicated, app.manager.hasUnpostedJoin]).toEqual([[], false]);
    });
    await app.quit();
  };
  await Promise.all([ada.quit(), ben.quit()]);

  await visit(ada, async () => {
    valueOf(await writeTo(ada, 'Choir', 'Ben'));
    await ada.say('Ben', 'by mail');
    await until(() => expect(ada.status('Ben').mailbox.fileServers).toEqual(servers));
    // The invitation, and the first text.
    await until(async () => expect(await notesIn(ada, 'Choir')).toBe(2));
  });
  await visit(ben, async () => {
    await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
    valueOf(await answer(ben, 'accept'));
  });
  await visit(ada, () => until(() => expect(ada.people('Ben')).toEqual(['Ada', 'Ben'])));
  await visit(ben, async () => {
    await until(() => expect(ben.texts('Ada')).toEqual(['by mail']));
    await until(() => expect(ben.status('Ada').direct).toBeDefined());
    await ben.say('Ada', 'got it');
  });
  await visit(ada, () => until(() => expect(ada.texts('Ben')).toEqual(['by mail', 'got it'])));
});

test('the first invitation arrives, also if it is sent before the services have loaded', async () => {
  const [ada, ben] = await Promise.all([TestApp.open('Ada'), TestApp.open('Ben')]);
  await meet('Choir', ada, ben);
  await ben.quit();
  await ben.start();
  expect(ben.recovery.view()).toBeNull();
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
});

test('a request that comes while its group restarts waits for it', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ada, ben);
  const contact = contactIn(ada, 'Choir', 'Ben');
  const restart = (app) => void app.group('Choir').opener.reopenGroup();
  restart(ada);
  valueOf(await ada.direct.openDirectChat(contact));
  await ada.say('Ben', 'first');
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  restart(ben);
  valueOf(await answer(ben, 'accept'));
  await untilChatting(ada, ben, ['first']);
});
