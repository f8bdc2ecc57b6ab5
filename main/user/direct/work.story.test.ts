/** What a reconciliation costs, in counts. */
import { createHmac } from 'node:crypto';
import { rows } from '#platform/rows';
import { expect, onTestFinished, test, vi } from 'vitest';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { hexOf } from '../../util/bytes.ts';
import { linkedApp, TestApp } from '../devices/testing/apps.ts';
import {
  answer,
  contactIn,
  invitersAt,
  meet,
  peerIn,
  untilChatting,
  writeTo,
} from './testing/chats.ts';

/** Ada has a chat with Ben, who is Benno in their second group. Cleo and Dan are in the first. */
async function setUp() {
  const names = ['Ada', 'Ben', 'Cleo', 'Dan'];
  const [ada, ben, cleo, dan] = await Promise.all(names.map((name) => TestApp.open(name)));
  onTestFinished(() => void vi.restoreAllMocks());
  await meet('Choir', ada, ben, cleo, dan);
  await meet('Chess', ada, ben);
  valueOf(await ben.user.people.setNameInGroup({ group: ben.group('Chess').ref, name: 'Benno' }));
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'accept'));
  await untilChatting(ada, ben, []);
  await until(() => expect(peerIn(ada, 'Ben').direct.aliases).toHaveLength(4));
  return { ada, ben, cleo, dan };
}

/** Runs a reconciliation to its end. */
async function reconcile(app: TestApp): Promise<void> {
  await app.direct.answerChatInvitation({ chat: '', answer: 'ignore' });
  await until(() => expect(app.user.owed).toBeNull());
}

test('aliases are tested once, and only against the partner and the blocked', async () => {
  const { ada, ben, cleo, dan } = await setUp();
  const writes = vi.spyOn(rows, 'commit');
  valueOf(await ada.direct.block(contactIn(ada, 'Choir', 'Cleo')));
  const settings = writes.mock.calls.filter(
    ([root, changes]) => root === ada.root && changes.some(([table]) => table === 'preferences'),
  );
  expect(settings).toHaveLength(1);
  await reconcile(ada);
  const [blocked, stranger] = [cleo, dan].map((app) => app.status('Choir').key);
  for (const app of [ada, ben, cleo, dan]) await app.quit();

  const hmac = vi.spyOn(Object.getPrototypeOf(createHmac('sha256', '')), 'update');
  const prefix = hexOf(new TextEncoder().encode('lockstep alias'));
  const tags = () =>
    hmac.mock.calls
      .map(([bytes]) => Buffer.from(bytes).toString('hex'))
      .filter((one) => one.startsWith(prefix));
  await ada.start();
  await reconcile(ada);
  expect(tags().join()).toContain(blocked);
  expect(tags().join()).not.toContain(stranger);

  hmac.mockClear();
  const status = vi.spyOn(ada.group('Chess').peerHandle, 'status');
  await reconcile(ada);
  expect(tags()).toEqual([]);
  expect(status).not.toHaveBeenCalled();
});

test('the partner is found without the group in which the chat began, also under another name', async () => {
  const { ada, ben } = await setUp();
  const tablet = await linkedApp('Tablet', ben);
  await ada.user.leaveGroup({ group: ada.group('Choir').ref });
  for (const [app, chat] of [
    [ada, 'Ben'],
    [tablet, 'Ada'],
  ]) {
    const { ref } = app.manager.list().find(({ directChat }) => directChat.isDirect);
    // It is refused unless the partner is known in a shared group.
    expect(await app.direct.openDirectChat({ group: ref, who: null }), chat).toMatchObject({
      ok: true,
    });
    expect(app.session.selected).toBe(ref);
  }
});
