import { cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { keyOf, snapshot, waitingMessage } from '../../testing/samples.ts';

afterEach(cleanup);

test('a member’s last message may be one that is not final yet', async () => {
  const pending = [waitingMessage('By mail', { author: keyOf(2) })];
  renderApp(createFakeBridge({ snapshot: snapshot({ pending }) }));
  await screen.findByText('By mail');
  await userEvent.click(document.querySelector('[data-peer="2"] button'));
  expect((await screen.findByText(/^Last message/)).textContent).toContain('“By mail”');
});
