/** Exactly the messages that no other peer has are counted for the quit warning. */
import type { RemotePeerStatus } from '../../../shared/model.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import type { Row } from '../../../shared/view/row.ts';
import { statusAt } from '../testing/fake-peer.ts';
import { countUnreplicated, type ReplicationState } from './unreplicated.ts';
import { expect, test } from 'vitest';

const self = keyOf(7);
const ben = { id: 2, key: keyOf(2), name: 'Ben', address: '', voter: true };

function payload(writtenAt: number, author = self): PendingMessage {
  return {
    id: `m${writtenAt}`,
    author,
    payload: { kind: 'text', text: 'hi' },
    sentAt: writtenAt,
    writtenAt,
    provisionalSeq: null,
  };
}

function final(seq: number, writtenAt: number): Row {
  const base = { id: `m${seq}`, author: self, rowIndex: seq, protocolEventsBefore: null };
  return { ...base, kind: 'text', text: 'hi', seq, writtenAt };
}

/** Ben went offline at time 100, with everything up to sequence number 10. */
const known: ReplicationState = {
  status: { ...statusAt(10), members: [...statusAt(10).members, ben] },
  pending: [],
  rows: [],
  lastKnownMembers: [{ at: 100, storedTo: 10, readTo: 0 }],
};
const here: RemotePeerStatus = {
  ...ben,
  connected: true,
  suspected: false,
  phi: 0,
  rttMs: 1,
  commit: 1,
};

test.each<[string, Partial<ReplicationState>, number]>([
  ['nothing was written', {}, 0],
  ['written after everybody had left', { pending: [payload(101), payload(102)] }, 2],
  ['written while Ben was here, and not final yet', { pending: [payload(99)] }, 0],
  ['from somebody else', { pending: [payload(101, ben.key)] }, 0],
  [
    'an emoji below a message',
    {
      pending: [
        { ...payload(101), payload: { kind: 'reaction', message: 'm1', emoji: '👍', isOn: true } },
      ],
    },
    0,
  ],
  ['final here alone', { rows: [final(10, 99), final(11, 99), final(12, 101)] }, 1],
  ['Ben is here', { pending: [payload(101)], status: { ...known.status, peers: [here] } }, 0],
  ['nobody else is in the group', { pending: [payload(101)], status: statusAt(10) }, 0],
  [
    'nothing comes or goes here any more',
    { pending: [payload(101)], status: { ...known.status, diverged: true } },
    0,
  ],
  [
    'written on a linked device, whose messages bear the key of its person',
    { pending: [payload(101, keyOf(9))], status: { ...known.status, person: keyOf(9) } },
    1,
  ],
  ['nobody was ever met', { pending: [payload(101)], lastKnownMembers: [] }, 0],
])('%s', (_, part, count) => {
  expect(countUnreplicated({ ...known, ...part })).toBe(count);
});
