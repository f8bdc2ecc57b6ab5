/** Tests of LAN discovery, invite requests and connection diagnostics. */
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { NOBODY_NEARBY } from '../../../shared/ipc/contract.ts';
import { createFakeBridge, type FakeAnswers, type FakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, firstView, inviteView, member, status } from '../../testing/samples.ts';

afterEach(cleanup);

function show(given: Partial<FakeAnswers>): FakeBridge {
  const fake = createFakeBridge(given);
  renderApp(fake);
  return fake;
}

function asked(fake: FakeBridge, name: string): readonly unknown[] {
  return fake.requests.filter((request) => request.name === name).map((request) => request.args);
}

test('the start card lists nearby groups, and requests to join with the typed name', async () => {
  const nearby = { ...NOBODY_NEARBY, groups: [{ id: 'a1', name: 'Lake weekend' }] };
  const fake = show({ app: { ...firstView(), nearby } });
  const name = await screen.findByRole('textbox', { name: 'Your name' });
  await userEvent.clear(name);
  await press('Ask to join');
  expect(asked(fake, 'askToJoinNearby')).toEqual([]);
  expect(document.activeElement).toBe(name);
  await screen.findByText(/^Enter your name first/);
  await userEvent.type(name, 'Cleo');
  await press('Ask to join');
  expect(asked(fake, 'askToJoinNearby')).toEqual([{ id: 'a1', name: 'Cleo' }]);
});

test.each([
  [['a1'], [{ id: 'a1', name: 'Cleo' }]],
  [['a1', 'b2'], []],
])(
  'Enter in the name field requests to join only if one group is nearby: %j',
  async (ids, requests) => {
    const nearby = { ...NOBODY_NEARBY, groups: ids.map((id) => ({ id, name: id })) };
    const fake = show({ app: { ...firstView(), nearby } });
    const name = await screen.findByRole('textbox', { name: 'Your name' });
    await userEvent.clear(name);
    await userEvent.type(name, 'Cleo{Enter}');
    expect(asked(fake, 'askToJoinNearby')).toEqual(requests);
  },
);

test('if the OS needs permission for discovery, a button starts it', async () => {
  const nearby = { ...NOBODY_NEARBY, search: 'possible' } as const;
  const fake = show({ app: { ...firstView(), nearby } });
  await press('Look for groups in this network');
  expect(asked(fake, 'searchNearby')).toEqual([{}]);
});

async function pressWhenArmed(name: string, parent = document.body): Promise<void> {
  const button = await within(parent).findByRole<HTMLButtonElement>('button', { name });
  await expect.poll(() => button.getAttribute('aria-disabled')).toBe('false');
  fireEvent.click(button);
}

test('under the pointer the requests stand still, and “Let all in” takes those on screen', async () => {
  const withRequests = (...ids: number[]) =>
    appView({
      nearby: {
        ...NOBODY_NEARBY,
        incomingRequests: ids.map((id) => ({
          id,
          group: 'other',
          name: `<b>${id}`,
          number: `471${id}`,
        })),
      },
    });
  const fake = show({ app: withRequests(1, 2, 3) });
  const list = await screen.findByRole('region', { name: 'Requests to join' });
  await userEvent.hover(list);
  act(() => fake.change(withRequests(2, 3, 4)));
  await screen.findByText('Show 1 more');
  expect(list.textContent).toMatch(/4711<b>1.*4712.*4713(?!.*4714)/);
  await pressWhenArmed('Let all in');
  fireEvent.click(screen.getByRole('button', { name: 'Show 1 more' }));
  await pressWhenArmed('Decline', within(list).getAllByRole('listitem')[2]);
  expect(asked(fake, 'answerInviteRequests')).toEqual([
    { requests: [2, 3], isAccepted: true },
    { requests: [4], isAccepted: false },
  ]);

  // Without a pointer, as with a keyboard, a request that slips in is not answered unseen.
  await userEvent.unhover(list);
  act(() => fake.change(withRequests(2, 3, 4, 5)));
  const button = within(list).getByRole('button', { name: 'Let all in' });
  await waitFor(() =>
    expect([list.textContent.includes('4715'), button.getAttribute('aria-disabled')]).toEqual([
      true,
      'true',
    ]),
  );
  fireEvent.click(button);
  expect(asked(fake, 'answerInviteRequests')).toHaveLength(2);
});

test('an invite request appears inside the open dialog, which then reports the join', async () => {
  const fake = show({});
  await press('Invite');
  const request = { id: 3, group: 'here', name: 'Edda', number: '4711' };
  act(() =>
    fake.change({ ...fake.answers.app, nearby: { ...NOBODY_NEARBY, incomingRequests: [request] } }),
  );
  const dialog = await screen.findByRole('dialog', { name: 'Invite people' });
  await pressWhenArmed('Let in', dialog);
  expect(asked(fake, 'answerInviteRequests')).toEqual([{ requests: [3], isAccepted: true }]);
  expect(document.activeElement).toBe(dialog);
  const members = [1, 2, 3, 5].map((id) => ({ ...member(id), voter: true }));
  act(() => fake.emit('status-changed', status({ members })));
  await within(dialog).findByText('Edda has joined');
  expect(asked(fake, 'setInviting')).toEqual([{ to: 'here' }]);
  cleanup();
  expect(asked(fake, 'setInviting').at(-1)).toEqual({ to: null });
});

test('a copied invitation says that it works only in this Wi-Fi', async () => {
  const invite = inviteView({ uses: 50, until: Date.UTC(2099, 11, 31, 12) });
  const fake = show({
    invites: [invite],
  });
  await press('Invite');
  await press('Copy invitation');
  await screen.findByText(/^Copied. It works only on your Wi-Fi/);
  const [copied] = asked(fake, 'copyText') as readonly { readonly text: string }[];
  expect(copied?.text).toContain(invite.link);
  expect(copied?.text).toContain('in my Wi-Fi');
});

test('diagnostics name each problem and offer its remedy', async () => {
  const fake = show({
    findings: [
      {
        kind: 'not-linked',
        who: 'Ben',
        place: '10.0.0.5:6001',
        answer: 'not-running',
        places: ['10.0.0.5:6001', '172.17.0.1:6001'],
      },
      { kind: 'only-here' },
    ],
  });
  await press('Invite');
  await userEvent.click(await screen.findByText('More options'));
  await press('Why can’t I connect?');
  await screen.findByText('Ben: the computer is there, but Lockstep is not open on it.');
  await userEvent.click(screen.getByText('Details', { selector: 'summary' }));
  await screen.findByText('Addresses that were tried: 10.0.0.5:6001, 172.17.0.1:6001');
  await press('Let other computers in');
  expect(asked(fake, 'listenOnAllInterfaces')).toEqual([{ group: 'here' }]);
  expect(asked(fake, 'runDiagnostics')).toHaveLength(2);
});
