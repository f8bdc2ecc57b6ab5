/** What released versions have left on file servers opens whole. make-phone-fixtures.ts has written it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { expectFile, PHONE } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { DAY_MS, finalTexts } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { atStoredPorts } from '../../main/peer/network/testing/stored-ports.ts';
import { copyOfFolder, startPeer, until } from '../../main/peer/testing/peers.ts';
import * as http from '../../main/platform/http.ts';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { unpacked } from '../../main/platform/testing/tarballs.ts';
import { mailboxAt, setClockAfter } from './fixtures/frozen-mailbox.ts';
import { releasesSince } from './releases.ts';

/** Serves the parts in `folder` in place of the group's file servers, whose ports other programs may have by now. */
async function serveParts(folder: string): Promise<void> {
  const server = await startTestFileServer();
  onTestFinished(server.close);
  for (const hash of readdirSync(folder)) server.blobs.set(hash, readFileSync(join(folder, hash)));
  const { httpRequest } = http;
  const redirect = vi
    .spyOn(http, 'httpRequest')
    .mockImplementation((request) =>
      httpRequest({ ...request, url: server.url + new URL(request.url).pathname }),
    );
  onTestFinished(() => redirect.mockRestore());
}

test.each(releasesSince('93946768'))(
  'the records of %s lead to its sealed history and file, and both open',
  async (release) => {
    const frozen = unpacked(new URL(`testdata/${release}-blobs.tar.gz`, import.meta.url));
    setClockAfter(frozen, DAY_MS);
    await serveParts(join(frozen, 'server'));
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const { peer } = await startPeer(1, {
      ...PHONE,
      data: copyOfFolder(join(frozen, 'ben')),
      createTransport: atStoredPorts(),
      mailbox: { ...mailboxAt(relay), fileServers: { allowed: /^http:\/\/127\.0\.0\.1:\d+$/ } },
    });

    const verses = Array.from({ length: 250 }, (_, i) => `Verse ${i + 1}`);
    await until(async () => expect(await finalTexts(peer)).toEqual([...verses, 'The end']));
    expect(peer.status().mailbox?.fileServers).toHaveLength(2);
    const message = readFileSync(join(frozen, 'message.txt'), 'utf8');
    await expectFile(peer, message, Buffer.from('North along the shore.\n'));
  },
);
