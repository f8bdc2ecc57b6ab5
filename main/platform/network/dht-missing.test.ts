/** The addons of the public network are missing, or the system keeps them out. */
import { expect, test, vi } from 'vitest';
import { createIdentity } from '../../peer/keys/identity.ts';
import type { TransportOwner } from '../../peer/network/transport.ts';
import { createDhtTransport } from './dht-transport.ts';

vi.mock('hyperdht', () => {
  throw new Error('blocked by a rule');
});

test('a peer that can reach nobody elsewhere says why, and goes on', async () => {
  const { privateKey } = createIdentity();
  const carrier = createDhtTransport({ privateKey, bootstrap: [], group: () => null });
  const found = vi.fn<TransportOwner['found']>();
  const nothing = (): undefined => undefined;
  const owner = { enter: () => null, accepted: nothing, moved: nothing, failed: nothing, found };
  const listening = await carrier.listen({ host: '127.0.0.1', port: 0 }, owner);
  await vi.waitFor(() => expect(found).toHaveBeenCalledWith(false, expect.any(String)));
  if (!listening.ok) throw listening.error;
  expect(await carrier.dial(listening.value)).toMatchObject({ error: { kind: 'silent' } });
  await carrier.close();
});
