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
