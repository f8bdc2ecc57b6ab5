/**
 * Proof that an invite is no longer valid, which a joining peer can verify by itself. A member does not identify itself to the holder
 * of an invalid invite, and the joining peer does not trust an unidentified peer. So the refusal carries signatures: by the founder, by
 * admins, by the invite's maker, or by the peers that have used the invite.
 */
import { type DeviceOrPersonKey, type PersonKey, personKeyFrom } from '../../../shared/model.ts';
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../shared/protocol/wire/entry-codec.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import {
  type Admission,
  admissionSignedBytes,
  type Invite,
  verifyAdmission,
} from '../../../shared/record/membership.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { SIGNATURE_BYTES } from '../../../shared/record/record.ts';
import { encodeRoots, groupOf, readRoots, type GroupRoots } from './group-id.ts';
import { verifySignature } from './identity.ts';

/** One use of an invite: the joiner's key, signed with the invite's private key. */
export type InviteUse = Pick<Admission, 'joiner' | 'signature'>;

export interface InvalidInviteProof {
  readonly roots: GroupRoots;
  /**
   * Membership records. The last one revokes the invite, removes or retires its maker, or is the departure that ends a device invite. The earlier ones prove that its author may do
   * so: they are the device links and admin appointments that lead from the founder to that author.
   */
  readonly records: readonly Message[];
  /** The uses that have exhausted the invite's limit. */
  readonly uses: readonly InviteUse[];
}

/** What a joining peer knows of its invite. */
export interface InviteToCheck {
  readonly invite: Pick<Invite, 'device' | 'key' | 'maker' | 'uses'>;
  /** The id of its group; null for a join code, which contains none. */
  readonly groupId: Uint8Array | null;
}

export function encodeInvalidInviteProof({ records, uses, roots }: InvalidInviteProof): Uint8Array {
  const w = new ByteWriter();
  w.bytes(encodeRoots(roots));
  w.u8(records.length > 0 ? 1 : 0);
  if (records.length > 0) writeMessages(w, records);
  w.u16(uses.length);
  for (const { signature, joiner } of uses) {
    w.key(joiner);
    w.bytes(signature);
  }
  return w.take();
}

function decodeInvalidInviteProof(bytes: Uint8Array): InvalidInviteProof | null {
  const r = new ByteReader(bytes);
  const roots = readRoots(r);
  const records = r.flag() ? readMessages(r) : [];
  const count = r.count(r.u16(), KEY_BYTES + SIGNATURE_BYTES);
  const uses: InviteUse[] = [];
  while (uses.length < count && r.error === null) {
    uses.push({ joiner: r.key(), signature: r.bytes(SIGNATURE_BYTES) });
  }
  r.end();
  return r.error === null ? { roots, records, uses } : null;
}

/** Whether `message` is signed by its author, in the group with this origin id. */
export type GroupSignatureCheck = (origin: Uint8Array, message: Message) => boolean;

/** Whether `evidence`, an encoded {@link InvalidInviteProof}, proves that the held invite is no longer valid. */
export function verifyInvalidInviteProof(
  held: InviteToCheck,
  evidence: Uint8Array,
  hasValidSignature: GroupSignatureCheck,
): boolean {
  const proof = decodeInvalidInviteProof(evidence);
  if (proof === null) return false;
  return isUsedUp(held, proof.uses) || isInvalidatedByRecords(held, proof, hasValidSignature);
}

function isUsedUp({ invite }: InviteToCheck, uses: readonly InviteUse[]): boolean {
  if (invite.uses === 0 || new Set(uses.map(({ joiner }) => joiner)).size < invite.uses)
    return false;
  return uses.every(({ signature, joiner }) =>
    verifySignature(invite.key, admissionSignedBytes(joiner), signature),
  );
}

function isInvalidatedByRecords(
  { groupId, invite }: InviteToCheck,
  { records, roots }: InvalidInviteProof,
  hasValidSignature: GroupSignatureCheck,
) {
  const { id, origin } = groupOf(roots);
  const isInvitedGroup =
    groupId !== null && (bytesEqual(groupId, id) || bytesEqual(groupId, origin));
  if (!isInvitedGroup || !records.every((record) => hasValidSignature(origin, record)))
    return false;
  const admins = new Set<PersonKey>([personKeyFrom(roots.founder)]);
  const owners = new Map<DeviceOrPersonKey, PersonKey>();
  const personOf = (key: DeviceOrPersonKey): PersonKey => owners.get(key) ?? (key as PersonKey);
  for (const { author, body } of records) {
    const payload = payloadOf(body);
    if (payload.kind === 'admission') {
      if (payload.invite.device === undefined || !verifyAdmission(payload, verifySignature))
        return false;
      owners.set(payload.joiner, personOf(payload.invite.maker));
      continue;
    }
    if (payload.kind === 'departure')
      return invite.device !== undefined && personOf(author) === personOf(invite.maker);
    const isByAdmin = admins.has(personOf(author));
    const invalidates =
      (payload.kind === 'revocation' && payload.inviteKey === invite.key) ||
      (payload.kind === 'retirement' &&
        payload.who === invite.maker &&
        invite.device !== 'recovery');
    if (invalidates) return isByAdmin || personOf(author) === personOf(invite.maker);
    if (!isByAdmin) return false;
    if (payload.kind === 'removal' && personOf(payload.who) === personOf(invite.maker)) return true;
    if (payload.kind === 'appointment' && payload.isAdmin) admins.add(personOf(payload.who));
  }
  return false;
}
