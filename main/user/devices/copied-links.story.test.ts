/** Safari's tab and its Home Screen app, which never run at the same time. */
import { expect, onTestFinished, test } from 'vitest';
import { mailOnlyTransport } from '../../../web/peer/worker/mail-only-transport.ts';
import { SILENT, until, valueOf } from '../../peer/testing/peers.ts';
import { startTestRelay } from '../../server/testing/test-relay.ts';
import { peerIn } from '../direct/testing/chats.ts';
import { MailServerProvider } from '../../groups/mailbox/mail-server-provider.ts';
import { TestApp } from './testing/apps.ts';

const finalTextsAt = (app: TestApp) =>
  app
    .group('Choir')
    .snapshot()
    .conversation.rows.flatMap((row) => (row.kind === 'text' ? row.text : []));

test('a tab that is the sole voter admits its icon at its next visit', async () => {
  const relay = await startTestRelay();
  onTestFinished(() => relay.close());
  const open = (name: string) =>
    TestApp.open(name, {
      mailbox: new MailServerProvider({ allowed: [relay.url], candidates: [], logger: SILENT }),
      createTransport: mailOnlyTransport,
      learner: true,
    });
  const tab = await open('Tab');
  await tab.startGroup('Choir');
  valueOf(await peerIn(tab, 'Choir').mailbox.servers.chooseRelays({ relays: [relay.url] }));
  await until(() => expect(tab.status('Choir').mailbox?.state).toBe('on'));
  await tab.say('Choir', 'from the tab');
  const { text } = await tab.devices.makeLinks();
  await tab.quit();

  const icon = await open('Icon');
  await icon.paste(text);
  await until(() => expect(icon.manager.list()[0].phase.mail).toBe('posted'));
  await icon.quit();
  await tab.start();
  await until(() => expect(tab.view.list).toHaveLength(2));
  await tab.quit();
  await icon.start();
  await until(() => expect(icon.texts('Choir')).toEqual(['from the tab']));
  await icon.say('Choir', 'second voice');
  await icon.quit();
  await tab.start();
  await until(() => expect(finalTextsAt(tab)).toEqual(['from the tab', 'second voice']));
  expect(tab.people('Choir')).toEqual(['Ada']);
});
