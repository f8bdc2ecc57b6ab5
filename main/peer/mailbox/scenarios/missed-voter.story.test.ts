/** Cleo's phone learns that the only voter that it knows is gone, and lacks the entries that name the next one (M3). */
import { describe, expect, onTestFinished, test } from 'vitest';
import { checkpointSignedBytes, encodeSegment } from '../../../../shared/mailbox/letter.ts';
import { APP_FOUNDER_ID } from '../../../../shared/model.ts';
import { PROTOCOL } from '../../../../shared/protocol-number.ts';
import { createForkEntry } from '../../../../shared/protocol/membership/membership.ts';
import { CHECKPOINT, encodeValue, TEXT } from '../../../../shared/record/record-types.ts';
import { recordId } from '../../../../shared/record/record.ts';
import { shortKeyOf } from '../../../../shared/short-key.ts';
import { hexOf } from '../../../util/bytes.ts';
import { parseInviteAllowingNoSeeds } from '../../keys/invite.ts';
import { chainHash } from '../../record/verification.ts';
import { envelopeCapacity, Sealer } from '../../sealing/envelope.ts';
import { Author } from '../../storage/testing/conversation.ts';
import { finalAt, linkOf, SILENT, until, valueOf } from '../../testing/peers.ts';
import { hashOfPart } from '../file-servers/blossom-client.ts';
import { sealPart } from '../file-servers/sealed-blob.ts';
import { fragmentsOf } from '../fragments.ts';
import { createRelayPool } from '../nostr/pool.ts';
import { admit, PHONE } from './testing/blobs.ts';
import { club } from './testing/club.ts';
import { type Person, quit, urlsOf, World } from './testing/world.ts';

const TAKES_OVER = { ...PHONE, takesOver: 'if-named-or-excluding' } as const;

const keyOf = async (person: Person) => (await person.keys()).identity.publicKey;

test('a phone believes an always-on peer that the earlier voter has introduced', async () => {
  const world = await World.create();
  const { ada, ben, cleo } = await club(world, {});
  const server = world.person(2 * APP_FOUNDER_ID, 'Always on');
  const host = await ada.startAndRead();
  let voter = await server.start({ inviteLink: await linkOf(host) });
  await until(() =>
    expect(voter.status()).toMatchObject({ voterSets: [{ length: 2 }], mailbox: { state: 'on' } }),
  );
  await quit(host);
  const admin = await ben.startAndRead(TAKES_OVER);
  await until(() => expect(admin.status().voters).toContain(voter.status().id));
  await quit(voter);
  const removal = valueOf(await admin.membership.removeMember({ who: await keyOf(ada) }));
  await quit(admin);
  voter = await server.startAndRead();
  await finalAt(voter, removal);
  await quit(voter);
  await quit(await ben.startAndRead(PHONE));
  await quit(await cleo.startAndRead(PHONE));
  await quit(await ben.startAndRead(PHONE));
  await finalAt(await cleo.startAndRead(PHONE), removal);
});

function entryAfter(prev, message) {
  const entry = { ...message, kind: 'message', epoch: prev.epoch, seq: prev.seq + 1 };
  return { ...entry, hash: chainHash(prev.hash, entry) };
}

/** Uploads each entry as one part, and returns the letter's sections that point to them. */
async function asHistory(world: World, { entries, prev }, checkpoint, to: string) {
  const [key, parts] = [new Uint8Array(32), []];
  for (const [index, entry] of entries.entries()) {
    const before = entries[index - 1] ?? prev;
    const content = encodeSegment({ prev: before, prevHash: before.hash, entries: [entry] });
    const part = sealPart(key, { index, isLast: index === entries.length - 1 }, content);
    parts.push(await hashOfPart(part));
    for (const { blobs } of world.servers) blobs.set(parts[index], part);
  }
  const stored = {
    ...checkpoint,
    hash: hexOf(checkpoint.hash),
    signature: hexOf(checkpoint.signature),
  };
  const pointer = { to: [shortKeyOf(to)], key: hexOf(key), parts, checkpoint: stored };
  const push = {
    canPush: false,
    at: 0,
    claimed: [],
    released: [],
    pushedTo: [],
    held: [],
    subscriptions: [],
  };
  return { push, blobs: { has: [], wants: [], triedPointer: 0, pointer } };
}

