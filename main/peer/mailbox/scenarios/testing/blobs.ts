/** The steps of the stories about files and histories on file servers. */
import type { Attachment } from '../../../../../shared/files/attachment.ts';
import { FILE_CHUNK_BYTES } from '../../../../../shared/files/chunks.ts';
import type { Entry } from '../../../../../shared/protocol/types.ts';
import { must } from '../../../../../shared/util/assert.ts';
import type { Peer, PeerOptions } from '../../../assembly/peer.ts';
import { finalAt, until, valueOf } from '../../../testing/peers.ts';
import { namesAt, type Person, quit, requestToJoin, World } from './world.ts';
import { expect } from 'vitest';

export const PHONE = { learner: true };

export async function sendFile(
  peer: Peer,
  bytes: Uint8Array,
  given: Partial<Attachment> = {},
  placement = {},
): Promise<string> {
  const intake = must(await peer.files.startImport(), 'the group is open');
  for (let at = 0; at < bytes.length; at += FILE_CHUNK_BYTES)
    await intake.add(bytes.subarray(at, at + FILE_CHUNK_BYTES));
  const plain = { name: 'a.bin', media: 'file', width: 0, height: 0, thumbnail: new Uint8Array(0) };
  const file = { ...plain, ...given, digest: await intake.end(), size: bytes.length };
  return valueOf(await peer.messages.sendFile(file, { text: '', ...placement }));
}

export async function postFile(sender: Person, bytes: Buffer): Promise<string> {
  const peer = await sender.startAndRead();
  const message = await sendFile(peer, bytes);
  await quit(peer);
  return message;
}

export async function expectFile(peer: Peer, message: string, bytes: Buffer): Promise<void> {
  await until(() => expect(peer.files.stateOf(message)?.localBytes).toBe(bytes.length));
  expect(bytes.equals(await peer.files.read(message, 0, bytes.length))).toBe(true);
}

export function expectMail(peer: Peer, message: string, mail: object): Promise<void> {
  return until(() => expect(peer.files.stateOf(message)?.mail).toMatchObject(mail));
}

export function countOf({ servers }: World, method: string): number {
  return servers
    .flatMap(({ requests }) => requests)
    .filter((one) => one.method === method && one.status >= 200 && one.status < 300).length;
}

/** Writes three parts of history, and returns its last entry. */
export async function writeMuch(peer: Peer): Promise<Entry> {
  for (let n = 0; n < 600; n++)
    void peer.messages.sendText({ text: `${n} ${'la '.repeat(1_200)}` });
  await finalAt(peer, peer.messages.sendText({ text: 'the end' }));
  return must((await peer.history.entries(peer.status().commit, 1))[0], 'it is final');
}

export async function admit(
  host: Person,
  guest: Person,
  invite: string,
  given: Partial<PeerOptions> = {},
): Promise<void> {
  await requestToJoin(guest, invite, PHONE);
  const peer = await host.start(given);
  await until(() => expect(namesAt(peer)).toContain(guest.name));
  // The history's upload begins after the welcome.
  await until(async () => {
    await peer.mailbox.flush();
    expect(peer.status().mailbox?.unwelcomed).toBeUndefined();
  });
  await quit(peer);
}

export async function oldGroup(): Promise<{
  ada: Person;
  ben: Person;
  invite: string;
  last: Entry;
  world: World;
}> {
  const world = await World.withFileServers();
  const [ada, ben] = [world.person(3, 'Ada'), world.person(2, 'Ben')];
  const peer = await ada.start();
  const last = await writeMuch(peer);
  const { link: invite } = valueOf(await peer.membership.makeInvite({ until: 0, uses: 5 }));
  await quit(peer);
  await admit(ada, ben, invite);
  return { ada, ben, invite, last, world };
}
