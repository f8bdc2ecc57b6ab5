/** Random damage on any of a group's disks, compared with the undamaged group. */
import { randomInt } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { letPass, pendingTexts } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { until } from '../../main/peer/testing/peers.ts';
import { sleep } from '../../main/util/clock.ts';
import { APP_FOUNDER_ID } from '../../shared/model.ts';
import { isHole } from '../../shared/holes/holes.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { sampleOf } from '../setup/sample.ts';
import { HeadlessGroup } from './headless-group.ts';

const [ADA, BEN, CLEO] = [APP_FOUNDER_ID, 3, 2];
const IDS = [ADA, BEN, CLEO];
const SECTOR_BYTES = 512;
/** At least what a row has on either side of its text. */
const ROW_OVERHEAD = 200;

const padded = (text) => text.padEnd(randomInt(10, 400), '.');

/** A conversation with a seat, an edit and a deletion. One member may miss its second half, and one has unsent records. */
async function talk(group) {
  const event = await group.commit(ADA, {
    cmd: 'list',
    text: 'Who takes the ticket?',
    options: [{ label: 'Ticket', seats: 1 }],
  });
  const absent = [null, BEN, CLEO][randomInt(0, 3)];
  for (let n = 0; n < 30; n++) {
    if (n === 15 && absent !== null) await group.kill(absent);
    const present = IDS.filter((id) => group.peer(id).exitCode === null);
    const author = present[randomInt(0, present.length)];
    const message = await group.commit(author, padded(`text ${n}`));
    if (n % 7 === 3) await group.commit(author, { cmd: 'edit', message, text: `edited ${n}` });
    if (n % 11 === 5) await group.commit(author, { cmd: 'delete', message });
    if (n % 10 === 9) await group.commit(author, { cmd: 'pick', message: event, option: 1 });
  }
  await sleep(5_000);
  const entries = await group.peer(ADA).peer.history.entries(1, 1_000);
  const result = await group.peer(ADA).ask({ cmd: 'result', message: event });
  await group.kill();
  const writer = await group.start(CLEO);
  const unsent = [];
  for (const n of [1, 2, 3]) {
    unsent.push(padded(`unsent ${n}`));
    await writer.say(unsent.at(-1));
  }
  await group.kill();
  return { entries, event, seated: result.options[0].seated, unsent };
}

/** Returns a test of whether the row with these bytes lies untouched in the file. */
function damage(folder, bodies) {
  const path = join(folder, 'lockstep.db');
  const intact = readFileSync(path);
  const bytes = Buffer.from(intact);
  for (let hits = randomInt(0, 4) === 0 ? 0 : randomInt(1, 5); hits > 0; hits--) {
    // Most hits go to a row, and the same few rows are likely on each disk.
    const near = intact.indexOf(bodies[randomInt(0, bodies.length)]);
    const at =
      near < 0 || randomInt(0, 4) === 0 ? randomInt(0, bytes.length) : near + randomInt(-100, 200);
    const sector = at - (at % SECTOR_BYTES);
    if (randomInt(0, 2) === 0) bytes[at] ^= 1 << randomInt(0, 8);
    else bytes.fill(0, sector, sector + SECTOR_BYTES);
  }
  writeFileSync(path, bytes);
  return (body) => {
    const at = intact.indexOf(body);
    const [from, to] = [at - ROW_OVERHEAD, at + body.length + ROW_OVERHEAD];
    return at >= 0 && intact.subarray(from, to).equals(bytes.subarray(from, to));
  };
}

const rounds = Array.from({ length: 24 }, (_, round) => round);

test.each(sampleOf(rounds, 8))(
  'damage costs only what is whole nowhere, round %i',
  async (round) => {
    for (let skipped = 0; skipped < round; skipped++) randomInt(0, 2);
    const group = await HeadlessGroup.of(IDS);
    const { entries, event, seated, unsent } = await talk(group);
    const messages = entries.filter(({ kind }) => kind === 'message');
    const targets = Array.from(
      { length: 4 },
      () => messages[randomInt(0, messages.length - 4)].body,
    );
    const wholeOn = IDS.map((id) =>
      damage(group.dataOf(id), [...targets, ...(id === CLEO ? [Buffer.from(unsent[1])] : [])]),
    );
    const isWholeSomewhere = (body) => wholeOn.some((isWhole) => isWhole(body));

    const late = IDS[randomInt(0, IDS.length)];
    await group.restart(...IDS.filter((id) => id !== late));
    await sleep(30_000);
    await group.start(late);
    await sleep(60_000);
    const wasAsked = group.peer(ADA).status.unconfirmed !== undefined;
    await group.confirmMembers(ADA);
    letPass(DAY_MS);
    await until(() => {
      for (const { peer } of group.running) expect(peer.status().healing).not.toBe('fetching');
    }, 120_000);
    await group.commit(BEN, 'afterwards');
    const texts = await group.agreedTexts();

    expect(group.running).toHaveLength(IDS.length);
    for (const run of group.running) {
      const healed = await run.peer.history.entries(1, entries.length);
      const lost = entries.filter((entry, at) => isHole(healed[at]));
      expect(lost.filter(({ kind, body }) => kind === 'message' && isWholeSomewhere(body))).toEqual(
        [],
      );
      if (wasAsked) expect(lost).not.toEqual([]);
      const kept = (log) => log.filter(({ seq }) => !lost.some((entry) => entry.seq === seq));
      expect(kept(healed)).toEqual(kept(entries));
      expect(run.peer.status().holes?.flatMap(([from, to]) => to - from + 1) ?? []).toSatisfy(
        (lengths) => lengths.reduce((sum, length) => sum + length, 0) === lost.length,
      );
      if (lost.length === 0)
        expect((await run.ask({ cmd: 'result', message: event })).options[0].seated).toEqual(
          seated,
        );
      expect(pendingTexts(run.peer)).toEqual([]);
      expect(run.all('error').map(({ code }) => code)).not.toContain('DIVERGED');
    }
    const sent = texts.filter((text) => text.startsWith('unsent'));
    expect(sent).toEqual(unsent.filter((text) => sent.includes(text)));
    expect(sent).toEqual(
      expect.arrayContaining(unsent.filter((one) => wholeOn[2](Buffer.from(one)))),
    );
    if (sent.length < unsent.length)
      expect(group.peer(CLEO).peer.status().hasLostMessages).toBe(true);
  },
);
