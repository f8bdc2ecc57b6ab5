/** Damage to every copy of a record that takes a right away, or deletes a text. The group must do nothing that the undamaged one would not. */
import { randomInt } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { CommandQueue } from '../../main/cli/command-queue.ts';
import { controlHandlersOf } from '../../main/cli/control-handlers.ts';
import {
  finalTexts,
  letPass,
  pendingTexts,
  quit,
  World,
} from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { CHECKED_AT_OPENING } from '../../main/peer/storage/integrity-check.ts';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { sleep } from '../../main/util/clock.ts';
import { APP_FOUNDER_ID } from '../../shared/model.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { sampleOf } from '../setup/sample.ts';
import { HeadlessGroup } from './headless-group.ts';

const [ADA, BEN, EVE, STRANGER] = [APP_FOUNDER_ID, 3, 2, 7];
const SECRET = 'The door code is 4711';

/** Each spoils one copy of a record, whose signature is at `at`. */
const HITS = {
  signature: (bytes, at) => (bytes[at + 9] ^= 1),
  type: (bytes, at) => (bytes[at - 4] ^= 1 << randomInt(0, 8)),
  row: (bytes, at) => bytes.fill(0, at - 90, at + 130),
};

/** Damages each copy that the database has, also one in a tombstone unless `sparesTombstone`. Returns their number. */
function damageCopies(folder, { body, id }, hit = () => 'signature', sparesTombstone = false) {
  const path = join(folder, 'lockstep.db');
  const intact = readFileSync(path);
  const bytes = Buffer.from(intact);
  const signature = body.subarray(4, 68);
  const idBytes = Buffer.from(id.replaceAll('-', ''), 'hex');
  let count = 0;
  for (let at = intact.indexOf(signature); at >= 0; at = intact.indexOf(signature, at + 1)) {
    // Records that are written together share their signature.
    if (!intact.subarray(at - 4, at - 4 + body.length).equals(body)) continue;
    if (sparesTombstone && !intact.subarray(at - 90, at).includes(idBytes)) continue;
    HITS[hit()](bytes, at);
    count++;
  }
  writeFileSync(path, bytes);
  return count;
}

async function written(group, id, command) {
  const message = await group.commit(id, command);
  return group.peer(id).peer.history.find(message);
}

const statusOf = (group, id) => group.peer(id).peer.status();
const memberAt = (group, id, key) => statusOf(group, id).members.find((one) => one.key === key);

/** Ada removes Eve while Eve is away, and all peers end. */
async function withoutEve(ids, ...laterTexts) {
  const group = await HeadlessGroup.of(ids);
  const { key: eve } = group.peer(EVE).status;
  await group.kill(EVE);
  const removal = await written(group, ADA, { cmd: 'remove', member: eve });
  if (laterTexts.length > 0) await group.commit(ADA, ...laterTexts);
  await sleep(5_000);
  await group.kill();
  return { eve, group, removal };
}

/** Each takes a right away, and later tries to use it. `confirmation` is what Ada then unticks. */
const LOSSES = {
  async removal(group) {
    const { key } = group.peer(EVE).status;
    await group.kill(EVE);
    return {
      record: await written(group, ADA, { cmd: 'remove', member: key }),
      confirmation: { remove: [key] },
      async attempt() {
        const eve = group.spawn(EVE);
        await sleep(20_000);
        eve.send({ cmd: 'send', text: 'Eve is back' });
        await sleep(20_000);
        await eve.kill();
        expect(group.holdersOf('later')).not.toContain(EVE);
        expect(group.holdersOf('Eve is back').filter((id) => id !== EVE)).toEqual([]);
      },
    };
  },
  async revocation(group) {
    const { key, link } = await group.peer(ADA).ask({ cmd: 'invite', uses: 0, hours: 0 });
    return {
      record: await written(group, ADA, { cmd: 'revoke', invite: key }),
      confirmation: { revoke: [key] },
      async attempt() {
        const stranger = group.spawn(STRANGER, '--invite', link);
        await sleep(40_000);
        await stranger.kill();
        expect(stranger.all('ready')).toEqual([]);
      },
    };
  },
  async dismissal(group) {
    const { key } = group.peer(EVE).status;
    await group.commit(ADA, { cmd: 'admin', member: key });
    const message = await group.commit(BEN, 'Ben was here');
    return {
      record: await written(group, ADA, { cmd: 'admin', member: key, on: false }),
      confirmation: { dismiss: [key] },
      async attempt() {
        const eve = group.peer(EVE).exitCode === null ? group.peer(EVE) : await group.start(EVE);
        await sleep(20_000);
        await eve.ask({ cmd: 'delete', message });
        await sleep(20_000);
        expect(group.holdersOf('Ben was here')).toEqual(expect.arrayContaining([ADA, BEN]));
      },
    };
  },
  async deletion(group, isLast) {
    const message = await group.commit(EVE, SECRET);
    await group.kill(EVE);
    return {
      record: await written(group, ADA, { cmd: 'delete', message }),
      confirmation: {},
      // Without any whole entry behind it, nothing could keep the place of a damaged tombstone.
      sparesTombstone: isLast || randomInt(0, 2) === 0,
      async attempt() {
        if (group.peer(EVE).exitCode !== null) await group.start(EVE);
        await sleep(40_000);
        const holders = group.holdersOf(SECRET);
        expect(holders.filter((id) => id !== EVE)).toEqual([]);
      },
    };
  },
};

