/** The device dialogs, on a fake bridge. */
import { act, cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import type { DevicesView, DeviceView } from '../../../shared/ipc/devices.ts';
import { err } from '../../../shared/util/result.ts';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, firstView } from '../../testing/samples.ts';

afterEach(cleanup);

function device(id: string, part: Partial<DeviceView> = {}): DeviceView {
  return {
    id,
    name: id,
    kind: 'computer',
    isSelf: false,
    isOnline: false,
    linkedAt: null,
    groups: [{ ref: 'here', name: 'Choir' }],
    awaited: 0,
    descendants: [],
    isVouched: false,
    openInvites: 0,
    ...part,
  };
}

function devices(part: Partial<DevicesView> = {}): DevicesView {
  const idle = { leftOut: [], withheld: [], initiator: null, responder: null, retiringFrom: null };
  return { list: [device('Desktop', { isSelf: true })], media: ['computer'], ...idle, ...part };
}

function asked(fake: FakeBridge, name: string): readonly unknown[] {
  return fake.requests.filter((request) => request.name === name).map((request) => request.args);
}

test('the confirmation opens by itself, and an Enter that was meant for a message confirms nothing', async () => {
  const fake = createFakeBridge({ app: { ...appView(), devices: devices() } });
  renderApp(fake);
  await screen.findByRole('log');
  const initiator = {
    medium: 'computer',
    kind: 'asking',
    name: 'Laptop',
    number: '123456',
  } as const;
  act(() => fake.change({ ...appView(), devices: devices({ initiator }) }));
  await screen.findByText('123 456');
  await userEvent.keyboard('{Enter}');
  expect(asked(fake, 'confirmDevice')).toEqual([]);
  await press(t.devices.offer.yes);
  expect(asked(fake, 'confirmDevice')).toEqual([{ number: '123456' }]);
});

test('a link between devices that is pasted as an invitation leads to the question', async () => {
  const message = t.devices.request.notInvitation;
  const invite = err({ field: 'inviteLink', code: 'DEVICE_LINK', message } as const);
  const fake = createFakeBridge({ app: { ...firstView(), devices: devices() }, invite });
  renderApp(fake);
  await press(t.start.invite.door);
  await userEvent.click(screen.getByLabelText(t.invitation.label));
  await userEvent.paste('lockstep://link?invite=x');
  await screen.findByText(message);
  expect(asked(fake, 'beginLinking')).toEqual([{ link: 'lockstep://link?invite=x' }]);
});

test('the list names members whose apps are too old; retiring takes along what the user has not confirmed', async () => {
  const list = [
    device('Desktop', { isSelf: true }),
    device('Laptop', { descendants: ['Phone'], openInvites: 2 }),
    device('Phone', { isVouched: true }),
    device('stranger', { name: '', kind: null }),
  ];
  const leftOut = [{ name: 'Old club', why: 'no-browsers' }] as const;
  const fake = createFakeBridge({ app: { ...appView(), devices: devices({ list, leftOut }) } });
  renderApp(fake);
  await press(t.settings.title);
  await userEvent.click(screen.getByRole('tab', { name: t.settings.pages.data }));
  await press(t.devices.open);
  await screen.findByText(t.devices.leftOut['no-browsers']('Old club'));
  await press(t.devices.retire.label('Laptop'));
  await screen.findByText(/Its 2 open invitations end/);
  await screen.findByRole('checkbox', { name: t.devices.unnamed, checked: true });
  await press(t.devices.retire.confirm);
  expect(asked(fake, 'retireDevices')).toEqual([{ ids: ['Laptop', 'stranger'] }]);
});
