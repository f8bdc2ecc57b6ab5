/** A real peer, and a member without a vote whose well-signed letters the test writes. The relays are in memory. */
import { type Letter, recordsIn } from '../../../shared/mailbox/letter.ts';
import { PROTOCOL } from '../../../shared/protocol-number.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import {
  ADMISSION,
  DELETION,
  encodeValue,
  GROUP_NAME,
  MAILBOX_KEY,
  TEXT,
} from '../../../shared/record/record-types.ts';
import { must } from '../../../shared/util/assert.ts';
import { createIdentity } from '../keys/identity.ts';
import { admissionFromBearerInvite, parseInviteAllowingNoSeeds } from '../keys/invite.ts';
import type { RelayFilter, RelayListener, Relays } from '../network/nostr-relays.ts';
import { Uplink } from '../network/uplink.ts';
import { chainHash } from '../record/verification.ts';
import { Author } from '../storage/testing/conversation.ts';
import { finalAt, linkOf, startPeer, until, valueOf } from '../testing/peers.ts';
import { envelopeCapacity, Sealer } from '../sealing/envelope.ts';
import { NOTICE_TIME } from './notice.ts';
import { fragmentsOf, LetterAssembler } from './fragments.ts';
import { introductionTagOf, rendezvousOf, sealJoinRequest } from './joining/join-request.ts';
import { mailIdentityOf, signedMailKeys } from '../sealing/mail-identity.ts';
import { finalTexts } from './scenarios/testing/world.ts';
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const RELAYS = ['wss://a.invalid', 'wss://b.invalid'];

