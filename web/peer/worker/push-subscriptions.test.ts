import { expect, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { DEFAULT_SETTINGS } from '../../../shared/ipc/contract.ts';
import { PushSubscriptions } from './push-subscriptions.ts';

test('a subscription has the words for all that others ring about', () => {
  const store = {
    folderOf: String,
    group: () => ({}),
    groups: () => [{ ref: 'choir' }],
    joins: () => [],
    settings: () => DEFAULT_SETTINGS,
  };
  const [subscriptions, publish] = [new PushSubscriptions(store, vi.fn(), true), vi.fn()];
  subscriptions.attach('choir', { ownSubscription: { publish } });
  subscriptions.setTarget({ page: 'https://site.invalid/', target: { endpoint: 'e' } });
  expect(publish.mock.calls).toMatchObject([
    [
      {
        admitted: t.joining.isIn,
        direct: t.direct.pushed,
        personal: t.rows.personal,
        waiting: t.notifications.waiting,
      },
    ],
  ]);
});

test('a subscription names the blocked people, and the one that a blocked chat has is ended', () => {
  const groups = [
    { ref: 'choir', blocked: ['0000002a'.padEnd(64, 'f')] },
    { ref: 'chat', closing: { kind: 'block', isOn: true } },
  ];
  const store = {
    folderOf: String,
    group: (ref: string) => groups.find((group) => group.ref === ref),
    groups: () => groups,
    joins: () => [],
    settings: () => DEFAULT_SETTINGS,
  };
  const [post, publish] = [vi.fn(), vi.fn()];
  const subscriptions = new PushSubscriptions(store, post, true);
  for (const { ref } of groups) subscriptions.attach(ref, { ownSubscription: { publish } });
  subscriptions.setTarget({ page: 'https://site.invalid/', target: { endpoint: 'e' } });
  expect(publish.mock.calls).toMatchObject([[{ tag: 'choir', blocked: [42] }]]);
  expect(post.mock.calls).toEqual([[{ kind: 'removals', removals: ['closed chat'] }]]);
});
