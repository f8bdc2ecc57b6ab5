/** Pins and pictures between real peers. */
import { PLACE, photoOf } from '../../../shared/files/testing/photo.ts';
import {
  DESCRIPTION_LENGTH_MAX,
  PICTURE_BYTES_MAX,
  PINS_MAX,
} from '../../../shared/record/group-info-limits.ts';
import { viewableFile } from '../files/viewable-file.ts';
import { type TestPeer, finalAt, joinPeer, startPeer, until, valueOf } from '../testing/peers.ts';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const blobsOf = ({ data }: TestPeer): string[] => {
  const folder = join(data, 'files.noindex');
  return existsSync(folder) ? readdirSync(folder) : [];
};
const digestsOf = (member: TestPeer): string[] =>
  [...new Set(blobsOf(member).map((name) => name.slice(0, 64)))].sort();
const pictureOf = ({ peer }: TestPeer, id: number) =>
  peer.status().members.find((member) => member.id === id)?.picture;
const refusal = (message: RegExp) => ({
  ok: false,
  error: { message: expect.stringMatching(message) },
});

test('a picture reaches the others without its metadata, and leaves every disk when it is replaced or removed', async () => {
  const ada = await startPeer(1);
  const [ben, cleo] = [await joinPeer(2, ada.peer), await joinPeer(3, ada.peer)];
  valueOf(await ada.peer.info.setPicture({ of: 'self', bytes: photoOf(64, 64) }));
  valueOf(await ada.peer.info.setPicture({ of: 'group', bytes: photoOf(65, 65) }));
  await until(() => {
    // The event, not a poll: it is all that a window gets.
    const { status } = cleo.events.findLast((event) => event.kind === 'status')!;
    expect([status.members[0]?.picture?.isDownloaded, status.picture?.isDownloaded]).toEqual([
      true,
      true,
    ]);
  });
  const first = pictureOf(cleo, 1)!;
  expect(readFileSync(join(cleo.data, 'files.noindex', first.digest), 'latin1')).not.toContain(
    PLACE,
  );
  await cleo.peer.close();

  valueOf(await ada.peer.info.setPicture({ of: 'self', bytes: photoOf(66, 66) }));
  valueOf(await ben.peer.info.setPicture({ of: 'group', bytes: null }));
  const { digest } = pictureOf(ada, 1)!;
  expect(digest).not.toBe(first.digest);
  const back = await startPeer(3, { data: cleo.data });
  for (const member of [ada, ben, back]) {
    await until(() =>
      expect([digestsOf(member), pictureOf(member, 1)?.isDownloaded]).toEqual([[digest], true]),
    );
    expect(member.peer.status().members.map(({ colour }) => colour)).toEqual([0, 1, 2]);
  }

  valueOf(await back.peer.info.setPicture({ of: 'self', bytes: photoOf(67, 67) }));
  await until(() => expect(digestsOf(ada)).toHaveLength(2));
  valueOf(await ada.peer.membership.removeMember({ who: back.peer.status().key }));
  await until(() => expect(digestsOf(ada)).toEqual([digest]));
});

test('without a quorum, pins, description and pictures apply at once, and survive a restart', async () => {
  const ada = await startPeer(1);
  const [ben, cleo] = [await joinPeer(2, ada.peer), await joinPeer(3, ada.peer)];
  await finalAt(ada.peer, ada.peer.info.setPicture({ of: 'self', bytes: photoOf(8, 8) }));
  await Promise.all([ben.peer.close(), cleo.peer.close()]);
  await until(() => expect(ada.peer.status().established).toBe(false));

  const { info, messages } = ada.peer;
  const [kept, deleted] = [
    valueOf(await messages.sendText({ text: '3 July' })),
    valueOf(await messages.sendText({ text: 'Oops' })),
  ];
  for (const message of [kept, deleted]) valueOf(await info.pinMessage({ message, isOn: true }));
  valueOf(await messages.deleteMessage({ message: deleted }));
  valueOf(await info.setGroupDescription({ text: ' Hut 4\r\nCode 1234 ' }));
  valueOf(await info.setPicture({ of: 'self', bytes: photoOf(9, 9) }));
  const expected = {
    pins: [{ message: kept, by: ada.peer.status().key }],
    description: { text: 'Hut 4\nCode 1234' },
  };
  expect(ada.peer.status()).toMatchObject(expected);
  const { digest } = pictureOf(ada, 1)!;
  await until(() => expect(digestsOf(ada)).toEqual([digest]));

  await ada.peer.close();
  const again = await startPeer(1, { data: ada.data });
  expect(again.peer.status()).toMatchObject(expected);
  const back = await startPeer(2, { data: ben.data });
  await until(() => expect(pictureOf(back, 1)).toMatchObject({ digest, isDownloaded: true }));
  expect(back.peer.status()).toMatchObject(expected);
});

