import { idOf } from '../../../shared/protocol/testing/entries.ts';
import { DELETION, TEXT } from '../../../shared/record/record-types.ts';
import { encodeDeletion, isErased } from '../../../shared/record/record.ts';
import { createIdentity } from '../keys/identity.ts';
import { RecordVerifier } from '../record/verification.ts';
import { Author } from '../storage/testing/conversation.ts';
import { LetterComposer } from './letter-composer.ts';
import { expect, test } from 'vitest';

const GROUP = new Uint8Array(16);
const verifier = new RecordVerifier(GROUP);

/** For a peer that has joined without the history. */
function composerOf({ detached, flush = () => Promise.resolve(), pending = [] }) {
  return new LetterComposer({
    history: { snapshot: () => ({ commit: 0, uncommitted: pending }), trailingEntries: () => [] },
    runner: { whenDurable: () => Promise.resolve() },
    detachedMessages: { all: () => detached, flush },
    group: {
      devicesErasedBy: () => [],
      knownGroup: { id: GROUP, roots: { fork: null } },
      forks: [],
      hasValidSignature: (one) => verifier.isSignedByAuthor(one),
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

test('a pending text is posted without its content once a detached record deletes it', async () => {
  const author = new Author(GROUP, createIdentity());
  const [text] = ['secret', 'lost'].map((one) => author.write(TEXT, Buffer.from(one)));
  const detached = [author.write(DELETION, encodeDeletion(text.id))];
  const snapshot = await composerOf({ detached, pending: [text] }).snapshot();
  expect(snapshot?.pending.map(({ body }) => isErased(body))).toEqual([true]);
});

test('a deletion without its author’s signature erases nothing, or readers would refuse the whole letter', async () => {
  const forger = new Author(GROUP, createIdentity(), { name: createIdentity().publicKey });
  const text = forger.write(TEXT, Buffer.from('a'));
  const pending = [text, forger.write(DELETION, encodeDeletion(text.id))];
  const snapshot = await composerOf({ detached: [], pending }).snapshot();
  expect(snapshot?.pending.map((one) => verifier.isIntact(one))).toEqual([true, true]);
});
