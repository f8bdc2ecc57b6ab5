/** The safety check: who gets a shield, and what the dialog asks first. */
import { cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { keyOf, member, snapshot, status } from '../../testing/samples.ts';

afterEach(cleanup);

const members = ['Ada', 'Ben', 'Our lawyer'].map((name, at) => ({
  ...member(at + 1),
  name,
  voter: true,
}));

async function show() {
  const fake = createFakeBridge({ snapshot: snapshot({ status: status({ members }) }) });
  renderApp(fake);
  await screen.findByRole('tabpanel', { name: t.people.title });
  return fake;
}

const shielded = () =>
  screen
    .queryAllByLabelText(t.people.compared)
    .map((mark) => mark.closest('li').querySelector('.person-name').textContent);

const confirmed = ({ requests }) =>
  requests.filter(({ name }) => name === 'confirmSafetyNumber').map(({ args }) => args);

const confirmButton = () => screen.findByRole('button', { name: t.safetyNumber.isSame });

test('from a person’s card, only that person gets a shield, and Enter alone gives none', async () => {
  const fake = await show();
  await userEvent.click(screen.getByRole('button', { name: 'Ben' }));
  await userEvent.click(await screen.findByRole('button', { name: t.people.compare }));
  const confirm = await confirmButton();
  await userEvent.keyboard('{Enter}');
  expect(confirmed(fake)).toEqual([]);
  screen.getByText(t.safetyNumber.ownPlace(1));
  screen.getByText(t.safetyNumber.check('Ben', 2));
  await userEvent.click(confirm);
  await screen.findByText(t.safetyNumber.done('Ben'));
  expect(shielded()).toEqual(['Ben']);
});

test('from the group, the dialog asks with whom, and proposes nobody', async () => {
  const fake = await show();
  await userEvent.type(screen.getByRole('textbox', { name: t.composer.field }), '/compare{Enter}');
  await userEvent.click(await confirmButton());
  expect(confirmed(fake)).toEqual([]);
  await userEvent.click(screen.getByRole('combobox', { name: t.safetyNumber.withWhom }));
  const choices = within(await screen.findByRole('listbox')).getAllByRole('option');
  expect(choices.map(({ textContent }) => textContent)).toEqual(['Ben', 'Our lawyer']);
  await userEvent.click(choices[0]);
  await userEvent.click(await confirmButton());
  await screen.findByText(t.safetyNumber.done('Ben'));
  expect(confirmed(fake)).toMatchObject([{ who: keyOf(2) }]);
  expect(shielded()).toEqual(['Ben']);
});