async function adaAndEve() {
  const eve = mailIdentityOf(createIdentity());
  const [sealer, assembler] = [new Sealer(eve), new LetterAssembler()];
  const sender = { id: 1, key: eve.identity.publicKey, name: 'Eve', address: '' };
  /** What Ada has posted for Eve. */
  const posted: Letter[] = [];
  const ada = {
    box: '',
    filter: null as RelayFilter | null,
    listener: null as RelayListener | null,
  };
  const stored = [];
  const relays: Relays = {
    subscribe: (first, listener) => {
      const update = (filter: RelayFilter) => {
        Object.assign(ada, { filter, listener });
        queueMicrotask(() => {
          for (const url of filter.relays) {
            for (const event of stored.filter(({ author }) => filter.authors.includes(author)))
              listener.served(url, event);
            listener.synced(url, Date.now());
          }
        });
      };
      update(first);
      return { update, close: () => undefined };
    },
    post: async ({ build }) => {
      const outgoing = await build();
      if (outgoing === null) return null;
      const opened = sealer.open(outgoing.content);
      const received = opened.ok ? assembler.add({ author: '', id: '' }, opened.value) : null;
      if (received !== null) posted.push(received.letter);
      for (const { body } of received === null ? [] : recordsIn(received.letter)) {
        const { keys } = payloadOf(body);
        if (keys?.member.id === 2) ada.box = keys.box;
      }
      return { id: randomUUID(), storedAt: RELAYS };
    },
    lacks: () => Promise.resolve(null),
    uplink: new Uplink(),
    tokensOf: () => 10,
    retrySoon: () => undefined,
    statusOf: (url) => ({ url, state: 'ok' }),
    probe: () => Promise.reject(new Error('not probed')),
    close: () => undefined,
  };
  const deliver = (content: Uint8Array, tag: string | null = null, author = eve.nostr) => {
    const event = { id: randomUUID(), author, createdAt: Date.now(), tag };
    stored.push(event);
    ada.listener?.event({ ...event, content });
    for (const url of RELAYS) ada.listener?.served(url, event);
  };
  const mailbox = { relays: () => Promise.resolve(relays), choose: RELAYS };
  const { data, peer } = await startPeer(2, { mailbox });
  const invite = async () => {
    const link = parseInviteAllowingNoSeeds(await linkOf(peer));
    const { groupId: group, bearerInvite } = must(link.ok ? link.value : null, 'a link');
    const { key, tag } = rendezvousOf(group, bearerInvite.invite.key);
    await until(() => expect(ada.filter?.tags).toContain(tag));
    /** By default a joining peer has Eve's mail keys, so that its welcome is among her letters. */
    const request = (
      identity = createIdentity(),
      box = eve.box,
      greetings: readonly Message[] = [],
    ) => {
      const keys = signedMailKeys(
        { ...(box === eve.box ? eve : mailIdentityOf(identity)), box, identity },
        { ...sender, key: identity.publicKey },
        box,
      );
      const admission = admissionFromBearerInvite(bearerInvite, identity.publicKey);
      deliver(
        sealJoinRequest({ admission, greetings, keys, protocol: PROTOCOL }, key),
        tag,
        keys.nostr,
      );
      return identity.publicKey;
    };
    return { group, request, bearerInvite };
  };
  const { group, request } = await invite();
  request(eve.identity);
  /** Resolves with Ada's letters from now on, once one of them passes the check. */
  const letters = async (check: (letter: Letter) => unknown = () => true) => {
    const from = posted.length;
    await until(async () => {
      await peer.mailbox.flush();
      expect(posted.slice(from).some(check)).toBe(true);
    });
    return posted.slice(from);
  };
  await letters(({ welcome }) => welcome);
  let sentAt = Date.now();
  const write = (fields: Partial<Letter>, asked: Partial<Letter['receipt']> = {}, tag = null) => {
    const { commit } = peer.status();
    const receipt = {
      commit,
      coveredTo: commit,
      promised: { number: 0, leader: 0 },
      ackRanges: [],
      wantsRefill: false,
      readTo: 0,
      ...asked,
    };
    const letter = {
      protocol: PROTOCOL,
      groupId: group,
      sender,
      sentAt: ++sentAt,
      recipients: [],
      receipt,
      segment: null,
      checkpoints: [],
      messages: [],
      fork: new Uint8Array(0),
      welcome: null,
      ...fields,
    };
    for (const fragment of fragmentsOf(letter, eve.identity, envelopeCapacity(1)))
      deliver(sealer.seal(fragment, [ada.box]), tag);
  };
  return {
    ada,
    data,
    eve,
    invite,
    letters,
    peer,
    posted,
    write,
    author: new Author(group, eve.identity),
  };
}

/** A hash chain that belongs to no log. */
function segmentOf(after: number, messages: readonly Message[]) {
  const [epoch, prevHash] = [{ number: 1, leader: 2 }, new Uint8Array(32)];
  let hash: Uint8Array = prevHash;
  const entries = messages.map((message, i): Entry => {
    const entry = { ...message, kind: 'message', epoch, seq: after + 1 + i } as const;
    hash = chainHash(hash, entry);
    return { ...entry, hash };
  });
  return { prev: { epoch, seq: after }, prevHash, entries };
}

const say = (author: Author, text: string) => author.write(TEXT, Buffer.from(text));
const hasText = (letter: Letter, text: string) =>
  recordsIn(letter).some(({ body }) => Buffer.from(body).includes(text));
const filesWith = (folder: string, text: string) =>
  readdirSync(folder, { withFileTypes: true })
    .filter((one) => one.isFile() && readFileSync(join(folder, one.name)).includes(text))
    .map(({ name }) => name);

test('entries without a checkpoint don’t make a peer decline later ones', async () => {
  const { author, letters, peer, write } = await adaAndEve();
  const hello = say(author, 'hello');
  write({ segment: segmentOf(2 ** 40, []), messages: [hello] });
  await finalAt(peer, hello.id);
  const { receipt } = must((await letters()).at(-1), 'a letter');
  expect(receipt.coveredTo).toBe(receipt.commit);
});

