import { expect, test, vi } from 'vitest';
import { originOf } from './subnets.ts';

vi.mock('node:os', () => ({ networkInterfaces: () => ({ wifi: [{ cidr: '198.51.100.7/24' }] }) }));

test.each([
  ['::ffff:192.168.1.5', '192.168.1.5', true],
  ['fe80::1%wlan0', 'fe80::1', true],
  ['198.51.100.99', '198.51.100.99', true],
  ['::ffff:203.0.113.5', '203.0.113.5', false],
  ['2001:db8::1', '2001:db8::1', false],
  ['', '', false],
])('%s is the host %s, local: %s', (address, host, isLocal) => {
  expect(originOf(address)).toEqual({ host, isLocal });
});
