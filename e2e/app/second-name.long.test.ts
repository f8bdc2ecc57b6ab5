/** A club server's page under a name that `--serve` doesn't have. */
import { expect, test } from 'vitest';
import { startClubServer } from '../processes/fixtures/club-server.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone } from './phone.ts';

test('an invitation under a second name leads to the server’s own', async () => {
  const { origin, peer } = await startClubServer(launcher.folder);
  launcher.onClose(async () => void (await peer.kill()));
  const { link } = await peer.event('admin-invite');
  const phone = await Phone.open(launcher, 'about:blank');
  const { conversation, page } = phone.app;
  await page.goto(link.replace('127.0.0.1', 'localhost'), { waitUntil: 'commit' });
  await expect.poll(() => new URL(page.url()).origin).toBe(origin);
  await phone.join('Ada');
  await conversation.locator('[data-seq]').first().waitFor({ state: 'attached' });
});
