/**
 * Fuzzes an inbound connection from KNOCK on: valid, mutated, duplicated or reordered frames, split into reads at
 * random.
 */
import { Duplex } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  Connection,
  type ConnectionEnd,
} from '../../../main/peer/network/connection/connection.ts';
import {
  FRAME_HEADER_BYTES,
  writeFrameHeader,
} from '../../../main/peer/network/connection/frame-codec.ts';
import {
  credentialsFrame,
  FRAME,
  helloFrame,
  type Hello,
  knockFrame,
  PING_FRAME,
  PONG_FRAME,
  proofFrame,
  refuseFrame,
  CONFIRM_FRAME,
} from '../../../main/peer/network/connection/handshake.ts';
import { subprotocolFrame } from '../../../main/peer/network/connection/subprotocol.ts';
import { createIdentity, identityFromPrivateKey } from '../../../main/peer/keys/identity.ts';
import { admissionFromBearerInvite } from '../../../main/peer/keys/invite.ts';
import { founder, testGroup, ticketBy } from '../../../main/peer/keys/testing/groups.ts';
import type { Credentials } from '../../../main/peer/network/connection/credentials.ts';
import { FRAME_BYTES_MAX } from '../../../main/peer/network/limits.ts';
import type { RelaySegment } from '../../../main/peer/network/relayed-stream.ts';
import { relayFrame, CircuitRelay } from '../../../main/peer/network/circuit-relay.ts';
import { PROTOCOL } from '../../../shared/protocol-number.ts';
import { encodeEphemeral } from '../../../shared/protocol/ephemeral.ts';
import type { Random } from '../../../shared/util/random.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { validFrames } from './messages.ts';
import { mutatedInputs } from '../mutate.ts';

/** Maximum splits per stream, and protocol frames after one handshake. */
const CUTS_MAX = 6;
const MESSAGES = 3;

const key = new Uint8Array(32).fill(8);
const binding = new Uint8Array(32).fill(9);
const identity = identityFromPrivateKey(new Uint8Array(32).fill(1));
const hello = helloOf(identity.publicKey);
const helloBytes = helloFrame(hello);
const knock = knockFrame([key], 'dialler', binding);
const proof = proofFrame(identity, {
  side: 'dialler',
  binding,
  hello: helloBytes.subarray(FRAME_HEADER_BYTES),
});

const admission = admissionFromBearerInvite(ticketBy(founder), identity.publicKey);
const credentials: Credentials = {
  kind: 'member',
  roots: testGroup.roots,
  seq: 4,
  inviteChain: [admission],
};
const shown = credentialsFrame(credentials);
const others: readonly Credentials[] = [
  { kind: 'invited', admission },
  { kind: 'join-code', signature: admission.signature },
];

function helloOf(publicKey: string): Hello {
  return {
    protocol: PROTOCOL,
    features: 0,
    groupId: new Uint8Array(16).fill(2),
    id: 2,
    name: 'Zoë',
    address: '127.0.0.1:6002',
    key: publicKey,
    promised: { number: 4, leader: 3 },
    nonce: 5,
    upMs: 6,
  };
}

/** One ephemeral frame of each kind. */
const ephemeralFrames = (
  [
    { kind: 'typing', isTyping: true },
    { kind: 'read-receipt', seq: 7 },
    {
      kind: 'read-receipt',
      seq: 7,
      pending: [{ author: 1, last: '01900000-0000-7000-8000-000000000001' }],
    },
    { kind: 'clock', at: 1.7e12 },
    { kind: 'trace-subscribe', isSubscribed: true },
    { kind: 'trace-events', at: 8, eventsJson: '[{"kind":"nothing"}]' },
  ] as const
).map((ephemeral) => encodeEphemeral(ephemeral));

/** A relayed connection, and a request to relay one. */
const passed = [FRAME.passed, FRAME.pass].flatMap((kind) => {
  const parts: readonly RelaySegment[] = [
    { kind: 'call' },
    { kind: 'data', bytes: Buffer.from('\x16\x03\x01\0\x05 TLS') },
    { kind: 'more', count: 100_000 },
    { kind: 'end' },
    { kind: 'cut' },
  ];
  return parts.map((part) => relayFrame(kind, { peer: 3, number: 1, isCaller: true }, part));
});

export function sessions(): FuzzTarget {
  const draw = damagedFrames();
  return {
    draw: (random) => cut(random, draw(random)),
    check: async (reads) => {
      await playSession(reads);
    },
    shortRuns: 1_200,
    limitMs: 100,
  };
}