test('entries without a checkpoint don’t keep the true ones from being posted', async () => {
  const { author, letters, peer, write } = await adaAndEve();
  const hello = say(author, 'hello');
  write({ segment: segmentOf(peer.status().commit, Array(50).fill(hello)) });
  await finalAt(peer, hello.id);
  await finalAt(peer, peer.messages.sendText({ text: 'at eight' }));
  await letters((letter) => hasText(letter, 'at eight'));
  expect(peer.status().mailbox?.unposted).toBe(0);
});

test.each(['before', 'after'])(
  'a deletion behind a gap erases a text that arrives %s it, on disk and in letters',
  async (when) => {
    const { author, data, letters, peer, write } = await adaAndEve();
    const [secret] = [say(author, 'my password'), say(author, 'lost on the way')];
    const deletion = author.write(DELETION, encodeValue(DELETION, { message: secret.id }));
    for (const message of when === 'before' ? [secret, deletion] : [deletion, secret]) {
      write({ messages: [message] });
      await until(async () => expect(await peer.history.find(message.id)).not.toBeNull());
    }
    await finalAt(peer, secret.id);
    expect(await peer.history.isErased(secret.id)).toBe(true);
    await until(() => expect(filesWith(data, 'my password')).toEqual([]));
    write({ sentAt: Date.now() + 60_000 }, { commit: 0, coveredTo: 0, wantsRefill: true });
    const refill = await letters((letter) => recordsIn(letter).some(({ id }) => id === secret.id));
    expect(refill.filter((letter) => hasText(letter, 'my password'))).toEqual([]);
  },
);

test('a welcome without the history leaves out an admission that the log has voided', async () => {
  const { author, invite, letters, peer, write } = await adaAndEve();
  const { bearerInvite } = await invite();
  await finalAt(peer, peer.membership.revokeInvite({ inviteKey: bearerInvite.invite.key }));
  for (const letter of 'abc')
    valueOf(await peer.messages.sendText({ text: letter.repeat(25_000) }));
  const admission = admissionFromBearerInvite(bearerInvite, createIdentity().publicKey);
  const voided = author.write(ADMISSION, encodeValue(ADMISSION, admission));
  write({ messages: [voided] });
  await finalAt(peer, voided.id);
  (await invite()).request();
  const welcome = (await letters((one) => one.welcome)).find((one) => one.welcome !== null);
  expect(welcome?.welcome?.hasHistory).toBe(false);
  expect(welcome?.messages.map(({ id }) => id)).not.toContain(voided.id);
});

test('an introduction counts only with a member’s valid admission, and brings nothing else', async () => {
  const { ada, author, invite, peer, write } = await adaAndEve();
  const [{ bearerInvite: open, group }, { bearerInvite: revoked }] = [
    await invite(),
    await invite(),
  ];
  await finalAt(peer, peer.membership.revokeInvite({ inviteKey: revoked.invite.key }));
  const introduce = (bearerInvite, { admitsItself = false, isSigned = true } = {}) => {
    const keys = mailIdentityOf(createIdentity());
    const member = { id: 7, key: keys.identity.publicKey, name: 'Ben', address: '' };
    const own = new Author(group, keys.identity);
    const content = encodeValue(ADMISSION, admissionFromBearerInvite(bearerInvite, member.key));
    const admission = (admitsItself ? own : author).write(ADMISSION, content);
    const messages = [
      isSigned ? admission : { ...admission, body: Uint8Array.from(admission.body).fill(0, 4, 12) },
      own.write(MAILBOX_KEY, encodeValue(MAILBOX_KEY, { keys: signedMailKeys(keys, member) })),
      own.write(GROUP_NAME, Buffer.from('renamed')),
    ];
    write({ messages }, {}, introductionTagOf(group, ada.box));
    return { ...keys, ids: messages.map(({ id }) => id) };
  };
  const strangers = [
    introduce(open, { admitsItself: true }),
    introduce(open, { isSigned: false }),
    introduce(revoked),
  ];
  const ben = introduce(open);
  await until(() => expect(ada.filter?.authors).toContain(ben.nostr));
  for (const { nostr } of strangers) expect(ada.filter?.authors).not.toContain(nostr);
  expect(await peer.history.find(ben.ids[1])).not.toBeNull();
  for (const id of [...strangers.flatMap(({ ids }) => ids), ben.ids[2]])
    expect(await peer.history.find(id)).toBeNull();
});

