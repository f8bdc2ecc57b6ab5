import { createIdentity } from '../keys/identity.ts';
import { PushSubscriptionStore } from './subscription-store.ts';
import { expect, test, vi } from 'vitest';

function device() {
  const [identity, data, excluded] = [createIdentity(), { subscriptions: {} }, new Set()];
  const store = new PushSubscriptionStore({
    group: { roster: { isAuthorised: () => true, excluded, departed: new Set() } },
    identity,
    mailStore: { data, scheduleSave: vi.fn() },
  });
  const sign = (subscription) =>
    store.setOwn(subscription) && data.subscriptions[identity.publicKey];
  return { all: () => Object.values(data.subscriptions), removed: excluded, sign, store };
}

test('only its owner can replace or withdraw a subscription, and a removal forgets it', () => {
  const [mia, ben] = [device(), device()];
  const [first, same, withdrawal] = [
    mia.sign({ tag: 'g' }),
    mia.sign({ tag: 'g' }),
    mia.sign(null),
  ];
  ben.store.merge([first, { ...first, version: first.version + 9, content: '' }]);
  expect([same, ben.all()]).toEqual([false, [first]]);
  ben.store.merge([withdrawal, first]);
  expect(ben.all()).toEqual([withdrawal]);
  ben.removed.add(first.owner);
  ben.store.prune();
  expect(ben.all()).toEqual([]);
});
