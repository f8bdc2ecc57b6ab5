import { cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView } from '../../testing/samples.ts';

afterEach(cleanup);

test('a failed job is named also without a group, and the user can dismiss that', async () => {
  const text = t.failedJobs.founding('Choir');
  const app = { ...appView(), groups: [], selected: null, failedJobs: [text] };
  const fake = createFakeBridge({ app });
  renderApp(fake);
  await screen.findByText(text);
  await userEvent.click(screen.getByRole('button', { name: t.header.dismiss }));
  expect(fake.requests.map(({ name }) => name)).toContain('dismissFailedJobs');
});
