import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { PROTOCOL } from '../../../shared/protocol-number.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { peer, snapshot, status } from '../../testing/samples.ts';

afterEach(cleanup);

/** Ada's window, while neither Ben nor Chiara is connected. */
function showWith(protocols, warning = null) {
  const members = status().members.map((one) => ({ ...one, protocol: protocols[one.id] }));
  const peers = [2, 3].map((id) => peer(id, { connected: false }));
  const alone = status({ members, peers, leader: 1, established: false });
  renderApp(createFakeBridge({ snapshot: snapshot({ status: alone, warning }) }));
}

test('an app that is too old shows one line that can’t be dismissed', async () => {
  const message = t.errors.tooOldHere('Chiara');
  showWith({ 3: PROTOCOL + 1 }, { code: 'VERSION', message, fatal: false, outdated: 'this' });
  await screen.findByText(t.update.needed('Chiara'));
  expect(screen.queryByText(message)).toBeNull();
  expect(screen.queryByRole('button', { name: t.header.dismiss })).toBeNull();
});

test('the others see who must update, and that the numbers wait for that', async () => {
  showWith({ 2: PROTOCOL, 3: PROTOCOL - 1 });
  await screen.findByText(/Chiara must update Lockstep first\.$/);
  const mark = await screen.findByText(new RegExp(t.update.mark));
  expect(mark.closest('li')?.dataset['peer']).toBe('3');
});
