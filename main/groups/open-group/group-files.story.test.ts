/** A send that is resumed after a restart, which may have come just before or just after the peer stored the message. */
import { expect, test } from 'vitest';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../../user/devices/testing/apps.ts';
import { meet } from '../../user/direct/testing/chats.ts';

const FILE = { name: 'a.bin', media: 'file', width: 0, height: 0, thumbnail: new Uint8Array(0) };

test.each([
  ['final', []],
  ['pending', ['Ben', 'Cleo']],
])('a resumed file is sent unless it is a %s message already', async (state, absent) => {
  const [ada, ...others] = await Promise.all(['Ada', ...absent].map((name) => TestApp.open(name)));
  await meet('Choir', ada, ...others);
  await until(() => expect(ada.status('Choir').voters).toHaveLength(1 + others.length));
  await Promise.all(others.map((app) => app.kill()));
  const group = () => ada.group('Choir').openGroup;
  const texts = () =>
    state === 'final'
      ? ada.texts('Choir')
      : group().conversation.pending.flatMap(({ payload }) => payload.text ?? []);
  async function send(byte, text, unlessSentSince) {
    const { files } = group();
    valueOf(await files.beginFileImport({ size: 1 }));
    valueOf(await files.appendToFileImport({ bytes: Uint8Array.of(byte) }));
    return valueOf(await files.sendFile({ ...FILE, text, replyTo: null, unlessSentSince }));
  }
  const pressedAt = Date.now();
  const first = await send(1, 'The score');
  await send(2, 'The programme');
  await ada.quit();
  await ada.start();
  await until(() => expect(texts()).toEqual(['The score', 'The programme']));

  expect(await send(1, 'The score', pressedAt)).toBe(first);
  await send(1, 'Again', pressedAt);
  await send(3, 'The score', pressedAt);
  await send(2, 'The programme', Date.now() + 1);
  await until(() => expect(texts().slice(2)).toEqual(['Again', 'The score', 'The programme']));
});
