import { idOf } from '../../../shared/protocol/testing/entries.ts';
import { TEXT } from '../../../shared/record/record-types.ts';
import { createIdentity } from '../keys/identity.ts';
import { Author } from '../storage/testing/conversation.ts';
import { LetterComposer } from './letter-composer.ts';
import { expect, test } from 'vitest';

const GROUP = new Uint8Array(16);

/** For a peer that has joined without the history. */
function composerOf({ detached, flush }) {
  return new LetterComposer({
    missingRecords: { areRightsUnknown: false },
    history: { snapshot: () => ({ commit: 0, uncommitted: [] }), trailingEntries: () => [] },
    runner: { whenDurable: () => Promise.resolve() },
    detachedMessages: { all: () => detached, flush },
    group: {
      knownGroup: { id: GROUP, roots: { fork: null } },
      forks: [],
    },
    network: {},
    recovery: { differs: false },
    readReceipts: { own: { seq: 0 } },
    topology: { devices: [] },
    mailStore: { data: { coveredTo: 500, checkpoint: null, blobs: { checkpoint: null } } },
  });
}

test('a receipt names detached records only once they are on disk', async () => {
  const text = new Author(GROUP, createIdentity(), { last: idOf(1) }).write(TEXT, Buffer.from('a'));
  let isOnDisk = false;
  const flush = async () => {
    await new Promise((resolve) => setImmediate(resolve));
    isOnDisk = true;
  };
  const snapshot = await composerOf({ detached: [text], flush }).snapshot();
  expect([snapshot?.blank.receipt.ackRanges[0]?.last, isOnDisk]).toEqual([text.id, true]);
});
