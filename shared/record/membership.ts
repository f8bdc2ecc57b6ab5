/**
 * Invites and admissions. An invite is a key pair whose private key is in the invite link. The joining peer
 * signs its own public key with it. So every peer can verify who invited whom, and an invite is useless without its
 * link.
 *
 * An invite for another device of its maker has one more byte before `until`, under the maker's signature: 1 for a link,
 * 2 for a recovery file. The first byte of a time is 0, so readers can tell the two forms apart. An admission with such an
 * invite ends with a countersignature of 64 bytes by the joining peer's own key.
 *
 * An approval invite has the byte 3 there, and an X25519 public key of 32 bytes after `uses`. Its record ends with the private key. Its
 * maker signs it under another label, so that no admission with it is valid.
 */
import type { SignedTerms } from '../invites/terms.ts';
import type { InviteKey, PeerKey } from '../model.ts';
import { bytesEqual } from '../protocol/types.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { RecordType, ValueOf } from './declaration.ts';
import { keyAndTerms } from './layouts/members.ts';
import { ADMISSION, type APPOINTMENT, DEVICE_ADMISSION } from './record-types.ts';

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
  /** Random bytes from which the maker derives the invite's private key: see `keys/invite.ts`. All zero if the key can't be derived. */
  readonly nonce: Uint8Array;
  /** The private key of `approvalBox`. The log has it, and the link doesn't, so one holder can't read another's request. */
  readonly approvalSecret?: Uint8Array;
};

const writer = new ByteWriter();

type KeyAndTerms = SignedTerms & Pick<Invite, 'key'>;

/** The bytes that an invite's maker signs. They omit the group id, because a peer has a different key in each group. */
export function inviteSignedBytes(terms: KeyAndTerms): Uint8Array {
  writer.reset();
  const label = terms.approvalBox === undefined ? 'invite' : 'approval invite';
  writer.bytes(encodeUtf8(`lockstep ${label}\0`));
  keyAndTerms.write(writer, terms);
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

/** Like `verify`, but remembers each key's last valid signature: all who join with one invite bring its maker's signature. */
export function rememberingLast(verify: Verify): Verify {
  const valid = new Map<PeerKey, readonly [Uint8Array, Uint8Array]>();
  return (key, bytes, signature) => {
    const last = valid.get(key);
    if (last !== undefined && bytesEqual(last[0], bytes) && bytesEqual(last[1], signature))
      return true;
    if (!verify(key, bytes, signature)) return false;
    valid.set(key, [Uint8Array.from(bytes), Uint8Array.from(signature)]);
    return true;
  };
}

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
export function admissionTypeOf({ invite }: Admission): RecordType<Admission> {
  return invite.device === undefined ? ADMISSION : DEVICE_ADMISSION;
}

/** Grants or revokes a member's admin rights. */
export type Appointment = ValueOf<typeof APPOINTMENT>;
