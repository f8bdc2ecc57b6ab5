import { cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { unconfirmedStatus } from '../../testing/people-samples.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { keyOf, snapshot } from '../../testing/samples.ts';

afterEach(cleanup);

const texts = t.fork.unconfirmed;

function renderGroup(status) {
  const fake = createFakeBridge({ snapshot: snapshot({ status }) });
  renderApp(fake);
  return { fake, user: userEvent.setup() };
}

test('an admin unticks what has ended, and confirms the rest', async () => {
  const { fake, user } = renderGroup(unconfirmedStatus());
  await user.click(await screen.findByRole('button', { name: texts.check }));
  const section = async (kind) =>
    within(await screen.findByRole('group', { name: texts.dialog.sections[kind] }));
  await user.click((await section('remove')).getAllByRole('checkbox')[1]);
  await user.click((await section('revoke')).getAllByRole('checkbox')[0]);
  await user.click(screen.getByRole('button', { name: texts.dialog.confirm }));
  expect(fake.requests.filter(({ name }) => name === 'confirmMembers')).toMatchObject([
    { args: { remove: [keyOf(3)], dismiss: [], retire: [], revoke: [keyOf(8)] } },
  ]);
});

test('another member can only take the word of an admin who has confirmed', async () => {
  const status = unconfirmedStatus({ mayConfirm: false, rights: [], confirmedBy: [keyOf(2)] });
  const { fake, user } = renderGroup(status);
  await user.click(
    await screen.findByRole('button', { name: texts.accept(status.members[1].name) }),
  );
  expect(screen.queryByRole('button', { name: texts.check })).toBeNull();
  expect(fake.requests.at(-1)).toMatchObject({ name: 'acceptMembers', args: { admin: keyOf(2) } });
});