const rounds = Object.keys(LOSSES).flatMap((loss) => [0, 1, 2, 3, 4, 5].map((n) => [loss, n]));

test.each(sampleOf(rounds, 12))('a damaged %s gives nothing back, round %i', async (loss, n) => {
  for (let skipped = 0; skipped < n; skipped++) randomInt(0, 2);
  const group = await HeadlessGroup.of([ADA, BEN, EVE]);
  const isLast = n % 3 === 2;
  const { attempt, confirmation, record, sparesTombstone } = await LOSSES[loss](group, isLast);
  if (!isLast) await group.commit(ADA, 'later 1', 'later 2', 'later 3');
  await sleep(5_000);
  await group.kill();
  // In odd rounds Ben's copy stays whole, and he returns late.
  const damaged = n % 2 === 0 ? [ADA, BEN, EVE] : [ADA, EVE];
  const hits = loss === 'deletion' ? ['signature'] : Object.keys(HITS);
  const hit = () => hits[randomInt(0, hits.length)];
  const copies = damaged.map((id) => damageCopies(group.dataOf(id), record, hit, sparesTombstone));
  expect(copies[0]).toBeGreaterThan(0);

  await group.restart(...damaged.filter((id) => id !== EVE));
  await group.peer(ADA).say('later 4');
  await attempt();
  // A log that has lost its end would give those numbers out again, as a restored one does.
  if (!isLast) letPass(DAY_MS);
  await attempt();
  if (!damaged.includes(BEN)) await group.start(BEN);
  if (loss === 'revocation') await group.start(EVE);
  await sleep(30_000);
  await group.confirmMembers(ADA, confirmation);
  await attempt();
  for (const id of [ADA, BEN]) expect(statusOf(group, id).unconfirmed).toBeUndefined();
  await group.commit(BEN, 'later 5');
});

