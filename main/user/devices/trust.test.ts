/** Whom a device believes after a retirement. */
import { createDeviceKey, isValidDeviceProof, signDeviceProof } from './device-key.ts';
import { trustOf } from './trust.ts';
import { expect, test } from 'vitest';

/** A name that begins with `-` is retired there. `a > b`: b has passed on the offer of a. */
function group(offeredBy: string | undefined, ...names: string[]) {
  const ownDevices = ['desktop', ...names].map((name) => {
    const device = name.replace('-', '');
    const isRetired = device !== name && { retired: true, excluded: true, excludedBy: 'ada' };
    return { device, key: `${device} in ${offeredBy}’s`, ...isRetired };
  });
  return {
    ownDevices,
    syncState: { offeredBy: offeredBy?.split(' > ') ?? [] },
    status: { key: 'ada' },
  };
}

function judge(groups, vouched: string[] = []) {
  const devices = Object.fromEntries(vouched.map((id) => [id, { id, isVouched: true }]));
  const { trusts, retired } = trustOf({ self: { id: 'desktop' }, devices, retired: [] }, groups);
  const trusted = ['laptop', 'phone', 'tablet', 'thief', 'helper'].filter(trusts);
  return { trusted, retired: [...retired] };
}

test('devices that are known only from the groups of a retired one, or of each other, are not believed', () => {
  const planted = [
    group('laptop', 'thief', 'phone'),
    group('thief', 'helper'),
    group('helper', 'thief'),
  ];
  const ownDevices = [group(undefined, '-laptop', 'phone'), group('phone', 'tablet')];
  expect(judge([...planted, ...ownDevices]).trusted).toEqual(['phone', 'tablet']);
});

test('a group that a retired device has offered before it said who it is, is untrusted too', () => {
  const groups = [group(undefined, '-laptop'), group('laptop in undefined’s', 'thief')];
  expect(judge(groups).trusted).toEqual([]);
});

test('an untrusted group retires only the device that has offered it', () => {
  const groups = [group('laptop', '-laptop', 'phone'), group('laptop', '-phone')];
  expect(judge(groups, ['laptop', 'phone'])).toEqual({ trusted: ['phone'], retired: ['laptop'] });
  expect(judge([group('laptop', '-phone')]).retired).toEqual(['phone']);
});

test('a group stays untrusted when another device passes it on, and does not retire that one', () => {
  const groups = [group(undefined, '-laptop', 'phone'), group('laptop > phone', 'thief', '-phone')];
  expect(judge(groups)).toEqual({ trusted: ['phone'], retired: ['laptop'] });
});

test('after any retirement, the groups of a device that has moved away are untrusted', () => {
  const real = group(undefined, '-tablet', 'laptop');
  Object.assign(real.ownDevices[2], { departed: true, retired: true, excluded: true });
  expect(judge([real, group('laptop', 'thief')], ['laptop']).trusted).toEqual([]);
});

test('a claim proves one key in one group, for the device that has signed it', () => {
  const [{ secret }, other] = [createDeviceKey(), createDeviceKey()];
  const [id, key] = ['a'.repeat(32), 'b'.repeat(64)];
  const claim = signDeviceProof(secret, id, key);
  expect(isValidDeviceProof(claim, id, key)).toBe(true);
  expect(isValidDeviceProof(claim, 'c'.repeat(32), key)).toBe(false);
  expect(isValidDeviceProof(claim, id, 'c'.repeat(64))).toBe(false);
  expect(isValidDeviceProof({ ...claim, id: other.id }, id, key)).toBe(false);
});
