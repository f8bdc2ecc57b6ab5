/** A sole voter whose data folder is replaced with an old copy that nothing marks as one (M6, M7). */
import { temporaryFolder, until, valueOf } from '../../testing/peers.ts';
import { finalTexts, letPass, numberedTexts, pendingTexts, quit, World } from './testing/world.ts';
import { cpSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';

/** Ada's folder lacks the final text "lost", which Ben has. */
async function rolledBack() {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail(['old']);
  const copy = temporaryFolder();
  cpSync(ada.data, copy, { recursive: true });
  const voter = await ada.start();
  valueOf(await voter.messages.sendText({ text: 'lost' }));
  await until(async () => expect(await finalTexts(voter)).toEqual(['old', 'lost']));
  await quit(voter);
  const withEntries = new Set(world.events.map(({ id }) => id));
  const reader = await ben.start();
  await until(async () => expect(await finalTexts(reader)).toEqual(['old', 'lost']));
  await quit(reader);
  rmSync(ada.data, { recursive: true });
  cpSync(copy, ada.data, { recursive: true });
  return { ada, ben, withEntries, world };
}

test('it adopts what it lacks before it numbers anything, and its later messages become final', async () => {
  const { ada, ben } = await rolledBack();
  let voter = await ada.start();
  valueOf(await voter.messages.sendText({ text: 'at once' }));
  await until(async () => expect(await finalTexts(voter)).toEqual(['old', 'lost', 'at once']));
  await quit(voter);
  voter = await ada.start();
  valueOf(await voter.messages.sendText({ text: 'later' }));
  await until(async () => expect(await finalTexts(voter)).toHaveLength(4));
  const numbered = await numberedTexts(voter);
  await quit(voter);

  const reader = await ben.start();
  await until(async () => expect(await numberedTexts(reader)).toEqual(numbered));
});

test('having seen only the checkpoint, it numbers nothing even after a restart, until mail brings the entries', async () => {
  const { ada, ben, withEntries, world } = await rolledBack();
  for (const relay of world.relays) relay.lose(({ id }) => withEntries.has(id));
  let voter = await ada.startAndRead();
  await until(() => expect(voter.status().stale).toBe(true));
  await quit(voter);

  for (const relay of world.relays) relay.lose();
  letPass(120_000);
  voter = await ada.startAndRead();
  valueOf(await voter.messages.sendText({ text: 'new' }));
  await until(() => expect(voter.status().stale).toBe(true));
  expect([await finalTexts(voter), pendingTexts(voter)]).toEqual([['old'], ['new']]);
  await quit(voter);

  await quit(await ben.startAndRead());
  voter = await ada.start();
  await until(async () => expect(await finalTexts(voter)).toEqual(['old', 'lost', 'new']));
});
