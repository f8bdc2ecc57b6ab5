/** What a browser has stored of itself, once a backup has brought it into the app. */
import { network } from '#platform/network';
import { expect, test } from 'vitest';
import { err } from '../../shared/util/result.ts';
import { DeviceStore } from '../user/devices/device-store.ts';
import { createLocalDevice } from '../user/devices/linking.ts';
import { openSettingsStore } from '../groups/settings/settings-store.ts';
import { atStoredPorts } from '../peer/network/testing/stored-ports.ts';
import type { Transport } from '../peer/network/transport.ts';
import { SILENT, startPeer, temporaryFolder } from '../peer/testing/peers.ts';

function unprivilegedTransport(): Transport {
  const real = network.createTransport();
  const refusal = err(Object.assign(new Error('denied'), { code: 'EACCES' }));
  return {
    listen: async (at, owner) => (at.port === 1 ? refusal : real.listen(at, owner)),
    dial: (to) => real.dial(to),
    close: () => real.close(),
  };
}

test('the placeholder port gives way to a free one', async () => {
  const { data, peer } = await startPeer(1, { port: 1, createTransport: atStoredPorts() });
  await peer.close();
  const { events } = await startPeer(1, { data, createTransport: unprivilegedTransport });
  expect(events.find(({ kind }) => kind === 'ready').port).toBeGreaterThan(1);
});

test('the device keeps its id and name, and becomes a computer', () => {
  const deps = { settingsStore: openSettingsStore(temporaryFolder(), SILENT), logger: SILENT };
  const openAs = (kind: 'computer' | 'phone') =>
    new DeviceStore(deps, createLocalDevice({ kind, site: () => 'site' }, kind));
  const phone = openAs('phone');
  const { id } = phone.head.self;
  expect(openAs('computer').head.self).toEqual({
    id,
    name: 'phone',
    kind: 'computer',
    version: 1,
  });
});
