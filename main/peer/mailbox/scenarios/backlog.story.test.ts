/** Every visit makes progress: a backlog arrives through short visits or a line that keeps dropping, and nothing is fetched twice. */
import { dropSockets, resetLine, slowDownLine } from '../../../../e2e/host/slow-line.ts';
import { sleep } from '../../../util/clock.ts';
import { linkOf, until, valueOf } from '../../testing/peers.ts';
import { HELD_EVENTS_FILE } from '../nostr/held-events.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  namesAt,
  pendingTexts,
  type Person,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';
import { cpSync, existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const [SECOND, MINUTE, HOUR] = [1_000, 60_000, 3_600_000];
const VISIT_MS = 15 * SECOND;
const VISIT_BYTES = 120_000;

function slowLine() {
  onTestFinished(resetLine);
  return slowDownLine({ kbitPerSecond: 64, roundTripMs: 200 });
}

/** Ada posts `letters` letters, each with `each` texts. Returns the texts, and the bytes of all their copies on the relays. */
async function writeBacklog(
  world: World,
  ada: Person,
  letters: number,
  { chars = 2_000, each = 2 } = {},
) {
  const before = world.relays.map(({ events }) => events.length);
  const peer = await ada.startAndRead();
  const texts: string[] = [];
  for (let letter = 0; letter < letters; letter++) {
    for (let n = 0; n < each; n++) {
      texts.push(`Note ${texts.length}`.padEnd(chars, '.'));
      valueOf(await peer.messages.sendText({ text: texts.at(-1) }));
    }
    await peer.mailbox.flush();
    await sleep(20 * SECOND);
  }
  await quit(peer, 10 * MINUTE);
  const events = world.relays.flatMap((relay, index) => relay.events.slice(before[index]));
  return { texts, bytes: JSON.stringify(events).length };
}

/** The texts that the person's last run has reported. */
const shownBy = ({ events }: Person): string[] =>
  events.flatMap((event) => JSON.stringify(event).match(/Note \d+\b/g) ?? []);

/** Visits an hour apart, until the person has all texts as final entries. Returns the number of visits. */
async function visitUntil(
  person: Person,
  texts: readonly string[],
  visitsMax: number,
): Promise<number> {
  for (let visits = 1; visits <= visitsMax; visits++) {
    letPass(HOUR);
    const peer = await person.start();
    let has: readonly string[] = [];
    for (let ms = 0; ms < VISIT_MS && has.length < texts.length; ms += SECOND) {
      await sleep(SECOND);
      has = await finalTexts(peer);
    }
    await peer.stop();
    if (has.length < texts.length) continue;
    expect(has).toEqual(texts);
    return visits;
  }
  return expect.fail(`the backlog has not arrived in ${visitsMax} visits`);
}

const visitsFor = (bytes: number, factor = 1.3): number =>
  Math.ceil((factor * bytes) / VISIT_BYTES);

test.each([
  [1, 15],
  [1, 150],
  [5, 24],
])(
  'from %d relays, %d letters arrive through visits of 15 s at 64 kbit/s, for at most 1.3 times their bytes',
  async (relays, letters) => {
    const world = await World.create(relays);
    const [ada, ben] = await world.pairByMail();
    // The letters of the day of a join stay subject to the relay checks, which fetch some of them again.
    letPass(DAY_MS);
    const { bytes, texts } = await writeBacklog(world, ada, letters);
    const line = slowLine();
    const visits = await visitUntil(ben, texts, visitsFor(bytes));
    // The texts may be complete before the last copies are read.
    await ben.start();
    await sleep(5 * MINUTE);
    expect(visits).toBeGreaterThan(1);
    expect(line.downBytes / bytes).toBeLessThan(1.3);
  },
);

test('the newest texts show first, and nobody is asked to post the rest again', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  const { bytes, texts } = await writeBacklog(world, ada, 24);
  letPass(72 * HOUR);
  slowLine();
  const posted = world.watch();
  const peer = await ben.start();
  await sleep(VISIT_MS);
  await peer.stop();
  expect(shownBy(ben)).toContain('Note 47');
  expect(shownBy(ben)).not.toContain('Note 0');
  expect(posted()).toEqual([]);

  await visitUntil(ben, texts, visitsFor(bytes));
  resetLine();
  await quit(await ben.startAndRead());
  const answered = world.watch();
  await quit(await ada.startAndRead());
  expect(JSON.stringify(answered()).length).toBeLessThan(4_000);
  expect(existsSync(join(ben.data, HELD_EVENTS_FILE))).toBe(false);
});

