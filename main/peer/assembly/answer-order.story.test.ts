/** What a member has read is dated before what they then write, whatever their clock says. */
import type { MessageId } from '../../../shared/model.ts';
import { must } from '../../../shared/util/assert.ts';
import { finalAt, joinPeer, startPeer, until, valueOf } from '../testing/peers.ts';
import type { Peer } from './peer.ts';
import { expect, onTestFinished, test, vi } from 'vitest';

const HOUR = 3_600_000;

/** All peers of a test share one clock, so it is set between their turns. */
function adjustableClock(): (offsetMs: number) => void {
  const [now, spy] = [Date.now.bind(Date), vi.spyOn(Date, 'now')];
  onTestFinished(() => spy.mockRestore());
  return (offsetMs) => void spy.mockImplementation(() => now() + offsetMs);
}

async function say(peer: Peer, text: string): Promise<MessageId> {
  return valueOf(await peer.messages.sendText({ text }));
}

async function timeOf(peer: Peer, id: MessageId): Promise<number> {
  return (await until(async () => must(await peer.history.find(id), 'the message'))).sentAt;
}

test.each(['at once', 'after a restart'])(
  'a member whose clock is hours behind answers a final question %s',
  async (when) => {
    const setClock = adjustableClock();
    const { peer: ada } = await startPeer(2);
    let ben = await joinPeer(1, ada);
    const asked = await timeOf(ada, await finalAt(ben.peer, await say(ada, 'Who has the key?')));
    if (when === 'after a restart') await Promise.all([ada.close(), ben.peer.close()]);
    setClock(-5 * HOUR);
    if (when === 'after a restart') ben = await startPeer(1, { data: ben.data });
    expect(await timeOf(ben.peer, await say(ben.peer, 'I have it'))).toBeGreaterThan(asked);
  },
);

test('a clock that is days ahead moves no other', async () => {
  const setClock = adjustableClock();
  const { peer: ada } = await startPeer(2);
  const { peer: ben } = await joinPeer(1, ada);
  setClock(72 * HOUR);
  const sent = say(ada, 'From the future');
  setClock(0);
  expect(await timeOf(ben, await finalAt(ben, await sent))).toBeGreaterThan(Date.now() + HOUR);
  expect(await timeOf(ben, await say(ben, 'Hello'))).toBeLessThanOrEqual(Date.now());
});

test('a clock that is hours ahead voids no admission, and postpones no removal', async () => {
  const setClock = adjustableClock();
  const { peer: ada } = await startPeer(3);
  const { peer: ben } = await joinPeer(2, ada);
  setClock(5 * HOUR);
  const sent = say(ben, 'From the future');
  setClock(0);
  await finalAt(ada, await sent);
  const { link } = valueOf(await ada.membership.makeInvite({ until: Date.now() + HOUR, uses: 1 }));
  const { peer: cy } = await startPeer(1, { inviteLink: link });
  await finalAt(ada, await say(cy, 'I am in'));
  const removal = valueOf(await ada.membership.removeMember({ who: cy.status().key }));
  expect(await timeOf(ada, removal)).toBeLessThanOrEqual(Date.now());
});