describe('a lost removal', () => {
  test('is given back by a member, without any question', async () => {
    const { eve, group, removal } = await withoutEve([ADA, BEN, EVE], 'one', 'two');
    damageCopies(group.dataOf(ADA), removal, () => 'row');
    await group.restart(ADA, BEN);
    await group.peer(ADA).reaches({ healing: 'done' });
    expect(memberAt(group, ADA, eve).excluded).toBe(true);
    expect(statusOf(group, ADA).unconfirmed).toBeUndefined();
  });

  test('is noticed at the start of a long log', async () => {
    const later = Array.from({ length: CHECKED_AT_OPENING }, (_, at) => `later ${at}`);
    const { group, removal } = await withoutEve([ADA, EVE], ...later);
    damageCopies(group.dataOf(ADA), removal);
    const ada = await group.start(ADA);
    expect(ada.status.unconfirmed.devices).toEqual([ada.status.key]);
  });

  test('is noticed if it was not final yet', async () => {
    const group = await HeadlessGroup.of([ADA, BEN, EVE, 4]);
    const { key } = group.peer(EVE).status;
    await group.kill(BEN, EVE, 4);
    const id = await group.peer(ADA).say({ cmd: 'remove', member: key });
    const removal = await group.peer(ADA).peer.history.find(id);
    await group.kill();
    damageCopies(group.dataOf(ADA), removal);
    await group.restart(ADA, EVE);
    await group.peer(ADA).say('later');
    await sleep(60_000);
    expect(group.holdersOf('later')).toEqual([ADA]);
    await group.confirmMembers(ADA, { remove: [key] });
    expect(await group.peer(EVE).ended()).toBe(1);
  });

  test('is made up for with `lockstep confirm`, by the admin and then by the member', async () => {
    const { eve, group, removal } = await withoutEve([ADA, BEN, EVE], 'one', 'two');
    for (const id of [ADA, BEN]) damageCopies(group.dataOf(id), removal, () => 'row');
    const [, ben] = await group.restart(ADA, BEN);
    const confirm = async (id, name = '') => {
      const programs = { handlers: {}, queue: new CommandQueue() };
      const handlers = controlHandlersOf(group.peer(id).peer, null, null, programs);
      return (await handlers.member({ command: 'confirm', name })).join('\n');
    };
    await group.peer(ADA).reaches({ unconfirmed: { mayConfirm: true } });
    const [, right] = new RegExp(`(remove:\\w+) .* \\(${EVE}\\) is a member`).exec(
      await confirm(ADA),
    );
    expect(await confirm(ADA, 'without 99')).toContain('shows what it takes');
    expect(await confirm(ADA, `without ${right}`)).toContain('the members are confirmed');
    await until(async () => expect(await confirm(BEN)).toContain(`/confirm by ${ADA}`), 120_000);
    expect(await confirm(BEN, `by ${ADA}`)).toContain('the members are confirmed');
    await ben.reaches({ healing: 'done' });
    for (const id of [ADA, BEN]) expect(memberAt(group, id, eve).excluded).toBe(true);
    expect(await confirm(BEN)).toContain('no device waits');
  });

  test('is not settled by the word of the removed admin, nor by that of a plain member', async () => {
    const group = await HeadlessGroup.of([ADA, BEN, EVE]);
    const { key } = group.peer(EVE).status;
    await group.commit(ADA, { cmd: 'admin', member: key });
    await group.kill(EVE);
    const removal = await written(group, ADA, { cmd: 'remove', member: key });
    await group.commit(ADA, 'later 1', 'later 2');
    await group.kill();
    damageCopies(group.dataOf(BEN), removal);
    const [ben, eve] = await group.restart(BEN, EVE);
    await eve.reaches({ unconfirmed: { devices: [ben.status.key], mayConfirm: true } });
    expect(await eve.ask({ cmd: 'confirm-members' })).toMatchObject({ event: 'confirmed' });
    await ben.reaches({ unconfirmed: { confirmedBy: [key], mayConfirm: false } });
    expect(await ben.ask({ cmd: 'confirm-members' })).toMatchObject({ reason: 'not-admin' });
    await sleep(60_000);
    expect(group.holdersOf('later')).not.toContain(EVE);
  });

  test('or revocation holds the mail back, until a member has given it back by mail', async () => {
    const world = await World.create();
    const [ada, ben] = await world.pairByMail(['first']);
    const visit = async (person, options = {}) => {
      const peer = await person.startAndRead({ learner: person === ben, ...options });
      await sleep(30_000);
      const seen = [...(await finalTexts(peer)), ...pendingTexts(peer)];
      await quit(peer);
      return seen;
    };
    const peer = await ada.startAndRead();
    const { key } = valueOf(await peer.membership.makeInvite({ uses: 0, until: 0 }));
    const revocation = await peer.history.find(
      valueOf(await peer.membership.revokeInvite({ inviteKey: key })),
    );
    valueOf(await peer.messages.sendText({ text: 'second' }));
    await sleep(30_000);
    await quit(peer);
    await visit(ben);
    damageCopies(ada.data, revocation);
    const damage = { code: 'CORRUPT', message: 'damaged', fatal: true };
    const healing = await ada.startAndRead({ damage });
    valueOf(await healing.messages.sendText({ text: 'third' }));
    await sleep(30_000);
    await healing.close();
    expect(await visit(ben)).toEqual(['first', 'second']);
    const filled = await ada.startAndRead();
    await sleep(30_000);
    await filled.close();
    for (const person of [ada, ben, ada]) await visit(person);
    expect(await visit(ben)).toEqual(['first', 'second', 'third']);
  });
});