test('a picture that is set again and again stays on the disk', async () => {
  const ada = await startPeer(1);
  const sent = [1, 2, 1, 1].map((side) =>
    ada.peer.info.setPicture({ of: 'self', bytes: photoOf(side, side) }),
  );
  for (const id of sent) await finalAt(ada.peer, id);
  const { digest, message, size } = pictureOf(ada, 1)!;
  await until(() => expect(digestsOf(ada)).toEqual([digest]));
  expect(await ada.peer.files.read(message, 0, size)).toHaveLength(size);
});

test('commands are refused with their cause', async () => {
  const ada = await startPeer(1);
  const ben = await joinPeer(2, ada.peer);
  const { info, messages } = ada.peer;
  const texts = await Promise.all(
    Array.from({ length: PINS_MAX + 1 }, (_, i) => messages.sendText({ text: `${i}` })),
  );
  const [message, ...others] = texts.map(valueOf) as [string, ...string[]];
  expect(await info.pinMessage({ message, isOn: false })).toMatchObject(refusal(/not pinned/));
  const renaming = valueOf(await info.renameGroup({ name: 'Lake' }));
  expect(await info.pinMessage({ message: renaming, isOn: true })).toMatchObject(
    refusal(/only a text/),
  );
  await Promise.all(
    others.map(async (id) => valueOf(await info.pinMessage({ message: id, isOn: true }))),
  );
  expect(await info.pinMessage({ message, isOn: true })).toMatchObject(refusal(/at most 50 pins/));
  valueOf(await messages.hideMessage({ message: others[0]!, isHidden: true }));
  expect(await info.pinMessage({ message: others[0]!, isOn: true })).toMatchObject(
    refusal(/hidden/),
  );
  valueOf(await info.setGroupDescription({ text: '🛖'.repeat(DESCRIPTION_LENGTH_MAX) }));
  expect(
    await info.setGroupDescription({ text: 'x'.repeat(DESCRIPTION_LENGTH_MAX + 1) }),
  ).toMatchObject(refusal(/at most 1000/));
  expect(await info.setGroupDescription({ text: 'a\u001b[2J' })).toMatchObject(
    refusal(/control characters/),
  );
  for (const bytes of [photoOf(1_025, 1), Buffer.from('<svg/>'), new Uint8Array(0)])
    expect(await info.setPicture({ of: 'self', bytes })).toMatchObject(
      refusal(/JPEG, PNG or WebP/),
    );

  expect(await ben.peer.info.restrictInfo({ isOn: true })).toMatchObject(refusal(/only admins/));
  await finalAt(ben.peer, info.restrictInfo({ isOn: true }));
  expect(await ben.peer.info.setPicture({ of: 'group', bytes: photoOf(8, 8) })).toMatchObject(
    refusal(/only admins/),
  );
  expect(await ben.peer.info.pinMessage({ message, isOn: true })).toMatchObject(
    refusal(/only admins/),
  );
  await until(() => expect(blobsOf(ben)).toEqual([]));
  await finalAt(ben.peer, info.pinMessage({ message, isOn: true }));
  expect(ben.peer.status().pins?.[0]?.message).toBe(message);
});

test.each([
  ['a small photo', photoOf(1_024, 1_024), true],
  ['a decompression bomb', photoOf(7_000, 7_000), false],
  ['a photo without a size', photoOf(0, 0), false],
  ['a large file', Buffer.concat([photoOf(8, 8), new Uint8Array(PICTURE_BYTES_MAX)]), false],
  ['a video', Buffer.from('\0\0\0\x18ftypmp42'), false],
  [
    'a drawing with a script',
    Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"><script/></svg>'),
    false,
  ],
])(
  'whether %s is served as an avatar does not depend on its sender',
  async (_, bytes, isServed) => {
    const file = {
      size: bytes.length,
      read: async (from: number, length: number) => bytes.subarray(from, from + length),
    };
    const found = await viewableFile(new URL('http://files/group/message?avatar'), () => file);
    expect(found !== null).toBe(isServed);
  },
);
