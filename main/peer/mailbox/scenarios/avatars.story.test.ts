/** The pictures of members and groups, between members who are never online together. */
import { stripPicture } from '../../../../shared/files/strip-metadata.ts';
import { photoOf } from '../../../../shared/files/testing/photo.ts';
import { must } from '../../../../shared/util/assert.ts';
import type { Peer } from '../../assembly/peer.ts';
import { until, valueOf } from '../../testing/peers.ts';
import { fileKeyOf, openPart } from '../file-servers/sealed-blob.ts';
import { decodeRecord } from '../../../../shared/record/record.ts';
import { expectFile, expectMail } from './testing/blobs.ts';
import { DAY_MS, letPass, type Person, quit, World } from './testing/world.ts';
import { expect, test } from 'vitest';

const pictureOf = (side: number) => Buffer.from(must(stripPicture(photoOf(side, side)), 'a JPEG'));
const [FACE, LOGO, NEW_FACE] = [pictureOf(64), pictureOf(65), pictureOf(66)];

const blobCounts = ({ servers }: World) => servers.map(({ blobs }) => blobs.size);

async function setPicture(peer: Peer, of: 'self' | 'group', bytes: Buffer | null): Promise<string> {
  return valueOf(await peer.info.setPicture({ of, bytes }));
}

async function postFace(author: Person): Promise<string> {
  const peer = await author.startAndRead();
  const message = await setPicture(peer, 'self', FACE);
  await quit(peer);
  return message;
}

test('pictures arrive without a quorum, and leave the servers when they are replaced or removed', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.threeVoters();
  let peer = await ada.startAndRead();
  valueOf(await peer.info.restrictInfo({ isOn: true }));
  const [face, logo] = [
    await setPicture(peer, 'self', FACE),
    await setPicture(peer, 'group', LOGO),
  ];
  await quit(peer);
  expect(blobCounts(world)).toEqual([2, 2]);

  peer = await ben.start();
  await expectFile(peer, face, FACE);
  await expectFile(peer, logo, LOGO);
  await until(() => expect(peer.status().picture?.isDownloaded).toBe(true));
  await quit(peer);

  peer = await ada.startAndRead();
  const newFace = await setPicture(peer, 'self', NEW_FACE);
  await setPicture(peer, 'group', null);
  await quit(peer);
  expect(blobCounts(world)).toEqual([1, 1]);
  await expectFile(await ben.start(), newFace, NEW_FACE);
});

test('a blob opens with its record’s salt, and is deleted even if its picture was removed without the mailbox', async () => {
  const world = await World.withFileServers();
  const [ada] = await world.pairByMail();
  const message = await postFace(ada);
  expect(blobCounts(world)).toEqual([1, 1]);
  const peer = await ada.start({ mailbox: undefined });
  await peer.files.loaded;
  const { salt } = decodeRecord((await peer.history.find(message)).body);
  const key = fileKeyOf({ message, salt, digest: peer.files.stateOf(message).digest });
  const [blob] = world.servers[0].blobs.values();
  expect(openPart(key, { index: 0, isLast: true }, Uint8Array.from(blob))).not.toBeNull();
  await setPicture(peer, 'self', null);
  await peer.stop();
  await quit(await ada.startAndRead());
  expect(blobCounts(world)).toEqual([0, 0]);
});

test('a picture from long before the group had file servers is uploaded unasked', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  const peer = await ada.startAndRead();
  valueOf(await peer.mailbox.servers.chooseFileServers({ servers: [] }));
  const face = await setPicture(peer, 'self', FACE);
  await quit(peer);
  expect(blobCounts(world)).toEqual([0, 0]);
  letPass(20 * DAY_MS);
  const later = await ada.startAndRead();
  valueOf(await later.mailbox.servers.chooseFileServers({ servers: ada.fileServers.allowed }));
  await quit(later);
  expect(blobCounts(world)).toEqual([1, 1]);
  await expectFile(await ben.start(), face, FACE);
});

test('a picture that no server has is asked for once, and any holder uploads it', async () => {
  const world = await World.withFileServers();
  const [ada, ben, cleo] = await world.threeVoters();
  const face = await postFace(ada);
  expect(blobCounts(world)).toEqual([1, 1]);
  const holder = await ben.start();
  await expectFile(holder, face, FACE);
  await quit(holder);
  for (const { blobs } of world.servers) blobs.clear();

  const visitInVain = async () => {
    const peer = await cleo.startAndRead();
    await expectMail(peer, face, { kind: 'gone' });
    await quit(peer);
  };
  await visitInVain();
  const posted = world.watch();
  await visitInVain();
  expect(posted()).toEqual([]);
  await quit(await ben.startAndRead());
  await expectFile(await cleo.start(), face, FACE);
});
