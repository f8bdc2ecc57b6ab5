import { network } from '#platform/network';
import { Diagnostics, probeAddress, groupSeedsByHost } from './diagnostics.ts';
import { expect, onTestFinished, test, vi } from 'vitest';

test('seeds with the same peer id are one host, in any order', () => {
  const seeds = ['7:10.0.0.5:6001', '8:10.0.0.6:6001', '7:[fd00::5]:6001', '10.0.0.9:6001'];
  expect(groupSeedsByHost(seeds)).toEqual([
    '10.0.0.5:6001,[fd00::5]:6001',
    '10.0.0.6:6001',
    '10.0.0.9:6001',
  ]);
});

test('an address that this peer has itself belongs to a computer in another network', async () => {
  const place = { host: '192.0.2.7', port: 6001 };
  expect(await probeAddress(place, place)).toBe('other-network');
});

test('only current members are probed', async () => {
  const probe = vi.spyOn(network, 'probePort').mockResolvedValue('not-running');
  onTestFinished(() => probe.mockRestore());
  const members = [{}, {}, { excluded: true }, { departed: true }, { uninvited: true }].map(
    (part, id) => ({ id, name: `${id}`, address: `127.0.0.1:${6000 + id}`, ...part }),
  );
  await new Diagnostics({
    network: { listening: null },
    status: { current: () => ({ id: 0, members, peers: [] }) },
  }).test();
  expect(probe.mock.calls.map(([{ port }]) => port)).toEqual([6001]);
});
