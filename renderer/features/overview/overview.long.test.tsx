/** UI tests of the group list's marks, saved messages, the search in all groups, and the tab for links. */
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import { EMPTY_LISTING, type ListedMessage } from '../../../shared/ipc/overview.ts';
import { asSpoiler } from '../../../shared/markup/spoilers.ts';
import { MUTE_DURATIONS } from '../../../shared/mute.ts';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  groupCard,
  inviteView,
  SAMPLE_NOW,
  snapshot,
  textRow,
} from '../../testing/samples.ts';
import { invitationWith, seedsIn } from '../../text/invite-link.ts';

let fake: FakeBridge;

afterEach(cleanup);

const hit: ListedMessage = {
  group: 'choir',
  id: 'm9',
  author: 'Ben',
  writtenAt: SAMPLE_NOW,
  text: 'the key',
  marks: [[4, 7]],
};

function show(
  choir: Partial<GroupCard> = {},
  rows = [textRow(1, { id: 'm1', text: 'Hello' })],
): void {
  const groups = [
    groupCard({ ref: 'here', name: 'Lake' }),
    groupCard({ ref: 'choir', name: 'Choir', ...choir }),
  ];
  fake = createFakeBridge({
    app: appView({ groups }),
    snapshot: snapshot({ conversation: conversationOf(rows) }),
    listing: { ...EMPTY_LISTING, messages: [hit] },
  });
  renderApp(fake);
}

const asked = (request: string) =>
  fake.requests.filter(({ name }) => name === request).map(({ args }) => args);
const button = (name: string | RegExp) => screen.findByRole('button', { name });

async function chooseFor(group: RegExp, ...items: readonly (string | RegExp)[]): Promise<void> {
  fireEvent.contextMenu(await button(group));
  for (const name of items) fireEvent.click(await screen.findByRole('menuitem', { name }));
}

test('a timed mute keeps the level for afterwards, and leaves the title alone meanwhile', async () => {
  show({ notificationLevel: 'calls', unread: 2, mentions: 1 });
  await waitFor(() => expect(document.title).toBe(t.groups.windowTitle(1)));
  const before = Date.now();
  await chooseFor(/^Choir/, t.muting.mute, t.muting.durations.week);
  expect(asked('setNotificationLevel')).toMatchObject([
    { group: 'choir', notificationLevel: 'calls' },
  ]);
  expect(asked('setNotificationLevel')[0].mutedUntil).toBeGreaterThanOrEqual(
    before + MUTE_DURATIONS.week,
  );
  expect(document.title).toBe(t.groups.windowTitle(0));
  await chooseFor(/^Choir/, new RegExp(t.muting.until('')), t.muting.unmute);
  expect(asked('setNotificationLevel')[1]).toEqual({ group: 'choir', notificationLevel: 'calls' });
});

test('an archived group is folded away, and does not count in the title', async () => {
  show({ isArchived: true, unread: 3 });
  const archive = await button(`${t.groupMarks.archived} 1`);
  expect(screen.queryByRole('button', { name: /^Choir/ })).toBeNull();
  expect(document.title).toBe(t.groups.windowTitle(0));
  await userEvent.click(archive);
  await chooseFor(/^Choir/, t.groupMarks.unarchive);
  expect(asked('archiveGroup')).toEqual([{ group: 'choir', isOn: false }]);
});

test('a group marked as unread has a dot, counts in the title, and can be marked as read', async () => {
  show({ isMarkedUnread: true });
  await screen.findByRole('img', { name: t.groupMarks.markedUnread });
  expect(document.title).toBe(t.groups.windowTitle(1));
  await chooseFor(/^Choir/, t.groupMarks.markRead);
  expect(asked('markUnread')).toEqual([{ group: 'choir', isOn: false }]);
});

test('a hit names its group and leads to its message, and the query stays', async () => {
  show({ isArchived: true });
  const field = await screen.findByRole<HTMLInputElement>('searchbox', {
    name: t.allGroups.search,
  });
  await userEvent.type(field, 'key');
  const line = await button(/^Choir.*Ben: ?the ?key/);
  await userEvent.keyboard('{ArrowDown}');
  expect(document.activeElement).toBe(line);
  await userEvent.keyboard('{Enter}');
  await waitFor(() =>
    expect(asked('findMessages')).toEqual([{ group: 'choir', messages: ['m9'] }]),
  );
  expect(field.value).toBe('key');
});

test('the open list of saved messages drops a message that is deleted in another group', async () => {
  show();
  await userEvent.click(await button(t.bookmarks.title));
  await button(/the ?key/);
  fake.answers.listing = EMPTY_LISTING;
  act(() => fake.change({ ...fake.answers.app, listingVersion: 1 }));
  await screen.findByText(t.bookmarks.nothing);
  expect(document.body.textContent).not.toContain('the key');
});

test('the tab for links has each web address once, and none from code or a spoiler', async () => {
  const text =
    'https://a.example/x and www.b.example, again https://a.example/x, `https://c.example`';
  const row = textRow(1, { text: `${text} ${asSpoiler('https://d.example')}` });
  show({}, [row]);
  fake.answers.found = { hits: [{ row, marks: [] }], isComplete: true };
  await button(/^Choir/);
  await userEvent.keyboard('{Control>}g{/Control}');
  await userEvent.click(await screen.findByRole('tab', { name: t.linkGallery.title }));
  const links = await within(
    screen.getByRole('tabpanel', { name: t.linkGallery.title }),
  ).findAllByRole('link');
  expect(links.map((link) => link.getAttribute('href'))).toEqual([
    'https://a.example/x',
    'https://www.b.example',
  ]);
});

test('in a topic view, the gallery lists a file although a deleted message has its position', async () => {
  const file = {
    digest: '07'.repeat(32),
    size: 9,
    media: 'file',
    width: 0,
    height: 0,
    name: 'plan.pdf',
    thumbnail: new Uint8Array(0),
  } as const;
  // A hit has its position in the whole conversation, and a loaded row its position in the topic.
  show({}, [{ ...textRow(1, { id: 'other' }), seq: 5, kind: 'erased' }]);
  fake.answers.found = { hits: [{ row: textRow(1, { file }), marks: [] }], isComplete: true };
  await button(/^Choir/);
  await userEvent.keyboard('{Control>}g{/Control}');
  await userEvent.click(await screen.findByRole('tab', { name: t.gallery.files }));
  await within(screen.getByRole('tabpanel', { name: t.gallery.files })).findByTitle(t.message.show);
});

test('the address of the download does not hide the link in a pasted invitation', () => {
  const { link } = inviteView();
  expect(seedsIn(link)).not.toEqual([]);
  expect(seedsIn(invitationWith(link, 'https://get.example/'))).toEqual(seedsIn(link));
});

test('an invitation says where to get the app, or that there is no download, and ends with its link', () => {
  const link = 'lockstep://join?group=aa';
  expect(invitationWith(link, null)).toMatch(/ask me for the app.*\n\nlockstep:\S+$/);
  expect(invitationWith(link, 'https://get.example/')).toMatch(
    /get it at https:\/\/get\.example\/ .*\n\nlockstep:\S+$/,
  );
  // A phone needs the mailbox.
  expect(invitationWith(`https://get.example/#${link}`, null)).toMatch(
    /on your computer:\n\nhttps:\S+$/,
  );
});