/** Generates the frames of one session, one per part. */
export function damagedFrames(): (random: Random) => FuzzInput {
  const refusal = refuseFrame({ code: 'ID_TAKEN', message: 'id 2 belongs to someone else' });
  const handshake = [knock, helloBytes, proof, shown, CONFIRM_FRAME];
  const messages = [...ephemeralFrames, ...validFrames().flat()].map(framed);
  // A valid PROOF costs two signatures, so it is generated rarely.
  const valid: FuzzInput[] = [
    [knock, refusal],
    handshake,
    [...handshake, ...passed, subprotocolFrame(3, Buffer.from('a piece'))],
    ...others.map((other) => [knock, helloBytes, proof, credentialsFrame(other)]),
  ];
  for (let at = 0; at < messages.length; at += MESSAGES) {
    const some = messages.slice(at, at + MESSAGES);
    valid.push(at % 8 === 0 ? [...handshake, PING_FRAME, PONG_FRAME, ...some] : [knock, ...some]);
  }
  const draw = mutatedInputs({ valid });
  return (random) => draw(random).map((frame) => perhapsSealed(random, frame));
}

function framed(payload: Uint8Array): Uint8Array {
  return writeFrameHeader(Buffer.concat([Buffer.alloc(FRAME_HEADER_BYTES), payload]));
}

/** Most mutated frames get a correct length prefix, since the decoder rejects everything after a wrong one. */
function perhapsSealed(random: Random, frame: Uint8Array): Uint8Array {
  const fits =
    frame.length > FRAME_HEADER_BYTES && frame.length <= FRAME_HEADER_BYTES + FRAME_BYTES_MAX;
  return fits && random.below(8) > 0 ? writeFrameHeader(frame.slice()) : frame;
}

/** Splits the parts into reads that ignore frame boundaries. */
function cut(random: Random, frames: FuzzInput): FuzzInput {
  const stream = Buffer.concat(frames);
  const places = Array.from({ length: random.below(CUTS_MAX) }, () =>
    random.below(stream.length + 1),
  );
  places.sort((a, b) => a - b);
  return [0, ...places].map((from, i) => stream.subarray(from, places[i] ?? stream.length));
}

const acceptor = createIdentity();

/**
 * Feeds these bytes to an inbound connection; only the valid HELLO may authenticate. Returns the events reported to the
 * host, in order.
 */
export async function playSession(chunks: FuzzInput): Promise<readonly unknown[]> {
  const stream = new Duplex({
    read: () => 0,
    write: (_bytes, _encoding, done) => done(),
  });
  let isSigned = false;
  const told: unknown[] = [];
  const endings: ConnectionEnd[] = [];
  const passing = new CircuitRelay({
    enter: () => ({ release: () => undefined }),
    accepted: () => assertInvariant(false, 'a stream counts before its keys are agreed on'),
    send: () => undefined,
    hasRoom: (to) => to % 2 === 0,
  });
  const connection = new Connection({
    channel: { stream, binding, address: '127.0.0.1:1', route: () => ({ kind: 'direct' }) },
    side: 'acceptor',
    owner: {
      guard: (work) => void work(),
      identity: acceptor,
      hello: () => helloOf(acceptor.publicKey),
      keys: () => Promise.resolve([key]),
      firstEntryHash: () => null,
      credentials: () => credentials,
      checkHello: () => null,
      onAuthenticated: ({ hello: theirs }) => {
        isSigned = true;
        const said = theirs === null ? helloBytes : helloFrame(theirs);
        assertInvariant(
          Buffer.compare(said, helloBytes) === 0,
          'a HELLO counts that nobody has signed',
        );
        connection.sendIdentity();
        connection.confirm();
      },
      onConfirm: () => connection.open(),
      onActivity: () => assertInvariant(isSigned, 'bytes count before the proof'),
      onProtocolFrame: (_connection, message) => {
        told.push(message);
        assertInvariant(isSigned, 'a message counts before the proof');
      },
      handleSubprotocolFrame: (_connection, _subprotocol, content) => {
        assertInvariant(isSigned, 'a frame of a subprotocol counts before the proof');
        return content.length > 0;
      },
      onEphemeral: (_connection, ephemeral) => {
        told.push(ephemeral);
        assertInvariant(isSigned, 'an ephemeral frame counts before the proof');
      },
      handleRelaySegment: (_connection, payload) => {
        told.push(Buffer.from(payload));
        assertInvariant(isSigned, 'a part of a stream counts before the proof');
        return passing.receive(2, payload);
      },
      throttle: () => 0,
      onEnded: (_connection, ending) => endings.push(ending),
    },
  });
  await nextTurn();
  for (const chunk of chunks) if (chunk.length > 0) stream.push(chunk);
  // A connection yields to the event loop after reading a lot.
  do await nextTurn();
  while (stream.readableLength > 0 && !stream.destroyed);
  passing.onDisconnected(2);
  connection.destroy('the session is over');
  await nextTurn();
  assertInvariant(endings.length === 1, `the connection has ended ${endings.length} times`);
  return [...told, ...endings];
}
