/** A send that is resumed after a restart, which may have come just before or just after the peer stored the message. */
import { expect, test } from 'vitest';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../devices/testing/apps.ts';

const FILE = { name: 'a.bin', media: 'file', width: 0, height: 0, thumbnail: new Uint8Array(0) };

test('a resumed file is sent unless it is the user’s newest message', async () => {
  const ada = await TestApp.open('Ada');
  await ada.startGroup('Choir');
  await ada.untilSettled('Choir');
  async function send(byte, text, isResumed) {
    const { files } = ada.group('Choir').openGroup;
    valueOf(await files.beginFileImport({ size: 1 }));
    valueOf(await files.appendToFileImport({ bytes: Uint8Array.of(byte) }));
    const id = valueOf(await files.sendFile({ ...FILE, text, replyTo: null, isResumed }));
    await until(() => expect(ada.texts('Choir').at(-1)).toBe(text));
    return id;
  }
  const first = await send(1, 'The score', false);
  await ada.quit();
  await ada.start();
  await ada.untilSettled('Choir');
  expect(await send(1, 'The score', true)).toBe(first);
  const others = [
    await send(1, 'The score', false),
    await send(1, 'Again', true),
    await send(2, 'Again', true),
  ];
  expect(new Set([first, ...others]).size).toBe(4);
  await until(() =>
    expect(ada.texts('Choir')).toEqual(['The score', 'The score', 'Again', 'Again']),
  );
});
