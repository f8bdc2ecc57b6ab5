/** Clicks buttons as a user can. */
import { waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';

/** Clicks each button in turn. While there is a dialog, only the buttons of the topmost one count. */
export async function press(...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names)
    await userEvent.click(await waitFor(() => within(topLayer()).getByRole('button', { name })));
}

function topLayer(): HTMLElement {
  return [...document.querySelectorAll('dialog')].at(-1) ?? document.body;
}
