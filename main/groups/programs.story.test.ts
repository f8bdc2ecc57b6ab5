/** What an app makes of a message that a program has posted through its own user's peer. */
import { until, valueOf } from '../peer/testing/peers.ts';
import { linkedApp, TestApp, untilInStep } from '../user/devices/testing/apps.ts';
import { expect, test } from 'vitest';

test('it is unread and notifies on the user’s other device, and marks nothing as read there', async () => {
  const server = await TestApp.open('Server');
  await server.startGroup('Lab');
  const laptop = await linkedApp('Laptop', server);
  await untilInStep(server, laptop);
  laptop.read('Lab');
  const { messages } = await server.group('Lab').peerHandle.whenRunning();
  for (const text of ['Started', 'Failed'])
    valueOf(await messages.sendText({ text, program: 'CI' }));
  await laptop.untilSettled('Lab');
  const author = 'Program “CI” via Ada';
  await until(() =>
    expect(laptop.card('Lab')).toMatchObject({
      unread: 2,
      newest: { author, isSelf: false, text: 'Failed' },
    }),
  );
  await until(() =>
    expect([...laptop.ringing.values()].at(-1)?.body).toContain(`${author}: Failed`),
  );
  await laptop.quit();
  await laptop.start();
  await until(() => expect(laptop.card('Lab').unread).toBe(2));
});
