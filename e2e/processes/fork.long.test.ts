/** A group that has lost its majority for good forks, keeps its history, and takes in members who return later. */
import { rmSync } from 'node:fs';
import { expect } from 'vitest';
import type { PeerProcess } from './peer-process.ts';
import { startGroup, waitForForkReport, concurrently, sendAndCommit } from './fixtures/fork.ts';

/** Waits until a peer has this text, final or not. */
async function hears(peer: PeerProcess, text: string): Promise<void> {
  await peer.until(`“${text}” is heard`, () =>
    peer.events.some((event) => event.event === 'provisional' && event.text === text),
  );
}

concurrently(
  'somebody who comes back is asked to come along with a newcomer whom they have never met',
  async (context) => {
    const group = await startGroup(3, context);
    const [ada, ben, cleo] = [group.peer(1), group.peer(2), group.peer(3)];
    await sendAndCommit(cleo, 'see you', [ada, ben, cleo]);
    await cleo.kill();
    const dora = await group.startPeer(4);
    await sendAndCommit(dora, 'I am new', [ada, ben, dora]);
    for (const id of [1, 2]) {
      await group.peer(id).kill();
      rmSync(group.dataOf(id), { recursive: true });
    }
    dora.send({ cmd: 'go-on' });
    await dora.statusWhere('it is alone', ({ voters }) => voters.length === 1);
    const { key } = await dora.event('ready');
    // All other peers may restart before any missing member returns.
    await dora.kill();
    const waiting = await group.startPeer(4);

    const back = await group.startPeer(3);
    expect(await waitForForkReport(back)).toMatchObject({ by: key, isHere: false });
    back.send({ cmd: 'come-along' });
    await back.statusWhere('they are together', ({ voters }) => voters.length === 2);
    await sendAndCommit(back, 'here I am', [waiting, back]);
    await group.settled();
  },
);

concurrently(
  'one of four goes on with two newcomers, and one of the three turns up after all',
  async (context) => {
    const group = await startGroup(4, context);
    const [one, three] = [group.peer(1), group.peer(3)];
    await sendAndCommit(three, 'to all', [one, three]);
    // Persisting this message also persists that the first one is final.
    await sendAndCommit(three, 'to all again', [one, three]);
    const numberAt = ({ final }: PeerProcess): number | undefined =>
      final.find(({ text }) => text === 'to all')?.seq;
    const number = numberAt(one);
    // Messages that only the third peer has survive too, although it returns much later.
    for (const id of [2, 4]) await group.peer(id).kill();
    await three.statusWhere('nobody is a quorum', ({ established }) => !established);
    await one.kill();
    three.send({ cmd: 'send', text: 'for later', ref: 'for later' });
    await three.event('accepted', ({ ref }) => ref === 'for later');
    await three.kill();
    for (const id of [2, 4]) rmSync(group.dataOf(id), { recursive: true });

    const alone = await group.startPeer(1);
    alone.send({ cmd: 'send', text: 'is anybody there?' });
    await alone.statusWhere(
      'it is alone',
      ({ established, role }) => !established && role !== 'joining',
    );
    alone.send({ cmd: 'go-on' });
    await alone.until('its message is final', () => alone.texts().includes('is anybody there?'));
    const newcomers = [await group.startPeer(8), await group.startPeer(9)];
    await sendAndCommit(newcomers[0] as PeerProcess, 'hello', [alone, ...newcomers]);
    // Final messages keep their numbers.
    expect(newcomers.map(numberAt)).toEqual([number, number]);

    const late = await group.startPeer(3);
    expect(await waitForForkReport(late)).toMatchObject({ isHere: false });
    late.send({ cmd: 'come-along' });
    const all = [alone, ...newcomers, late];
    await Promise.all(
      all.map((peer) => peer.until('the late words', () => peer.texts().includes('for later'))),
    );
    await sendAndCommit(late, 'here I am', all);
    await group.settled();
  },
);

concurrently('members who are there come along without a question', async (context) => {
  const group = await startGroup(4, context);
  const here = [group.peer(1), group.peer(2)] as const;
  for (const id of [3, 4]) await group.peer(id).kill();
  here[1].send({ cmd: 'send', text: 'who is left?' });
  await hears(here[0], 'who is left?');
  here[0].send({ cmd: 'go-on' });
  expect(await waitForForkReport(here[1])).toMatchObject({ isHere: true });
  await sendAndCommit(here[0], 'the two of us', here);
  for (const peer of here)
    expect(peer.texts().filter((text) => text === 'who is left?')).toHaveLength(1);
  await group.settled();
});
