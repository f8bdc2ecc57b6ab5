/**
 * The frames of the peer handshake and their verification, without I/O. The dialler sends a KNOCK for its group id, and
 * the acceptor answers with its own. Then one side sends HELLO, PROOF and CREDENTIALS. The other side sends its own
 * only to a member, or to the holder of a valid invite. Both send CONFIRM to accept the connection; REFUSE ends it at
 * any time, with a reason.
 *
 * A KNOCK is an HMAC that proves knowledge of the group's id, its first entry, or a join code. Every invite contains
 * the id; only admitted members know the entry. A joining peer identifies itself first, and of two members the dialler
 * does. So an attacker who takes over a member's address does not learn who dials it.
 *
 * A PROOF signs the HELLO with the identity key. CREDENTIALS show that this identity belongs to the group or may join
 * it. KNOCK and PROOF cover the channel binding, so they can't be replayed, nor forwarded by a man in the middle.
 */
import { truncateToBytes } from '../../../../shared/markup/truncate.ts';
import {
  type Features,
  MEMBER_NAME_BYTES_MAX,
  type PeerId,
  type PeerKey,
} from '../../../../shared/model.ts';
import type { Epoch } from '../../../../shared/protocol/types.ts';
import { ByteReader } from '../../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../../shared/protocol/wire/byte-writer.ts';
import { ADDRESS_BYTES_MAX } from '../../../../shared/protocol/wire/codec.ts';
import {
  readEpoch,
  readMemberName,
  readText,
  writeEpoch,
  writeMemberName,
} from '../../../../shared/protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { SIGNATURE_BYTES } from '../../../../shared/record/record.ts';
import { err, ok, type Result } from '../../../../shared/util/result.ts';
import { concatBytes } from '../../../util/bytes.ts';
import {
  DIGEST_BYTES,
  GROUP_ID_BYTES,
  hmac,
  type Identity,
  secretsEqual,
  verifySignature,
} from '../../keys/identity.ts';
import type { Refusal, ConnectionRefusalCode } from '../connections.ts';
import { type Credentials, writeCredentials } from './credentials.ts';
import { FRAME_HEADER_BYTES, writeFrameHeader } from './frame-codec.ts';

/** The first payload byte of the connection's own frames; protocol frames stay below 0xf0. */
export const FRAME = {
  hello: 0xf0,
  proof: 0xf1,
  confirm: 0xf2,
  refuse: 0xf3,
  ping: 0xf4,
  pong: 0xf5,
  knock: 0xf6,
  credentials: 0xf7,
  pass: 0xf8,
  passed: 0xf9,
  /** The next byte is the subprotocol's number (subprotocol.ts). */
  subprotocol: 0xfa,
} as const;

/**
 * The most keys in one KNOCK. They are either the ids of one user's groups on one machine, or one group's id, first entry hash, join
 * codes and former ids.
 */
export const KNOCK_KEYS_MAX = 60;
/** The length of a HELLO is a multiple of this. */
const HELLO_STEP_BYTES = 256;
/** UTF-8 bytes of the message in a REFUSE. */
const REASON_BYTES_MAX = 500;

/** Every KNOCK and PROOF covers its sender's side, which prevents reflection attacks. */
export type HandshakeSide = 'dialler' | 'acceptor';

/** A peer's self-description. Later versions only append fields, in which 0 means absent. */
export interface Hello {
  /** See protocol-number.ts. It covers everything after the handshake. */
  readonly protocol: number;
  readonly features: Features;
  /** Null for a joining peer, which learns its group from the other side. */
  readonly groupId: Uint8Array | null;
  readonly id: PeerId;
  readonly name: string;
  readonly address: string;
  readonly key: PeerKey;
  readonly promised: Epoch;
  /** Identifies the process. */
  readonly nonce: number;
  /** The process's uptime, milliseconds. If two processes have the same identity, the one that started later gives way. */
  readonly upMs: number;
}

/** Builds a sealed frame of this kind. `write` adds the rest of its payload. */
export function buildFrame(kind: number, write?: (writer: ByteWriter) => void): Uint8Array {
  const writer = new ByteWriter();
  writer.reset(FRAME_HEADER_BYTES);
  writer.u8(kind);
  write?.(writer);
  return writeFrameHeader(writer.take());
}

/** Accepts the connection. */
export const CONFIRM_FRAME = buildFrame(FRAME.confirm);
/** Asks for a {@link PONG_FRAME} on an established connection. */
export const PING_FRAME = buildFrame(FRAME.ping);
export const PONG_FRAME = buildFrame(FRAME.pong);

function knockOf(key: Uint8Array, side: HandshakeSide, binding: Uint8Array): Uint8Array {
  return hmac(key, concatBytes(encodeUtf8(`lockstep knock ${side}\0`), binding));
}

/** Keys beyond {@link KNOCK_KEYS_MAX} are left out. */
export function knockFrame(
  keys: readonly Uint8Array[],
  side: HandshakeSide,
  binding: Uint8Array,
): Uint8Array {
  return buildFrame(FRAME.knock, (w) => {
    for (const key of keys.slice(0, KNOCK_KEYS_MAX)) w.bytes(knockOf(key, side, binding));
  });
}

/** Which of the `keys` the payload of a KNOCK frame proves; null for none. */
export function verifyKnock(
  payload: Uint8Array,
  keys: readonly Uint8Array[],
  side: HandshakeSide,
  binding: Uint8Array,
): Uint8Array | null {
  const macs: Uint8Array[] = [];
  for (let at = 1; at + DIGEST_BYTES <= payload.length; at += DIGEST_BYTES) {
    macs.push(payload.subarray(at, at + DIGEST_BYTES));
  }
  for (const key of keys) {
    const expected = knockOf(key, side, binding);
    if (macs.some((mac) => secretsEqual(mac, expected))) return key;
  }
  return null;
}