test('pending texts arrive through short visits too, and nobody is asked to post them again', async () => {
  const world = await World.create();
  const [ada, ben] = await world.threeVoters();
  const { bytes, texts } = await writeBacklog(world, ada, 24);
  slowLine();
  let peer = await ben.start();
  for (let visits = 1; ; visits++) {
    await sleep(VISIT_MS);
    if (pendingTexts(peer).length === texts.length) break;
    expect(visits).toBeLessThan(visitsFor(bytes));
    await peer.stop();
    peer = await ben.start();
  }
  await sleep(5 * MINUTE);
  await quit(peer);
  resetLine();
  const answered = world.watch();
  await quit(await ada.startAndRead());
  expect(JSON.stringify(answered()).length).toBeLessThan(4_000);
});

test.each([1, 2])(
  'from %d relays, a backlog arrives on a line that drops every 8 s',
  async (relays) => {
    const world = await World.create(relays);
    const [ada, ben] = await world.pairByMail();
    const { bytes, texts } = await writeBacklog(world, ada, 48);
    const line = slowLine();
    const peer = await ben.start();
    let drops = 0;
    for (; (await finalTexts(peer)).length < texts.length; drops++) {
      expect(drops * 8 * SECOND).toBeLessThan(2 * (bytes / VISIT_BYTES) * VISIT_MS);
      await sleep(8 * SECOND);
      dropSockets();
    }
    expect(line.downBytes / bytes).toBeLessThan(1.3);
  },
);

test('the largest envelopes arrive from five relays, although a visit has no room for one of each', async () => {
  const world = await World.create(5);
  const [ada, ben] = await world.pairByMail();
  const { bytes, texts } = await writeBacklog(world, ada, 12, { each: 6, chars: 4_000 });
  const line = slowLine();
  await visitUntil(ben, texts, visitsFor(bytes));
  expect(line.downBytes / bytes).toBeLessThan(1.3);
});

test('a letter that no relay has is asked for, also beside a relay that never ends its page', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  const { texts } = await writeBacklog(world, ada, 3, { each: 1, chars: 6_000 });
  const lost = world.events.filter(({ content }) => content.length > 8_000).at(-2);
  for (const relay of world.relays) relay.lose(({ id }) => id === lost.id);
  world.relays[0].faults.trickleMs = 5 * SECOND;
  const peer = await ben.start();
  await sleep(2 * MINUTE);
  await peer.stop();
  world.relays[0].faults.trickleMs = undefined;
  await quit(await ada.startAndRead());
  await visitUntil(ben, texts, 1);
});

test('who opts out keeps no mail on disk, and loses none by it', async () => {
  const world = await World.create(1);
  const [ada, ben] = await world.pairByMail();
  const { texts } = await writeBacklog(world, ada, 24);
  slowLine();
  const peer = await ben.start();
  await sleep(VISIT_MS);
  const file = join(ben.data, HELD_EVENTS_FILE);
  expect(existsSync(file)).toBe(true);
  await peer.mailbox.setOptedOut({ isOut: true });
  expect(existsSync(file)).toBe(false);
  resetLine();
  await peer.mailbox.setOptedOut({ isOut: false });
  // His keys have gone too, so he needs a member's visit.
  await sleep(VISIT_MS);
  await quit(peer);
  const writer = await ada.startAndRead();
  await sleep(20 * VISIT_MS);
  await quit(writer);
  const reader = await ben.start();
  await until(async () => expect(await finalTexts(reader)).toEqual(texts));
});

