/** Unauthenticated hosts at members' addresses must not influence the peers that dial them. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseInvite } from '../../main/peer/keys/invite.ts';
import type { Channel } from '../../main/peer/network/transport.ts';
import { FrameDecoder } from '../../main/peer/network/connection/frame-codec.ts';
import { FRAME, knockFrame } from '../../main/peer/network/connection/handshake.ts';
import { FRAME_BYTES_MAX } from '../../main/peer/network/limits.ts';
import type { ConnectionRefusalCode } from '../../main/peer/network/connections.ts';
import { TlsTransport } from '../../main/platform/network/tls-transport.ts';
import { PeerProcess } from './peer-process.ts';
import { plainNetwork, withTrial } from './trial.ts';
import { home, closing, strangerAt } from './fixtures/strangers.ts';

test.each<ConnectionRefusalCode>(['INVITE_REVOKED', 'NOT_INVITED', 'ID_TAKEN', 'TOO_OLD'])(
  'who says %s at an address in a link ends no joining, and is not quoted',
  async (code) => {
    await withTrial({ ids: [1], wiring: plainNetwork }, async (group) => {
      const stranger = await strangerAt(0, code);
      const link = await group.peer(1).invite();
      const both = link.replace('&seed=', `&seed=127.0.0.1:${stranger.port}&seed=`);
      const args = ['--json', '--id', '8', '--port', '0', '--data', join(home, 'new')];
      const newcomer = new PeerProcess({ home, args: [...args, '--invite', both] });
      closing.push(() => newcomer.kill());
      await newcomer.event('ready');
      await expect.poll(stranger.calls).toBeGreaterThan(0);
      expect(JSON.stringify(newcomer.events)).not.toContain('example.org');
    });
  },
);

test('a former invitee at an offline member’s address does not learn who dials it', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    const [here, away] = [group.peer(1), group.peer(2)];
    const parsed = parseInvite(await here.invite());
    if (!parsed.ok) throw new Error(parsed.error);
    const { port } = await away.event('ready');
    await away.kill();
    const calls: number[][] = [];
    const carrier = new TlsTransport();
    const accepted = ({ binding, stream }: Channel): void => {
      const decoder = new FrameDecoder(FRAME_BYTES_MAX);
      const kinds: number[] = [];
      stream.on('data', (bytes: Uint8Array) => {
        decoder.push(bytes);
        for (let next = decoder.next(); next !== null; next = decoder.next()) {
          kinds.push(next[0] ?? 0);
        }
      });
      stream.on('close', () => calls.push(kinds));
      stream.write(knockFrame([parsed.value.groupId], 'acceptor', binding));
    };
    const nothing = (): void => undefined;
    const host = {
      enter: () => ({ release: nothing }),
      accepted,
      onDhtReachability: nothing,
      onAddressChanged: nothing,
    };
    const listening = await carrier.listen(
      { host: '127.0.0.1', port },
      { ...host, failed: nothing },
    );
    closing.push(() => carrier.close());
    expect(listening.ok).toBe(true);
    // The dialling peer waits for the listener to authenticate, and times out.
    await expect.poll(() => calls.length).toBeGreaterThan(0);
    expect(calls[0]).toEqual([FRAME.knock]);
  });
});
