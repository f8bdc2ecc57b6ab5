import { expect, test } from 'vitest';
import { comparisonWith, hasShield, safetyListOf } from './safety-check.ts';

const RETIRED = { excluded: true, retired: true };
const ben = { key: 'ben', name: 'Ben' };
const lawyer = { key: 'lawyer', name: 'Our lawyer' };
const linked = (key, linkedBy, more = {}) => ({ key, person: 'ben', linkedBy, ...more });

test('only the person with whom the user has compared has a shield', () => {
  const members = [ben, lawyer, { key: 'namesake', name: 'Ben' }];
  const comparisons = [comparisonWith('ben', members)];
  expect(members.filter(({ key }) => hasShield(key, comparisons, members))).toEqual([ben]);
});

test.each([
  ['links a phone', [ben, linked('phone', 'ben')], true],
  [
    'links a tablet with that phone',
    [linked('tablet', 'phone'), ben, linked('phone', 'ben')],
    true,
  ],
  ['replaces his device', [{ ...ben, ...RETIRED }, linked('phone', 'ben')], true],
  ['gets a device of unknown descent', [ben, linked('phone', undefined)], false],
  ['gets a device from another person', [ben, lawyer, linked('phone', 'lawyer')], false],
  ['gets devices that vouch for each other', [ben, linked('a', 'b'), linked('b', 'a')], false],
  ['retires such a device', [ben, linked('phone', undefined, RETIRED)], true],
  ['is locked out', [{ ...ben, ...RETIRED }], false],
])('Ben %s', (_, members, keepsIt) => {
  expect(hasShield('ben', [comparisonWith('ben', [ben])], members)).toBe(keepsIt);
});

test('a device that was retired before the comparison vouches for no later one', () => {
  const members = [{ ...ben, ...RETIRED }, linked('phone', 'ben')];
  const comparisons = [comparisonWith('ben', members)];
  expect(hasShield('ben', comparisons, members)).toBe(true);
  expect(hasShield('ben', comparisons, [...members, linked('restored', 'ben')])).toBe(false);
});

test('an heir inherits no shield', () => {
  const heir = { key: 'heir', name: 'Ben', claimsToBe: 'ben' };
  const members = [{ ...ben, excluded: true, replacedBy: 'heir', isInherited: true }, heir];
  const comparisons = [comparisonWith('ben', [ben])];
  expect(members.filter(({ key }) => hasShield(key, comparisons, members))).toEqual([]);
});

test('places follow from the keys, whatever order a peer lists its members in', () => {
  expect(safetyListOf([lawyer, ben])).toEqual([ben, lawyer]);
});
