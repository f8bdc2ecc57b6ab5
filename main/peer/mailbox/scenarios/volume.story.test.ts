/** What short texts put on a relay, and what heals a lost letter. `bench/mail/volume.ts` prints the annotated figures. */
import { network } from '#platform/network';
import { relays } from '../../../../e2e/host/relays.ts';
import { relayUrlOf } from '../../../../shared/mailbox/club-server.ts';
import { DEVICES_MAX } from '../../../../shared/mailbox/directory.ts';
import { decodeLetter, encodeLetter, recordsIn } from '../../../../shared/mailbox/letter.ts';
import { MailMachine } from '../../../../shared/mailbox/machine.ts';
import { APP_FOUNDER_ID } from '../../../../shared/model.ts';
import { ADMISSION, MAILBOX_KEY } from '../../../../shared/record/record-types.ts';
import { HOUR_MS } from '../../../../shared/util/durations.ts';
import { err } from '../../../../shared/util/result.ts';
import { sleep } from '../../../util/clock.ts';
import { createIdentity } from '../../keys/identity.ts';
import { admissionFor, parseInvite } from '../../keys/invite.ts';
import { Outbox } from '../../runtime/outbox.ts';
import { Sealer } from '../../sealing/envelope.ts';
import { mailIdentityOf, signedMailKeys } from '../../sealing/mail-identity.ts';
import { until, valueOf } from '../../testing/peers.ts';
import { LETTER_OVERHEAD } from '../fragments.ts';
import { FakeRelay } from '../nostr/testing/fake-relays.ts';
import { now } from '../now.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  namesAt,
  pendingTexts,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';

const TEXTS = 60;
/** Its dials reach nobody, so everything goes by mail. */
const PHONE = {
  learner: true,
  createTransport: () =>
    Object.assign(network.createTransport(), {
      dial: () => Promise.resolve(err({ kind: 'silent', why: 'no route' })),
    }),
};
/** Adds the cases that are too slow for the suite. */
const IS_BENCHMARK = process.env['LOCKSTEP_BENCHMARK'] !== undefined;

function withClubRelay(): World {
  const relay = new FakeRelay(relayUrlOf({ origin: 'http://127.0.0.1:1', pass: 'a'.repeat(32) }));
  relays.set(relay.url, relay);
  return new World([relay], []);
}

/** Phones that have joined by mail, and are closed. The first is the sole voter. */
async function phones(world: World, count: number) {
  const people = Array.from({ length: count }, (_, at) =>
    world.person(at || APP_FOUNDER_ID, `Member ${at}`),
  );
  const [founder, ...guests] = people;
  let peer = await founder.startAndRead(PHONE);
  const inviteLink = valueOf(await peer.membership.makeInvite({ until: 0, uses: 0 })).link;
  await quit(peer);
  for (const guest of guests) await requestToJoin(guest, inviteLink, PHONE);
  peer = await founder.start(PHONE);
  await until(async () => {
    await peer.mailbox.flush();
    expect(namesAt(peer)).toHaveLength(count);
    expect(peer.status().mailbox.unwelcomed).toBeUndefined();
  }, DAY_MS);
  await quit(peer);
  for (const guest of guests) {
    peer = await guest.start({ ...PHONE, inviteLink });
    await until(() => expect(namesAt(peer)).toHaveLength(count));
    await quit(peer);
  }
  for (const person of [...people, founder]) await visit(person);
  return people;
}

async function visit(person): Promise<void> {
  const peer = await person.startAndRead(PHONE);
  await sleep(30_000);
  await quit(peer);
}

/** Sends distinct texts, and returns them. */
async function write(peer, count: number, pauseMs: number, chars = 50): Promise<string[]> {
  const texts = Array.from({ length: count }, (_, n) =>
    `${performance.now()} ${n}`.padEnd(chars, '.'),
  );
  for (const text of texts) {
    valueOf(await peer.messages.sendText({ text }));
    await sleep(pauseMs);
  }
  return texts;
}

async function textsAt(peer): Promise<string[]> {
  return [...(await finalTexts(peer)), ...pendingTexts(peer)];
}

/** The sole voter's texts are final at once, and another member's stay pending while the voter is away. */
function rolesOf(people, kind: string) {
  return kind === 'final' ? people : people.toReversed();
}

