/** The pages of the settings, and the ways to them. */
import { cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { keyOf, snapshot } from '../../testing/samples.ts';

afterEach(cleanup);

test('the first page begins with the user, and leads to their name and picture', async () => {
  renderApp(createFakeBridge());
  await userEvent.click(await screen.findByRole('button', { name: t.settings.title }));
  const page = screen.getByRole('tabpanel', { name: t.settings.pages.general });
  await userEvent.click(await within(page).findByRole('button', { name: /^Ann Your name and/ }));
  const card = await screen.findByRole('dialog', { name: 'Ann' });
  expect(within(card).getByRole('button', { name: t.pictures.changeName })).toBeDefined();
});

test('the sign that somebody watches opens the page with its switch', async () => {
  const presence = { ...snapshot().presence, traceSubscribers: [keyOf(2)] };
  renderApp(createFakeBridge({ snapshot: snapshot({ presence }) }));
  const name = t.header.traceSubscribers('Ben Okafor', 1);
  await userEvent.click(await screen.findByRole('button', { name }));
  expect(screen.getByRole('checkbox', { name: t.settings.shareProtocol })).toBeDefined();
});
