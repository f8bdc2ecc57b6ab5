/** How a computer becomes another device of its user, on a fake bridge. */
import { act, cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { firstView, snapshot } from '../../testing/samples.ts';

afterEach(cleanup);

test('the first card takes a link from another device, and asks before it links', async () => {
  const { request } = t.devices;
  const devices = { list: [], media: [], leftOut: [], withheld: [], initiator: null };
  const fake = createFakeBridge({
    app: { ...firstView(), devices: { ...devices, responder: null } },
  });
  renderApp(fake);
  await press(request.door);
  await userEvent.click(await screen.findByLabelText(request.link));
  await userEvent.paste('lockstep://link?invite=x');
  await press(request.next);
  const args = { link: 'lockstep://link?invite=x' };
  expect(fake.requests).toContainEqual({ name: 'beginLinking', args });
  const responder = { kind: 'question', usesInternet: false } as const;
  act(() => fake.change({ ...firstView(), devices: { ...devices, responder } }));
  await userEvent.type(await screen.findByLabelText(t.devices.name), 'Laptop');
  await press(request.yes);
  expect(fake.requests).toContainEqual({ name: 'acceptLinking', args: { name: 'Laptop' } });
});

test('a copy of the folder that has met its original offers to go on as another device', async () => {
  const error = { code: 'ID_IN_USE', message: 'The id is in use.', fatal: true } as const;
  const ended = snapshot({ phase: { kind: 'ended', error }, status: null });
  const fake = createFakeBridge({ snapshot: ended });
  renderApp(fake);
  await press(t.recovery.copy.use);
  expect(fake.requests).toContainEqual({ name: 'reopenAsNewDevice', args: { group: 'here' } });
});
