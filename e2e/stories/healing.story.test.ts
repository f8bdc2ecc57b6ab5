/** A damaged database heals from the members. */
import { randomBytes, randomInt } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { markAsBackup } from '../../main/backup/mark-as-backup.ts';
import { finishSwap, healFolder } from '../../main/peer/data-folder/heal.ts';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import {
  finalTexts,
  letPass,
  pendingTexts,
  quit,
  World,
} from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { CHECKED_AT_OPENING } from '../../main/peer/storage/integrity-check.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  startPeer,
  until,
  valueOf,
} from '../../main/peer/testing/peers.ts';
import { files } from '../../main/platform/files.ts';
import { sleep } from '../../main/util/clock.ts';
import { APP_FOUNDER_ID, type PeerError } from '../../shared/model.ts';
import { type Payload, payloadOf } from '../../shared/record/payload.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { DAMAGE, damageWal } from '../damaged-log.ts';
import { replaceFolder } from '../host/folders.ts';
import { HeadlessGroup } from './headless-group.ts';

const [ADA, BEN, CLEO] = [APP_FOUNDER_ID, 3, 2];

/** Long enough to fill pages. */
function numbered(word: string, length: number): readonly string[] {
  return Array.from({ length }, (_, at) => `${word} ${at}.`.padEnd(200, '.'));
}

const damage: PeerError = { code: 'CORRUPT', message: 'damaged', fatal: true };

const ROUNDS = 40;

const HISTORY = [...numbered('old', 40), 'long '.repeat(2_000)];

function databaseFilesIn(folder: string): readonly string[] {
  return readdirSync(folder).filter((name) => /^lockstep\.db(?!-wal)/.test(name));
}

async function talkingGroup(): Promise<HeadlessGroup> {
  const group = await HeadlessGroup.of([ADA, BEN, CLEO]);
  await group.commit(ADA, ...HISTORY.slice(0, 15));
  await group.commit(CLEO, ...HISTORY.slice(15, 30));
  await group.commit(ADA, ...HISTORY.slice(30));
  return group;
}

/** Ends all peers, after this one has stored texts that no other has. */
async function writeUnsent(group: HeadlessGroup, id: number, ...texts: string[]): Promise<void> {
  await group.kill();
  const alone = await group.start(id);
  for (const text of texts) await alone.say(text);
  await group.kill();
}

/** Ends all peers, and damages the last such record on this one's disk. */
async function damageRecord(group: HeadlessGroup, id: number, is: (payload: Payload) => boolean) {
  await group.commit(id, 'goes on', 'and on');
  const entries = await group.peer(id).peer.history.entries(1, Infinity);
  const { body } = entries.findLast(
    (entry) => entry.kind === 'message' && is(payloadOf(entry.body)),
  );
  await group.kill();
  DAMAGE.bytes(group.dataOf(id), Buffer.from(body.subarray(4, 68)).toString('latin1'));
}

async function expectHealed(group: HeadlessGroup, id: number, texts: readonly string[]) {
  await group.peer(id).reaches({ healing: 'done' });
  await group.commit(id, 'afterwards');
  expect(await group.agreedTexts()).toEqual([...texts, 'afterwards']);
  expect(group.peer(id).peer.history.pending()).toEqual([]);
  expect(group.peer(id).status.id).toBe(id);
  expect(databaseFilesIn(group.dataOf(id))).toEqual(['lockstep.db']);
}

