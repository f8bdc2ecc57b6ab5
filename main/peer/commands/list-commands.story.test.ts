/** The validation of a pick on a headless peer, and its cost. */
import type { MessageId, SendOutcome } from '../../../shared/model.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import type { Peer } from '../assembly/peer.ts';
import { RecordVerifier } from '../record/verification.ts';
import { finalAt, joinPeer, startPeer, until, valueOf } from '../testing/peers.ts';
import { expect, test, vi } from 'vitest';
import { SeatNotices } from './seat-notices.ts';

const options = ['Tent', 'Stove'].map((label) => ({ label, seats: 0 }));

function newList(peer: Peer): Promise<MessageId> {
  const list = { text: 'Who brings what?', style: 'list', isSingle: false, options } as const;
  return finalAt(peer, peer.messages.sendList(list));
}

function pick(peer: Peer, message: MessageId, option: number): Promise<SendOutcome> {
  return peer.lists.checkedPick({ message, option, isOn: true });
}

async function answerTo(outcome: Promise<SendOutcome>): Promise<string> {
  const settled = await outcome;
  return settled.ok ? 'accepted' : settled.error.message;
}

async function pickOften(peer: Peer, message: MessageId): Promise<MessageId> {
  const picks = Array.from({ length: 300 }, (_, n) =>
    peer.lists.pick({ message, option: 1, isOn: n % 2 === 0 }),
  );
  return (await Promise.all(picks)).map(valueOf).at(-1) ?? '';
}

/** Counts the log entries read and the signatures verified for one pick. */
async function workFor(peer: Peer, message: MessageId): Promise<number> {
  let read = 0;
  const all = peer.history.all.bind(peer.history);
  const reads = vi.spyOn(peer.history, 'all').mockImplementation(async function* (...range) {
    for await (const entries of all(...range)) {
      read += entries.length;
      yield entries;
    }
  });
  const checks = vi.spyOn(RecordVerifier.prototype, 'isSignedByAuthor');
  valueOf(await pick(peer, message, 2));
  const work = read + checks.mock.calls.length;
  for (const spy of [reads, checks]) spy.mockRestore();
  return work;
}

test('validating a pick reads no earlier picks, and options and closings survive a restart', async () => {
  const { data, peer } = await startPeer(1);
  const [open, closed] = [await newList(peer), await newList(peer)];
  valueOf(await peer.lists.addOption({ message: open, label: 'Rope', seats: 0 }));
  valueOf(await peer.lists.closeList({ message: closed }));
  await finalAt(peer, await pickOften(peer, open));
  expect(await workFor(peer, open)).toBeLessThan(20);
  await peer.close();
  const again = (await startPeer(1, { data })).peer;
  expect(await workFor(again, open)).toBeLessThan(20);
  expect(await answerTo(pick(again, open, 3))).toBe('accepted');
  expect(await answerTo(pick(again, open, 4))).toBe('that list has no option 4');
  expect(await answerTo(pick(again, closed, 1))).toBe('that list is closed');
});

test('the same holds without a quorum, where pending records count', async () => {
  const { data, peer } = await startPeer(1);
  const other = (await joinPeer(2, peer)).peer;
  const [open, hidden] = [await newList(peer), await newList(peer)];
  const closed = await finalAt(peer, await newList(other));
  await other.close();
  await until(() => expect(peer.status().established).toBe(false));
  await pickOften(peer, open);
  expect(await workFor(peer, open)).toBeLessThan(20);
  valueOf(await peer.lists.addOption({ message: open, label: 'Rope', seats: 0 }));
  valueOf(await peer.lists.closeList({ message: closed }));
  valueOf(await peer.messages.hideMessage({ message: hidden, isHidden: true }));
  const answersOf = (at: Peer) =>
    Promise.all([pick(at, open, 3), pick(at, closed, 1), pick(at, hidden, 1)].map(answerTo));
  const answers = ['accepted', 'that list is closed', 'that message is no list'];
  expect(await answersOf(peer)).toEqual(answers);
  await peer.close();
  expect(await answersOf((await startPeer(1, { data })).peer)).toEqual(answers);
});

test('a leader tells of a seat on an open list, but not on a closed one', async () => {
  const ada = (await startPeer(2)).peer;
  const ben = (await joinPeer(1, ada)).peer;
  const task = {
    text: 'Who books?',
    style: 'task',
    isSingle: true,
    options: [{ label: '', seats: 1 }],
  };
  const [closed, open] = [
    await finalAt(ada, ada.messages.sendList(task)),
    await finalAt(ada, ada.messages.sendList(task)),
  ];
  for (const message of [closed, open])
    for (const peer of [ada, ben])
      await finalAt(ada, peer.lists.pick({ message, option: 1, isOn: true }));
  // The leader checks both lists only after the closing.
  const check = vi.spyOn(SeatNotices.prototype, 'afterTurn').mockReturnValue(undefined);
  await finalAt(ada, ada.lists.pick({ message: closed, option: 1, isOn: false }));
  await finalAt(ada, ada.lists.closeList({ message: closed }));
  check.mockRestore();
  await finalAt(ada, ada.lists.pick({ message: open, option: 1, isOn: false }));
  await until(async () => {
    const payloads = (await ada.history.entries(1, 100)).map(({ body }) => payloadOf(body));
    expect(payloads.filter(({ kind }) => kind === 'seat-notice')).toMatchObject([
      { message: open },
    ]);
  });
});

test('a result reads only the picks on its own list, verifies each once, and leaves out a forged one', async () => {
  const { data, peer } = await startPeer(1);
  const [honest, forged, busy] = [await newList(peer), await newList(peer), await newList(peer)];
  await finalAt(peer, await pickOften(peer, busy));
  await finalAt(peer, pick(peer, honest, 1));
  const forgedPick = await finalAt(peer, pick(peer, forged, 1));
  await peer.close();
  const again = (await startPeer(1, { data })).peer;
  const isSignedByAuthor = Reflect.get(RecordVerifier.prototype, 'isSignedByAuthor');
  const checks = vi
    .spyOn(RecordVerifier.prototype, 'isSignedByAuthor')
    .mockImplementation(function (message) {
      return message.id !== forgedPick && isSignedByAuthor.call(this, message);
    });
  const reads = vi.spyOn(again.history, 'read');
  const counts = [];
  for (const message of [honest, forged, honest, forged])
    counts.push((await again.lists.resultOf(message))?.list.options[0].by.length);
  expect(counts).toEqual([1, 0, 1, 0]);
  expect(reads.mock.settledResults.flatMap(({ value }) => value).length).toBeLessThan(20);
  expect(checks.mock.calls.filter(([{ body }]) => payloadOf(body).kind === 'pick')).toHaveLength(2);
});
