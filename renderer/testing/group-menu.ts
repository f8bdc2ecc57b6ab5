/** Operates the group's menu in the header. */
import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { t } from '../../shared/i18n/texts.ts';

/** Chooses an item; the names before the last are submenus. */
export async function chooseInGroupMenu(...names: readonly string[]): Promise<void> {
  await userEvent.click(await screen.findByRole('button', { name: t.common.more }));
  for (const name of names) await userEvent.click(await screen.findByRole('menuitem', { name }));
}
