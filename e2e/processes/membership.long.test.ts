/** Invites and removals that race each other, a partition, or a member who is away. */
import { describe, expect, test } from 'vitest';
import { forgeVoter, heartbeat, claimAdmission, idleHeartbeat } from './attacker.ts';
import { openNetwork } from './network.ts';
import { plainNetwork, type Trial, withTrial } from './trial.ts';
import { bothWays, type TestNetwork } from './test-network.ts';
import { startJoiningPeer, admissionResultOf, keyOf, remove } from './fixtures/membership.ts';

describe('an invite', () => {
  test('from a member who joined while the admitting peer was offline is accepted', async () => {
    await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
      await group.peer(1).kill();
      const cleo = await group.start(3, { joinBy: ['--invite', await group.peer(2).invite()] });
      const link = await cleo.invite();
      await Promise.all([2, 3].map((id) => group.peer(id).kill()));
      const ada = await group.start(1);
      const { port } = await ada.event('ready');
      const only = link.replace(/(?:&seed=[^&]*)+/, `&seed=127.0.0.1:${port}`);
      const dan = startJoiningPeer(8, '--log-level', 'debug', '--invite', only);
      // Ada cannot verify the invite yet, so she must answer WAIT rather than refuse for good.
      await dan.until('he has asked', () => dan.exit !== null || dan.stderr.includes('"WAIT"'));
      await group.start(2);
      expect(await admissionResultOf(dan)).toBe('in');
    });
  });

  test('for one person can be reused after a refusal for a taken id', async () => {
    await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
      const link = await group.peer(1).invite({ uses: 1 });
      expect(await admissionResultOf(startJoiningPeer(2, '--invite', link))).toBe('ID_TAKEN');
      expect(await admissionResultOf(startJoiningPeer(8, '--invite', link))).toBe('in');
    });
  });

  test('that is invalid does not admit a peer that claims to be a member', async () => {
    await withTrial({ ids: [1], wiring: plainNetwork }, async (group) => {
      const ada = group.peer(1);
      const over = await ada.invite({ hours: 1e-6 });
      const taken = await ada.invite();
      const invites = ada.events.filter((event) => event.event === 'invite');
      ada.send({ cmd: 'revoke', invite: invites.at(-1)?.key, ref: 'revoked' });
      await ada.event('accepted', ({ ref }) => ref === 'revoked');
      expect(await claimAdmission(ada, over, 8)).toMatchObject({ outcome: 'WAIT' });
      expect(await claimAdmission(ada, taken, 9)).toMatchObject({ outcome: 'INVITE_REVOKED' });
    });
  });

  test('gives no vote to a peer that falsely claims admission, and its connection is closed', async () => {
    await withTrial({ ids: [1, 2, 3], wiring: plainNetwork }, async (group) => {
      const cleo = group.peer(3);
      const [over, link] = [await cleo.invite({ hours: 1e-6 }), await cleo.invite()];
      await Promise.all([1, 2].map((id) => group.peer(id).kill()));
      await cleo.statusWhere('no quorum', ({ established }) => !established);
      expect(await claimAdmission(cleo, over, 8)).toMatchObject({ outcome: 'INVITE_EXPIRED' });
      const { outcome, peer } = await claimAdmission(cleo, link, 9);
      expect(outcome).toBe('up');
      await Promise.all([1, 2].map((id) => group.start(id)));
      await cleo.statusWhere('a quorum', ({ established }) => established);
      const { address, id, key, name } = peer.hello;
      // Until its connection closes, the attacker acts like a joining peer that wants a vote.
      for (;;) {
        const heard = await idleHeartbeat(peer).catch(() => null);
        if (heard === null) break;
        const { epoch, last, commitIndex, commitHash, stamp } = heard;
        const follows = { leader: 3, established: true, epoch, last, commitIndex, commitHash };
        peer.send(heartbeat({ ...follows, hears: [3], echo: { stamp, heldMs: 0 } }));
        peer.send({ kind: 'join', member: { address, id, key, name } });
        peer.send({ kind: 'ack', epoch, seq: last.seq });
      }
      expect((await cleo.status()).voters).toEqual([1, 2, 3]);
      await peer.closed();
    });
  });

  test('can be a single-use join code', async () => {
    await withTrial({ ids: [1], wiring: plainNetwork }, async (group) => {
      group.peer(1).send({ cmd: 'code' });
      const { address, code } = await group.peer(1).event('code');
      const at = ['--seed', address, '--code'];
      const wrong = code.replace(/^./, (first) => (first === '7' ? '8' : '7'));
      expect(await admissionResultOf(startJoiningPeer(7, ...at, wrong))).toBe('NOT_INVITED');
      const typed = code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o');
      expect(await admissionResultOf(startJoiningPeer(8, ...at, typed))).toBe('in');
      expect(await admissionResultOf(startJoiningPeer(9, ...at, code))).toBe('INVITE_USED');
    });
  });
});

