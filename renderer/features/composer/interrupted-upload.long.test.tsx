/** Tests of a file message that the app was killed in the middle of, and that the next start cannot finish. */
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';

afterEach(cleanup);

test('if the file was not stored whole, the app names it, and the caption returns to the text field once', async () => {
  const fake = createFakeBridge();
  const file = {
    group: 'here',
    key: 1,
    name: 'list.txt',
    type: '',
    size: 4,
    isUnchanged: false,
    wave: null,
  };
  const sending = { text: 'For the tent', replyTo: null, at: 1, wasProbed: true, batchSize: 0 };
  const getDraftFiles = async () => [{ ...file, sending, isWhole: false }];
  renderApp({ ...fake, bridge: { ...fake.bridge, getDraftFiles } });
  const field = await screen.findByRole('textbox', { name: 'Message' });
  await expect.poll(() => field.value).toBe('For the tent');
  await screen.findByText(t.files.unreadable('list.txt'));
  const stored = fake.requests.filter(({ name }) => name === 'saveDraftFile');
  expect(stored.map(({ args }) => args)).toEqual([file]);
});
