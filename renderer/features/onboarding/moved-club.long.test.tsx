/** After a club's move: its invitation asks for a backup first, and further groups are offered to follow. */
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, groupCard, snapshot, status } from '../../testing/samples.ts';
import { sceneOf } from '../../testing/scenes.ts';

afterEach(cleanup);

test('a moved club’s invitation offers no Join until the user has said that they are new', async () => {
  renderApp(createFakeBridge(sceneOf('invited-moved-club')));
  await press(t.club.move.restore);
  await screen.findByRole('dialog', { name: t.backup.restore.title });
  await press(t.common.close);
  expect(screen.queryByRole('button', { name: 'Join Rowing club' })).toBeNull();
  await press(t.club.move.asNew);
  screen.getByRole('button', { name: 'Join Rowing club' });
  expect(document.activeElement).toBe(screen.getByLabelText(t.start.name));
});

test('the moved club offers to move a further group too', async () => {
  const url = sceneOf('left-behind').app.groups[0].relayToFollow;
  const mailbox = { state: 'on', relays: [{ url, state: 'ok' }], unreachable: [], unposted: 0 };
  const groups = [groupCard(), groupCard({ ref: 'b', name: 'Committee', relayToFollow: url })];
  const fake = createFakeBridge({
    app: appView({ groups }),
    snapshot: snapshot({ status: status({ mailbox }) }),
  });
  renderApp(fake);
  await press(t.club.move.follow('Committee'));
  expect(fake.requests.filter(({ name }) => name === 'chooseRelays')).toMatchObject([
    { args: { group: 'b', customUrls: url } },
  ]);
});
