/** Tests of the member list in a group of forty: search, and removing one of two members with the same name. */
import { cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { club, conversationOf, keyOf, snapshot, status, textRow } from '../../testing/samples.ts';

afterEach(cleanup);

const rows = [
  textRow(41, { text: 'Who took my bike?', author: keyOf(9) }),
  textRow(42, { text: 'Not me', author: keyOf(2) }),
];

const lists = Object.entries({ Regatta: [2, 3], Dinner: [3, 2] }).map(([text, ids], at) => {
  const options = [{ number: 1, label: '', seats: 1, by: ids.map((id) => keyOf(id)) }];
  return textRow(at + 1, { text, list: { style: 'task', isClosed: false, options } });
});

async function openClub(now = club()): Promise<FakeBridge> {
  const fake = createFakeBridge({
    snapshot: snapshot({ status: now, conversation: conversationOf(rows) }),
    far: lists,
    found: { hits: rows.toReversed().map((row) => ({ row, marks: [] })), isComplete: true },
    row: (rowIndex) => textRow(rowIndex, { writtenAt: Date.UTC(2025, 4, 3, 12) }),
  });
  renderApp(fake);
  await screen.findByRole('tabpanel', { name: 'People' });
  return fake;
}

function people(): HTMLElement {
  return screen.getByRole('tabpanel', { name: 'People' });
}

function names(): readonly (string | null)[] {
  return [...people().querySelectorAll('.person-name')].map(({ textContent }) => textContent);
}

test('member search ignores accents, works by keyboard, and reports no match', async () => {
  await openClub();
  expect(names().slice(0, 4)).toEqual(['Ann', 'Zoë', 'Ben (id 2)', 'Bo']);
  const search = within(people()).getByRole('searchbox', { name: 'Search people' });
  await userEvent.type(search, 'cag');
  expect(names()).toEqual(['Çağla']);
  await userEvent.type(search, 'x');
  expect(within(people()).getByText('Nobody here is called that.')).toBeTruthy();
  await userEvent.keyboard('{Escape}');
  expect(names()).toHaveLength(40);
  await userEvent.keyboard('{ArrowDown}{ArrowDown}{ArrowDown}');
  expect(document.activeElement?.textContent).toBe('Ben (id 2)');
  await userEvent.type(search, 'zoe{Enter}');
  expect(await screen.findByRole('dialog', { name: 'Zoë' })).toBeTruthy();
});

test('a small group has no search field', async () => {
  await openClub(status());
  expect(names()).toHaveLength(3);
  expect(within(people()).queryByRole('searchbox')).toBeNull();
});

test('the removal dialog identifies which of two members with the same name is removed', async () => {
  const fake = await openClub();
  await userEvent.click(within(people()).getByRole('button', { name: 'Ben (id 9)' }));
  await userEvent.click(screen.getByRole('button', { name: 'Remove…' }));
  const question = screen.getByRole('dialog', { name: 'Remove Ben (id 9)?' });
  await waitFor(() => expect(question.textContent).toMatch(/has been in the group since .*2025/));
  expect(question.textContent).toContain('Who took my bike?');
  await userEvent.click(within(question).getByRole('button', { name: 'Remove' }));
  expect(fake.requests.at(-1)).toMatchObject({ name: 'removeMember', args: { who: keyOf(9) } });
});

test('the removal dialog names the seats that become free', async () => {
  await openClub();
  await userEvent.click(within(people()).getByRole('button', { name: 'Ben (id 2)' }));
  await userEvent.click(screen.getByRole('button', { name: 'Remove…' }));
  const question = within(screen.getByRole('dialog', { name: 'Remove Ben (id 2)?' }));
  expect((await question.findByRole('listitem')).textContent).toBe('Regatta');
});

test.each([
  ['first', [3, 1, 2]],
  ['second', [1, 3, 2]],
  ['last', [1, 2, 3]],
])('of three with one name, the leader has its id if it joined %s', async (_, order) => {
  const members = status().members.map((one) => {
    return { ...one, name: 'root', nameSeq: order.indexOf(one.id) };
  });
  await openClub(status({ members }));
  await within(screen.getByRole('region', { name: 'Status' })).findByText('root (id 3) leads');
  expect(document.body.textContent).not.toMatch(/root \(\d/);
});