// Every relay here gets every letter. Mail is posted again for four weeks.
test.for([
  { devices: 3, kind: 'final', on: 'two relays', bytesMax: 3_500 },
  { devices: 3, kind: 'pending', on: 'two relays', bytesMax: 3_500 },
  ...(IS_BENCHMARK
    ? [
        { devices: 3, kind: 'final', on: 'a club server', bytesMax: 4_500 },
        { devices: 25, kind: 'final', on: 'two relays', bytesMax: 6_000 },
      ]
    : []),
])(
  '$devices devices on $on: 60 $kind texts, 3 s apart',
  async ({ bytesMax, devices, kind, on }, { annotate }) => {
    const world = on === 'a club server' ? withClubRelay() : await World.withFileServers();
    const [writer, reader, absent] = rolesOf(await phones(world, devices), kind);
    const posted = world.watch();
    const bytesEach = (): number => Math.round(JSON.stringify(posted()).length / TEXTS);
    const [writing, reading] = [await writer.startAndRead(PHONE), await reader.startAndRead(PHONE)];
    const texts = await write(writing, TEXTS, 3_000);
    await until(async () => expect(await textsAt(reading)).toEqual(texts));
    for (const peer of [writing, reading]) await quit(peer);
    const atOnce = bytesEach();
    for (const days of [7.5, 6, 7.5, 6]) {
      letPass(days * DAY_MS);
      for (const person of [writer, reader]) await visit(person);
    }
    await annotate(`${atOnce} bytes a text at each relay, ${bytesEach()} after four weeks away`);
    expect(bytesEach()).toBeLessThanOrEqual(bytesMax);
    const back = await absent.start(PHONE);
    await until(async () => expect(await textsAt(back)).toEqual(texts));
  },
);

test.for(['final', 'pending'])(
  'repeats grow no letter with a %s text of any length',
  async (kind) => {
    const world = await World.withFileServers();
    const [writer, reader] = rolesOf(await phones(world, 3), kind);
    const keys = await reader.keys();
    const peer = await writer.startAndRead(PHONE);
    const posted = world.watch();
    for (let chars = 20; chars < 1_400; chars += 40)
      for (const length of [20, chars]) await write(peer, 1, 7_000, length);
    const sealer = new Sealer(keys);
    const letters = posted().map(({ content }) => {
      const envelope = Buffer.from(content, 'base64');
      const letter = decodeLetter(
        valueOf(sealer.open(envelope, keys.weekly)).content.subarray(LETTER_OVERHEAD),
      );
      const last = letter.segment?.entries.at(-1);
      const segment = last
        ? { ...letter.segment, prev: { ...last, seq: last.seq - 1 }, entries: [last] }
        : null;
      const due = encodeLetter({ ...letter, segment, messages: letter.messages.slice(-1) });
      const alone = sealer.seal(
        new Uint8Array(LETTER_OVERHEAD + due.length),
        Array(3).fill(keys.box),
      );
      return {
        bytes: envelope.length,
        bytesAlone: alone.length,
        records: recordsIn(letter).length,
      };
    });
    expect(letters.filter(({ bytes, bytesAlone }) => bytes !== bytesAlone)).toEqual([]);
    expect(new Set(letters.map(({ bytes }) => bytes))).toEqual(new Set([2_048, 4_096]));
    expect(letters[5].records).toBeGreaterThan(3);
  },
);