describe('a removed member', () => {
  test('in a partition is refused by the peers that know of the removal, and then by all', async () => {
    await withTrial({ ids: [1, 2, 3], wiring: openNetwork }, async (group) => {
      // Cleo, whom Ada removes, and Ben are on the other side.
      group.network.cut(bothWays([1], [2, 3]));
      await group.peer(1).statusWhere('Ada is alone', ({ established }) => !established);
      await remove(group, 3);
      await group.final([2, 3], group.send(3, 2));
      group.network.heal();
      expect(await group.peer(3).event('error')).toMatchObject({ code: 'REMOVED' });
      await group.final([1, 2], group.send(2, 3));
    });
  });
});

describe('of two admins who remove each other', () => {
  /** Ada (1), who has founded the group, makes Ben (2) an admin, and all three know it. */
  async function appointBen(group: Trial<TestNetwork>): Promise<void> {
    const ben = await keyOf(group.peer(2));
    group.peer(1).send({ cmd: 'admin', member: ben });
    for (const id of [1, 2, 3]) {
      await group
        .peer(id)
        .statusWhere('Ben is an admin', ({ members }) =>
          members.some(({ admin, id: who }) => who === 2 && admin === true),
        );
    }
  }

  test('the one whose removal came too late learns from any peer who removed them', async () => {
    await withTrial({ ids: [1, 2, 3], wiring: openNetwork }, async (group) => {
      await appointBen(group);
      group.network.cut(bothWays([1], [2, 3]));
      await group.peer(1).statusWhere('Ada is alone', ({ established }) => !established);
      await remove(group, 2);
      group.peer(2).send({ cmd: 'remove', member: await keyOf(group.peer(1)), ref: 'removal' });
      await group.peer(3).statusWhere('Ada is off the list', ({ voters }) => !voters.includes(1));
      group.network.heal();
      const told = await group.peer(1).event('error', ({ code }) => code === 'REMOVED');
      expect(told.message).toMatch(/^peer_2 has removed you from this group\./);
      await group.final([2, 3], group.send(2, 3));
      // From now on the peer knows that without asking.
      const again = group.cluster.spawnPeer(1);
      expect(await again.event('error')).toMatchObject({ code: 'REMOVED', message: told.message });
    });
  });

  test('at the same moment one stays, and the other is notified', async () => {
    await withTrial({ ids: [1, 2, 3], wiring: plainNetwork }, async (group) => {
      await appointBen(group);
      const keys = [await keyOf(group.peer(1)), await keyOf(group.peer(2))];
      group.peer(1).send({ cmd: 'remove', member: keys[1] });
      group.peer(2).send({ cmd: 'remove', member: keys[0] });
      const { voters } = await group
        .peer(3)
        .statusWhere('one is off the list', (status) => status.voters.length === 2);
      const [stays, goes] = voters.includes(1) ? [1, 2] : [2, 1];
      const { message } = await group.peer(goes).event('error', ({ code }) => code === 'REMOVED');
      expect(message).toMatch(new RegExp(`^peer_${stays} has removed you`));
      await group.final([stays, 3], group.send(stays, 3));
      expect(group.peer(stays).exit).toBeNull();
    });
  });
});

test('a voter added by a Byzantine leader is shown as uninvited', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    await group.peer(1).quit();
    await group.peer(2).quit();
    forgeVoter(group.cluster.dataOf(2), 9);
    await group.start(2);
    const ada = await group.start(1);
    const status = await ada.statusWhere('nobody has invited nine', ({ members }) =>
      members.some(({ id, uninvited }) => id === 9 && uninvited === true),
    );
    expect(status.members.filter(({ uninvited }) => uninvited === true)).toHaveLength(1);
  });
});
