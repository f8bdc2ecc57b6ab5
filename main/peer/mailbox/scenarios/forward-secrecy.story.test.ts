/** A thief has recorded the relays, and takes a device's folder. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { advance } from '../../../../e2e/host/clock.ts';
import { Sealer, senderBoxOf } from '../../sealing/envelope.ts';
import { x25519PublicKeyOf } from '../../sealing/note-sealer.ts';
import { linkOf, SILENT, temporaryFolder, until, valueOf } from '../../testing/peers.ts';
import { createRelayPool } from '../nostr/pool.ts';
import { WEEKLY_KEYS_FILE } from '../keys/weekly-keys.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  numberedTexts,
  pendingTexts,
  type Person,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';

const textsAt = async (peer) => [...(await finalTexts(peer)), ...pendingTexts(peer)];

/** Opens the app, reads, writes `texts`, and closes it. Resolves with all that it shows. */
async function visit(person: Person, ...texts: string[]) {
  const peer = await person.startAndRead();
  for (const text of texts) valueOf(await peer.messages.sendText({ text }));
  await advance(3_000);
  const shown = await textsAt(peer);
  await quit(peer);
  return shown;
}

function copyOf({ data }: Person): () => void {
  const copy = temporaryFolder();
  cpSync(data, copy, { recursive: true });
  return () => {
    rmSync(data, { recursive: true });
    cpSync(copy, data, { recursive: true });
  };
}

/** The texts that any key in the folder opens: as a recipient's key, or as the sender's together with any public key. */
async function stolenTexts(
  person: Person,
  envelopes: readonly Buffer[],
  lasting: readonly string[],
) {
  const { boxSecret, identity } = await person.keys();
  const inFiles = readdirSync(person.data, { recursive: true, withFileTypes: true })
    .filter((file) => file.isFile())
    .flatMap(
      ({ name, parentPath }) =>
        readFileSync(join(parentPath, name), 'latin1').match(/"[\da-f]{64}"/g) ?? [],
    );
  const secrets = [...new Set(inFiles)].map((hex) => Buffer.from(hex.slice(1, -1), 'hex'));
  const publicKeys = new Set([...lasting, ...envelopes.map((envelope) => senderBoxOf(envelope))]);
  const keys = [boxSecret, ed25519.utils.toMontgomerySecret(identity.privateKey), ...secrets]
    .map((secret) => ({ box: x25519PublicKeyOf(secret), boxSecret: secret }))
    .filter(({ box }, index) => index < 2 || publicKeys.has(box));
  const texts = new Set<string>();
  for (const key of keys) {
    const sealer = new Sealer(key);
    for (const envelope of envelopes) {
      const readdressed = (box) =>
        Buffer.concat([envelope.subarray(0, 1), Buffer.from(box, 'hex'), envelope.subarray(33)]);
      const isSender = senderBoxOf(envelope) === key.box;
      const tried = isSender ? [...publicKeys].filter(Boolean).map(readdressed) : [envelope];
      for (const opened of tried.map((one) => sealer.open(one)).filter(({ ok }) => ok))
        for (const text of Buffer.from(opened.value.content)
          .toString('latin1')
          .match(/secret \d+/g) ?? [])
          texts.add(text);
    }
  }
  return texts;
}

