/** The part of make-fixtures.ts that freezes what users have chosen, and a guest's greeting. It runs under Vitest. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet } from '../../main/user/direct/testing/chats.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { linkTo } from '../../main/user/people/testing/people.ts';
import { SILENT, temporaryFolder, until, valueOf } from '../../main/peer/testing/peers.ts';
import { network } from '../../main/platform/network.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { freeze } from './fixtures/freezing.ts';

test('a club that works from anywhere: Ben stays out, Cleo is leaving, and Mia’s greeting waits', async () => {
  const relay = await startTestRelay();
  onTestFinished(relay.close);
  const urls = [relay.url];
  const open = (name: string) =>
    TestApp.open(name, {
      mailbox: new MailServerProvider({ allowed: urls, candidates: urls, logger: SILENT }),
      // Without the DHT.
      createTransport: () => network.createTransport(),
    });
  const [ada, ben, cleo, mia] = await Promise.all(['Ada', 'Ben', 'Cleo', 'Mia'].map(open));
  await meet('Club', ada, ben, cleo);
  await ada.say('Club', 'Welcome to the club.');
  valueOf(await ada.group('Club').reach.setReach({ isAnywhere: true }));
  await until(() => {
    for (const app of [ada, ben, cleo])
      expect(app.status('Club').mailbox).toMatchObject({ state: 'on', unreachable: [] });
  });
  valueOf(await ben.group('Club').reach.setStaysOut({ isOut: true }));
  const inviteLink = await linkTo(ada, 'Club');
  for (const app of [ada, ben, cleo]) await app.untilSettled('Club');

  // A kill just after the tap leaves only the job.
  const folder = temporaryFolder();
  void cleo.user.leaveGroup({ group: cleo.group('Club').ref });
  await cleo.kill();
  await ben.quit();
  await ada.quit();

  const form = { id: null, name: 'Mia', host: '127.0.0.1', port: 0, seed: '', code: '' };
  valueOf(await mia.session.startScreen.joinGroup({ ...form, inviteLink }));
  const [joining] = mia.manager.list();
  await until(() => expect(joining.peerHandle?.status().mailbox?.isRequestPosted).toBe(true));
  joining.earlyMessages.add('Hello, I am Mia.');
  await until(() =>
    expect(joining.earlyMessages.read()).toMatchObject([{ kind: 'greeting', isPosted: true }]),
  );
  await mia.quit();

  for (const [name, app] of Object.entries({ ada, ben, cleo, mia }))
    cpSync(app.root, join(folder, name), { recursive: true });
  freeze('choices', folder, { relay: relay.url, events: relay.events });
});
