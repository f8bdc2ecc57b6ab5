/** Tests of what is left of a file message when the app was killed during its upload. */
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';

afterEach(cleanup);

test.each([true, false])(
  'the caption returns to the text field, and only once (file stored whole: %s)',
  async (isWhole) => {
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
    renderApp({
      ...fake,
      bridge: {
        ...fake.bridge,
        getDraftFiles: async () => [{ ...file, caption: 'For the tent', isWhole }],
        readDraftFile: async () => new Uint8Array(4),
      },
    });
    const field = await screen.findByRole('textbox', { name: 'Message' });
    await expect.poll(() => field.value).toBe('For the tent');
    const stored = () =>
      fake.requests.filter(({ name }) => name === 'keepDraftFile').map(({ args }) => args);
    await expect.poll(stored).toEqual([file]);
  },
);
