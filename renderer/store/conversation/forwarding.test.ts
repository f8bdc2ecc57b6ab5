/** Forwarding a picture takes its album along. */
import { expect, test } from 'vitest';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { conversationOf, keyOf, snapshot, textRow } from '../../testing/samples.ts';
import { createChatStore } from '../chat-store.ts';
import { rowAt, type TextRow } from './rows.ts';

const preview = new Uint8Array(0);
const size = { width: 4, height: 3, size: 1 };
const file = { name: 'a.jpg', media: 'picture', digest: 'aa', preview, ...size } as const;

/** Places 1 to 9 and 250 are texts. Ben's album fills 10 to 247, and his next one begins with a caption at 248. */
function row(place: number) {
  const part = { id: `m${place}`, author: keyOf(2), sentAt: 1_700_000_000_000 + place };
  if (place < 10 || place === 250) return textRow(place, part);
  return textRow(place, { ...part, file, text: place === 10 || place === 248 ? 'Look' : '' });
}

async function forwarded(place: number) {
  const loaded = Array.from({ length: 50 }, (_, i) => row(201 + i));
  const fake = createFakeBridge({
    snapshot: snapshot({ conversation: conversationOf(loaded) }),
    row,
  });
  const { actions, close, store } = createChatStore(fake.bridge);
  await expect.poll(() => store.getState().conversation.places).toBe(250);
  await actions.forwardMessage(rowAt(store.getState().conversation, place) as TextRow);
  close();
  const { dialog } = store.getState();
  return dialog?.kind === 'forward' ? dialog.messages.map((message) => message.file) : null;
}

test('any picture takes all of its album in order, also rows that are not loaded', async () => {
  expect(await forwarded(230)).toEqual(Array.from({ length: 238 }, (_, i) => `m${10 + i}`));
});

test('a caption begins another album, and a text goes alone', async () => {
  expect(await forwarded(249)).toEqual(['m248', 'm249']);
  expect(await forwarded(250)).toEqual([null]);
});