test('through a quarter, no folder opens a text three weeks after its deletion, and no message is lost', async () => {
  const world = await World.create();
  const [ada, ben, cleo] = await world.threeVoters();
  const lasting = [(await ada.keys()).box, (await ben.keys()).box, (await cleo.keys()).box];
  const recorded = new Map<string, Buffer>();
  const deletedOn = new Map<string, number>();
  const kept: string[] = [];
  let [today, restoreCleo, openedRecently] = [0, () => {}, 0];
  const goTo = (day: number) => {
    letPass((day - today) * DAY_MS);
    today = day;
  };
  // Ada runs on Mondays, and Ben at most a week apart. Cleo is away for six weeks, and is later restored from before that.
  const days = new Map([
    [ada, Array.from({ length: 13 }, (_, week) => week * 7)],
    [ben, [1, 6.9, 13.8, 14.5, 21.4, 28.3, 33, 40, 46.9, 47.5, 54, 61, 66, 73, 80, 86]],
    [cleo, [2, 9, 16, 60, 65, 72, 79, 85]],
  ]);
  const visits = [...days].flatMap(([person, all]) => all.map((day) => ({ day, person })));
  for (const [n, { day, person }] of visits.sort((a, b) => a.day - b.day).entries()) {
    goTo(day);
    if (person === cleo && day === 72) restoreCleo();
    const peer = await person.startAndRead();
    const message = valueOf(await peer.messages.sendText({ text: `secret ${n}` }));
    valueOf(await peer.messages.sendText({ text: `kept ${n}` }));
    await until(async () => {
      await peer.mailbox.flush();
      expect(peer.status().mailbox.unposted).toBe(0);
    });
    valueOf(await peer.messages.deleteMessage({ message }));
    await quit(peer);
    kept.push(`kept ${n}`);
    deletedOn.set(`secret ${n}`, day);
    if (person === cleo && day === 9) restoreCleo = copyOf(cleo);
    for (const { content, id } of world.events) recorded.set(id, Buffer.from(content, 'base64'));
    if (person === cleo) continue;
    // The folder stays as it is until the next visit.
    const lastDay = days.get(person).find((next) => next > day) ?? day;
    const stolen = [...(await stolenTexts(person, [...recorded.values()], lasting))];
    expect(stolen.filter((text) => lastDay - deletedOn.get(text) > 21)).toEqual([]);
    openedRecently += stolen.length;
  }
  expect(openedRecently).toBeGreaterThan(visits.length);
  for (const person of [ada, ben, cleo, ada]) await visit(person);
  for (const person of [ada, ben, cleo])
    expect((await visit(person)).toSorted()).toEqual(kept.toSorted());
}, 120_000);

test('a device that was away for five weeks reads its mail first, also if it was opened offline', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  letPass(6.5 * DAY_MS);
  // Ada misses Ben's new key, and writes for his old one.
  const before = world.watch();
  await visit(ben);
  const announcement = new Set(before().map(({ id }) => id));
  for (const relay of world.relays) relay.lose(({ id }) => announcement.has(id));
  await visit(ada, 'for the old key');
  letPass(35 * DAY_MS);
  const pool = createRelayPool({ allowed: [], logger: SILENT });
  onTestFinished(() => pool.close());
  const offline = await ben.start({ mailbox: { relays: () => Promise.resolve(pool) } });
  await advance(300_000);
  await offline.stop();
  expect(await visit(ben)).toEqual(['for the old key']);
  const { weekly } = await ben.keys();
  expect(weekly).toHaveLength(2);
});

test('two phones that each know only an erased key of the other find together again', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  for (let week = 0; week < 4; week++) {
    letPass(7 * DAY_MS);
    for (const person of [ada, ben]) {
      await visit(person);
      for (const relay of world.relays) relay.lose();
    }
  }
  await visit(ada, 'from Ada');
  expect(await visit(ben, 'from Ben')).toEqual(['from Ben']);
  expect((await visit(ada)).toSorted()).toEqual(['from Ada', 'from Ben']);
  expect((await visit(ben)).toSorted()).toEqual(['from Ada', 'from Ben']);
});

test.each([
  ['lost', (path) => rmSync(path)],
  ['damaged', (path) => writeFileSync(path, readFileSync(path).subarray(0, 99))],
])('with its keys %s, a device gets its mail again', async (_, harm) => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  await visit(ada, 'hello');
  harm(join(ben.data, WEEKLY_KEYS_FILE));
  expect(await visit(ben)).toEqual([]);
  await visit(ada);
  expect(await visit(ben)).toEqual(['hello']);
  expect(readdirSync(ben.data).filter((name) => name.includes('weekly'))).toHaveLength(1);
});

test('an old copy of the sole voter numbers nothing again, although it can’t open its later letters', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail(['old']);
  const restore = copyOf(ada);
  letPass(6.5 * DAY_MS);
  await visit(ada, 'lost');
  restore();
  const copy = await ada.startAndRead();
  valueOf(await copy.messages.sendText({ text: 'new' }));
  await advance(10_000);
  expect([await finalTexts(copy), pendingTexts(copy)]).toEqual([['old'], ['new']]);
  await quit(copy);
  for (const person of [ben, ada, ben, ada]) await visit(person);
  const [first, second] = [await ada.startAndRead(), await ben.startAndRead()];
  await until(async () => expect(await finalTexts(second)).toEqual(['old', 'lost', 'new']));
  expect(await numberedTexts(first)).toEqual(await numberedTexts(second));
});

