/** What a window is told while groups are joined, refused and begun. */
import { expect, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../devices/testing/apps.ts';
import { meet, peerIn, writeTo } from '../direct/testing/chats.ts';

const FORM = { id: null, host: '127.0.0.1', port: 0, seed: '', code: '' };

const open = (...names: readonly string[]) => Promise.all(names.map((name) => TestApp.open(name)));

async function linkOf(app: TestApp): Promise<string> {
  return valueOf(await peerIn(app, 'Choir').membership.makeInvite({ uses: 1, until: 0 })).link;
}

/** The names that the list of groups has had since this call. */
function watchNames(app: TestApp): ReadonlySet<string> {
  const names = new Set<string>();
  const look = () => app.manager.list().forEach((group) => names.add(group.card().name));
  app.manager.subscribe({ onAdded: look, onStateChanged: look, onOpenFailed: look });
  return names;
}

test('a refused join leaves the list in the update that brings its error to the form', async () => {
  const [ada, ben, eve] = await open('Ada', 'Ben', 'Eve');
  await meet('Choir', ada);
  const inviteLink = await linkOf(ada);
  await ben.join(inviteLink, 'Choir', 'Ben');
  const updates = vi.spyOn(eve.session, 'view');
  await eve.request('joinGroup', { ...FORM, name: 'Eve', inviteLink });
  await until(() => expect(eve.session.startScreen.view.error?.message).toBe(t.form.inviteUsed));
  const views = updates.mock.results.map(({ value }) => value);
  expect(views.find(({ start }) => start.error !== null)).toMatchObject({
    groups: [],
    selected: null,
  });
});

test('the form forgets an invitation once the user is in its group, and no other', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Choir', ada);
  const inviteLink = await linkOf(ada);
  const { startScreen } = ben.session;
  await ben.join(await linkOf(ada), 'Choir', 'Ben');
  await meet('Chess', ada);
  const other = valueOf(await peerIn(ada, 'Chess').membership.makeInvite({ uses: 1, until: 0 }));
  const formAfterOpening = async (link: string) => {
    await ben.group('Choir').opener.stopPeer();
    startScreen.showForm({ inviteLink: link });
    await ben.manager.list()[0].opener.reopenGroup();
    await until(() => expect(ben.groupNames).toEqual(['Choir']));
    return startScreen.view.inviteLink;
  };
  expect(await formAfterOpening(inviteLink)).toBe('');
  expect(await formAfterOpening(other.link)).toBe(other.link);
});

test('a chat has its partner’s name from the moment that it is listed', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Choir', ada, ben);
  const names = watchNames(ada);
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  expect([...names].toSorted()).toEqual(['Ben', 'Choir']);
});
