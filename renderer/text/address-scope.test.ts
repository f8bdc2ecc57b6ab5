/** Tests that an invite is never reported to work from where it cannot. */
import { expect, test } from 'vitest';
import { isReachableFromInternet, addressScopeOf } from './address-scope.ts';

test.each([
  ['computer', ['1:127.0.0.1:6001', 'localhost:6001', '2:[::1]:6001']],
  ['network', ['1:192.168.1.20:6001', '1:[2001:db8::1]:6001']],
  ['network', ['10.0.0.1:6001', '192.0.0.2:6001']],
  ['network', ['1:127.0.0.1:6001', '3:172.20.0.1:6001']],
  ['network', ['3:100.101.102.103:6001', 'attic:6001', 'attic.local:6001']],
  ['everywhere', ['1:192.168.1.20:6001', '2:203.0.113.7:6001']],
  ['everywhere', ['172.32.0.1:6001']],
  ['everywhere', ['chat.example.org:6001']],
  ['everywhere', ['your group']],
] as const)('%s: %j', (reach, places) => {
  expect(addressScopeOf(places)).toBe(reach);
});

test.each([
  [true, 'on', ['1:192.168.1.20:6001', '1:a0.dht.alt:1']],
  [false, 'on', ['1:192.168.1.20:6001']],
  [false, 'seeking', ['1:192.168.1.20:6001', '1:a0.dht.alt:1']],
  [false, 'blocked', ['1:a0.dht.alt:1']],
  [true, 'blocked', ['1:a0.dht.alt:1', '2:b0.dht.alt:1']],
  [false, 'blocked', ['1:203.0.113.7:6001']],
  [true, 'blocked', ['1:203.0.113.7:6001', '2:203.0.113.8:6001']],
] as const)(
  'joining over the internet works: %j, with peer 1 %s in the DHT, through %j',
  (does, state, places) => {
    expect(isReachableFromInternet(places, 1, state)).toBe(does);
  },
);
