/**
 * Malicious members send names, timestamps and texts crafted to break the renderer or impersonate a member. The window
 * must still show the conversation, also after a restart.
 */
import { expect, test } from 'vitest';
import { createIdentity } from '../../main/peer/keys/identity.ts';
import { t } from '../../shared/i18n/texts.ts';
import { appendForgedText, connectAttacker, newerRecord } from '../processes/attacker.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { cluster, launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';

/** Sets a peer's clock to the latest representable date. */
const lastDays = {
  NODE_OPTIONS: `--import=data:text/javascript,Date.now=${encodeURIComponent('()=>8.6e15')}`,
};

const members = [
  { name: '<img src=x onerror=alert(1)>', env: lastDays },
  { name: 'Ada\u200b', env: {} },
  { name: `\u202eadA${'\u0351'.repeat(25)}`, env: {} },
  { name: '\u200b\u2060\u200b', env: {} },
] as const;

const texts = [
  '<script>window.hurt = 1</script><img src="x" onerror="window.hurt = 1">',
  '[your bank](javascript:window.hurt=1) and https://bank.example/\u202emoc.live',
  `Z${'\u0351\u0323'.repeat(700)}algo`,
  'W'.repeat(300),
];

/** Asserts that all messages are shown, none had side effects, and nothing overflows the window. */
async function expectUnhurt(app: AppDriver): Promise<void> {
  const shown = async () => (await app.messages('final')).toSorted();
  await expect.poll(shown).toEqual([...texts, 'I am still here'].toSorted());
  // The names come with the status, which may follow the rows.
  const articles = app.page.getByRole('article');
  const authors = () =>
    articles.evaluateAll((rows) =>
      rows.map((row) => row.getAttribute('aria-label')?.split(/, (?:written|\d)/)[0]),
    );
  await expect
    .poll(async () => new Set(await authors()))
    .toEqual(
      new Set([
        members[0].name,
        'Ada (id 2)',
        'adA\u0351\u0351\u0351\u0351',
        'Peer 4',
        'Ada (id 9)',
      ]),
    );
  const page = await app.page.evaluate(() => ({
    hurt: 'hurt' in window,
    isWide: [...document.querySelectorAll('body, .list, .details-body')].some(
      (element) => element.scrollWidth > element.clientWidth,
    ),
  }));
  expect(page).toEqual({ hurt: false, isWide: false });
  expect(app.complaints).toEqual([]);
}

test('hostile names, timestamps and texts do not break the window', async () => {
  for (const [index, { env, name }] of members.entries()) {
    await cluster.startPeer(index + 1, ['--name', name], { env });
  }
  await cluster.settled();
  const invite = await cluster.peer(1).invite();
  const listen = ['--host', '127.0.0.1', '--port', String(await freePort())];
  const app = await launcher.open({
    args: ['--id', '9', '--name', 'Ada', ...listen, '--invite', invite],
  });
  await app.untilOpen();
  await settled([app], { leader: 9, connected: 5 });
  for (const [index, text] of texts.entries()) {
    cluster.peer(index + 1).send({ cmd: 'send', text, ref: index });
    await cluster.peer(index + 1).event('accepted');
  }
  await app.say('I am still here');
  await expectUnhurt(app);
  await app.saveScreenshots('hostile');
  await app.closeWindow();
  const again = await launcher.open({ data: app.data });
  await again.untilOpen();
  await expectUnhurt(again);
});

test('forged messages are marked, and records of a newer version show a placeholder', async () => {
  const forger = await cluster.startPeer(1, ['--name', 'Ada']);
  const { group, key } = await forger.event('ready');
  await forger.quit();
  appendForgedText(cluster.dataOf(1), key, 'I resign');
  const peer = await cluster.startPeer(1);
  const identity = createIdentity();
  const link = await connectAttacker(peer, { id: 9, identity });
  const poll = newerRecord(group, identity);
  link.send({ kind: 'submit', messages: [poll] });
  await peer.until('it is final', () => peer.final.some(({ message }) => message === poll.id));
  link.destroy();

  const listen = ['--host', '127.0.0.1', '--port', String(await freePort())];
  const args = ['--id', '2', ...listen, '--invite', await peer.invite()];
  const app = await launcher.open({ args });
  await app.conversation.getByText(t.rows.unknown).waitFor();
  peer.send({ cmd: 'send', text: 'Hello' });
  const final = expect.arrayContaining(['I resign', 'Hello']);
  await expect.poll(() => app.messages('final')).toEqual(final);
  const marked = app.page
    .getByRole('article')
    .filter({ hasText: t.message.unsigned('Ada').join('') });
  await expect.poll(() => marked.locator('.text').allInnerTexts()).toEqual(['I resign']);
});
