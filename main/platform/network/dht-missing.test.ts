/** The DHT's native addons are missing, or the system blocks them. */
import { expect, test, vi } from 'vitest';
import type { TransportOwner } from '../../peer/network/transport.ts';
import { DhtNodes } from './dht-nodes.ts';
import { DhtTransport } from './dht-transport.ts';
import { newDhtKeys } from './testing/dht-keys.ts';

vi.mock('hyperdht', () => {
  throw new Error('blocked by a rule');
});

test("a transport that can't load the DHT reports why, and fails its dials", async () => {
  const carrier = new DhtTransport(
    { bootstrap: [], groupId: () => null },
    newDhtKeys(),
    new DhtNodes(),
  );
  const found = vi.fn<TransportOwner['onDhtReachability']>();
  const nothing = (): undefined => undefined;
  const owner = {
    enter: () => null,
    accepted: nothing,
    onAddressChanged: nothing,
    failed: nothing,
    onDhtReachability: found,
  };
  const listening = await carrier.listen({ host: '127.0.0.1', port: 0 }, owner);
  await vi.waitFor(() => expect(found).toHaveBeenCalledWith(false, expect.any(String)));
  if (!listening.ok) throw listening.error;
  expect(await carrier.dial(listening.value)).toMatchObject({ error: { kind: 'silent' } });
  await carrier.close();
});
