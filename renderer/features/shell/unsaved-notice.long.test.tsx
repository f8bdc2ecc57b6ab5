import { act, cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView } from '../../testing/samples.ts';

afterEach(cleanup);

test('the start screen says that changes are unsaved, with the remedy, until they are saved', async () => {
  const app = { ...appView(), groups: [], selected: null };
  const fake = createFakeBridge({ app: { ...app, unsaved: 'full' } });
  renderApp(fake);
  const banner = await screen.findByRole('alert');
  expect(banner.textContent).toContain(t.unsaved.remedies.full);
  expect(banner.querySelector('button')).toBeNull();
  act(() => fake.change(app));
  await expect.poll(() => screen.queryByRole('alert')).toBeNull();
});
