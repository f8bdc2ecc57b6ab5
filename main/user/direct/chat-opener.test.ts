import { expect, test, vi } from 'vitest';
import { relayUrlOf } from '../../../shared/mailbox/club-server.ts';
import { followClub } from './chat-opener.ts';

const [OLD, NEW] = ['old', 'new'].map((name) =>
  relayUrlOf({ origin: `https://${name}.example`, pass: 'a'.repeat(32) }),
);
const on = (url, state) => ({ mailbox: { state: 'on', relays: [{ url, state }] } });

test.each([
  { chatHasLeft: [], oldServer: 'ok', moves: 1 },
  { chatHasLeft: [NEW], oldServer: 'ok', moves: 0 },
  { chatHasLeft: [NEW], oldServer: 'unreachable', moves: 1 },
])('a chat follows its club, unless it was taken back: %j', async (given) => {
  const havingLeft = (formerClubRelays) => ({ settings: { formerClubRelays } });
  const chooseRelays = vi.fn();
  const peer = { status: () => on(OLD, given.oldServer), mailbox: { servers: { chooseRelays } } };
  await followClub({ session: havingLeft(given.chatHasLeft), peer }, [
    { carrier: { session: havingLeft([OLD]), status: on(NEW, 'ok') } },
  ]);
  expect(chooseRelays).toHaveBeenCalledTimes(given.moves);
});
