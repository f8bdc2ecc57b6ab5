/**
 * Encodings of membership records. An invite is a key pair whose private key is in the invite link. The joining peer
 * signs its own public key with it. So every peer can verify who invited whom, and an invite is useless without its
 * link.
 *
 *     invite        public key 32 · until 8 · uses 2 · nonce 8 · signature of its maker 64
 *     admission     maker 32 · public key 32 · until 8 · uses 2 · signature of its maker 64
 *                   · joining peer 32 · signature with the private key 64
 *     revocation    public key 32
 *     removal       who 32
 *     replacement   who 32
 *     appointment   who 32 · is an admin 1
 *     retirement    device 32
 *
 * An invite for another device of its maker has one more byte before `until`, under the maker's signature: 1 for a link,
 * 2 for a recovery file. The first byte of a time is 0, so readers can tell the two forms apart. An admission with such an
 * invite ends with a countersignature of 64 bytes by the joining peer's own key.
 *
 * An approval invite has the byte 3 there, and an X25519 public key of 32 bytes after `uses`. Its record ends with the private key. Its
 * maker signs it under another label, so that no admission with it is valid.
 *
 * An admission repeats its invite, because the verifying peer may not have received the invite record yet.
 */
import { readInviteTerms, type SignedTerms, writeInviteTerms } from '../invites/terms.ts';
import { TIME_MAX, type InviteKey, type PeerKey, type PersonKey } from '../model.ts';
import { type ByteReader, decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { KEY_BYTES } from '../protocol/wire/key.ts';
import { ADMISSION, DEVICE_ADMISSION } from './record-types.ts';
import { SIGNATURE_BYTES } from './record.ts';

/** A permission to join, signed by the member who made it. */
export interface Invite extends SignedTerms {
  readonly maker: PeerKey;
  readonly key: InviteKey;
  /** The maker's signature over {@link inviteSignedBytes}. */
  readonly signature: Uint8Array;
}

/** Proof that a joining peer held an invite. */
export interface Admission {
  readonly invite: Invite;
  readonly joiner: PeerKey;
  /** Made with the invite's private key, over {@link admissionSignedBytes}. */
  readonly signature: Uint8Array;
  /** With a device invite: the joining peer's consent, by its own key over {@link countersignedBytes}. */
  readonly countersignature?: Uint8Array;
}

/** An invite as its maker records it. */
export type RecordedInvite = Omit<Invite, 'maker'> & {
  /** Random bytes from which the maker derives the invite's private key: see `keys/invite.ts`. */
  readonly nonce: Uint8Array;
  /** The private key of `approvalBox`. The log has it, and the link doesn't, so one holder can't read another's request. */
  readonly approvalSecret?: Uint8Array;
};

export const INVITE_NONCE_BYTES = 8;

const writer = new ByteWriter();

type KeyAndTerms = SignedTerms & Pick<Invite, 'key'>;

function writeKeyAndTerms(w: ByteWriter, terms: KeyAndTerms): void {
  w.key(terms.key);
  writeInviteTerms(w, terms);
}

function readKeyAndTerms(r: ByteReader): KeyAndTerms {
  const terms = { key: r.key(), ...readInviteTerms(r) };
  if (terms.until > TIME_MAX) r.fail('no such time');
  return terms;
}

/** The bytes that an invite's maker signs. They omit the group id, because a peer has a different key in each group. */
export function inviteSignedBytes(terms: KeyAndTerms): Uint8Array {
  writer.reset();
  const label = terms.approvalBox === undefined ? 'invite' : 'approval invite';
  writer.bytes(encodeUtf8(`lockstep ${label}\0`));
  writeKeyAndTerms(writer, terms);
  return writer.take();
}

/** The bytes that a joining peer signs with the invite's private key. */
export function admissionSignedBytes(joiner: PeerKey): Uint8Array {
  writer.reset();
  writer.bytes(encodeUtf8('lockstep entry\0'));
  writer.key(joiner);
  return writer.take();
}

/** The bytes with which a joining peer agrees to be a device of this invite's maker, and of nobody else. */
export function countersignedBytes({ key, maker }: Pick<Invite, 'key' | 'maker'>): Uint8Array {
  writer.reset();
  writer.bytes(encodeUtf8('lockstep device\0'));
  writer.key(maker);
  writer.key(key);
  return writer.take();
}

export type Verify = (key: PeerKey, bytes: Uint8Array, signature: Uint8Array) => boolean;

/** Whether the signatures are valid, and the invite is one that admits. */
export function verifyAdmission(admission: Admission, verify: Verify): boolean {
  return admission.invite.approvalBox === undefined && verifyHolder(admission, verify);
}

/** Verifies the maker's signature on the invite, the one made with the invite's private key, and a device's countersignature. */
export function verifyHolder(admission: Admission, verify: Verify): boolean {
  const { countersignature = new Uint8Array(0), invite, signature, joiner } = admission;
  return (
    verify(invite.maker, inviteSignedBytes(invite), invite.signature) &&
    verify(invite.key, admissionSignedBytes(joiner), signature) &&
    (invite.device === undefined || verify(joiner, countersignedBytes(invite), countersignature))
  );
}

/** The type of the record that holds this admission. */
export function admissionTypeOf({ invite }: Admission): number {
  return invite.device === undefined ? ADMISSION : DEVICE_ADMISSION;
}

export function encodeInvite(invite: RecordedInvite): Uint8Array {
  writer.reset();
  writeKeyAndTerms(writer, invite);
  writer.bytes(invite.nonce);
  writer.bytes(invite.signature);
  if (invite.approvalSecret !== undefined) writer.bytes(invite.approvalSecret);
  return writer.take();
}

/** Null if malformed. */
export function decodeInvite(content: Uint8Array): RecordedInvite | null {
  return decodeWhole(content, (r) => {
    const terms = readKeyAndTerms(r);
    return {
      ...terms,
      nonce: r.bytes(INVITE_NONCE_BYTES),
      signature: r.bytes(SIGNATURE_BYTES),
      ...(terms.approvalBox !== undefined && { approvalSecret: r.bytes(KEY_BYTES) }),
    };
  });
}

export function writeAdmission(w: ByteWriter, admission: Admission): void {
  const {
    countersignature = new Uint8Array(SIGNATURE_BYTES),
    invite,
    signature,
    joiner,
  } = admission;
  w.key(invite.maker);
  writeKeyAndTerms(w, invite);
  w.bytes(invite.signature);
  w.key(joiner);
  w.bytes(signature);
  if (invite.device !== undefined) w.bytes(countersignature);
}

export function readAdmission(r: ByteReader): Admission {
  const maker = r.key();
  const invite = { maker, ...readKeyAndTerms(r), signature: r.bytes(SIGNATURE_BYTES) };
  const admission = { invite, joiner: r.key(), signature: r.bytes(SIGNATURE_BYTES) };
  if (invite.device === undefined) return admission;
  return { ...admission, countersignature: r.bytes(SIGNATURE_BYTES) };
}

export function encodeAdmission(admission: Admission): Uint8Array {
  writer.reset();
  writeAdmission(writer, admission);
  return writer.take();
}

/** Null if malformed. */
export function decodeAdmission(content: Uint8Array): Admission | null {
  return decodeWhole(content, readAdmission);
}

/** The content of a revocation, a removal, a replacement, an heir claim or a retirement. */
export function encodeKey(key: string): Uint8Array {
  writer.reset();
  writer.key(key);
  return writer.take();
}

/** Null if malformed. */
export function decodeKey(content: Uint8Array): string | null {
  return decodeWhole(content, (r) => r.key());
}

/** Grants or revokes a member's admin rights. */
export interface Appointment {
  readonly who: PersonKey;
  readonly isAdmin: boolean;
}

export function encodeAppointment({ isAdmin, who }: Appointment): Uint8Array {
  writer.reset();
  writer.key(who);
  writer.u8(isAdmin ? 1 : 0);
  return writer.take();
}

/** Null if malformed. */
export function decodeAppointment(content: Uint8Array): Appointment | null {
  return decodeWhole(content, (r) => ({ who: r.key(), isAdmin: r.flag() }));
}
