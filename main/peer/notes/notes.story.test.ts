import { decodeUtf8, encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import type { Peer } from '../assembly/peer.ts';
import { createIdentity, secureRandomBytes } from '../keys/identity.ts';
import { finalAt, joinPeer, startPeer, until, valueOf } from '../testing/peers.ts';
import { x25519PublicKeyOf, NoteSealer } from '../sealing/note-sealer.ts';
import { describe, expect, test } from 'vitest';
import { type Note, NOTE_BYTES_MAX } from '../note.ts';

const keyOf = (peer: Peer) => peer.status().key;
const textsOf = (notes: readonly Note[]) => notes.map(({ content }) => decodeUtf8(content));

describe('sealing', () => {
  const [ada, ben, cleo] = [createIdentity(), createIdentity(), createIdentity()];
  const note = { channel: 2, content: encodeUtf8('hello') };
  const sealed = NoteSealer.of(ada).seal(note, [ben.publicKey], []);

  test('only a recipient opens a note, and a short one takes 256 bytes', () => {
    expect(NoteSealer.of(ben).open(ada.publicKey, sealed)).toEqual(note);
    expect(NoteSealer.of(cleo).open(ada.publicKey, sealed)).toBeNull();
    expect(sealed).toHaveLength(256);
  });

  test("a member cannot pass off another's note as its own", () => {
    expect(NoteSealer.of(ben).open(cleo.publicKey, sealed)).toBeNull();
  });

  test('keys that are off the curve or of low order are left out', () => {
    const bad = ['02'.padEnd(64, '0'), '01'.padEnd(64, '0'), '0'.repeat(64)];
    const again = NoteSealer.of(ada).seal(note, [...bad, ben.publicKey], ['0'.repeat(64)]);
    expect(NoteSealer.of(ben).open(ada.publicKey, again)).toEqual(note);
    expect(again).toHaveLength(256);
  });
});

test('a note reaches its recipient live, after a catch-up and after a restart, and nobody else', async () => {
  const ada = await startPeer(3);
  const ben = await joinPeer(2, ada.peer);
  const cleo = await joinPeer(1, ada.peer);
  const secret = secureRandomBytes(32);
  const recipients = { to: [keyOf(cleo.peer)], boxes: [x25519PublicKeyOf(secret)] };
  const live: Note[] = [];
  cleo.peer.notes.subscribe('direct', (note) => live.push(note));
  await finalAt(cleo.peer, ada.peer.notes.write('direct', encodeUtf8('one'), recipients));
  await until(() => expect(live.at(-1)?.seq).toBeGreaterThan(0));
  expect(live.at(-1)?.author).toBe(keyOf(ada.peer));

  await cleo.peer.stop();
  await finalAt(ben.peer, ada.peer.notes.write('direct', encodeUtf8('two'), recipients));
  await ada.peer.notes.write('devices', encodeUtf8('another channel'), recipients);
  const back = await startPeer(1, { data: cleo.data });
  const heard: Note[] = [];
  back.peer.notes.subscribe('direct', (note) => note.seq !== null && heard.push(note));
  await until(() => expect(textsOf(heard)).toEqual(['one', 'two']));

  expect(textsOf(await back.peer.notes.read('direct', { from: heard[1].seq }))).toEqual(['two']);
  expect(await ben.peer.notes.read('direct')).toEqual([]);
  expect(textsOf(await ben.peer.notes.read('direct', { secret }))).toEqual(['one', 'two']);
});

test('a note counts while it is pending, also after a restart', async () => {
  const ada = await startPeer(1);
  const ben = await joinPeer(2, ada.peer);
  await ben.peer.close();
  const to = [keyOf(ada.peer)];
  valueOf(await ada.peer.notes.write('devices', encodeUtf8('waits'), { to }));
  await ada.peer.close();
  const { peer } = await startPeer(1, { data: ada.data });
  expect(await peer.notes.read('devices')).toMatchObject([{ seq: null, author: to[0] }]);
});

test('a note beyond the limits is refused, and the largest one is not', async () => {
  const { peer } = await startPeer(1);
  const to = Array.from({ length: 64 }, () => keyOf(peer));
  const write = (bytes: number, boxes: string[] = []) =>
    peer.notes.write('devices', new Uint8Array(bytes), { to, boxes });
  expect(await write(NOTE_BYTES_MAX + 1)).toMatchObject({ error: { code: 'BAD_COMMAND' } });
  expect(await write(1, ['9'.repeat(64)])).toMatchObject({ error: { code: 'BAD_COMMAND' } });
  await finalAt(peer, write(NOTE_BYTES_MAX));
  expect(await peer.notes.read('devices')).toMatchObject([{ content: { length: NOTE_BYTES_MAX } }]);
});
