/** An admin replaces a member who has joined again under the same name. */
import { rowAsText } from '../../../shared/i18n/row-text.ts';
import { APP_FOUNDER_ID } from '../../../shared/model.ts';
import { displayNamesOf } from '../../../shared/names.ts';
import { EMPTY_FOLD_STATE, foldEntries } from '../../../shared/view/fold.ts';
import { finalAt, linkOf, startPeer } from '../testing/peers.ts';
import { expect, test } from 'vitest';

test('a replacement reads as a new device, and the next removal of a namesake as a removal', async () => {
  const { peer: ada } = await startPeer(APP_FOUNDER_ID, { name: 'Ada' });
  const join = async (id: number) => {
    const inviteLink = await linkOf(ada);
    const { peer } = await startPeer(id, { name: 'Cleo', inviteLink, learner: true });
    await finalAt(ada, peer.messages.sendText({ text: 'Hello' }));
    return { peer, key: peer.status().key };
  };
  const [lost, cleo] = [await join(1), await join(2)];
  const remove = (who: string, replacedBy?: string) =>
    ada.membership.removeMember({ who, replacedBy });
  for (const wrong of [ada.status().key, lost.key, 'ab'.repeat(32)])
    expect(await remove(lost.key, wrong)).toMatchObject({ error: { reason: 'unknown-member' } });
  await finalAt(cleo.peer, remove(lost.key, cleo.key));
  await finalAt(cleo.peer, remove((await join(3)).key));

  const { commit, members } = cleo.peer.status();
  const lines = [];
  let state = EMPTY_FOLD_STATE;
  for (const entry of await cleo.peer.history.entries(1, commit)) {
    const folded = foldEntries(state, [entry], () => true, cleo.peer.rulingsFrom(1));
    state = folded.state;
    const row = folded.updates[0]?.row;
    if (row?.kind === 'removal')
      lines.push(rowAsText(row, (who) => displayNamesOf(members).get(who)));
  }
  expect(lines).toEqual(['Ada confirmed Cleo (2)’s new device', 'Ada removed Cleo (3)']);
});
