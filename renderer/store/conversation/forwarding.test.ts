/** Tests that a picture is forwarded with its album. */
import { expect, test } from 'vitest';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { conversationOf, keyOf, snapshot, textRow } from '../../testing/samples.ts';
import { createChatStore } from '../chat-store.ts';
import { rowAt, type ShownText } from './rows.ts';

const thumbnail = new Uint8Array(0);
const size = { width: 4, height: 3, size: 1 };
const file = { name: 'a.jpg', media: 'picture', digest: 'aa', thumbnail, ...size } as const;

/** Rows 1 to 9 and 250 are texts. Ben's album fills 10 to 247, and his next one starts with a caption at 248. */
function row(rowIndex: number) {
  const part = { id: `m${rowIndex}`, author: keyOf(2), writtenAt: 1_700_000_000_000 + rowIndex };
  if (rowIndex < 10 || rowIndex === 250) return textRow(rowIndex, part);
  return textRow(rowIndex, {
    ...part,
    file,
    text: rowIndex === 10 || rowIndex === 248 ? 'Look' : '',
  });
}

async function forwarded(rowIndex: number) {
  const loaded = Array.from({ length: 50 }, (_, i) => row(201 + i));
  const fake = createFakeBridge({
    snapshot: snapshot({ conversation: conversationOf(loaded) }),
    row,
  });
  const { actions, close, store } = createChatStore(fake.bridge);
  await expect.poll(() => store.getState().conversation.rowCount).toBe(250);
  await actions.forwardMessage(rowAt(store.getState().conversation, rowIndex) as ShownText);
  close();
  const { dialog } = store.getState();
  return dialog?.kind === 'forward' ? dialog.messages.map((message) => message.file) : null;
}

test('any picture forwards its whole album in order, including unloaded rows', async () => {
  expect(await forwarded(230)).toEqual(Array.from({ length: 238 }, (_, i) => `m${10 + i}`));
});

test('a caption starts a new album, and a text is forwarded alone', async () => {
  expect(await forwarded(249)).toEqual(['m248', 'm249']);
  expect(await forwarded(250)).toEqual([null]);
});