describe('over connections', () => {
  test.each([
    ['first', 'indexOf'],
    ['last', 'lastIndexOf'],
  ])('a removed member stays out if the %s copy of her removal is damaged', async (_, find) => {
    const group = await HeadlessGroup.of([ADA, BEN, CLEO]);
    const { key } = group.peer(CLEO).status;
    await group.kill(CLEO);
    await group.commit(ADA, { cmd: 'remove', member: key });
    await group.commit(ADA, 'without Cleo', 'goes on');
    const entries = await group.peer(BEN).peer.history.entries(1, Infinity);
    const { body } = entries.findLast(
      (entry) => entry.kind === 'message' && payloadOf(entry.body).kind === 'removal',
    );
    await group.kill();
    const path = join(group.dataOf(BEN), 'lockstep.db');
    const bytes = readFileSync(path);
    bytes[bytes[find](body.subarray(4, 68))] ^= 1;
    writeFileSync(path, bytes);

    const ben = await group.start(BEN);
    const cleo = group.spawn(CLEO);
    await ben.say('a secret');
    await sleep(60_000);
    expect(cleo.hasRead('a secret')).toBe(false);
    expect(ben.status.members.find((member) => member.key === key)).toMatchObject({
      removed: true,
    });
  });

  test.each([
    ['bytes', ADA],
    ['page', CLEO],
    ['header', ADA],
    ['truncation', CLEO],
  ] as const)('damage of the kind %s heals at peer %i, with what was unsent', async (kind, id) => {
    const group = await talkingGroup();
    await writeUnsent(group, id, 'unsent 1', 'unsent 2');
    DAMAGE[kind](group.dataOf(id), 'old 20.');
    const healed = await group.start(id);
    expect(healed.all('error')).toMatchObject([{ code: 'HEALING' }]);
    expect(healed.status).toMatchObject({ healing: 'fetching', stale: true });
    expect(pendingTexts(healed.peer)).toEqual(expect.arrayContaining(['unsent 1', 'unsent 2']));
    expect(databaseFilesIn(group.dataOf(id))).toEqual(['lockstep.db', 'lockstep.db.damaged']);
    await group.restart(...[ADA, BEN, CLEO].filter((other) => other !== id));
    await expectHealed(group, id, [...HISTORY, 'unsent 1', 'unsent 2']);
  });

  test('the damaged database goes when a message in it expires', async () => {
    const group = await talkingGroup();
    valueOf(await group.peer(ADA).peer.expiries.setLifetime({ seconds: 120 }));
    await group.commit(ADA, 'zqsecret');
    await group.kill();
    DAMAGE.bytes(group.dataOf(CLEO), 'old 20.');
    await group.start(CLEO);
    expect(databaseFilesIn(group.dataOf(CLEO))).toContain('lockstep.db.damaged');
    await until(() => expect(group.holdersOf('zqsecret')).not.toContain(CLEO), 130_000);
  });

  test('a bad frame in the write-ahead log costs no later write', async () => {
    const group = await talkingGroup();
    await group.kill(ADA, BEN);
    await group.peer(CLEO).say('unsent');
    await group.backUp(CLEO, { isMarked: false });
    await group.restore(CLEO);
    damageWal(group.dataOf(CLEO));
    await group.restart(ADA, BEN, CLEO);
    await expectHealed(group, CLEO, [...HISTORY, 'unsent']);
  });

  test('the texts after a lost unsent one are sent, once', async () => {
    const group = await talkingGroup();
    await writeUnsent(group, CLEO, 'unsent 1', 'unsent 2', 'unsent 3', 'unsent 4');
    DAMAGE.bytes(group.dataOf(CLEO), 'unsent 2');
    await group.restart(ADA, BEN, CLEO);
    await expectHealed(group, CLEO, [...HISTORY, 'unsent 1', 'unsent 3', 'unsent 4']);
  });

  test('the records after a lost unsent one keep their edits and their times', async () => {
    const group = await talkingGroup();
    await group.kill();
    const alone = await group.start(CLEO);
    await alone.say('Good morning');
    const code = await alone.say('The code is 4711');
    await alone.say({ cmd: 'edit', message: code, text: 'Ask me for the code' });
    await alone.say({ cmd: 'list', text: 'Regatta', start: '2030-06-01T18:00Z' });
    const late = await alone.say('The PIN is 1234');
    await group.kill();
    DAMAGE.bytes(group.dataOf(CLEO), 'Good morning');
    await (await group.start(CLEO)).say({ cmd: 'edit', message: late, text: 'No PIN here' });
    const [ada] = await group.restart(ADA, BEN);
    await group.peer(CLEO).reaches({ healing: 'done' });
    await group.settled();
    const finalWith = (text) =>
      ada.all('final').find((entry) => entry.text?.startsWith(text)).message;
    const editOf = (text) =>
      ada.all('final').find(({ edits }) => edits?.message === finalWith(text))?.edits.text;
    expect(['The code is 4711', 'The PIN is 1234'].map(editOf)).toEqual([
      'Ask me for the code',
      'No PIN here',
    ]);
    expect(await ada.ask({ cmd: 'result', message: finalWith('Regatta') })).toHaveProperty('start');
    expect(group.peer(CLEO).peer.status().hasLostMessages).toBe(true);
  });

  test('a member that was away fills the hole, and gets what only the damaged disk has', async () => {
    const group = await talkingGroup();
    await group.kill(BEN);
    await group.commit(CLEO, 'only on two disks');
    await group.kill();
    DAMAGE.bytes(group.dataOf(ADA), 'old 20.');
    const ada = await group.start(ADA);
    const { entries } = await ada.ask({ cmd: 'history' });
    expect(entries.flatMap(({ hole, text }) => (hole ? 'hole' : (text ?? [])))).toEqual([
      ...HISTORY.with(20, 'hole'),
      'only on two disks',
    ]);
    const ben = await group.start(BEN);
    await ben.reads('only on two disks');
    await group.start(CLEO);
    await expectHealed(group, ADA, [...HISTORY, 'only on two disks']);
  });

  test('an entry that no member has stays a hole, also for a newcomer, until its holder is back', async () => {
    const group = await talkingGroup();
    await group.kill();
    for (const id of [ADA, BEN]) DAMAGE.bytes(group.dataOf(id), 'old 20.');
    const [ada] = await group.restart(ADA, BEN);
    await sleep(30_000);
    letPass(DAY_MS);
    await ada.reaches({ healing: 'done' });
    await group.commit(ADA, 'meanwhile');
    const newcomer = await group.join(4, ADA);
    await newcomer.reads('meanwhile');
    expect(newcomer.texts).toEqual([...HISTORY.toSpliced(20, 1), 'meanwhile']);
    expect(newcomer.all('final').filter(({ hole }) => hole)).toHaveLength(1);
    await group.start(CLEO);
    await until(() => {
      for (const { status } of group.running) expect(status.holes).toBeUndefined();
    });
    expect(await group.agreedTexts()).toEqual([...HISTORY, 'meanwhile']);
  });

  test('a filled entry obeys a later deletion, and so does the damaged file', async () => {
    const group = await HeadlessGroup.of([ADA, BEN, CLEO]);
    const [early, late] = [
      await group.commit(ADA, 'secret 1'),
      await group.commit(ADA, 'secret 2'),
    ];
    await group.commit(ADA, 'goes on', 'and on');
    await group.kill(BEN);
    await group.commit(ADA, { cmd: 'delete', message: early });
    await group.commit(ADA, 'last');
    const [tombstone] = await group
      .peer(ADA)
      .peer.history.read({ only: { message: early }, from: 1, to: 99 });
    await group.kill();
    DAMAGE.bytes(group.dataOf(ADA), Buffer.from(tombstone.body.subarray(4, 68)).toString('latin1'));
    const ada = await group.start(ADA);
    expect(ada.peer.status().holes).toHaveLength(1);
    await ada.say({ cmd: 'delete', message: late });
    await until(() => expect(group.holdersOf('secret 2')).not.toContain(ADA), 60_000);
    await group.start(BEN);
    await until(() => expect(ada.peer?.status().holes).toBeUndefined());
    await sleep(5_000);
    expect(group.holdersOf('secret 1')).not.toContain(ADA);
  });

  test.each(['Here it comes', 'The wedding'])('damage in "%s" costs no file', async (text) => {
    const group = await HeadlessGroup.of([ADA, BEN]);
    const file = join(group.dataOf(ADA), '..', 'wedding.bin');
    writeFileSync(file, 'frames');
    await group.commit(ADA, 'Here it comes');
    const message = await group.commit(ADA, { cmd: 'send', file, text: 'The wedding' });
    await group.peer(BEN).downloads(message);
    await group.kill();
    rmSync(join(group.dataOf(BEN), 'files.noindex'), { recursive: true });
    DAMAGE.bytes(group.dataOf(ADA), text);
    const ada = await group.start(ADA);
    await ada.peer.files.loaded;
    await group.start(BEN);
    await ada.reaches({ healing: 'done' });
    expect(await ada.ask({ cmd: 'save', message, to: `${file}.saved` })).toMatchObject({
      event: 'saved',
    });
  });

  test('a hole that makes the description look void does not erase it', async () => {
    const group = await HeadlessGroup.of([ADA, BEN]);
    for (const on of [true, false]) await group.commit(ADA, { cmd: 'restrict-info', on });
    await group.commit(BEN, { cmd: 'description', text: 'Our rules' });
    await damageRecord(group, ADA, (payload) => payload.change?.verb === 'restrict');
    const ada = await group.start(ADA);
    await sleep(5_000);
    await group.start(BEN);
    await ada.reaches({ healing: 'done' });
    await group.settled();
    for (const { peer } of group.running) expect(peer.status().description?.text).toBe('Our rules');
  });

  test('a hole in place of an invite does not erase the requests that came with it', async () => {
    const group = await HeadlessGroup.of([ADA, BEN]);
    const waiting = () => group.peer(ADA).peer.status().applicants;
    // Otherwise Ben would record the requests too.
    group.cutOff(BEN);
    for (const [at, id] of [4, 5].entries()) {
      group.spawn(id, '--invite', await group.peer(ADA).invite({ asks: true }));
      await until(() => expect(waiting()).toHaveLength(at + 1));
      await group.kill(id);
    }
    group.cutOff();
    await damageRecord(group, ADA, ({ kind }) => kind === 'invite');
    const ada = await group.start(ADA);
    await sleep(5_000);
    await group.start(BEN);
    await ada.reaches({ healing: 'done' });
    await group.settled();
    await sleep(5_000);
    expect(waiting()).toHaveLength(2);
  });

  test('a damaged pending text that a member holds comes back, and doubles none', async () => {
    const group = await talkingGroup();
    await group.join(1, ADA);
    await group.join(4, ADA);
    await group.settled();
    await group.kill(ADA, 1, 4);
    for (const text of ['held 1', 'held 2']) await group.peer(CLEO).say(text);
    await group.peer(BEN).reads('held 2');
    await group.kill();
    DAMAGE.bytes(group.dataOf(CLEO), 'held 1');
    await group.restart(ADA, CLEO, 1, 4);
    await sleep(60_000);
    await group.start(BEN);
    await expectHealed(group, CLEO, [...HISTORY, 'held 1', 'held 2']);
  });

  test('a running leader heals when the background check finds the damage', async () => {
    const group = await talkingGroup();
    const later = Array.from({ length: CHECKED_AT_OPENING }, (_, at) => `later ${at}`);
    await Promise.all(later.map((text) => group.peer(BEN).peer.messages.sendText({ text })));
    await group.settled();
    await group.kill();
    DAMAGE.bytes(group.dataOf(ADA), 'old 20.');
    const [leader] = await group.restart(ADA, BEN, CLEO);
    expect(leader.all('error')).toEqual([]);
    await leader.reaches({ healing: 'done' });
    await group.settled();
    expect(leader.all('error').map(({ code }) => code)).not.toContain('CORRUPT');
    expect(await finalTexts(leader.peer)).toEqual(expect.arrayContaining([HISTORY[20], later[0]]));
    expect(leader.status.holes).toBeUndefined();
  });

  test('a voter that has lost an acknowledged entry forms no quorum with one that missed it', async () => {
    const group = await talkingGroup();
    await group.kill(BEN);
    await group.commit(CLEO, 'acknowledged');
    await group.kill();
    DAMAGE.bytes(group.dataOf(ADA), 'acknowledged');
    await group.restart(ADA, BEN);
    await group.peer(BEN).say('meanwhile');
    await sleep(60_000);
    expect(group.running.map(({ texts }) => texts)).toEqual([[], []]);
    await group.start(CLEO);
    await expectHealed(group, ADA, [...HISTORY, 'acknowledged', 'meanwhile']);
  });
});

