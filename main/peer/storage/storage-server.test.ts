/** The storage server's batching, and its behaviour after a failed write. */
import type { PeerError } from '../../../shared/model.ts';
import type { StorageReply, StorageRequest } from './storage-messages.ts';
import { StorageServer } from './storage-server.ts';
import { metadata, group } from './store.acceptance.ts';
import { expect, test } from 'vitest';

const full: PeerError = { code: 'DISK', message: 'full', fatal: true };
const packed = new Uint8Array(1);

/** A server on a fake database that fails on demand, with a record of its calls and replies. */
function serve(refuses: (attempt: number) => boolean, refusesCopy = false) {
  const done: string[] = [];
  const said: StorageReply[] = [];
  let attempts = 0;
  const database = {
    handle: undefined as never,
    lastSeq: 0,
    transaction: (work) => {
      attempts += 1;
      if (refuses(attempts)) return full;
      work();
      return null;
    },
    apply: () => done.push('write'),
    saveMetadata: () => done.push('metadata'),
    saveGroup: () => done.push('group'),
    findIds: () => new Uint8Array(0),
    readEntries: () => new Uint8Array(0),
    checkpoint: () => (refusesCopy ? full : null),
    setPinned: () => {},
    hasErasedDataInWal: false,
    close: () => done.push('close'),
  };
  const server = new StorageServer(database, 'folder', (reply) => said.push(reply));
  return { server, done, said };
}

function write(upTo: number): StorageRequest {
  return { kind: 'write', upTo, packed };
}

test('a batch is one transaction and one reply', () => {
  const { server, done, said } = serve(() => false);
  expect(server.run([write(1), write(2), { kind: 'close' }])).toBe('closed');
  expect(done).toEqual(['write', 'write', 'close']);
  expect(said).toEqual([{ kind: 'persisted', upTo: 2 }]);
});

test('a write numbered 0 is stored, and does not lower the acknowledged number', () => {
  const { server, done, said } = serve(() => false);
  server.run([write(4), write(0)]);
  expect(done).toEqual(['write', 'write']);
  expect(said).toEqual([{ kind: 'persisted', upTo: 4 }]);
});

test('after a failed write nothing is written or acknowledged, even if the disk recovers', () => {
  const { server, done, said } = serve((attempt) => attempt === 1);
  server.run([write(1)]);
  server.run([write(2)]);
  server.run([{ kind: 'save-metadata', token: 1, metadata }]);
  server.run([{ kind: 'read-entries', token: 2, range: { from: 1, to: 1, bytesMax: 1 } }]);
  expect(server.run([write(3), { kind: 'close' }])).toBe('closed');
  expect(done).toEqual(['close']);
  expect(said).toEqual([{ kind: 'failed', error: full }]);
});

test("the peer's identity is acknowledged only after a checkpoint", () => {
  const { server, done, said } = serve(() => false, true);
  server.run([
    { kind: 'save-group', token: 1, group, keep: null, ops: new Uint8Array(0) },
    write(1),
  ]);
  server.run([write(2)]);
  expect(done).toEqual(['group', 'write', 'write']);
  expect(said).toEqual([{ kind: 'failed', error: full }]);
});
