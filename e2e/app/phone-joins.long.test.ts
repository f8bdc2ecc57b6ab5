/** “Here with me”: a phone joins by the app's QR code, with no site and no internet. */
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { launcher } from './launcher-per-test.ts';
import { handOf, inviteClass, joinWifi, Phone, scanCode } from './phone.ts';

const WIFI = '192.0.2.7';

test('a phone scans the code, writes, reloads, raises a hand, and outlasts a restart of the app', async () => {
  const ada = await launcher.open();
  await inviteClass(ada, WIFI);
  const url = await scanCode(ada);
  expect(url).toMatch(/^http:\/\/192\.0\.2\.7:\d+\/#lockstep:\/\/join\?/);
  await ada.saveScreenshots('invite-here');

  const phone = await Phone.open(launcher, url);
  const ben = phone.app;
  expect(await ben.page.evaluate(() => isSecureContext)).toBe(false);
  await phone.join('Ben');
  await ada.page.getByText(t.invite.newcomers(['Ben'])).waitFor();
  await ada.page.keyboard.press('Escape');
  await phone.say('Hello from the last row');
  const said = ['Good morning', 'Hello from the last row'];
  for (const app of [ada, ben]) await expect.poll(() => app.messages('final')).toEqual(said);

  // The page saves its read mark when it is hidden, and fetches the log again after the reload.
  for (const isHidden of [true, false]) await phone.hide(isHidden);
  await ben.page.reload();
  await expect.poll(() => ben.messages('final')).toEqual(said);
  expect(
    await ben.page.getByRole('separator', { name: t.conversation.unreadDividerAloud }).count(),
  ).toBe(0);
  await ada.composer.pressSequentially('/queue');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByLabel(t.lists.form.question).fill('Who knows it?');
  await ada.page.keyboard.press('Enter');
  await phone.tap(handOf(ben));
  await handOf(ada).getByText('Ben').waitFor();
  await ben.saveScreenshots('phone-hand');
  expect([...ada.complaints, ...ben.complaints]).toEqual([]);

  await ada.closeWindow();
  const gone = ben.page.getByText(t.phones.gone);
  await gone.waitFor();
  await phone.say('Are you back?');
  await ben.saveScreenshots('phone-host-gone');
  const again = await launcher.open({ data: ada.data });
  await joinWifi(again, WIFI);
  await expect.poll(() => again.messages('final')).toContain('Are you back?');
  await gone.waitFor({ state: 'hidden' });
  await again.page.getByRole('button', { name: 'Ben', exact: true }).last().click();
  await again.page.getByRole('button', { name: t.direct.write('Ben') }).waitFor();
});
