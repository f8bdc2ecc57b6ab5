/** Ben has another hash at 90, although this log has his departure. The repair takes his order, and so keeps away from Cleo. */
import { expect, test } from 'vitest';
import { HEALTHY } from '../../../shared/recovery/recovery.ts';
import { RecoveryStore } from './recovery-store.ts';

const storeOf = (recovery) =>
  new RecoveryStore({ stored: { recovery }, saveRecovery: async () => {} }, () => {});

function repairing(departures) {
  const store = storeOf(HEALTHY);
  const now = Date.now();
  const members = [{ id: 2, key: 'ben' }];
  const status = { commit: 100, members, voterSets: [[1, 2, 3]] };
  for (const [by, departure] of Object.entries(departures))
    store.dispatch({ kind: 'contradicted', by, departure, seq: 90, weight: 'member', status, now });
  store.dispatch({ kind: 'cut', after: 50, now });
  return store;
}

const avoidsCleo = (store, departures, removed = []) =>
  store.avoids('cleo', 50, {
    excluded: new Set(removed),
    departureOf: (key) => departures[key] ?? null,
  });

test('a repair waits for a copy that has outlived its departure', () => {
  expect(avoidsCleo(repairing({ ben: 'first' }), { ben: 'first' })).toBe(true);
});

test('it waits no longer once that copy leaves too', () => {
  expect(avoidsCleo(repairing({ ben: 'first' }), { ben: 'second' })).toBe(false);
});

test('it waits no longer once that copy is removed', () => {
  expect(avoidsCleo(repairing({ ben: 'first' }), { ben: 'first' }, ['ben'])).toBe(false);
});

test('each source is judged by its own departure', () => {
  const store = repairing({ ben: 'first', dora: null });
  expect(avoidsCleo(store, { ben: 'first' }, ['ben'])).toBe(true);
  expect(avoidsCleo(store, { ben: 'first', dora: 'hers' }, ['ben'])).toBe(false);
});

test('a stored repair without departures waits while a source is a member', () => {
  const wanted = { by: ['ben'], seq: 90, hasReturner: true };
  const store = storeOf({
    ...HEALTHY,
    repair: { askedAt: Date.now(), cuts: 1, after: 50, wanted },
  });
  expect([avoidsCleo(store, {}), avoidsCleo(store, { ben: 'first' })]).toEqual([true, false]);
});