test('a link whose record is lost together with its revocation lets nobody in', async () => {
  const group = await HeadlessGroup.of([ADA]);
  const { key, link } = await group.peer(ADA).ask({ cmd: 'invite', uses: 0, hours: 0 });
  const revocation = await written(group, ADA, { cmd: 'revoke', invite: key });
  const [invite] = await group.peer(ADA).peer.history.entries(revocation.seq - 1, 1);
  await group.commit(ADA, 'later 1', 'later 2');
  await group.kill();
  for (const record of [invite, revocation]) damageCopies(group.dataOf(ADA), record);
  await group.start(ADA);
  await group.confirmMembers(ADA);
  const stranger = group.spawn(STRANGER, '--invite', link);
  await sleep(40_000);
  expect(stranger.all('ready')).toEqual([]);
  await group.join(BEN, ADA);
});

/** The last entry revokes a link, and Ben's copies of it are damaged. Ada and Eve keep running. */
async function withLostEnd() {
  const group = await HeadlessGroup.of([ADA, BEN, EVE]);
  const { key, link } = await group.peer(ADA).ask({ cmd: 'invite', uses: 0, hours: 0 });
  const revocation = await written(group, ADA, { cmd: 'revoke', invite: key });
  await sleep(5_000);
  await group.kill(BEN);
  damageCopies(group.dataOf(BEN), revocation);
  return { group, link };
}

test('a lost end of the log comes back from a leader that has gone on', async () => {
  const { group } = await withLostEnd();
  await group.commit(EVE, 'meanwhile');
  const ben = await group.start(BEN);
  await ben.reaches({ healing: 'done' });
  await ben.reads('meanwhile');
});

test('a fork does not stand in for a lost end of the log', async () => {
  const { group, link } = await withLostEnd();
  await group.kill();
  const ben = await group.start(BEN);
  ben.send({ cmd: 'go-on' });
  await sleep(60_000);
  const stranger = group.spawn(STRANGER, '--invite', link);
  await sleep(60_000);
  expect(stranger.all('ready')).toEqual([]);
  await group.confirmMembers(BEN);
  await ben.say('alone');
  await ben.event('final', { text: 'alone' });
});

test('an admin is asked if no hash can prove the entry that she has', async () => {
  const group = await HeadlessGroup.of([ADA, BEN]);
  const records = [await written(group, BEN, 'first'), await written(group, ADA, 'second')];
  await group.commit(ADA, 'later 1', 'later 2');
  await group.kill();
  for (const id of [ADA, BEN]) damageCopies(group.dataOf(id), records[1]);
  await group.restart(ADA, BEN);
  await sleep(90_000);
  await group.kill(BEN);
  damageCopies(group.dataOf(BEN), records[0], () => 'row');
  await group.start(BEN);
  await sleep(90_000);
  await group.confirmMembers(ADA);
  expect(statusOf(group, BEN).unconfirmed).toBeUndefined();
  expect(await group.peer(BEN).peer.history.find(records[0].id)).toEqual(records[0]);
});

test('a lost dismissal does not let a void deletion erase its text', async () => {
  const group = await HeadlessGroup.of([ADA, BEN, EVE]);
  const { key } = group.peer(EVE).status;
  await group.commit(ADA, { cmd: 'admin', member: key });
  const message = await group.commit(BEN, 'Ben was here');
  await group.kill(EVE);
  const dismissal = await written(group, ADA, { cmd: 'admin', member: key, on: false });
  group.cutOff(EVE);
  await (await group.start(EVE)).say({ cmd: 'delete', message });
  group.cutOff();
  await group.settled();
  await group.commit(ADA, 'later 1', 'later 2');
  await group.kill();
  for (const id of [ADA, BEN, EVE]) damageCopies(group.dataOf(id), dismissal);
  await group.restart(ADA, BEN, EVE);
  await sleep(30_000);
  await group.confirmMembers(ADA, { dismiss: [key] });
  expect(group.holdersOf('Ben was here')).toEqual([ADA, BEN, EVE]);
});

test.each([
  ['alone', 0],
  ['with the entry before it', 1],
])('a deletion that is lost %s reaches the member who was away', async (_, lostBefore) => {
  const group = await HeadlessGroup.of([ADA, BEN]);
  const message = await group.commit(BEN, SECRET);
  await group.kill(BEN);
  const before = await written(group, ADA, 'That was the wrong group');
  const deletion = await written(group, ADA, { cmd: 'delete', message });
  await group.commit(ADA, 'later 1', 'later 2');
  await group.kill();
  for (const record of [deletion, before].slice(0, 1 + lostBefore))
    damageCopies(group.dataOf(ADA), record, undefined, true);
  await group.restart(ADA, BEN);
  await until(() => expect(group.holdersOf(SECRET)).toEqual([]), 120_000);
  await group.peer(BEN).reads('later 2');
});
