/** The group list, on a fake bridge. */
import { act, cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, groupCard } from '../../testing/samples.ts';

afterEach(cleanup);

test('a change in one group renders only its line, and a change of language all', async () => {
  const groups = Array.from({ length: 20 }, (_, i) =>
    groupCard({ ref: `group-${i}`, name: `Choir ${i}`, newest: null }),
  );
  const app = appView({ groups, selected: null });
  const fake = createFakeBridge({ app });
  renderApp(fake);
  const list = within(await screen.findByRole('navigation', { name: t.groups.title }));
  const english = t.groups.noMessages;
  const rendered = vi.spyOn(t.groups, 'noMessages', 'get');
  onTestFinished(() => rendered.mockRestore());

  const changed = [{ ...groups[7], name: 'Chess' }, ...groups.toSpliced(7, 1)];
  act(() => fake.change(structuredClone({ ...app, groups: changed })));
  await list.findByText('Chess');
  expect(rendered).toHaveBeenCalledTimes(1);

  act(() => fake.change({ ...app, settings: { ...app.settings, language: 'de' } }));
  await vi.waitFor(() => expect(t.groups.noMessages).not.toBe(english));
  expect(await list.findAllByText(t.groups.noMessages)).toHaveLength(20);
  act(() => fake.change(app));
});
