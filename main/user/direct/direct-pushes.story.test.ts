import { t } from '../../../shared/i18n/texts.ts';
import { must } from '../../../shared/util/assert.ts';
import { subscriptionAt } from '../../peer/push/testing/phones.ts';
import { SILENT, until, valueOf } from '../../peer/testing/peers.ts';
import { startTestRelay } from '../../server/testing/test-relay.ts';
import { MockPushService } from '../../platform/web-push/testing/mock-push-service.ts';
import { TestApp } from '../devices/testing/apps.ts';
import { MailServerProvider } from '../../groups/mailbox/mail-server-provider.ts';
import { invitersAt, meet, peerIn, writeTo } from './testing/chats.ts';
import { expect, onTestFinished, test } from 'vitest';

test('closed pages hear of an invitation, an acceptance and a first answer, unless ignored or muted', async () => {
  const [relay, service] = await Promise.all([startTestRelay(), MockPushService.start()]);
  onTestFinished(() => relay.close());
  const open = (name: string) =>
    TestApp.open(name, {
      mailbox: new MailServerProvider({ allowed: [relay.url], candidates: [], logger: SILENT }),
    });
  const [ada, ...pages] = await Promise.all(
    ['Ada', 'Invited', 'Ignored', 'Muted', 'Accepted', 'Answered'].map(open),
  );
  await meet('Choir', ada, ...pages);
  const choir = peerIn(ada, 'Choir');
  valueOf(await choir.mailbox.servers.chooseRelays({ relays: [relay.url] }));
  await until(() => {
    for (const app of [ada, ...pages])
      expect(app.status('Choir').mailbox).toMatchObject({ state: 'on', unreachable: [] });
  });
  const names = new Map<string, string>();
  for (const page of pages) {
    const target = await service.newTarget();
    names.set(target.endpoint, page.name);
    await peerIn(page, 'Choir').ownSubscription.publish({
      target,
      navigate: 'https://site.invalid/#group=g',
      tag: 'g',
      notice: 'New message',
      level: 'calls',
      muted: [],
      previews: true,
      direct: t.direct.pushed,
      ...(page.name === 'Muted' && { mutedUntil: Date.now() + 3_600_000 }),
    });
    if (page.name !== 'Invited') valueOf(await writeTo(page, 'Choir', 'Ada'));
  }
  const folder = ada.store.folderOf(ada.group('Choir').ref);
  await until(() => {
    const subscribers = pages.filter((page) => subscriptionAt(folder, page.status('Choir').key));
    expect([subscribers.length, invitersAt(ada).length]).toEqual([5, 4]);
  });
  await Promise.all(pages.map((page) => page.quit()));

  const reply = async (name: string, answer: 'accept' | 'ignore') => {
    const { chat } = must(
      ada.direct.view()?.invitations.find((invitation) => invitation.name === name),
      name,
    );
    valueOf(await ada.direct.answerChatInvitation({ chat, answer }));
    return chat;
  };
  // The grace of these two ends before that of the others.
  await reply('Ignored', 'ignore');
  await reply('Muted', 'accept');
  valueOf(await writeTo(ada, 'Choir', 'Invited'));
  await reply('Accepted', 'accept');
  const chat = await reply('Answered', 'accept');
  ada.session.drafts.queueEarlyMessage({
    group: ada.session.selected ?? '',
    text: 'Yes, on Friday',
  });
  await until(() => {
    const shown = service.received.map(({ endpoint, text }) => {
      const { body, title } = JSON.parse(text.replace(/\p{Cf}/gu, '')).notification;
      return `${names.get(endpoint)} < ${title}: ${body}`;
    });
    expect(shown.toSorted()).toEqual([
      `Accepted < Ada: ${t.direct.pushed.accepted}`,
      'Answered < Ada: Yes, on Friday',
      `Invited < Ada: ${t.direct.pushed.invited}`,
    ]);
  });

  // A tap on the push names the chat by its id.
  const answered = must(pages.at(-1), 'a page');
  await answered.start();
  answered.session.selectGroup({ group: answered.group('Choir').ref });
  answered.session.selectGroup({ group: chat });
  expect(answered.store.group(answered.session.selected ?? '')?.origin).toBe(chat);
});