/** Padded with zeros, so that the frame's length does not reveal the length of the peer's name. */
export function helloFrame(hello: Hello): Uint8Array {
  const { length } = encodeHello(hello, 0);
  const unused = MEMBER_NAME_BYTES_MAX - encodeUtf8(hello.name).length;
  return encodeHello(hello, unused + (-(length + unused) & (HELLO_STEP_BYTES - 1)));
}

function encodeHello(hello: Hello, zeros: number): Uint8Array {
  return buildFrame(FRAME.hello, (w) => {
    // The format has room for a range.
    w.u16(hello.protocol);
    w.u16(hello.protocol);
    w.u32(hello.features);
    w.u8(hello.groupId === null ? 0 : 1);
    if (hello.groupId !== null) w.bytes(hello.groupId);
    w.peer(hello.id);
    writeMemberName(w, hello.name);
    const address = encodeUtf8(hello.address);
    w.u16(address.length);
    w.bytes(address);
    w.key(hello.key);
    writeEpoch(w, hello.promised);
    w.u32(hello.nonce);
    w.u53(hello.upMs);
    w.bytes(new Uint8Array(zeros));
  });
}

/** Reads the payload of a HELLO frame; the error says what is wrong with it. */
export function decodeHello(payload: Uint8Array): Result<Hello, string> {
  const r = new ByteReader(payload);
  r.u8();
  const protocol = r.u16();
  if (r.u16() !== protocol) r.fail('two protocol numbers');
  const hello: Hello = {
    protocol,
    features: r.u32(),
    groupId: r.flag() ? r.bytes(GROUP_ID_BYTES) : null,
    id: r.peer(),
    name: readMemberName(r),
    address: readText(r, r.u16(), ADDRESS_BYTES_MAX),
    key: r.key(),
    promised: readEpoch(r),
    nonce: r.u32(),
    upMs: r.u53(),
  };
  return r.error === null ? ok(hello) : err(r.error);
}

/** The refusal for a peer with another protocol number; null if the two are equal. */
export function protocolRefusal(us: number, them: number): Refusal | null {
  if (us === them) return null;
  const message = `protocol ${them} is incompatible with ${us}`;
  return { code: them < us ? 'TOO_OLD' : 'TOO_NEW', message };
}

export function badFrame(what: string): Refusal {
  return { code: 'BAD_FRAME', message: what };
}

/** The refusal of a peer that has no group yet. The dialler retries later. */
export const JOINING_REFUSAL: Refusal = {
  code: 'JOINING',
  message: 'this peer has not joined a group yet',
};

/** What a PROOF covers. */
export interface ProofContent {
  readonly side: HandshakeSide;
  readonly binding: Uint8Array;
  /** The payload of this side's HELLO as it was sent. */
  readonly hello: Uint8Array;
}

function provenBytes({ side, binding, hello }: ProofContent): Uint8Array {
  return concatBytes(encodeUtf8(`lockstep proof ${side}\0`), binding, hello);
}

export function proofFrame(identity: Identity, proven: ProofContent): Uint8Array {
  return buildFrame(FRAME.proof, (w) => w.bytes(identity.sign(provenBytes(proven))));
}

/** Whether a PROOF's payload shows that the holder of `key` sent this HELLO on this channel. */
export function verifyProof(payload: Uint8Array, key: PeerKey, proven: ProofContent): boolean {
  const signature = payload.subarray(1, 1 + SIGNATURE_BYTES);
  return verifySignature(key, provenBytes(proven), signature);
}

export function credentialsFrame(credentials: Credentials): Uint8Array {
  return buildFrame(FRAME.credentials, (w) => writeCredentials(w, credentials));
}

/** The index is the wire value, and must never change. */
const CODES: readonly ConnectionRefusalCode[] = [
  'TOO_OLD',
  'TOO_NEW',
  'NOT_INVITED',
  'ID_TAKEN',
  'ID_CLASH',
  'ID_IN_USE',
  'ROLLED_BACK',
  'DIVERGED',
  'JOINING',
  'SELF',
  'DUPLICATE',
  'BAD_FRAME',
  'CROWDED',
  'INVITE_EXPIRED',
  'INVITE_REVOKED',
  'INVITE_USED',
  'REMOVED',
  'WAIT',
  'GONE_ON',
  'ASKED',
  'DECLINED',
  'ASKING_ENDED',
];

/** Truncates a message that is too long. */
export function refuseFrame({ code, evidence, message }: Refusal): Uint8Array {
  return buildFrame(FRAME.refuse, (w) => {
    w.u8(CODES.indexOf(code));
    const reason = encodeUtf8(truncateToBytes(message, REASON_BYTES_MAX));
    w.u16(reason.length);
    w.bytes(reason);
    if (evidence !== undefined) w.bytes(evidence);
  });
}

/** An unknown code, from a later version, is read as BAD_FRAME. */
export function decodeRefuse(payload: Uint8Array): Result<Refusal, string> {
  const r = new ByteReader(payload);
  r.u8();
  const code = CODES[r.u8()] ?? 'BAD_FRAME';
  const message = readText(r, r.u16(), REASON_BYTES_MAX);
  const evidence = r.remaining === 0 ? null : r.bytes(r.remaining);
  return r.error === null ? ok({ code, message, ...(evidence && { evidence }) }) : err(r.error);
}
