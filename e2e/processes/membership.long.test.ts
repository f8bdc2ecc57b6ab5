/** Admission and removal on real peers, and what refused or removed peers can still do. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { claimAdmission } from './attacker.ts';
import { plainNetwork, withTrial } from './trial.ts';
import { startJoiningPeer, admissionResultOf, keyOf, remove } from './fixtures/membership.ts';

describe('an invite', () => {
  test('for one person admits only one of two concurrent users', async () => {
    await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
      const link = await group.peer(1).invite({ uses: 1 });
      // One peer joins through Ada, the other through Ben.
      const doors = link.match(/&seed=[^&]*/g) ?? [];
      const newcomers = doors.map((door, i) =>
        startJoiningPeer(8 + i, '--invite', link.replace(doors.join(''), door)),
      );
      expect(newcomers).toHaveLength(2);
      const fates = await Promise.all(newcomers.map(admissionResultOf));
      expect(fates.toSorted()).toEqual(['INVITE_USED', 'in']);
      await group.final([1, 2], group.send(2, 1));
    });
  });

  test('that asks waits for a program’s answer', async () => {
    await withTrial({ ids: [1], wiring: plainNetwork }, async (group) => {
      const ada = group.peer(1);
      const { asks, key: invite, link } = await ada.ask({ cmd: 'invite', uses: 50, asks: true });
      expect(asks).toBe(true);
      for (const [id, on, result] of [
        [8, false, 'NOT_INVITED'],
        [9, true, 'in'],
      ] as const) {
        const guest = startJoiningPeer(id, '--name', `Guest ${id}`, '--invite', link);
        await guest.event('asking');
        const { request, ...shown } = await ada.event('asks', ({ name }) => name === `Guest ${id}`);
        expect(shown).toMatchObject({ invite, message: '', number: null });
        expect(await ada.ask({ cmd: 'admit', request, on })).toMatchObject({ event: 'admit', on });
        const { outcome } = await ada.event('ask-ended', (event) => event.request === request);
        expect([outcome, await admissionResultOf(guest)]).toEqual([
          on ? 'admitted' : 'declined',
          result,
        ]);
        if (!on) expect(await guest.ended()).toMatchObject({ code: 1 });
        expect(await ada.ask({ cmd: 'admit', request })).toMatchObject({
          reason: 'unknown-request',
        });
      }
    });
  });

  test('admits no peer once it has expired or been revoked', async () => {
    await withTrial({ ids: [1], wiring: plainNetwork }, async (group) => {
      const ada = group.peer(1);
      const over = await ada.invite({ hours: 1e-6 });
      expect(await admissionResultOf(startJoiningPeer(8, '--invite', over))).toBe('INVITE_EXPIRED');
      const taken = await ada.invite();
      const invites = ada.events.filter((event) => event.event === 'invite');
      ada.send({ cmd: 'revoke', invite: invites.at(-1)?.key, ref: 'revoked' });
      await ada.event('accepted', ({ ref }) => ref === 'revoked');
      expect(await admissionResultOf(startJoiningPeer(9, '--invite', taken))).toBe(
        'INVITE_REVOKED',
      );
    });
  });

  test('appears in neither the process list nor a log', async () => {
    await withTrial({ ids: [1], wiring: plainNetwork }, async (group) => {
      const link = await group.peer(1).invite();
      const newcomer = startJoiningPeer(8, '--log-level', 'debug', '--invite', link);
      expect(await admissionResultOf(newcomer)).toBe('in');
      const secret = /invite=([\w-]+)/.exec(link)?.[1] ?? '';
      const seen = [newcomer.stderr, group.peer(1).stderr];
      if (process.platform === 'linux') {
        seen.push(readFileSync(`/proc/${newcomer.pid}/cmdline`, 'utf8'));
      }
      expect(seen.filter((text) => text.includes(secret.slice(-40)))).toEqual([]);
    });
  });
});

describe('a removed member', () => {
  test('is notified, cannot rejoin, and has no vote, even as the leader', async () => {
    await withTrial({ ids: [1, 2, 3], wiring: plainNetwork }, async (group) => {
      const leader = group.peer(3);
      await remove(group, 3);
      expect(await leader.event('error')).toMatchObject({ code: 'REMOVED' });
      await leader.ended();
      await group.final([1, 2], group.send(2, 3));
      const voters = await group
        .peer(1)
        .statusWhere('three is off the list', ({ voters: ids }) => !ids.includes(3));
      expect(voters.voters).toEqual([1, 2]);
      // The peer may learn of its removal before it is ready.
      const again = group.cluster.spawnPeer(3);
      expect(await again.event('error')).toMatchObject({ code: 'REMOVED' });
      await again.ended();
    });
  });

  test('cannot rejoin with a new key and an old invite link, even without a quorum', async () => {
    await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
      const ada = group.peer(1);
      const link = await ada.invite({ uses: 5 });
      const another = await ada.invite();
      const eve = startJoiningPeer(8, '--invite', link);
      expect(await admissionResultOf(eve)).toBe('in');
      const removal = { cmd: 'remove', member: await keyOf(eve), ref: 'removal' };
      ada.send({ ...removal, endsInvites: true });
      await ada.event('accepted', ({ ref }) => ref === 'removal');
      expect(await eve.event('error')).toMatchObject({ code: 'REMOVED' });
      expect(await admissionResultOf(startJoiningPeer(9, '--invite', link))).toBe('INVITE_REVOKED');
      expect(await admissionResultOf(startJoiningPeer(10, '--invite', another))).toBe(
        'INVITE_REVOKED',
      );
      await group.peer(2).kill();
      await ada.statusWhere('Ada is alone', ({ established }) => !established);
      expect(await claimAdmission(ada, link, 9)).toMatchObject({ outcome: 'INVITE_REVOKED' });
    });
  });
});
