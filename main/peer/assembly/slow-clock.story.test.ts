/** An invite from a computer with a slow clock: the inviter is warned, and the joining peer learns the cause. */
import type { PeerError } from '../../../shared/model.ts';
import type { PeerEvent } from '../peer-event.ts';
import {
  joinPeer,
  NO_INVITES,
  SILENT,
  startPeer,
  temporaryFolder,
  until,
  valueOf,
} from '../testing/peers.ts';
import { openPeer } from './peer.ts';
import { expect, onTestFinished, test } from 'vitest';

const DAY = 86_400_000;

function errorsIn(events: readonly PeerEvent[], code: PeerError['code']): readonly PeerError[] {
  return events.flatMap((one) =>
    one.kind === 'error' && one.error.code === code ? one.error : [],
  );
}

test('one member whose clock has passed the end of an invite is enough for a warning, once for each', async () => {
  const { events, peer: maker } = await startPeer(2);
  const other = (await joinPeer(1, maker)).peer;
  await until(() => expect(maker.status().voterSets).toEqual([expect.arrayContaining([1])]));
  const invite = (days: number) =>
    maker.membership.makeInvite({ uses: 1, until: days && Date.now() + days * DAY });
  await invite(1);
  expect(errorsIn(events, 'CLOCK')).toEqual([]);
  other.sendEphemeral({ kind: 'clock', at: Date.now() + 3 * DAY });
  await until(() => expect(errorsIn(events, 'CLOCK')).toHaveLength(1));
  const { name } = maker.status().members.find(({ id }) => id === 1) ?? {};
  const message = expect.stringContaining(`72 hours behind that of ${name}`);
  expect(errorsIn(events, 'CLOCK')).toEqual([
    { code: 'CLOCK', about: name, message, fatal: false },
  ]);
  await invite(7);
  await invite(0);
  expect(errorsIn(events, 'CLOCK')).toHaveLength(1);
  await invite(2);
  expect(errorsIn(events, 'CLOCK')).toHaveLength(2);
});

test('a newcomer hears when the invite ended, and that a clock may be the cause', async () => {
  const { peer } = await startPeer(2);
  const end = Date.now() - 400 * DAY;
  const { link } = valueOf(await peer.membership.makeInvite({ uses: 1, until: end }));
  const events: PeerEvent[] = [];
  const options = {
    id: 1,
    data: temporaryFolder(),
    host: '127.0.0.1',
    port: 0,
    seeds: [],
    inviteLink: link,
    code: null,
    name: null,
    inviteStore: NO_INVITES,
    logger: SILENT,
  };
  const newcomer = valueOf(await openPeer(options, (event) => void events.push(event)));
  onTestFinished(() => newcomer.close());
  await until(() => expect(errorsIn(events, 'INVITE_EXPIRED')).toHaveLength(1));
  const [error] = errorsIn(events, 'INVITE_EXPIRED');
  expect(error?.about).toBe(new Date(end).toISOString());
  expect(error?.message).toMatch(new RegExp(`a clock is wrong.*${error?.about}`));
});
