import { expect, test } from 'vitest';
import { probeAddress, groupSeedsByHost } from './diagnostics.ts';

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