test('a flood of requests with one invite does not displace a request with another', async () => {
  const { invite, peer } = await adaAndEve();
  const [flooded, other] = [await invite(), await invite()];
  for (let i = 0; i < 300; i++) flooded.request();
  const ben = other.request();
  await peer.mailbox.flush();
  await until(() => expect(peer.status().members.map(({ key }) => key)).toContain(ben));
});

test('a removed member opens nothing more but its notice, and its letters are ignored', async () => {
  const { author, invite, peer, posted, write } = await adaAndEve();
  const ben = mailIdentityOf(createIdentity());
  const benKey = (await invite()).request(ben.identity, ben.box);
  await until(() => expect(peer.status().members.map(({ key }) => key)).toContain(benKey));
  await peer.mailbox.flush();
  await finalAt(peer, peer.membership.removeMember({ who: author.key }));
  const opened = posted.filter(({ sentAt }) => sentAt !== NOTICE_TIME).length;
  await until(() => expect(posted.at(-1)?.sentAt).toBe(NOTICE_TIME));
  const late = say(author, 'still here');
  write({ messages: [late] });
  const message = await finalAt(peer, peer.messages.sendText({ text: 'without Eve' }));
  await until(async () => {
    await peer.mailbox.flush();
    expect(peer.mailbox.deliveries()).toContainEqual({
      message,
      leftFor: [benKey],
      deliveredTo: [],
    });
  });
  expect([posted.length, await peer.history.find(late.id)]).toEqual([opened + 1, null]);
});

test('a join request brings only genuine texts of the peer that it admits', async () => {
  const { author, invite, peer } = await adaAndEve();
  const greet = async (write: (own: Author) => Message, { isRevoked = false } = {}) => {
    const [{ group, request, bearerInvite }, identity] = [await invite(), createIdentity()];
    if (isRevoked)
      valueOf(await peer.membership.revokeInvite({ inviteKey: bearerInvite.invite.key }));
    request(identity, undefined, [write(new Author(group, identity))]);
  };
  await greet((own) => say(own, 'not admitted'), { isRevoked: true });
  await greet(() => say(author, 'of another author'));
  await greet((own) => own.write(GROUP_NAME, Buffer.from('no text')));
  await greet((own) => ({ ...say(own, 'another id'), sentAt: 1 }));
  await greet((own) => {
    const message = say(own, 'not signed');
    return { ...message, body: Uint8Array.from(message.body).fill(0, 4, 12) };
  });
  await greet((own) => say(own, 'genuine'));
  await until(async () => expect(await finalTexts(peer)).toEqual(['genuine']));
  expect(peer.history.pending()).toEqual([]);
  expect(peer.status().groupName).not.toBe('no text');
});

test('a replayed join request does not bring a deleted greeting back', async () => {
  const { author, data, eve, invite, peer, write } = await adaAndEve();
  const { request } = await invite();
  const hello = say(author, 'regretted');
  request(eve.identity, undefined, [hello]);
  await until(async () => expect(await finalTexts(peer)).toEqual(['regretted']));
  write({ messages: [author.write(DELETION, encodeValue(DELETION, { message: hello.id }))] });
  await until(async () => expect(await finalTexts(peer)).toEqual([]));
  request(eve.identity, undefined, [hello]);
  await peer.mailbox.flush();
  write({ messages: [say(author, 'later')] });
  await until(async () => expect(await finalTexts(peer)).toEqual(['later']));
  await peer.close();
  expect(filesWith(data, 'regretted')).toEqual([]);
});