describe('the swap', () => {
  test('yields a folder that opens, or changes nothing, wherever the damage is', async () => {
    const group = await talkingGroup();
    await writeUnsent(group, CLEO, 'unsent');
    const [folder, path] = [group.dataOf(CLEO), join(group.dataOf(CLEO), 'lockstep.db')];
    const intact = readFileSync(path);
    let healings = 0;
    for (let round = 0; round < ROUNDS; round++) {
      const bytes = Buffer.from(intact);
      // A page's header and cell pointers are at its start, and its rows at its end.
      for (let page = 0; page < bytes.length; page += 4_096) {
        const at = page + ((randomInt(-600, 40) + 4_096) % 4_096);
        if (randomInt(0, 4) === 0) randomBytes(randomInt(1, 20)).copy(bytes, at);
      }
      writeFileSync(path, bytes);
      const healed = await healFolder(folder, damage);
      valueOf(await finishSwap(folder));
      if (healed.ok) healings += Number(valueOf(markAsBackup(folder)) === 'damaged');
      else expect([healed.error.code, readFileSync(path).equals(bytes)]).toEqual(['CORRUPT', true]);
    }
    expect(healings).toBeGreaterThan(ROUNDS / 2);
  });

  test('bears a kill or a full disk at each step', async () => {
    const group = await talkingGroup();
    await group.kill(ADA, BEN);
    await group.peer(CLEO).say('unsent');
    await group.backUp(CLEO, { isMarked: false });
    await group.kill();
    const [folder, damaged] = [group.dataOf(CLEO), `${group.dataOf(CLEO)}-backup`];
    damageWal(damaged);
    const { rename } = files;
    for (const failing of ['.healed', '.damaged-wal', '.damaged', 'lockstep.db']) {
      replaceFolder(folder, damaged);
      Object.assign(files, {
        rename: (from: string, to: string) => {
          if (!to.endsWith(failing)) return rename(from, to);
          replaceFolder(`${folder}-killed`, folder);
          return Promise.reject(Object.assign(new Error('no space'), { code: 'ENOSPC' }));
        },
      });
      const refused = group.spawn(CLEO);
      expect([await refused.ended(), refused.all('error')]).toMatchObject([1, [{ code: 'DISK' }]]);
      Object.assign(files, { rename });
      for (const isKilled of [false, true]) {
        if (isKilled) replaceFolder(folder, `${folder}-killed`);
        const { peer, status } = await group.start(CLEO);
        expect([status.stale, pendingTexts(peer)]).toEqual([true, ['unsent']]);
        await group.kill();
      }
    }
  });

  test('is refused on a disk that keeps damaging, until the next day', async () => {
    const group = await talkingGroup();
    await group.kill();
    for (const text of ['old 30.', 'old 20.', 'old 10.']) {
      DAMAGE.bytes(group.dataOf(BEN), text);
      await group.start(BEN);
      await group.kill();
    }
    DAMAGE.bytes(group.dataOf(BEN), 'old 5.');
    await expectRefusal(group, BEN, 'the disk may be failing');
    letPass(DAY_MS);
    await group.restart(ADA, BEN, CLEO);
    await expectHealed(group, BEN, HISTORY);
  });

  async function expectRefusal(group: HeadlessGroup, id: number, reason: string): Promise<void> {
    const bytes = (): Buffer => readFileSync(join(group.dataOf(id), 'lockstep.db'));
    const [before, names] = [bytes(), readdirSync(group.dataOf(id))];
    const refused = group.spawn(id);
    expect(await refused.ended()).toBe(1);
    const message = expect.stringContaining(reason);
    expect(refused.all('error')).toMatchObject([{ code: 'CORRUPT', message }]);
    expect([bytes().equals(before), readdirSync(group.dataOf(id))]).toEqual([true, names]);
  }

  test('takes the keys from their spare copy, and is refused if both are damaged', async () => {
    const group = await HeadlessGroup.of([ADA, BEN]);
    await group.kill();
    await group.start(BEN, '--name', 'Benedict');
    await group.kill();
    const path = join(group.dataOf(BEN), 'lockstep.db');
    writeFileSync(path, readFileSync(path, 'latin1').replace('Benedict', '#enedict'), 'latin1');
    expect((await group.start(BEN)).all('error')).toMatchObject([{ code: 'HEALING' }]);
    await group.kill();
    DAMAGE.bytes(group.dataOf(BEN), 'Benedict');
    await expectRefusal(group, BEN, 'keys cannot be read');
  });
});

