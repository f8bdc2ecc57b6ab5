import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { keyOf, snapshot, status, waitingMessage } from '../../testing/samples.ts';

afterEach(cleanup);

test('detached messages stand below one note, which a screen reader can name', async () => {
  const detached = { author: keyOf(2), isDetached: true, after: 'earlier' };
  const pending = ['So Saturday it is.', 'I will bring the tent.'].map((text) =>
    waitingMessage(text, detached),
  );
  const alone = status({ established: false, leader: null, peers: [] });
  renderApp(createFakeBridge({ snapshot: snapshot({ pending, status: alone }) }));
  expect(await screen.findAllByRole('note', { name: t.conversation.earlierMissing })).toHaveLength(
    1,
  );
});
