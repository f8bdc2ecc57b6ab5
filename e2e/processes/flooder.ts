/**
 * Floods real peers until its stdin closes: `flooder.ts KIND INVITE PORT...`. It is a separate process so that
 * floods.ts can lower its priority, since a real attacker would not share the peers' CPUs.
 */
import { connect } from 'node:net';
import { setImmediate as turn, setTimeout as pause } from 'node:timers/promises';
import { parseInvite, admissionFromBearerInvite } from '../../main/peer/keys/invite.ts';
import { secureRandomBytes, sha256 } from '../../main/peer/keys/identity.ts';
import type { Credentials } from '../../main/peer/network/connection/credentials.ts';
import {
  FRAME_HEADER_BYTES,
  writeFrameHeader,
} from '../../main/peer/network/connection/frame-codec.ts';
import { RawPeer } from '../../main/peer/network/testing/raw-peer.ts';
import { encodeProtocolFrame } from '../../shared/protocol/wire/codec.ts';
import type { ProtocolFrame } from '../../shared/protocol/frames.ts';
import type { Message, PeerKey } from '../../shared/protocol/types.ts';
import { TEXT } from '../../shared/record/record-types.ts';
import {
  digestOfUnsigned,
  encodeRecord,
  recordId,
  SALT_BYTES,
  SIGNATURE_BYTES,
} from '../../shared/record/record.ts';
import { heartbeat } from './attacker.ts';
import type { Flood } from './trials/floods.ts';

/** Frames and connections so far. */
let sent = 0;

/** Unauthenticated connections per second, across all victims. */
const CALLS_PER_SECOND = 500;
/** Maximum bytes buffered for a slow victim. */
const WAITING_BYTES_MAX = 256 * 1024;
/** Small frames are batched to the TLS record size, which is cheapest for the attacker. */
const PIECE_BYTES = 16 * 1024;
const IDS_IN_AN_OFFER = 8_000;

/** The first bytes of a TLS handshake that never completes. */
const HALF_A_HELLO = Buffer.from('16030100c8010000c40303', 'hex');

/** An unknown id. */
function anyId(n: number): string {
  return `01890000-0000-7000-8000-${n.toString(16).padStart(12, '0')}`;
}

/** A text that claims to be an author's first, with a valid id and an invalid signature. */
function spam(origin: Uint8Array, author: string, n: number): Message {
  const sentAt = Date.now();
  const draft = { type: TEXT, salt: new Uint8Array(SALT_BYTES), content: Buffer.from(`spam ${n}`) };
  const digest = digestOfUnsigned(sha256, { origin, author, after: null, sentAt }, draft);
  const proof = {
    leafIndex: 0,
    path: new Uint8Array(0),
    signature: new Uint8Array(SIGNATURE_BYTES),
  };
  const body = encodeRecord(draft, proof);
  return { id: recordId(sentAt, digest), author, after: null, sentAt, body };
}

/** Frames of this kind, each different from the one before. */
function framesOf(kind: Flood, group: Uint8Array, own: string): () => ProtocolFrame {
  let n = 0;
  const start = { seq: 0, epoch: { number: 0, leader: 0 } };
  switch (kind) {
    case 'history':
      return () => ({ kind: 'fetch', request: ++n, after: start, epoch: null });
    case 'offers':
      return () => {
        const ids = Array.from({ length: IDS_IN_AN_OFFER }, () => anyId(++n));
        return { kind: 'offer', ids };
      };
    case 'heartbeats':
      return () =>
        heartbeat({ intervalMs: 1, commitIndex: ++n, leader: 1 + (n % 9), leaving: n % 2 === 0 });
    case 'goodbyes':
      return () => ({ kind: 'leave' });
    default:
      return () => {
        const messages = Array.from({ length: 50 }, () => spam(group, own, ++n));
        return { kind: 'submit', messages };
      };
  }
}

/** Floods one victim as fast as it reads, reconnecting whenever it is disconnected. */
async function pour(kind: Flood, invite: string, port: number): Promise<void> {
  const parsed = parseInvite(invite);
  if (!parsed.ok) throw new Error(parsed.error);
  const { groupId, bearerInvite } = parsed.value;
  const credentials = (who: PeerKey): Credentials => {
    return { kind: 'invited', admission: admissionFromBearerInvite(bearerInvite, who) };
  };
  for (let id = 1_000; ; id++) {
    const peer = await RawPeer.dial({ id, port, groupId, credentials }).catch(() => null);
    if (peer !== null && (await peer.join()) === 'up') {
      const next = framesOf(kind, groupId, peer.hello.key);
      let isUp = true;
      void peer.closed().then(() => {
        isUp = false;
      });
      while (isUp) {
        if (peer.waitingBytes < WAITING_BYTES_MAX) {
          const piece: Uint8Array[] = [];
          for (let bytes = 0; bytes < PIECE_BYTES; sent++) {
            const frame = writeFrameHeader(encodeProtocolFrame(next(), FRAME_HEADER_BYTES));
            piece.push(frame);
            bytes += frame.length;
          }
          peer.write(Buffer.concat(piece));
          await turn();
        } else {
          await pause(1);
        }
      }
    }
    peer?.destroy();
    await pause(50);
  }
}

/** Opens connections that send nothing, a partial handshake or garbage, and stay until they are closed. */
function call(port: number, localAddress: string, n: number): void {
  const socket = connect({ host: '127.0.0.1', port, localAddress });
  socket.on('error', () => undefined);
  socket.on('end', () => socket.destroy());
  if (n % 3 === 1) socket.write(HALF_A_HELLO);
  if (n % 3 === 2) socket.write(secureRandomBytes(100));
}

function knock(kind: Flood, ports: readonly number[]): void {
  const began = performance.now();
  let calls = 0;
  setInterval(() => {
    const due = ((performance.now() - began) / 1_000) * CALLS_PER_SECOND;
    for (; calls < due; calls++, sent++) {
      const from =
        kind === 'calls' ? '127.0.0.77' : `127.0.${1 + (calls % 200)}.${1 + (calls % 7)}`;
      call(ports[calls % ports.length] ?? 0, from, calls);
    }
  }, 10);
}

const [kind, invite = '', ...ports] = process.argv.slice(2);
process.stdin.resume().on('end', () => process.exit());
setInterval(() => console.log(sent), 200);
if (kind === 'calls' || kind === 'crowds') knock(kind, ports.map(Number));
else await Promise.all(ports.map((port) => pour(kind as Flood, invite, Number(port))));