describe('by mail only', () => {
  test.each([
    ['sole voter', 'entry 1'],
    ['sole voter', 'first'],
    ['sole voter', 'second'],
    ['sole voter', 'unsent'],
    ['phone', 'entry 1'],
    ['phone', 'second'],
    ['phone', 'unsent'],
  ])('a %s heals damage in "%s"', async (who, text) => {
    const world = await World.create();
    const [ada, ben] = await world.pairByMail(['first']);
    const given = (person: typeof ada) => ({ learner: person === ben });
    const visit = async (person: typeof ada, says?: string) => {
      const peer = await person.startAndRead(given(person));
      if (says !== undefined) valueOf(await peer.messages.sendText({ text: says }));
      await sleep(20_000);
      const seen = [await finalTexts(peer), pendingTexts(peer), peer.status().stale];
      await quit(peer);
      return seen;
    };
    await visit(ben, 'second');
    await visit(ada, 'third');
    await visit(ben);
    const [victim, other] = who === 'phone' ? [ben, ada] : [ada, ben];
    for (const relay of world.relays) relay.disappear();
    const offline = await victim.start(given(victim));
    for (const unsent of ['unsent', 'last'])
      valueOf(await offline.messages.sendText({ text: unsent }));
    await sleep(5_000);
    const { hash } = (await offline.history.entries(1, 1))[0];
    await offline.close();
    for (const relay of world.relays) relay.reappear();
    DAMAGE.bytes(victim.data, text === 'entry 1' ? Buffer.from(hash).toString('latin1') : text);

    await quit(await victim.startAndRead({ ...given(victim), damage }));
    for (const person of [other, victim, other]) await visit(person);
    // The text after a lost one waits a day for the members.
    if (text === 'unsent') {
      letPass(DAY_MS);
      for (const person of [victim, other, victim, other]) await visit(person);
    }
    const texts = ['first', 'second', 'third', ...(text === 'unsent' ? [] : ['unsent']), 'last'];
    for (const person of [victim, other])
      expect(await visit(person)).toEqual([texts, [], undefined]);
    expect(databaseFilesIn(victim.data)).toEqual(['lockstep.db']);
  });
});

