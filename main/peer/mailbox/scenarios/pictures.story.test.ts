/** Reduced pictures between peers that are never online together. */
import { webpOfSize } from '../../../../shared/files/testing/samples.ts';
import { linkOf, until, valueOf } from '../../testing/peers.ts';
import { sendPhoto } from './testing/photos.ts';
import {
  finalTexts,
  namesAt,
  pendingTexts,
  type Person,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

function hasReduced({ data }: Person, text: string): boolean {
  const files = readdirSync(data, { withFileTypes: true }).filter((one) => one.isFile());
  return files.some(({ name }) => readFileSync(join(data, name)).includes(text.repeat(3)));
}

test('a photo takes one envelope, and its deletion after a restart erases it on both disks', async () => {
  const world = await World.create();
  const people = await world.pairByMail();
  let ada = await people[0].startAndRead();
  const posted = world.watch();
  const message = await sendPhoto(ada, 'the hut');
  await quit(ada);
  expect(posted().filter(({ content }) => content.length > 12_000)).toHaveLength(1);
  let ben = await people[1].startAndRead();
  await until(async () => expect(await finalTexts(ben)).toEqual(['the hut']));
  await quit(ben);
  expect(people.map((one) => hasReduced(one, 'the hut'))).toEqual([true, true]);

  ada = await people[0].startAndRead();
  valueOf(await ada.messages.deleteMessage({ message }));
  valueOf(await ada.messages.sendText({ text: 'gone' }));
  await until(async () => expect(await finalTexts(ada)).toEqual(['gone']));
  await quit(ada);
  ben = await people[1].startAndRead();
  await until(async () => expect(await finalTexts(ben)).toEqual(['gone']));
  await quit(ben);
  expect(people.map((one) => hasReduced(one, 'the hut'))).toEqual([false, false]);
});

test('a text after ten photos is posted within a relay’s burst', async () => {
  const world = await World.create();
  const people = await world.pairByMail();
  // She numbers the record in which Ben has announced his features.
  await quit(await people[0].startAndRead());
  const posted = world.watch();
  const ada = await people[0].startAndRead();
  for (let n = 0; n < 10; n++) await sendPhoto(ada, `photo ${n}`, webpOfSize(640, 480, 10 * 1024));
  valueOf(await ada.messages.sendText({ text: 'that was all' }));
  await until(async () => expect(await finalTexts(ada)).toContain('that was all'));
  await quit(ada);
  expect(posted().length).toBeLessThanOrEqual(6);
  const ben = await people[1].start();
  await until(async () => expect(await finalTexts(ben)).toContain('that was all'));
});

test('a welcome has the texts first, and the newest photo in the room that is left', async () => {
  const world = await World.create();
  const people = [world.person(2, 'Ada'), world.person(1, 'Ben')] as const;
  let ada = await people[0].start();
  await until(() => expect(ada.status().mailbox?.state).toBe('on'));
  const texts = ['x'.repeat(8_000), 'one', 'two', 'three'] as const;
  valueOf(await ada.messages.sendText({ text: texts[0] }));
  for (const text of texts.slice(1)) await sendPhoto(ada, text);
  const inviteLink = await linkOf(ada);
  await quit(ada);
  await requestToJoin(people[1], inviteLink);
  ada = await people[0].start();
  await until(() => expect(namesAt(ada)).toContain('Ben'));
  await quit(ada);
  const ben = await people[1].start({ inviteLink });
  await until(() => expect(pendingTexts(ben).toSorted()).toEqual(texts.toSorted()));
  // Without the history he knows nobody's features, and has no quorum.
  await sendPhoto(ben, 'mine');
  await quit(ben);
  expect(['one', 'three'].map((text) => hasReduced(people[1], text))).toEqual([false, true]);
  ada = await people[0].start();
  await until(() => expect(hasReduced(people[0], 'mine')).toBe(true));
});
