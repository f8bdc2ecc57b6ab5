/**
 * Attacks on real peers: on the network path, at admission, and with an old invite. Afterwards the group must still
 * commit messages and agree on one history.
 */
import { describe, expect, test } from 'vitest';
import {
  FRAME_HEADER_BYTES,
  writeFrameHeader,
} from '../../main/peer/network/connection/frame-codec.ts';
import { encodeProtocolFrame } from '../../shared/protocol/wire/codec.ts';
import type { Entry, Epoch } from '../../shared/protocol/types.ts';
import { appendForgedText, forgedText, hasRead, heartbeat, connectAttacker } from './attacker.ts';
import { sharedTrial } from './shared-trial.ts';
import { plainNetwork, withTrial } from './trial.ts';
import { TlsInterceptor, InterceptedNetwork, Wiretap } from './wiretap.ts';
import {
  onThree,
  onTwo,
  onOne,
  closing,
  maxEpoch,
  intruder,
  expectServing,
  expectUnharmed,
} from './fixtures/attacks.ts';

/** A decrypted ACK frame. */
function ackOf(epoch: Epoch): Buffer {
  return Buffer.from(
    writeFrameHeader(encodeProtocolFrame({ kind: 'ack', epoch, seq: 1 }, FRAME_HEADER_BYTES)),
  );
}

describe('on the network path', () => {
  const open = (ids: readonly number[]): Promise<InterceptedNetwork<Wiretap>> =>
    InterceptedNetwork.open(ids, () => Wiretap.open());
  const onPath = sharedTrial({ ids: [1, 2], wiring: open });

  test('an eavesdropper sees no text, name or group id', async () => {
    await onPath(async (group) => {
      const { group: id, key } = await group.peer(1).event('ready');
      await group.final([1, 2], group.send(1, 20, ' a secret'));
      const heard = Buffer.concat([...group.network.taps.values()].flatMap((tap) => tap.heard));
      expect(heard.length).toBeGreaterThan(2_000);
      const found = ['secret', 'peer_1', 'peer_2', 'lockstep'].filter((text) =>
        heard.includes(text),
      );
      expect(found).toEqual([]);
      expect([id, key].filter((hex) => heard.includes(Buffer.from(hex, 'hex')))).toEqual([]);
    });
  });

  test.each<[string, (piece: Buffer) => readonly Buffer[]]>([
    ['changes', (piece) => [Buffer.concat([piece.subarray(0, -1), Buffer.of(7)])]],
    ['adds', (piece) => [piece, Buffer.from('17030300050102030405', 'hex')]],
    ['repeats', (piece) => [piece, piece]],
    // A forged frame must not get its claimed sender refused after a restart.
    ['adds an ACK to the', (piece) => [piece, ackOf(maxEpoch)]],
  ])('an attacker who %s bytes breaks only that connection', async (_what, touch) => {
    await onPath(async (group) => {
      const taps = [...group.network.taps.values()];
      for (let round = 0; round < 3; round++) {
        const texts = group.send(1, 20);
        // Tamper once, mid-stream.
        for (const tap of taps) {
          tap.touch = (piece) => {
            tap.touch = (next) => [next];
            return touch(piece);
          };
        }
        await group.final([1, 2], texts);
      }
      await group.peer(1).kill();
      await group.start(1);
      await group.final([1, 2], group.send(2, 5));
      expect(await group.atRest()).toEqual([]);
    });
  });

  test('both peers refuse a man in the middle that terminates TLS', async () => {
    const network = await InterceptedNetwork.open([1, 2], () => TlsInterceptor.open());
    closing.push(() => network.close());
    await withTrial({ ids: [1], wiring: () => Promise.resolve(network) }, async (group) => {
      const joiner = group.cluster.spawnPeer(2);
      const told = await joiner.event('error');
      expect(told.code).toBe('NOT_INVITED');
      await joiner.kill();
      const said = Buffer.concat([...network.taps.values()].flatMap((tap) => tap.words));
      expect(said.length).toBeGreaterThan(30);
      expect(said.includes('peer_')).toBe(false);
    });
  });
});

describe('with an old invite', () => {
  /** A forged message, as an entry of this epoch. */
  function forged(seq: number, epoch: Epoch): Entry {
    return {
      seq,
      epoch,
      kind: 'message',
      id: '01890a5d-ac96-774b-bcce-b302099a8057',
      author: 'ab'.repeat(32),
      after: null,
      sentAt: 1,
      body: Buffer.from('forged'),
      hash: new Uint8Array(32),
    };
  }

  test('a peer cannot lead without an election', async () => {
    await onThree(async (group) => {
      const { commit, epoch } = await group.peer(1).status();
      const mine = { number: epoch[0] + 1, leader: 9 };
      const prev = { seq: commit, epoch: { number: epoch[0], leader: epoch[1] } };
      for (const id of group.ids) {
        const link = await intruder(group, id);
        link.send({ kind: 'coordinator', lead: { kind: 'established', epoch: mine } });
        const entries = [forged(commit + 1, mine)];
        link.send({ kind: 'accept', epoch: mine, prev, entries, commitIndex: commit + 1 });
        link.send(
          heartbeat({ leader: 9, established: true, epoch: mine, commitIndex: commit + 1 }),
        );
      }
      await expectUnharmed(group);
      expect(group.ids.filter((id) => group.peer(id).texts().includes('forged'))).toEqual([]);
    });
  });

  test('many identities with a lower protocol number cause no notice, and none is admitted', async () => {
    await onOne(async (group) => {
      for (let i = 0; i < 15; i++) {
        const disguise = { id: 100 + i, hello: { protocol: 1, name: `Ben ${i}` } };
        await expect(connectAttacker(group.peer(1), disguise)).rejects.toThrow('TOO_OLD');
      }
      await group.final([1], group.send(1, 1));
      const notices = group.peer(1).events.filter(({ event }) => event === 'error');
      const { members } = await group.peer(1).status();
      expect([notices, members.filter(({ name }) => name.startsWith('Ben '))]).toEqual([[], []]);
    });
  });

  test('a text under another member’s name is rejected', async () => {
    await onTwo(async (group) => {
      const { group: name, key } = await group.peer(1).event('ready');
      const link = await intruder(group, 2);
      link.send({ kind: 'submit', messages: [forgedText(name, key, 'forged')] });
      await hasRead(link);
      await group.final(group.ids, group.send(1, 1));
      const shown = group.ids.flatMap((id) => group.peer(id).texts());
      expect(shown.filter((text) => text === 'forged')).toEqual([]);
    });
  });

  test('claiming another member’s id gains nothing', async () => {
    await onThree(async (group) => {
      await expect(connectAttacker(group.peer(1), { id: 2 })).rejects.toThrow('ID_TAKEN');
      await expectServing(group);
    });
  });
});

describe('with a Byzantine voter', () => {
  test('a text forged by the leader is marked as unsigned', async () => {
    await withTrial({ ids: [1], wiring: plainNetwork, args: ['--verify'] }, async (group) => {
      const { key } = await group.peer(1).event('ready');
      await group.peer(1).quit();
      appendForgedText(group.cluster.dataOf(1), key, 'made up');
      await group.start(1);
      const joiner = await group.start(2);
      const [text = ''] = group.send(1, 1);
      await group.final([2], [text]);
      const signed = joiner.final
        .filter((entry) => entry.text !== null)
        .map((entry) => entry.signed);
      expect(signed).toEqual([false, true]);
    });
  });
});
