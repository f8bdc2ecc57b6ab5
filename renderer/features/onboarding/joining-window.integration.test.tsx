/** Tests what the header says while a join request goes by mail. */
import { cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, groupCard, snapshot } from '../../testing/samples.ts';

afterEach(cleanup);

test.each([
  ['checking', t.joining.title],
  ['posted', t.joining.inList],
  ['refused', t.joining.tooFar.inList],
] as const)('while the request is %s, the header says “%s”', async (mail, words) => {
  const phase = { kind: 'joining', target: '', notice: null, mail } as const;
  const app = appView({ groups: [groupCard({ name: 'Hut', state: 'joining' })] });
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: null, phase }) }));
  const title = await screen.findByRole('heading', { level: 1, name: 'Hut' });
  expect(within(title.parentElement!).getByRole('paragraph').textContent).toBe(words);
});
