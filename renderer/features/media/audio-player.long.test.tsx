import { cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  keyOf,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';

afterEach(cleanup);

test('a voice message that a browser cannot fetch says why only after play is pressed', async () => {
  const file = {
    digest: '07'.repeat(32),
    size: 9,
    name: 'voice.webm',
    media: 'sound' as const,
    width: 0,
    height: 0,
    thumbnail: Uint8Array.of(1),
  };
  const state = {
    ...file,
    localBytes: 0,
    isWanted: true,
    sources: 0,
    isHeldBack: false,
    isPlayedOrOwn: false,
    holders: [],
    isUndelivered: false,
    repairs: 0,
  };
  const row = textRow(1, { author: keyOf(2), text: '', file });
  const fake = createFakeBridge({
    app: { ...appView(), capabilities: BROWSER_CAPABILITIES },
    snapshot: snapshot({ conversation: conversationOf([row]), status: status({ peers: [] }) }),
    files: { [row.id]: state },
  });
  renderApp(fake, 360);
  await screen.findByText(t.files.size(file.size));
  expect(screen.queryByText(t.delivery.download.needsConnection)).toBeNull();
  fireEvent.click(screen.getByRole('button', { name: t.sound.play }));
  await screen.findByText(t.delivery.download.needsConnection);
});
