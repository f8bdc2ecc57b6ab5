/** Tests that a list form's draft survives accidental dismissal. */
import { cleanup, fireEvent, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';

afterEach(cleanup);

const { form } = t.lists;
const field = (label: string) => screen.getByLabelText<HTMLInputElement>(label);
const press = (name: string) => userEvent.click(screen.getByRole('button', { name }));

async function openPoll(): Promise<readonly string[]> {
  await userEvent.type(
    await screen.findByRole('textbox', { name: t.composer.field }),
    '/poll{Enter}',
  );
  await screen.findByRole('dialog');
  return [form.question, form.option(1)].map((label) => field(label).value);
}

test.each([
  ['Escape', () => screen.getByRole<HTMLDialogElement>('dialog').close(), ['Where?', 'Lake']],
  ['a click beside it', () => fireEvent.click(screen.getByRole('dialog')), ['Where?', 'Lake']],
  ['the button that cancels', () => press(t.common.cancel), ['', '']],
  ['sending', () => press(form.send), ['', '']],
])('the poll form’s draft after %s', async (_, leave, left) => {
  renderApp(createFakeBridge());
  await openPoll();
  fireEvent.change(field(form.question), { target: { value: 'Where?' } });
  fireEvent.change(field(form.option(1)), { target: { value: 'Lake' } });
  await Promise.resolve(leave());
  await expect.poll(() => screen.queryByRole('dialog')).toBeNull();
  expect(await openPoll()).toEqual(left);
});
