import { expect, test } from 'vitest';
import { APP_FOUNDER_ID } from '../../../shared/model.ts';
import { openSettingsStore } from '../../groups/settings/settings-store.ts';
import { temporaryFolder } from '../../peer/testing/peers.ts';
import { createLogger } from '../../platform/logger.ts';
import { Labels } from './labels.ts';

const RETIRED = { excluded: true, retired: true };

/** A device. Each call of the result starts it anew, and gives the labels of the others in one group; they are called Tom. */
function device(): (group: string, ...others: readonly object[]) => readonly string[] {
  const logger = createLogger({ level: 'silent' });
  const settingsStore = openSettingsStore(temporaryFolder(), logger);
  return (group, ...others) => {
    const members = [{ key: 'self', name: 'Ada' }, ...others].map((one, i) => {
      return { id: APP_FOUNDER_ID - i, name: 'Tom', nameSeq: i, ...one };
    });
    const labels = new Labels({ logger, settingsStore, onMerged() {}, onPartnerKnown() {} });
    const status = labels.labelled(group, { key: 'self', groupId: group, members });
    return status.members.slice(1).map(({ label }) => label);
  };
}

test.each([[{ departed: true }], [{ excluded: true }], [RETIRED], [{ name: 'Thomas' }]])(
  'a label stays with its person, who is now %j',
  (change) => {
    const see = device();
    see('club', { key: 'a' }, { key: 'b' });
    const [, ...others] = see('club', { key: 'a', ...change }, { key: 'b' }, { key: 'c' });
    expect(others).toEqual(['Tom (2)', 'Tom (3)']);
    expect(see('club', { key: 'b' }, { key: 'a' })).toEqual(['Tom (2)', 'Tom']);
  },
);

test('of those who are met at once, a current member has the plain name', () => {
  expect(device()('club', { key: 'a', excluded: true }, { key: 'b' })).toEqual(['Tom (2)', 'Tom']);
});

test('a name can imitate neither a name nor a number', () => {
  const see = device();
  see('club', { key: 'a' }, { key: 'b' });
  expect(see('choir', { key: 'c', name: 'Tоm' }, { key: 'd', name: 'Tom (2)' })).toEqual([
    'Tоm (3)',
    'Tom (2) (2)',
  ]);
});

test('a late proof gives a known person their label, and the number that they had stays unused', () => {
  const see = device();
  see('club', { key: 'a', deviceId: 'phone' });
  expect(see('choir', { key: 'b' })).toEqual(['Tom (2)']);
  expect(see('choir', { key: 'b', deviceId: 'phone' }, { key: 'c' })).toEqual(['Tom', 'Tom (3)']);
});

test('a device whose link is read late has not taken its owner’s label', () => {
  const see = device();
  see('club', { key: 'laptop' });
  expect(see('club', { key: 'a' }, { key: 'laptop', person: 'a' })).toEqual(['Tom', 'Tom']);
});

test('an heir has the earlier label, and the thief of the lost device does not', () => {
  const see = device();
  const lost = { key: 'a', deviceId: 'phone' };
  see('club', lost);
  const heir = { key: 'b', deviceId: 'new' };
  expect(see('club', { ...lost, ...RETIRED }, heir)).toEqual(['Tom', 'Tom (2)']);
  const inherited = { ...lost, ...RETIRED, replacedBy: 'b', isInherited: true };
  expect(see('club', inherited, heir)).toEqual(['Tom', 'Tom']);
  expect(see('choir', { key: 'c', deviceId: 'phone' })).toEqual(['Tom (3)']);
  expect(see('choir', { key: 'c', deviceId: 'phone', ...RETIRED })).toEqual(['Tom (3)']);
  expect(see('chess', { key: 'd', deviceId: 'new' })).toEqual(['Tom']);
});

test('no admin of another group can merge two current members of this one', () => {
  const see = device();
  const club = [
    { key: 'a', deviceId: 'phone' },
    { key: 'b', deviceId: 'other' },
  ];
  see('club', ...club);
  const earlier = { key: 'c', deviceId: 'phone' };
  const heir = { key: 'd', deviceId: 'other' };
  see('choir', earlier, heir);
  see('choir', { ...earlier, excluded: true, replacedBy: 'd', isInherited: true }, heir);
  expect(see('club', ...club)).toEqual(['Tom', 'Tom (2)']);
});

test('a label that another device has given first is taken from whoever has it here', () => {
  const logger = createLogger({ level: 'silent' });
  const settingsStore = openSettingsStore(temporaryFolder(), logger);
  const labels = new Labels({ logger, settingsStore, onMerged() {}, onPartnerKnown() {} });
  const [a, b, c] = ['a', 'b', 'c'].map((digit) => digit.repeat(64));
  const members = ['self', a, b, c].map((key, i) => {
    return { id: APP_FOUNDER_ID - i, key, name: i === 0 ? 'Ada' : 'Tom', nameSeq: i };
  });
  const see = () =>
    labels.labelled('club', { key: 'self', groupId: 'club', members }).members.map((m) => m.label);
  expect(see()).toEqual(['Ada', 'Tom', 'Tom (2)', 'Tom (3)']);
  settingsStore.synced.receive([
    [`club/label/${c} Tom`, { value: 1, at: 5 }],
    [`club/label/${b} Tom`, { value: 1, at: 9 }],
    [`club/label/${a} Tom`, { value: 2, at: 9 }],
  ]);
  expect(see()).toEqual(['Ada', 'Tom (2)', 'Tom', 'Tom (3)']);
});

test('a label that was given in a transaction is free again after its rollback', () => {
  const logger = createLogger({ level: 'silent' });
  const settingsStore = openSettingsStore(temporaryFolder(), logger);
  const labels = new Labels({ logger, settingsStore, onMerged() {}, onPartnerKnown() {} });
  const see = (origin) => labels.partnerLabels([{ origin, name: 'Tom', contacts: [] }]);
  const failing = () => {
    see('a');
    throw new Error('bug');
  };
  expect(() => settingsStore.store.transact(failing)).toThrow('bug');
  expect([see('b'), see('a')]).toEqual([['Tom'], ['Tom (2)']]);
});

test('a group with typed ids has no labels', () => {
  expect(device()('lab', { key: 'a', id: 1, foundedAs: 1 })).toEqual([undefined]);
});
