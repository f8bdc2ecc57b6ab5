/** The club server's card asks before the group loses anything. */
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { sceneOf } from '../../testing/scenes.ts';

afterEach(cleanup);

test.each([
  ['removeMember', t.person.remove, t.club.removing.lost, t.person.removing.remove],
  ['setAdmin', t.person.dismiss, t.club.dismissing.body, t.person.dismiss],
])('%s waits for a dialog that names the loss', async (request, button, loss, confirm) => {
  const fake = createFakeBridge({ snapshot: sceneOf('dialog-server-removal').snapshot });
  const asked = () => fake.requests.filter(({ name }) => name === request);
  renderApp(fake);
  await press(/^Server/, button);
  await screen.findByText(loss);
  expect(asked()).toEqual([]);
  await press(confirm);
  expect(asked()).toHaveLength(1);
});
