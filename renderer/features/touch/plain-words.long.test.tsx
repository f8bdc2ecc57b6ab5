/** Tests the short notes that a browser shows where something has to wait, or works only nearby. */
import { act, cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { ok } from '../../../shared/util/result.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  keyOf,
  snapshot,
  startView,
  status,
  textRow,
} from '../../testing/samples.ts';
import type { FileState } from '../../../shared/status/peer.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const capabilities = BROWSER_CAPABILITIES;

test.each([[Uint8Array.of(1)], [new Uint8Array(0)]])(
  'a picture out of reach opens in the viewer, which says when it loads; a download is a ring (%#)',
  async (thumbnail) => {
    const note = t.delivery.download.needsConnection;
    const file = {
      digest: 'd',
      size: 9,
      media: 'picture',
      name: 'hut.jpg',
      width: 800,
      height: 600,
      thumbnail,
    } as const;
    const missing: FileState = {
      digest: 'd',
      size: 9,
      localBytes: 0,
      sources: 0,
      repairs: 0,
      holders: [keyOf(2)],
      isWanted: true,
      isHeldBack: false,
      isPlayedOrOwn: true,
      isUndelivered: false,
    };
    const conversation = conversationOf([textRow(1, { file })]);
    const fake = createFakeBridge({
      app: appView({ capabilities }),
      snapshot: snapshot({ conversation, status: status({ peers: [] }) }),
    });
    const setDownloadRequested = vi.fn(fake.bridge.setDownloadRequested);
    renderApp({
      ...fake,
      bridge: { ...fake.bridge, setDownloadRequested, getFile: () => Promise.resolve(missing) },
    });
    await screen.findByRole('img', { name: note });
    expect(screen.queryByText(note)).toBeNull();
    expect(screen.queryByRole('button', { name: t.files.stop })).toBeNull();
    await userEvent.click(screen.getByRole('button', { name: /hut\.jpg/ }));
    const viewer = within(await screen.findByRole('dialog'));
    await viewer.findByText(note);
    expect(viewer.queryAllByRole('img', { name: /hut\.jpg/ })).toHaveLength(thumbnail.length);

    act(() => fake.emit('file-changed', { ...missing, sources: 1, localBytes: 3 }));
    const row = within(screen.getByRole('article'));
    expect(row.getByRole('progressbar').getAttribute('aria-valuetext')).toBe(t.files.coming(3, 9));
    await userEvent.click(row.getByRole('button', { name: t.files.stop }));
    expect(setDownloadRequested).toHaveBeenLastCalledWith(expect.objectContaining({ isOn: false }));
  },
);

test('without its host, a page promises nothing for the return of other members', async () => {
  vi.spyOn(location, 'hostname', 'get').mockReturnValue('192.168.1.20');
  const alone = status({ established: false, leader: null, peers: [] });
  renderApp(
    createFakeBridge({
      app: appView({ capabilities: { ...capabilities, relays: 'none' } }),
      snapshot: snapshot({ status: alone }),
    }),
  );
  await screen.findByText(t.phones.gone, {}, { timeout: 10_000 });
  expect(document.querySelector('.composer-line')?.textContent).toBe('');
  const { advice, hint } = t.phones.goneLocal;
  screen.getByText(hint, { exact: false });
  for (const words of advice) expect(screen.getByText(words).closest('details')?.open).toBe(false);
});

test.each([
  ['192.168.1.20', 1],
  ['chat.example.org', 0],
])('the form on a page from %s says %i times that it needs this Wi-Fi', async (host, count) => {
  vi.spyOn(location, 'hostname', 'get').mockReturnValue(host);
  const start = startView({ inviteLink: 'lockstep://join' });
  renderApp(
    createFakeBridge({
      app: appView({ capabilities, groups: [], selected: null, start }),
      invite: ok({
        groupId: 'ab',
        groupName: 'Lake',
        inviterName: 'Ada',
        seeds: [`${host}:6001`],
        existingGroup: null,
      }),
    }),
  );
  const { textContent } = await screen.findByRole('heading', { name: /Lake/ });
  expect(textContent).toBe(t.invitation.invitesTo('Ada', 'Lake').join(''));
  expect(screen.queryAllByText(t.phones.onlyHere('Ada'), { exact: false })).toHaveLength(count);
});

test.each([
  ['https://chat.example/join/#lockstep://join?a', true, 1],
  ['https://chat.example/join/#lockstep://join?a', false, 0],
  ['lockstep://join?a', true, 0],
  ['javascript:alert(1)//#lockstep://join?a', true, 0],
])('a page in the Wi-Fi leads on to %s (mailbox: %s) %i times', async (link, mail, count) => {
  vi.spyOn(location, 'hostname', 'get').mockReturnValue('192.168.1.20');
  const invite = {
    groupId: 'ab',
    groupName: 'Lake',
    inviterName: 'Ada',
    seeds: [],
    existingGroup: null,
  };
  renderApp(
    createFakeBridge({
      app: appView({
        capabilities,
        groups: [],
        selected: null,
        start: startView({ inviteLink: link }),
      }),
      invite: ok({ ...invite, ...(mail && { usesMailbox: true }) }),
    }),
  );
  await screen.findByText(t.phones.onlyHere('Ada'), { exact: false });
  const buttons = screen.queryAllByRole('link', { name: t.phones.joinForGood });
  expect(buttons.map((one) => one.getAttribute('href'))).toEqual(Array(count).fill(link));
});

test('the form on the site says what public relays see, since Join is the yes to them', async () => {
  const start = startView({ inviteLink: 'lockstep://join' });
  const invite = { groupId: 'ab', groupName: 'Lake', inviterName: 'Ada', existingGroup: null };
  renderApp(
    createFakeBridge({
      app: appView({ capabilities, groups: [], selected: null, start }),
      invite: ok({ ...invite, seeds: [], usesMailbox: true }),
    }),
  );
  expect(await screen.findByText(t.mailbox.serversSee, { exact: false })).toBeDefined();
});
