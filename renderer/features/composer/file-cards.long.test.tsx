/** Tests that a file which may keep its location metadata is not sent before the user is warned. */
import { cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { latin1Bytes } from '../../../shared/files/bytes.ts';
import { tiff } from '../../../shared/files/testing/samples.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';

afterEach(cleanup);

async function attach(content: string) {
  const fake = createFakeBridge();
  renderApp(fake);
  const field = await screen.findByRole('textbox', { name: 'Message' });
  const files = [new File([latin1Bytes(content) as BlobPart], 'scan.dat')];
  fireEvent.change(document.querySelector('input[type=file]') as Element, { target: { files } });
  return {
    enter: () => fireEvent.keyDown(field, { key: 'Enter' }),
    isBegun: () => fake.requests.some(({ name }) => name === 'beginFileImport'),
  };
}

test('Enter before the warning holds a raw file back, and the next one sends it', async () => {
  const { enter, isBegun } = await attach(tiff(50706));
  enter();
  await screen.findByText(t.files.heldBack('scan.dat'));
  await screen.findByText(t.files.keepsPlace('scan.dat', 0));
  expect(isBegun()).toBe(false);
  enter();
  await vi.waitFor(() => expect(isBegun()).toBe(true));
});

test('a stripped file has no warning, and choosing to send it unchanged shows one', async () => {
  await attach(tiff());
  const unchanged = await screen.findByRole('checkbox', { name: t.files.allUnchanged });
  expect(screen.queryByText(t.files.keepsPlace('scan.dat', 0))).toBeNull();
  fireEvent.click(unchanged);
  await screen.findByText(t.files.tellsPlace);
});
