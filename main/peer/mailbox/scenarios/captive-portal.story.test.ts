/** The network lets nothing through for so long that every backoff is at its longest. */
import { sleep } from '../../../util/clock.ts';
import { until, valueOf } from '../../testing/peers.ts';
import { sendFile } from './testing/blobs.ts';
import { World } from './testing/world.ts';
import { randomBytes } from 'node:crypto';
import { expect, test } from 'vitest';

test('a new message ends the backoff of relays and uploads', async () => {
  const world = await World.withFileServers();
  const [ada] = await world.pairByMail();
  const peer = await ada.startAndRead();
  const states = () => peer.status().mailbox.relays.map(({ state }) => state);
  for (const { faults } of world.servers) faults.requestsLeft = 0;
  await sendFile(peer, randomBytes(90_000));
  for (const relay of world.relays) relay.disappear();
  await sleep(12 * 60_000);
  expect(states()).toEqual(['unreachable', 'unreachable']);

  for (const { faults } of world.servers) faults.requestsLeft = undefined;
  for (const relay of world.relays) relay.reappear();
  await sleep(2_000);
  expect([states(), world.servers[0].blobs.size]).toEqual([['unreachable', 'unreachable'], 0]);
  valueOf(await peer.messages.sendText({ text: 'I have arrived' }));
  await until(() => {
    expect(states()).toEqual(['ok', 'ok']);
    expect(world.servers[0].blobs.size).toBeGreaterThan(0);
  }, 5_000);
});
