/** The export that the confirmation before leaving offers, on a fake bridge. */
import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { ok } from '../../../shared/util/result.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, groupCard } from '../../testing/samples.ts';

afterEach(cleanup);

const press = async (name: string): Promise<void> =>
  userEvent.click((await screen.findAllByRole('button', { name })).at(-1));

async function askToLeave(running: { progress: unknown }) {
  const groups = [groupCard({ name: 'Choir' }), groupCard({ ref: 'other', name: 'Band' })];
  const fake = createFakeBridge({ app: appView({ groups }) });
  const outcome = Promise.withResolvers();
  const exportConversation = vi.fn<() => unknown>(() => outcome.promise);
  Object.assign(fake.bridge, {
    exportConversation,
    getExportProgress: async () => running.progress,
  });
  renderApp(fake);
  const list = within(await screen.findByRole('navigation', { name: t.groups.title }));
  fireEvent.contextMenu(list.getByRole('button', { name: /^Choir/ }));
  await userEvent.click(await screen.findByRole('menuitem', { name: t.group.leave }));
  const choices = () =>
    fake.requests.filter(({ name }) => name === 'answerExport').map(({ args }) => args.choice);
  return { choices, exportConversation, outcome };
}

test('leaving offers the whole export, which names what it lacks and leads back', async () => {
  const running = { progress: null };
  const { choices, exportConversation, outcome } = await askToLeave(running);
  await press(t.leaving.exportFirst);
  await press(t.export.save);
  expect(exportConversation).toHaveBeenCalledWith({ group: 'here', format: 'zip' });

  running.progress = { step: 'fetching', share: 0.5 };
  await press(t.export.skip);
  const missing = [{ name: 'plan.pdf', size: 9, hasReducedPicture: false }];
  running.progress = { step: 'asking', missing, count: 3, canRetry: true };
  await screen.findByText('plan.pdf');
  await screen.findByText(t.export.missing.more(2));
  await press(t.export.missing.saveAnyway);
  expect(choices()).toEqual(['skip', 'save-anyway']);

  running.progress = null;
  await act(async () => outcome.resolve(ok('/home/ann/Choir.zip')));
  await screen.findByText(t.export.savedAs('/home/ann/Choir.zip'));
  await press(t.common.close);
  await screen.findByRole('button', { name: t.leaving.leave });
});

test('a group cannot be left while its export is being written, and closing asks first', async () => {
  const running = { progress: { step: 'writing', share: 0.1 } };
  const { choices } = await askToLeave(running);
  await screen.findByText(t.export.steps.writing);
  expect(screen.queryByRole('button', { name: t.leaving.leave })).toBeNull();
  await press(t.common.close);
  expect(choices()).toEqual([]);
  await press(t.backup.stop.yes);
  expect(choices()).toEqual(['cancel']);
  running.progress = null;
  await screen.findByRole('button', { name: t.leaving.leave });
});
