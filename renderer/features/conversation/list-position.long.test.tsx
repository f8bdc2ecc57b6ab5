/** Where the list is after a visit elsewhere, a search, and the page keys. */
import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  changeTo,
  conversationOf,
  groupCard,
  snapshot,
  textRow,
  textRows,
} from '../../testing/samples.ts';

afterEach(cleanup);

const rows = [textRow(1, { text: `${'Thing\n'.repeat(25)}padlock` }), ...textRows(2, 200)];
const log = () => screen.getByRole('log');

async function open() {
  const fake = createFakeBridge({
    app: appView({ groups: [groupCard(), groupCard({ ref: 'choir' })] }),
    snapshot: snapshot({ conversation: conversationOf(rows) }),
    row: (rowIndex) => rows[rowIndex - 1],
    found: { hits: [{ row: rows[0], marks: [] }], isComplete: true },
  });
  renderApp(fake);
  await screen.findByText('message 200');
  return fake;
}

test.each([
  ['group', 'choir', {}],
  ['topic', 'here', { topic: 'aa'.repeat(8) }],
])('another %s opens at its end, and this one where it was left', async (_, group, filter) => {
  const fake = await open();
  async function turnTo(selected, part) {
    fake.answers.snapshot = snapshot({ conversation: conversationOf(rows, part) });
    await act(async () => {
      if (selected !== fake.answers.app.selected) fake.change({ ...fake.answers.app, selected });
      else fake.emit('rows-changed', { ...changeTo(), ...part });
    });
  }
  fireEvent.scroll(log(), { target: { scrollTop: 2_500 } });
  await screen.findByText('message 60');
  await turnTo(group, { rowGeneration: 2, ...filter });
  await screen.findByText('message 200');
  await turnTo('here', { rowGeneration: 3 });
  expect(screen.queryByText('message 60')).not.toBeNull();
});

test('a hit in a folded text unfolds it', async () => {
  await open();
  await userEvent.keyboard('{Control>}f{/Control}');
  await userEvent.type(await screen.findByRole('combobox'), 'padlock{Enter}');
  expect((await within(log()).findByText(/Thing/)).textContent).toContain('padlock');
});

test('the page keys scroll the list from the composer', async () => {
  await open();
  const field = screen.getByRole('textbox', { name: t.composer.field });
  const end = log().scrollTop;
  fireEvent.keyDown(field, { key: 'PageUp' });
  expect(log().scrollTop).toBeLessThan(end);
  fireEvent.keyDown(field, { key: 'PageDown' });
  expect(log().scrollTop).toBe(end);
});