describe.for(['final', 'pending'])('both relays lose letters with %s texts', (kind) => {
  test.for([
    { lost: '3 in the middle', from: 5, to: 8, healer: 'nobody' },
    { lost: '10 in the middle', from: 2, to: 12, healer: 'the author starts' },
    { lost: '10 in the middle', from: 2, to: 12, healer: 'a member starts' },
    { lost: '10 in the middle', from: 2, to: 12, healer: 'a member is on' },
    { lost: 'a long one in the middle', from: 5, to: 6, chars: 3_000, healer: 'a member is on' },
    { lost: 'the last', from: 13, to: 14, healer: 'the author starts' },
    { lost: 'the last', from: 13, to: 14, healer: 'a member starts' },
    { lost: 'the last', from: 13, to: 14, healer: 'a member writes' },
    { lost: 'the last, a long one', from: 13, to: 14, chars: 3_000, healer: 'a member writes' },
  ])('$lost, and $healer', async ({ chars, from, healer, to }, { annotate }) => {
    const world = await World.create();
    const [author, member, reader] = rolesOf(await phones(world, 3), kind);
    const writing = await author.startAndRead(PHONE);
    const posted = world.watch();
    const texts: string[] = [];
    for (let n = 0; n < 14; n++)
      texts.push(...(await write(writing, 1, 7_000, n === from ? chars : undefined)));
    await quit(writing);
    expect(posted()).toHaveLength(texts.length);
    const lost = posted().slice(from, to);
    const online = await member.startAndRead(PHONE);
    await sleep(30_000);
    if (healer !== 'a member is on' && healer !== 'a member writes') await quit(online);
    for (const relay of world.relays) relay.lose((event) => lost.some(({ id }) => id === event.id));
    if (healer === 'a member writes') await write(online, 1, 7_000);

    let begun = performance.now();
    const reading = await reader.start(PHONE);
    if (healer.endsWith('starts')) {
      await sleep(30_000);
      begun = performance.now();
      await (healer === 'the author starts' ? author : member).start(PHONE);
    }
    // Nothing shows a gap behind a long last text, so the member's hourly check must find it.
    const limitMs = chars !== undefined && to === texts.length ? HOUR_MS + 120_000 : 10_000;
    for (let ms = 100; performance.now() - begun < limitMs; ms = Math.min(60_000, ms * 1.1)) {
      const has = await textsAt(reading);
      if (texts.every((text) => has.includes(text))) break;
      await sleep(ms);
    }
    await annotate(`healed after ${((performance.now() - begun) / 1_000).toFixed(1)} s`);
    expect(await textsAt(reading)).toEqual(expect.arrayContaining(texts));
    expect(reading.status().peers.filter(({ connected }) => connected)).toEqual([]);
  });
});

/** The thread's CPU time, ms. */
function cpuMs(): number {
  const { system, user } = process.threadCpuUsage();
  return (system + user) / 1_000;
}

/** A founder whose other devices exist only as records. They have joined, but know none of the others' keys. */
async function founderOf(world: World, devices: number) {
  const [flush, onGroup] = [
    vi.spyOn(Outbox.prototype, 'flush'),
    vi.spyOn(MailMachine.prototype, 'onGroup'),
  ];
  const peer = await world.person(devices, 'Ada').startAndRead();
  const [[outbox], [machine]] = [flush.mock.contexts, onGroup.mock.contexts];
  vi.restoreAllMocks();
  const { link } = valueOf(await peer.membership.makeInvite({ until: 0, uses: 0 }));
  const { bearerInvite } = valueOf(parseInvite(link));
  for (let id = 1; id < devices; id++) {
    const identity = createIdentity();
    const member = { id, key: identity.publicKey, name: `Member ${id}`, address: '' };
    const keys = signedMailKeys(mailIdentityOf(identity), member);
    machine.onHeartbeat(member.key, 1, now());
    void outbox.sendWithoutEvent(ADMISSION, admissionFor(bearerInvite, identity));
    void outbox.sendWithoutEvent(MAILBOX_KEY, { keys });
  }
  await sleep(60_000);
  expect(machine.group.absent).toHaveLength(devices - 1);
  return peer;
}

if (IS_BENCHMARK)
  test('150 devices: 20 texts, each in its own letter', async ({ annotate }) => {
    const world = await World.create();
    const peer = await founderOf(world, DEVICES_MAX);
    const posted = world.watch();
    const [begun, watch] = [cpuMs(), { longestMs: 0, isOn: true }];
    // The host lets the real event loop turn after each of its tasks.
    const watching = (async () => {
      for (let at = begun; watch.isOn; at = cpuMs()) {
        await nextTurn();
        watch.longestMs = Math.max(watch.longestMs, cpuMs() - at);
      }
    })();
    await write(peer, 20, 7_000);
    watch.isOn = false;
    await watching;
    const each = Math.round((cpuMs() - begun) / 20);
    await annotate(`${each} ms of CPU a text, longest task ${Math.round(watch.longestMs)} ms`);
    expect(posted()).toHaveLength(20);
  });