/** Ben has removed Ada. The member Dan then mails Cleo a voter set that lists only `signer`. Resolves with whether it becomes final. */
async function adopts(
  way: string,
  signer: 'ada' | 'ben' | 'dan',
  proof: 'checkpoint' | 'record',
): Promise<boolean> {
  const world = await World.withFileServers();
  const { ada, ben, cleo, inviteLink } = await club(world);
  const dan = world.person(3, 'Dan');
  await admit(ada, dan, inviteLink, PHONE);
  await quit(await cleo.startAndRead(PHONE));
  const admin = await ben.startAndRead(TAKES_OVER);
  valueOf(await admin.membership.removeMember({ who: await keyOf(ada) }));
  await quit(admin);
  const [from, to, { identity }] = [
    await dan.keys(),
    await cleo.keys(),
    await { ada, ben, dan }[signer].keys(),
  ];
  const phone = await cleo.startAndRead(PHONE);
  const [prev] = await phone.history.entries(phone.status().commit, 1);
  const { groupId } = valueOf(parseInviteAllowingNoSeeds(inviteLink));
  const voter = phone.status().members.find(({ key }) => key === identity.publicKey);
  const text = new Author(groupId, from.identity).write(TEXT, Buffer.from('hello'));
  const first = entryAfter(prev, text);
  const voters = createForkEntry(voter, {
    id: recordId(1, new Uint8Array(32)),
    sentAt: 1,
    chainHash,
    groupHash: first.hash,
    seq: first.seq + 1,
    number: prev.epoch.number + 1,
  });
  const record = new Author(groupId, identity).write(CHECKPOINT, encodeValue(CHECKPOINT, voters));
  const last = entryAfter(voters, record);
  const segment = { prev, prevHash: prev.hash, entries: [first, voters, last] };
  const by = proof === 'checkpoint' ? identity : from.identity;
  const signature = by.sign(checkpointSignedBytes(groupId, last));
  const checkpoint = { by: by.publicKey, seq: last.seq, hash: last.hash, signature };
  const letter = {
    protocol: PROTOCOL,
    groupId,
    sender: { id: 3, key: from.identity.publicKey, name: 'Dan', address: '' },
    sentAt: Date.now(),
    recipients: [],
    receipt: {
      commit: 0,
      coveredTo: 0,
      promised: prev.epoch,
      ackRanges: [],
      wantsRefill: false,
      readTo: 0,
    },
    segment: way === 'letter' ? segment : null,
    checkpoints: [checkpoint],
    ...(way === 'history' && (await asHistory(world, segment, checkpoint, phone.status().key))),
    messages: [text],
    fork: new Uint8Array(0),
    welcome: null,
  };
  const relays = urlsOf(world.relays);
  const pool = createRelayPool({ allowed: relays, logger: SILENT });
  onTestFinished(() => pool.close());
  const [fragment] = fragmentsOf(letter, from.identity, envelopeCapacity(1));
  const content = new Sealer(from).seal(fragment, [to.box]);
  await pool.post({
    relays,
    priority: () => 'text',
    build: () => Promise.resolve({ signer: from.signer, tag: null, content }),
    signal: new AbortController().signal,
  });
  await until(async () => expect(await phone.history.find(text.id)).not.toBeNull());
  await until(async () => {
    await phone.mailbox.flush();
    expect(phone.status().mailbox?.historyFraction).toBeUndefined();
  });
  return phone.status().commit > prev.seq;
}

describe.each(['letter', 'history'])('in a %s', (way) => {
  test.each([
    ['the checkpoint of a voter whose removal is not final', true, 'ada', 'checkpoint'],
    ['an admin’s checkpoint', false, 'ben', 'checkpoint'],
    ['a member’s checkpoint', false, 'dan', 'checkpoint'],
    ['an admin’s record, which may come from another fork', false, 'ben', 'record'],
  ] as const)('a voter set with %s becomes final: %s', async (_, isFinal, signer, proof) => {
    expect(await adopts(way, signer, proof)).toBe(isFinal);
  });
});