test('a welcome arrives whose fragments take more than one visit', async () => {
  const world = await World.create();
  const [ada, ben] = [world.person(2, 'Ada'), world.person(1, 'Ben')];
  let peer = await ada.start();
  const texts = Array.from({ length: 14 }, (_, n) => `Note ${n}`.padEnd(4_000, '.'));
  for (const text of texts) valueOf(await peer.messages.sendText({ text }));
  const inviteLink = await linkOf(peer);
  await quit(peer);
  await requestToJoin(ben, inviteLink);
  peer = await ada.start();
  await until(() => expect(namesAt(peer)).toContain('Ben'));
  await quit(peer);

  slowLine();
  for (let visits = 1; ; visits++) {
    peer = await ben.start({ inviteLink });
    await sleep(VISIT_MS);
    if (peer.status().commit > 0) break;
    expect(visits).toBeLessThan(3);
    await peer.stop();
  }
  expect(await finalTexts(peer)).toEqual(texts);
});

test.each([3.2, 5, 8.5, 14])('a kill after %d s of each visit loses no letter', async (seconds) => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  const { texts } = await writeBacklog(world, ada, 16);
  slowLine();
  const image = `${ben.data}.killed`;
  for (let visits = 0; visits < 3; visits++) {
    const peer = await ben.start();
    await sleep(seconds * SECOND);
    cpSync(ben.data, image, { recursive: true });
    await peer.close();
    rmSync(ben.data, { recursive: true });
    cpSync(image, ben.data, { recursive: true });
    rmSync(image, { recursive: true });
  }
  resetLine();
  await visitUntil(ben, texts, 1);
});

test('no progress is stored while the letters that wait for older ones can’t be written', async () => {
  const world = await World.create(1);
  const [ada, ben] = await world.pairByMail();
  const { texts } = await writeBacklog(world, ada, 24);
  slowLine();
  const obstacle = join(ben.data, HELD_EVENTS_FILE);
  rmSync(obstacle, { force: true });
  mkdirSync(join(obstacle, 'folder'), { recursive: true });
  const peer = await ben.start();
  await sleep(VISIT_MS);
  await peer.stop();
  rmSync(obstacle, { recursive: true });
  resetLine();
  await visitUntil(ben, texts, 1);
});

test('a letter that reaches the relays after a later one still arrives, and the later one is not fetched again', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  const { texts } = await writeBacklog(world, ada, 3, { each: 1, chars: 6_000 });
  const late = world.events.filter(({ content }) => content.length > 8_000).at(-2);
  for (const relay of world.relays) relay.lose(({ id }) => id === late.id);
  await quit(await ben.startAndRead());
  for (const relay of world.relays) relay.events.push(late);
  const line = slowLine();
  const peer = await ben.start();
  await until(async () => expect(await finalTexts(peer)).toEqual(texts));
  expect(pendingTexts(peer)).toEqual([]);
  expect(line.downBytes).toBeLessThan(2.5 * JSON.stringify(late).length);
});

test.each([0, 1])('a visit with %d new letters fetches no known one', async (letters) => {
  const world = await World.create(5);
  const [ada, ben] = await world.pairByMail();
  letPass(15 * DAY_MS);
  for (const person of [ben, ada, ben]) await quit(await person.startAndRead());
  letPass(DAY_MS);
  await writeBacklog(world, ada, 10, { each: 1, chars: 80 });
  for (const person of [ben, ada, ben]) await quit(await person.startAndRead());
  const { bytes } =
    letters === 0 ? { bytes: 0 } : await writeBacklog(world, ada, letters, { each: 1, chars: 80 });
  letPass(10 * MINUTE);
  onTestFinished(resetLine);
  const line = slowDownLine({ kbitPerSecond: 10_000, roundTripMs: 50 });
  const posted = world.watch();
  await ben.start();
  await sleep(VISIT_MS);
  // Each of the two copies of a receipt comes back twice: live, and when it is read back.
  expect(line.downBytes).toBeLessThan(bytes + 4 * JSON.stringify(posted()).length + 2_000);
});
