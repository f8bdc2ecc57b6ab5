/** What a member sees on returning to a group with the mailbox. */
import { act, cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { snapshot, status } from '../../testing/samples.ts';

afterEach(cleanup);

test('the header says that mail is being fetched, and only then may a banner say that some is missing', async () => {
  const mailbox = {
    state: 'on',
    relays: [],
    unreachable: [],
    unposted: 0,
    mayLackExpiredMail: true,
  };
  const fetching = status({ mailbox: { ...mailbox, isFetching: true } });
  const fake = createFakeBridge({ snapshot: snapshot({ status: fetching }) });
  renderApp(fake);
  await screen.findByText(t.mailbox.fetching);
  expect(screen.queryByText(t.mailbox.expired)).toBeNull();
  act(() => fake.emit('status-changed', status({ mailbox })));
  await screen.findByText(t.mailbox.expired);
  expect(screen.queryByText(t.mailbox.fetching)).toBeNull();
});

test('a banner counts the guests who are still being let in', async () => {
  const mailbox = { state: 'on', relays: [], unreachable: [], unposted: 0 };
  const waiting = (unwelcomed) => status({ mailbox: { ...mailbox, unwelcomed } });
  const fake = createFakeBridge({ snapshot: snapshot({ status: waiting(12) }) });
  renderApp(fake);
  await screen.findByRole('textbox', { name: t.composer.field });
  expect(screen.queryByText(t.mailbox.admitting(12))).toBeNull();
  await screen.findByText(t.mailbox.admitting(12), {}, { timeout: 10_000 });
  act(() => fake.emit('status-changed', waiting(1)));
  await screen.findByText(t.mailbox.admitting(1));
  act(() => fake.emit('status-changed', waiting(undefined)));
  await expect.poll(() => document.querySelector('.notice')).toBeNull();
});