test('a newcomer who has written for a published key that is long erased posts again by itself', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  for (let week = 0; week < 3; week++) {
    letPass(7 * DAY_MS);
    for (const person of [ada, ben]) await visit(person);
  }
  const host = await ada.startAndRead();
  const inviteLink = await linkOf(host);
  await quit(host);
  const cleo = world.person(3, 'Cleo');
  await requestToJoin(cleo, inviteLink);
  await visit(ada);
  const guest = await cleo.start({ inviteLink });
  await until(() => expect(guest.status().mailbox?.state).toBe('on'));
  valueOf(await guest.messages.sendText({ text: 'hello' }));
  await guest.mailbox.flush();
  await advance(30_000);
  await quit(guest);
  expect(await visit(ben)).toEqual(['hello']);
});

test.each([-7, 7, 3_650])(
  'a clock that was %i days off loses nothing, and keeps no key for long',
  async (days) => {
    const world = await World.create();
    const [ada, ben] = await world.pairByMail();
    await visit(ada, 'first');
    letPass(days * DAY_MS);
    const wrong = await ben.startAndRead();
    await advance(3_000);
    await wrong.stop();
    const [{ secret }] = JSON.parse(readFileSync(join(ben.data, WEEKLY_KEYS_FILE), 'utf8')).keys;
    letPass(-days * DAY_MS);
    for (let week = 0; week < 3; week++) {
      await visit(ada, `week ${week}`);
      await visit(ben);
      letPass(7 * DAY_MS);
    }
    expect(await visit(ben)).toEqual(['first', 'week 0', 'week 1', 'week 2']);
    expect(readFileSync(join(ben.data, WEEKLY_KEYS_FILE), 'utf8')).not.toContain(secret);
  },
);

test('devices that keep running replace a used key once, erase it, and are then silent', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail(['secret 1']);
  const peers = [await ada.startAndRead(), await ben.startAndRead()];
  await advance(60_000);
  const keysOf = ({ data }) => JSON.parse(readFileSync(join(data, WEEKLY_KEYS_FILE), 'utf8')).keys;
  const [first] = keysOf(ben);
  const posted = world.watch();
  for (let week = 0; week < 4; week++) {
    letPass(7 * DAY_MS);
    await advance(3_900_000);
  }
  expect(peers[0].status().peers).toMatchObject([{ connected: true }]);
  expect(keysOf(ben)).toMatchObject([{ isUsed: false }]);
  expect(keysOf(ben)[0].secret).not.toBe(first.secret);
  expect(posted()).toHaveLength(2);
});

test('a device that stays out of the mailbox keeps no key', async () => {
  const world = await World.create();
  const [, ben] = await world.pairByMail();
  const peer = await ben.startAndRead();
  await peer.mailbox.setOptedOut({ isOut: true });
  expect(readdirSync(ben.data)).not.toContain(WEEKLY_KEYS_FILE);
});

test('a phone that has got a premature tombstone gets the message by mail', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  const host = await ada.startAndRead();
  valueOf(await host.expiries.setLifetime({ seconds: 300 }));
  await quit(host);
  await visit(ada, 'for five minutes');
  letPass(360_000);
  expect(await visit(ben)).toEqual([]);
  letPass(-360_000);
  for (const person of [ben, ada]) await visit(person);
  expect(await visit(ben)).toEqual(['for five minutes']);
});

test('a key is replaced also if no relay has served the letter for it', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  for (const days of [7, 7]) {
    letPass(days * DAY_MS);
    for (const person of [ada, ben]) await visit(person);
  }
  const keyOf = () => JSON.parse(readFileSync(join(ben.data, WEEKLY_KEYS_FILE), 'utf8')).keys[0];
  expect(keyOf().isUsed).toBe(false);
  await visit(ada, 'withheld');
  for (const relay of world.relays) relay.lose();
  const [, reader] = [await ada.start(), await ben.start()];
  await until(async () => expect(await finalTexts(reader)).toEqual(['withheld']), 120_000);
  await reader.close();
  expect(keyOf().isUsed).toBe(true);
});

test.each([
  ['while her app runs', false, false, ['UNDELIVERED']],
  ['while it is closed', true, false, ['UNDELIVERED']],
  ['while it is closed, after its receipt was posted', true, true, []],
])(
  'the sole voter learns whether a message has expired undelivered %s',
  async (_, isClosed, isRead, codes) => {
    const world = await World.create();
    const [ada, ben] = await world.pairByMail();
    const peer = await ada.startAndRead();
    valueOf(await peer.expiries.setLifetime({ seconds: 300 }));
    valueOf(await peer.messages.sendText({ text: 'soon gone' }));
    if (isClosed) await quit(peer);
    if (isRead) await visit(ben);
    await advance(310_000);
    if (isClosed) await visit(ada);
    expect(ada.events.flatMap((event) => event.error?.code ?? [])).toEqual(codes);
  },
);
