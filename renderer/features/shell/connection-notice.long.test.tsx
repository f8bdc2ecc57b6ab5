import { act, cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { snapshot, status } from '../../testing/samples.ts';
import { sceneOf } from '../../testing/scenes.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

test('a lost network is reported while the sockets still look open, and until it is back', async () => {
  const relays = [{ url: 'wss://a.example', state: 'ok' }];
  const mailbox = { state: 'on', relays, unreachable: [], unposted: 0 };
  renderApp(
    createFakeBridge({
      snapshot: snapshot({ status: status({ leader: null, peers: [], mailbox }) }),
    }),
  );
  await screen.findByRole('textbox', { name: t.composer.field });
  vi.useFakeTimers();
  const isShownAfter = async (event) => {
    act(() => void window.dispatchEvent(new Event(event)));
    await act(() => vi.advanceTimersByTimeAsync(5_000));
    return screen.queryByText(t.health.noConnection) !== null;
  };
  expect([await isShownAfter('offline'), await isShownAfter('online')]).toEqual([true, false]);
});

test('nothing says that mail arrives once the network is lost', async () => {
  renderApp(createFakeBridge(sceneOf('by-mail')));
  await screen.findAllByText(t.status.byMail.messages);
  act(() => void window.dispatchEvent(new Event('offline')));
  await expect.poll(() => screen.queryAllByText(t.status.byMail.messages)).toEqual([]);
});
