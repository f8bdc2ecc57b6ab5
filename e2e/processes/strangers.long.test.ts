/**
 * Unauthenticated parties, answering at a member's address or connecting with an invalid invite, must neither influence
 * the group nor learn about it.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseInvite, admissionFromBearerInvite } from '../../main/peer/keys/invite.ts';
import { FRAME } from '../../main/peer/network/connection/handshake.ts';
import { RawPeer } from '../../main/peer/network/testing/raw-peer.ts';
import { PeerProcess } from './peer-process.ts';
import { plainNetwork, withTrial } from './trial.ts';
import { home, closing, strangerAt } from './fixtures/strangers.ts';

test('an impostor at an offline member’s address cannot influence the other members', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    const [here, away] = [group.peer(1), group.peer(2)];
    const { port } = await away.event('ready');
    await away.kill();
    const stranger = await strangerAt(port, 'TOO_OLD');
    await expect.poll(stranger.calls).toBeGreaterThan(0);
    await here.status();
    expect(here.events.filter(({ event }) => event === 'error')).toEqual([]);
  });
});

test('the holder of an expired invite learns neither the listener’s identity nor the members', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    const parsed = parseInvite(await group.peer(1).invite({ hours: 1e-6 }));
    if (!parsed.ok) throw new Error(parsed.error);
    const { groupId: id, bearerInvite } = parsed.value;
    const { port } = await group.peer(1).event('ready');
    const stranger = await RawPeer.dial({
      id: 9,
      port,
      groupId: id,
      credentials: (who) => ({
        kind: 'invited',
        admission: admissionFromBearerInvite(bearerInvite, who),
      }),
    });
    closing.push(() => stranger.destroy());
    await stranger.introduce();
    const heard: (Uint8Array | null)[] = [];
    while (heard.at(-1) !== null) heard.push(await stranger.next());
    // The handshake has already established that the invite holder knows the group id.
    expect(heard.map((frame) => frame?.[0])).toEqual([FRAME.refuse, undefined]);
  });
});

test('an invitation whose only address is this host founds no group, and reports why', async () => {
  await withTrial({ ids: [1], wiring: plainNetwork }, async (group) => {
    const { port } = await group.peer(1).event('ready');
    const link = await group.peer(1).invite();
    await group.peer(1).kill();
    const args = ['--json', '--id', '8', '--port', String(port), '--data', join(home, 'new')];
    const newcomer = new PeerProcess({ home, args: [...args, '--invite', link] });
    closing.push(() => newcomer.kill());
    const told = await newcomer.event('error');
    expect(told).toMatchObject({ code: 'UNREACHABLE' });
    expect(told.message).toContain('this computer itself');
    expect((await newcomer.status()).voters).toEqual([]);
    expect(newcomer.events.filter(({ event }) => event === 'ready')).toEqual([]);
  });
});
