/** The records of types 40 and 99 to 102 of a released version keep their meaning. make-phone-fixtures.ts has written them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { PHONE } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { atStoredPorts } from '../../main/peer/network/testing/stored-ports.ts';
import { copyOfFolder, startPeer, until } from '../../main/peer/testing/peers.ts';
import { unpacked } from '../../main/platform/testing/tarballs.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import { EMPTY_FOLD_STATE, foldEntries } from '../../shared/view/fold.ts';
import { mailboxAt, setClockAfter } from './fixtures/frozen-mailbox.ts';
import { releasesSince } from './releases.ts';

test.each(releasesSince('28ed89e6'))(
  'a moved event, a seat notice, a replacement and a handover of %s take effect',
  async (release) => {
    const frozen = unpacked(new URL(`testdata/${release}-records.tar.gz`, import.meta.url));
    const { hashes, message, replacement } = JSON.parse(
      readFileSync(join(frozen, 'told.json'), 'utf8'),
    );
    setClockAfter(frozen, HOUR_MS);
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const { events, peer } = await startPeer(3, {
      ...PHONE,
      data: copyOfFolder(join(frozen, 'ben')),
      createTransport: atStoredPorts(),
      mailbox: mailboxAt(relay),
    });

    const entries = await peer.history.entries(1, 1_000);
    expect(entries.map(({ hash }) => Buffer.from(hash).toString('hex'))).toEqual(hashes);
    expect(entries.map(({ body }) => body[0])).toEqual(expect.arrayContaining([40, 100, 101, 102]));
    expect((await peer.lists.resultOf(message))?.list).toMatchObject({
      event: { start: Date.UTC(2127, 2, 27), place: 'Island', sequence: 1 },
      options: [{ by: [replacement.replacedBy] }],
    });
    const { updates } = foldEntries(EMPTY_FOLD_STATE, entries, () => true, peer.verdictsFrom(1));
    const rows = updates.map(({ row }) => row);
    expect(rows).toContainEqual(expect.objectContaining({ kind: 'removal', ...replacement }));
    expect(rows).toContainEqual(
      expect.objectContaining({ kind: 'seat-notice', who: replacement.replacedBy }),
    );
    // The handover is pending, because its author has given up the only vote.
    await until(() => expect(events).toContainEqual({ kind: 'takeover-due' }));
  },
);
