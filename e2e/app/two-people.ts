/** Sets up a group of two apps, and reads an invite link from a window. */
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { settled } from './settled.ts';

/** Ada (1) starts the group “Lake weekend”, and Ben (2) joins by her address, both by the form. */
export async function formGroupOfTwo(ada: AppDriver, ben: AppDriver): Promise<void> {
  const port = await freePort();
  await ada.startGroup({ id: 1, name: 'Ada', port }, 'Lake weekend');
  await ada.untilOpen();
  await ben.joinGroup({ id: 2, name: 'Ben', port: await freePort() }, `127.0.0.1:${port}`);
  await ben.untilOpen();
  await settled([ada, ben], { leader: 2 });
}

/** Reads an invite link from this app's window. */
export async function inviteLinkFrom({ page }: AppDriver): Promise<string> {
  await page.getByRole('button', { name: t.header.invite, exact: true }).click();
  const link = await page.getByLabel(t.invite.link, { exact: true }).inputValue();
  await page.keyboard.press('Escape');
  return link;
}
