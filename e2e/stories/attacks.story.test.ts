/** Attacks on the log's rules, by holders of an old invite and by a Byzantine voter. processes/attacks.long.test.ts has those on sockets. */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { createIdentity, type Identity, sha256 } from '../../main/peer/keys/identity.ts';
import { parseInvite } from '../../main/peer/keys/invite.ts';
import { sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { FrameDecoder } from '../../main/peer/network/connection/frame-codec.ts';
import { FRAME, knockFrame } from '../../main/peer/network/connection/handshake.ts';
import { SUBPROTOCOL, subprotocolFrame } from '../../main/peer/network/connection/subprotocol.ts';
import { FRAME_BYTES_MAX } from '../../main/peer/network/limits.ts';
import type { RawPeer } from '../../main/peer/network/testing/raw-peer.ts';
import type { Channel, Transport } from '../../main/peer/network/transport.ts';
import { RecordWriter } from '../../main/peer/record/record-writer.ts';
import { chainHash } from '../../main/peer/record/verification.ts';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { network } from '../../main/platform/network.ts';
import { TlsTransport } from '../../main/platform/network/tls-transport.ts';
import { decodeFileFrame, encodeFileFrame } from '../../shared/files/frames.ts';
import { replicasBefore } from '../../shared/files/replica-placement.ts';
import type { ProtocolFrame } from '../../shared/protocol/frames.ts';
import type { Message } from '../../shared/protocol/types.ts';
import { encodeValue, FILE } from '../../shared/record/record-types.ts';
import {
  acknowledged,
  claimAdmission,
  connectAttacker,
  fetchPendingMessage,
  forgedText,
  forgeVoter,
  hasRead,
  heartbeat,
  identityOf,
  idleHeartbeat,
  oldMessage,
} from '../processes/attacker.ts';
import { HeadlessGroup } from './headless-group.ts';

/** No election can exceed it. */
const MAX_EPOCH = { number: 2 ** 48 - 1, leader: 9 };

async function listenAt(port: number, accepted: (channel: Channel) => void): Promise<Transport> {
  const [transport, nothing] = [network.createTransport(), () => undefined];
  const owner = {
    accepted,
    enter: () => ({ release: nothing }),
    onDhtReachability: nothing,
    onAddressChanged: nothing,
    failed: nothing,
  };
  valueOf(await transport.listen({ host: '127.0.0.1', port }, owner));
  onTestFinished(() => transport.close());
  return transport;
}

/** A group that the attacker's helpers reach in memory. */
async function attacked(ids: readonly number[], ...args: string[]): Promise<HeadlessGroup> {
  const transport = await listenAt(0, () => undefined);
  vi.spyOn(TlsTransport.prototype, 'dial').mockImplementation(transport.dial);
  return HeadlessGroup.of(ids, ...args);
}

/** The group orders and agrees, also under the next leader and after the old one is back. */
async function expectUnharmed(group: HeadlessGroup): Promise<void> {
  await group.commit(1, 'one');
  await group.kill(3);
  await group.commit(1, 'two');
  await group.start(3);
  await group.commit(2, 'three');
  expect(await group.agreedTexts()).toEqual(['one', 'two', 'three']);
}

describe('with an old invite', () => {
  test.each<[string, ProtocolFrame]>([
    ['a coordinator', { kind: 'coordinator', lead: { kind: 'established', epoch: MAX_EPOCH } }],
    ['a heartbeat', heartbeat({ leader: 9, established: true, epoch: MAX_EPOCH })],
    ['a candidate', { kind: 'prepare', epoch: MAX_EPOCH }],
    [
      'a refusal',
      { kind: 'reject', epoch: { number: 1, leader: 1 }, promised: MAX_EPOCH, leader: null },
    ],
    ['a log', heartbeat({ last: { seq: 2 ** 50, epoch: MAX_EPOCH }, commitIndex: 2 ** 50 })],
  ])('%s with the maximum epoch stops no peer', async (_what, frame) => {
    const group = await attacked([1, 2, 3]);
    for (const run of group.running) (await connectAttacker(run, { id: 9 })).send(frame);
    await expectUnharmed(group);
  });

  test('refusals, and a single peer that claims divergence, stop no member', async () => {
    const group = await attacked([1, 2, 3]);
    const commitIndex = group.peer(1).status.commit;
    for (const run of group.running) {
      for (const code of [
        'ROLLED_BACK',
        'ID_IN_USE',
        'ID_TAKEN',
        'ID_CLASH',
        'NOT_INVITED',
      ] as const)
        (await connectAttacker(run, { id: 9 })).refuse({ code, message: 'a lie' });
      const link = await connectAttacker(run, { id: 9 });
      link.send(heartbeat({ commitIndex, commitHash: new Uint8Array(32).fill(1) }));
      link.refuse({ code: 'DIVERGED', message: 'the histories differ' });
    }
    await expectUnharmed(group);
    for (const { status } of group.running) expect(status.diverged).toBe(false);
  });

  /** Peer 1 is alone, and holds a text. */
  async function withPendingText() {
    const group = await attacked([1, 2], '--verify');
    await group.kill(2);
    await group.peer(1).reaches({ established: false });
    const id = await group.peer(1).say('genuine');
    return { group, id, link: await connectAttacker(group.peer(1), { id: 9 }) };
  }

  test('a text with the id of a pending message does not replace it', async () => {
    const { group, id, link } = await withPendingText();
    const { group: name, key } = await group.peer(1).event('ready');
    link.send({ kind: 'submit', messages: [{ ...forgedText(name, key, 'forged'), id }] });
    await hasRead(link);
    await (await group.start(2)).event('final', { text: 'genuine' });
    expect(await group.agreedTexts()).toEqual(['genuine']);
  });

  test.each<[string, (message: Message) => Partial<Message>]>([
    [
      'a spoilt signature',
      ({ body }) => ({ body: body.map((byte, i) => (i === 9 ? ~byte : byte)) }),
    ],
    ['another time', ({ sentAt }) => ({ sentAt: sentAt + 2 ** 48 })],
  ])('a pending text is not ordered with %s', async (_what, spoil) => {
    const { group, id, link } = await withPendingText();
    const message = await fetchPendingMessage(link, id);
    await group.kill(1);
    await (await group.start(2)).reaches({ leader: 2, established: true });
    const second = await connectAttacker(group.peer(2), { id: 9 });
    second.send({ kind: 'submit', messages: [{ ...message, ...spoil(message) }] });
    await hasRead(second);
    await group.commit(2, 'meanwhile');
    await group.start(1);
    for (const run of group.running)
      expect(await run.event('final', { text: 'genuine' })).toMatchObject({
        signed: true,
        sentAt: message.sentAt,
      });
  });

  test('that is invalid, a peer that claims to be a member is not admitted', async () => {
    const ada = (await attacked([1])).peer(1);
    const over = await ada.invite({ hours: 1e-6 });
    const { key, link } = await ada.ask({ cmd: 'invite' });
    await ada.say({ cmd: 'revoke', invite: key });
    expect(await claimAdmission(ada, over, 8)).toMatchObject({ outcome: 'WAIT' });
    expect(await claimAdmission(ada, link, 9)).toMatchObject({ outcome: 'INVITE_REVOKED' });
  });

  test('a peer that falsely claims admission gets no vote, and its connection is closed', async () => {
    const group = await attacked([1, 2, 3]);
    const cleo = group.peer(3);
    const [over, link] = [await cleo.invite({ hours: 1e-6 }), await cleo.invite()];
    await group.kill(1, 2);
    await cleo.reaches({ established: false });
    expect(await claimAdmission(cleo, over, 8)).toMatchObject({ outcome: 'INVITE_EXPIRED' });
    const { outcome, peer } = await claimAdmission(cleo, link, 9);
    expect(outcome).toBe('up');
    await group.restart(1, 2);
    await cleo.reaches({ established: true });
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
    expect(cleo.status.voters).toEqual([1, 2, 3]);
    await peer.closed();
  });

  test('a listener at an offline member’s address does not learn who dials it', async () => {
    const group = await HeadlessGroup.of([1, 2]);
    const { groupId } = valueOf(parseInvite(await group.peer(1).invite()));
    await group.kill(2);
    const calls: number[][] = [];
    await listenAt((await group.peer(2).event('ready')).port, ({ binding, stream }) => {
      const [decoder, kinds] = [new FrameDecoder(FRAME_BYTES_MAX), []];
      stream.on('data', (bytes: Uint8Array) => {
        decoder.push(bytes);
        for (let next = decoder.next(); next !== null; next = decoder.next()) kinds.push(next[0]);
      });
      stream.on('close', () => calls.push(kinds));
      stream.write(knockFrame([groupId], 'acceptor', binding));
    });
    // The dialling peer waits for the listener to authenticate, and times out.
    await until(() => expect(calls[0]).toEqual([FRAME.knock]));
  });

  test('nobody can evict photos from members’ disks', async () => {
    const group = await attacked([1, 2, 3], '--keep-files', '4M');
    const runs = group.running;
    const share = async (bytes: Buffer): Promise<string> => {
      const message = await sendFile(runs[0].peer, bytes);
      for (const run of runs) await run.downloads(message);
      return runs[0].peer.files.stateOf(message).digest;
    };
    const digest = await share(randomBytes(1_200_000));

    // Mallory joins under two identities that both rank first for this photo, and claims to have a copy.
    const names = namesBefore(
      digest,
      runs.map(({ status }) => status.key),
    );
    const links: RawPeer[] = [];
    for (const [i, identity] of names.entries()) {
      for (const run of runs) {
        links.push(await connectAttacker(run, { id: 20 + i, identity }));
        void claimEverything(links.at(-1));
      }
    }
    // Then he announces nonexistent files that would fill the disks.
    const inventions = inventedFiles((await runs[0].event('ready')).group, names[0]);
    links[2].send({ kind: 'submit', messages: inventions });
    for (const run of runs) await run.event('final', { message: inventions.at(-1).id });
    // A second photo is processed only after the eviction for his files.
    await share(randomBytes(100_000));
    const isAt = (id: number): boolean =>
      existsSync(join(group.dataOf(id), 'files.noindex', digest));
    expect([1, 2, 3].filter(isAt)).toEqual([1, 2, 3]);
  });
});

describe('with a Byzantine voter', () => {
  test('a leader may reuse old ids for its own entries, but a repeated message is rejected', async () => {
    const group = await attacked([1, 2, 3]);
    await group.commit(1, 'old');
    // More entries than a peer caches in memory.
    for (let n = 0; n < 3_000; n++) group.peer(2).send({ cmd: 'send', text: `${n}` });
    await group.commit(2, 'the end');
    await group.peer(3).quit();
    const [victim, old, identity] = [
      group.peer(1),
      oldMessage(group.dataOf(3), 'old'),
      identityOf(group.dataOf(3)),
    ];
    /** Makes peer 1 follow an attacker with peer 3's key, which reuses the old id for an entry of this kind. */
    const repeat = async (kind: 'message' | 'leader'): Promise<RawPeer> => {
      await victim.reaches({ leader: 2, established: true });
      const epoch = { number: victim.status.epoch[0] + 1, leader: 3 };
      const link = await connectAttacker(victim, { id: 3, identity, hello: { promised: epoch } });
      const { last, commitHash } = await idleHeartbeat(link);
      link.send(heartbeat({ hears: [1], leader: 3, established: true, epoch }));
      const body = kind === 'message' ? old.body : new Uint8Array(0);
      const unhashed = { ...old, kind, body, seq: last.seq + 1, epoch };
      const entry = { ...unhashed, hash: chainHash(commitHash, unhashed) };
      link.send({ kind: 'accept', epoch, prev: last, entries: [entry], commitIndex: 0 });
      return link;
    };
    const link = await repeat('leader');
    await acknowledged(link);
    link.destroy();
    await group.commit(1, 'unharmed');

    await repeat('message');
    expect(await victim.event('error')).toMatchObject({ code: 'DIVERGED' });
    await group.kill(1);
    await group.start(1);
    await group.commit(1, 'after a restart');
  });

  test('a voter that the leader has added by itself is shown as uninvited', async () => {
    const group = await HeadlessGroup.of([1, 2]);
    for (const run of group.running) await run.quit();
    forgeVoter(group.dataOf(2), 9);
    const [, ada] = await group.restart(2, 1);
    await until(() =>
      expect(ada.status.members.filter(({ uninvited }) => uninvited)).toMatchObject([{ id: 9 }]),
    );
  });
});

/** Finds two identities that rank before all of these as keepers of a file. */
function namesBefore(digest: string, keys: readonly string[]): readonly Identity[] {
  const names: Identity[] = [];
  while (names.length < 2) {
    const name = createIdentity();
    const others = [name.publicKey];
    const isFirst = keys.every(
      (self) => replicasBefore(sha256, digest, { authors: new Set(), others, self }).length === 1,
    );
    if (isFirst) names.push(name);
  }
  return names;
}

async function claimEverything(link: RawPeer): Promise<void> {
  for (let frame = await link.next(); frame !== null; frame = await link.next()) {
    if (frame[0] !== FRAME.subprotocol || frame[1] !== SUBPROTOCOL.files) continue;
    const asked = decodeFileFrame(frame.subarray(2));
    if (asked?.kind !== 'find') continue;
    const { digest } = asked;
    const have = encodeFileFrame({ kind: 'have', digest, bitmap: new Uint8Array(2).fill(255) });
    link.write(subprotocolFrame(SUBPROTOCOL.files, have));
  }
}

function inventedFiles(group: string, by: Identity): readonly Message[] {
  const picture = { media: 'picture', width: 4, height: 3, thumbnail: new Uint8Array(0) } as const;
  const wishes = Array.from({ length: 6 }, (_, i) => {
    const digest = randomBytes(32).toString('hex');
    const file = { ...picture, digest, size: 900_000, name: `${i}.jpg` };
    return { sentAt: Date.now(), type: FILE, content: encodeValue(FILE, { file, text: '' }) };
  });
  const author = by.publicKey;
  return new RecordWriter(Buffer.from(group, 'hex'), by, null)
    .write(wishes)
    .map(({ after, body, id, sentAt }) => ({ id, author, after, sentAt, body }));
}
