/** What an app learns by mail about when a member was last seen. */
import { SILENT, until, valueOf } from '../peer/testing/peers.ts';
import { startTestRelay } from '../server/testing/test-relay.ts';
import { TestApp } from '../user/devices/testing/apps.ts';
import { meet, peerIn } from '../user/direct/testing/chats.ts';
import { MailServerProvider } from './mailbox/mail-server-provider.ts';
import { expect, onTestFinished, test } from 'vitest';

test('a member who only reads, and one who writes without read receipts, were seen at that time', async () => {
  const relays = await Promise.all([startTestRelay(), startTestRelay()]);
  onTestFinished(async () => void (await Promise.all(relays.map((relay) => relay.close()))));
  const urls = relays.map(({ url }) => url);
  const withMail = () => ({
    mailbox: new MailServerProvider({ allowed: urls, candidates: [], logger: SILENT }),
  });
  const start = async (app: TestApp): Promise<void> => {
    app.given = withMail();
    await app.start();
    await until(() => expect(app.groupNames).toContain('Choir'));
  };
  const apps = await Promise.all(
    ['Ada', 'Ben', 'Cleo'].map((name) => TestApp.open(name, withMail())),
  );
  const [ada, ben, cleo] = apps;
  await meet('Choir', ada, ben, cleo);
  valueOf(await peerIn(ada, 'Choir').mailbox.servers.chooseRelays({ relays: urls }));
  await until(() => {
    for (const app of apps)
      expect(app.status('Choir').mailbox).toMatchObject({ state: 'on', unreachable: [] });
  });
  const keys = [ben, cleo].map((app) => app.status('Choir').key);
  cleo.store.saveSettings({ ...cleo.store.settings(), readReceipts: false });
  await Promise.all([ben.quit(), cleo.quit()]);
  await ada.say('Choir', 'Who comes?');
  await ada.quit();

  // The times of events are whole seconds.
  const from = Math.ceil(Date.now() / 1_000) * 1_000;
  await until(() => expect(Date.now()).toBeGreaterThan(from));
  for (const app of [ben, cleo]) {
    await start(app);
    await until(() => expect(app.texts('Choir')).toContain('Who comes?'));
    app.read('Choir');
    if (app === cleo) await app.say('Choir', 'Me.');
    await app.quit();
  }

  await start(ada);
  await until(() => {
    const { lastSeen } = ada.group('Choir').snapshot().presence;
    for (const key of keys) expect(lastSeen[key]?.activeAt).toBeGreaterThanOrEqual(from);
  });
});
