/** A member's fork does not affect the other members. stories/fork.story.test.ts runs with the default delay. */
import { expect } from 'vitest';
import { forkSignedBytes, encodeRoots, groupOf } from '../../main/peer/keys/group-id.ts';
import { createIdentity } from '../../main/peer/keys/identity.ts';
import { connectRaw, connectAttacker, rootsShownTo } from './attacker.ts';
import type { PeerProcess } from './peer-process.ts';
import { startGroup, waitForForkReport, concurrently, sendAndCommit } from './fixtures/fork.ts';
import { injectWait } from './injected-wait.ts';

injectWait('MISSING_MS', 1_000);

concurrently(
  'whoever goes on while the others can decide goes alone, and decides nothing for them',
  async (context) => {
    const group = await startGroup(3, context);
    const [ada, ben, cleo] = [group.peer(1), group.peer(2), group.peer(3)];
    await sendAndCommit(ada, 'before', [ada, ben, cleo]);
    const { commit } = await ada.status();
    const { key } = await ada.event('ready');
    cleo.send({ cmd: 'go-on' });
    await cleo.statusWhere('it is alone', ({ voters }) => voters.length === 1);
    await sendAndCommit(ben, 'we are still here', [ada, ben]);
    // By now Cleo has announced her fork to both.
    await expect.poll(() => toldOf(ada) + toldOf(ben)).toBeGreaterThan(1);
    cleo.send({ cmd: 'remove', member: key, ref: 'removal' });
    expect(await cleo.event('error', ({ ref }) => ref === 'removal')).toBeDefined();
    for (const peer of [ada, ben]) {
      const { commit: now, established, members } = await peer.status();
      expect([established, now > commit]).toEqual([true, true]);
      expect(members.filter(({ admin }) => admin === true).map(({ id }) => id)).toEqual([1]);
      // Both report the fork, and neither follows it automatically.
      expect(await waitForForkReport(peer)).toMatchObject({ isHere: false });
      expect((await peer.status()).voters).toEqual(expect.arrayContaining([1, 2]));
    }
  },
);

concurrently(
  'somebody who has just come, and says that the group went on from an early entry, cuts nothing',
  async (context) => {
    const group = await startGroup(2, context);
    const [ada, ben] = [group.peer(1), group.peer(2)];
    await sendAndCommit(ada, 'one', [ada, ben]);
    await sendAndCommit(ada, 'two', [ada, ben]);
    const before = (await ada.status()).commit;
    const identity = createIdentity();
    const link = await connectAttacker(ada, { id: 9, identity });
    const roots = await rootsShownTo(await connectRaw(ada, { id: 8 }));
    const { id } = groupOf(roots);
    const former = [{ id, from: 1, by: roots.founder }];
    const branch = { from: 2, hash: new Uint8Array(32), former, by: identity.publicKey };
    const signature = identity.sign(forkSignedBytes(branch));
    const evidence = encodeRoots({ ...roots, fork: { ...branch, signature } });
    link.refuse({ code: 'GONE_ON', message: '', evidence });
    await link.closed();
    await sendAndCommit(ben, 'three', [ada, ben]);
    expect((await ada.status()).commit).toBeGreaterThan(before);
    expect(ada.events.filter(({ event }) => event === 'gone-on')).toEqual([]);
  },
);

/** Counts this peer's reports that the group has forked without it. */
function toldOf({ stderr }: PeerProcess): number {
  return stderr.split('"code":"GONE_ON"').length - 1;
}
