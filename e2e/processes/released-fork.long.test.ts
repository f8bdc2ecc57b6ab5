/** A group that a phone of 93946768 has forked repairs itself. make-phone-fixtures.ts has written its folders. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  DAY_MS,
  letPass,
  numberedTexts,
  quit,
} from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { copyOfFolder, startPeer, until } from '../../main/peer/testing/peers.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { unpacked } from '../../main/platform/testing/tarballs.ts';
import { MAIL_ONLY, mailboxAt, setClockAfter } from './fixtures/frozen-mailbox.ts';

const TEXTS = ['Welcome to the club.', 'Who has the key?', 'I have it.'];
const ROUNDS = 2;

test.each([1, 60])(
  'the follower of a fork of 93946768 gets its numbers by mail on day %i',
  async (days) => {
    const frozen = unpacked(new URL('testdata/93946768-fork.tar.gz', import.meta.url));
    setClockAfter(frozen, days * DAY_MS);
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const folders = copyOfFolder(frozen);

    /** Reads and answers the mail an hour after the last visit, and returns what the phone then has. */
    async function visit(id: number, name: string) {
      letPass(DAY_MS / 24);
      const options = { ...MAIL_ONLY, data: join(folders, name), mailbox: mailboxAt(relay) };
      const { peer } = await startPeer(id, options);
      await until(() => {
        expect(peer.status().mailbox?.relays).toMatchObject([{ state: 'ok' }, { state: 'ok' }]);
        expect(peer.status().mailbox?.isFetching).toBeUndefined();
      });
      await peer.mailbox.flush();
      const rows = await numberedTexts(peer);
      const pending = peer.history.pending().map(({ payload }) => payload.kind);
      await quit(peer);
      return { rows, pending };
    }

    const cleo = await visit(1, 'cleo');
    expect(cleo.rows.map(([, text]) => text)).toEqual(TEXTS.slice(0, 1));
    const ben = await visit(2, 'ben');
    expect(ben.rows.map(([, text]) => text)).toEqual(TEXTS);
    for (let round = 0; round < ROUNDS; round++) {
      await visit(1, 'cleo');
      await visit(2, 'ben');
    }
    const repaired = { rows: ben.rows, pending: [] };
    expect(await visit(1, 'cleo')).toEqual(repaired);
    expect(await visit(2, 'ben')).toEqual(repaired);
  },
);
