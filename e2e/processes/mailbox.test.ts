/** The mailbox's main scenario, against the strict test relay. */
import { test } from 'vitest';
import { converseApart, twoRelays } from './fixtures/mailbox.ts';

test('three members who are never online together talk, and all becomes final once', async () => {
  await converseApart((await twoRelays()).map(({ url }) => url));
});
