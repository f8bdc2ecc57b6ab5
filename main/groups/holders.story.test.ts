/** What an app remembers of who has the user's messages. */
import { until } from '../peer/testing/peers.ts';
import { TestApp } from '../user/devices/testing/apps.ts';
import { meet } from '../user/direct/testing/chats.ts';
import { expect, test } from 'vitest';

test('a pending message is remembered as held by the device that has confirmed it, and by no other', async () => {
  const apps = await Promise.all(['A', 'B', 'C', 'D', 'E'].map((name) => TestApp.open(name)));
  await meet('Choir', apps[0], ...apps.slice(1));
  for (const app of apps) await app.untilSettled('Choir');
  const [writer, leader, ...rest] = apps.toSorted(
    (a, b) => a.status('Choir').id - b.status('Choir').id,
  );
  await Promise.all(rest.map((app) => app.kill()));
  const { id, key } = leader.status('Choir');
  await until(() =>
    expect(writer.status('Choir')).toMatchObject({ leader: id, established: false }),
  );
  const view = () => writer.group('Choir').snapshot();
  const held = () =>
    view().pending.map((one) => view().presence.lastSeen[key]?.holds?.includes(one.id));
  await writer.say('Choir', 'heard');
  await until(() => expect(held()).toEqual([true]));

  await leader.kill();
  await writer.say('Choir', 'unheard');
  await until(() => expect(writer.status('Choir').leader).not.toBe(id));
  await writer.quit();
  await writer.start();
  await until(() => expect(held()).toEqual([true, false]));
});
