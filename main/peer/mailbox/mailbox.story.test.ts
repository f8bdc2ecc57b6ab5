/** The mailbox between real peers in this process that are never online together, over two test relays. */
import { until, valueOf } from '../testing/peers.ts';
import { numberedTexts, pendingTexts, quit, World } from './scenarios/testing/world.ts';
import { expect, test } from 'vitest';

test('a pair that never meets joins, talks, and sees the same final numbers', async () => {
  const world = await World.create();
  const people = await world.pairByMail(['before']);
  let ben = await people[1].start();
  await until(async () =>
    expect((await numberedTexts(ben)).map(([, text]) => text)).toEqual(['before']),
  );
  const hello = valueOf(await ben.messages.sendText({ text: 'hello' }));
  const adaKey = ben.status().members.find(({ name }) => name === 'Ada')?.key;
  await until(() =>
    expect(ben.mailbox.deliveries()).toContainEqual({
      message: hello,
      leftFor: [adaKey],
      deliveredTo: [],
    }),
  );
  await ben.stop();

  const ada = await people[0].start();
  await until(async () => expect(await numberedTexts(ada)).toHaveLength(2));
  valueOf(await ada.messages.sendText({ text: 'x'.repeat(60_000) }));
  await until(async () => expect(await numberedTexts(ada)).toHaveLength(3));
  const numbered = await numberedTexts(ada);
  await quit(ada);

  ben = await people[1].start();
  await until(async () => expect(await numberedTexts(ben)).toEqual(numbered));
  await until(() =>
    expect(ben.mailbox.deliveries()).toContainEqual({
      message: hello,
      leftFor: [],
      deliveredTo: [adaKey],
    }),
  );
});

test('a joining peer without the history reads the newest messages and writes, also after a restart', async () => {
  const world = await World.create();
  const history = Array.from({ length: 300 }, (_, i) => `${i} ${'x'.repeat(200)}`);
  const people = await world.pairByMail(history);
  let ben = await people[1].start();
  await until(() => expect(pendingTexts(ben)).toContain(history.at(-1)));
  expect(ben.status().commit).toBe(0);
  const hello = valueOf(await ben.messages.sendText({ text: 'hello' }));
  await quit(ben);

  const ada = await people[0].start();
  await until(async () => expect((await numberedTexts(ada)).at(-1)?.[1]).toBe('hello'));
  valueOf(await ada.messages.sendText({ text: 'welcome' }));
  await quit(ada);

  ben = await people[1].start();
  await until(() =>
    expect(pendingTexts(ben)).toEqual(expect.arrayContaining(['welcome', 'hello', history.at(-1)])),
  );
  const delivered = { message: hello, leftFor: [], deliveredTo: [ada.status().key] };
  await until(() => expect(ben.mailbox.deliveries()).toContainEqual(delivered));
});