describe('in the app', () => {
  test('the conversation, its search and the read marks are as before', async () => {
    const ada = await startPeer(ADA, { groupName: 'Club' });
    await joinPeer(BEN, ada.peer);
    const cleo = await TestApp.open('Cleo');
    await cleo.join(await linkOf(ada.peer), 'Club', 'Cleo');
    const say = async (text: string): Promise<void> => {
      await finalAt(ada.peer, ada.peer.messages.sendText({ text }));
      await until(() =>
        expect(cleo.group('Club').snapshot().conversation.rows.at(-1)?.text).toBe(text),
      );
    };
    for (const text of ['Apples', 'Bananas', 'Cherries']) await say(text);
    cleo.read('Club');
    await say('Dates');
    const { ref } = cleo.group('Club');
    await cleo.quit();
    cleo.ringing.clear();
    DAMAGE.bytes(cleo.store.folderOf(ref), 'Bananas');

    await cleo.start();
    await until(() => expect(cleo.group('Club').snapshot().status?.healing).toBe('done'));
    await cleo.say('Club', 'Figs');
    await until(() =>
      expect(cleo.texts('Club')).toEqual(['Apples', 'Bananas', 'Cherries', 'Dates', 'Figs']),
    );
    const { queries } = cleo.group('Club').openGroup;
    await until(async () => {
      const { hits } = await queries.search({ query: 'bananas', before: null, limit: 5 });
      expect(hits).toHaveLength(1);
    });
    await cleo.group('Club').recountUnread();
    expect(cleo.group('Club').snapshot().unread.count).toBe(1);
    expect(JSON.stringify([...cleo.ringing.values()])).not.toMatch(/Bananas|Cherries/);
  });

  test('an open group stays open when the background check finds the damage', async () => {
    const ada = await startPeer(ADA, { groupName: 'Club' });
    const cleo = await TestApp.open('Cleo');
    await cleo.join(await linkOf(ada.peer), 'Club', 'Cleo');
    const later = Array.from({ length: CHECKED_AT_OPENING }, (_, at) => `later ${at}`);
    await Promise.all(['Bananas', ...later].map((text) => ada.peer.messages.sendText({ text })));
    await until(() => expect(cleo.texts('Club').at(-1)).toBe(later.at(-1)));
    await cleo.untilSettled('Club');
    const { ref } = cleo.group('Club');
    await cleo.quit();
    DAMAGE.bytes(cleo.store.folderOf(ref), 'Bananas');

    await cleo.start();
    await until(() => expect(cleo.status('Club').healing).toBeUndefined());
    const phases = new Set<string>();
    await until(() => {
      phases.add(cleo.manager.get(ref).phase.kind);
      expect(cleo.status('Club').healing).toBe('done');
    });
    await cleo.say('Club', 'Figs');
    await until(() => expect(cleo.texts('Club').slice(-2)).toEqual([later.at(-1), 'Figs']));
    expect([...phases]).toEqual(['open']);
  });

  test('a group of one goes on, and its conversation shows where something is missing', async () => {
    const ada = await TestApp.open('Ada');
    await ada.startGroup('Diary');
    for (const text of ['Monday', 'Tuesday', 'Wednesday']) await ada.say('Diary', text);
    await ada.untilSettled('Diary');
    const { ref } = ada.group('Diary');
    await ada.quit();
    DAMAGE.bytes(ada.store.folderOf(ref), 'Tuesday');
    await ada.start();
    const shown = () =>
      ada
        .group('Diary')
        .snapshot()
        .conversation.rows.flatMap(({ kind, text }) => (kind === 'hole' ? kind : (text ?? [])));
    await until(() => expect(shown()).toEqual(['Monday', 'hole', 'Wednesday']));
    valueOf(await ada.manager.get(ref).opener.forkGroup({ how: 'create' }));
    await until(() => expect(ada.status('Diary').healing).toBe('done'));
    await ada.say('Diary', 'Thursday');
    await until(() => expect(shown()).toEqual(['Monday', 'hole', 'Wednesday', 'Thursday']));
    expect(readdirSync(ada.store.folderOf(ref))).not.toContain('lockstep.db.damaged');
  });
});
