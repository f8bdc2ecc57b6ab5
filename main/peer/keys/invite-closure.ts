/**
 * Proof that an invite is no longer valid, which a joining peer can verify by itself. A member does not identify itself
 * to the holder of an invalid invite, and the joining peer trusts no unidentified peer. So the refusal carries
 * signatures: by the founder, by admins, by the invite's creator, or by those who have used it.
 */
import type { PeerKey, PersonKey } from '../../../shared/model.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../shared/protocol/wire/entry-codec.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import {
  type Admission,
  admissionSignedBytes,
  type Invite,
  verifyAdmission,
} from '../../../shared/record/membership.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { encodeRoots, groupOf, readRoots, type GroupRoots } from './group-id.ts';
import { SIGNATURE_BYTES, verifySignature } from './identity.ts';

/** One use of an invite: the joiner's key, signed with the invite's private key. */
export type InviteUse = Pick<Admission, 'who' | 'signature'>;

/** The evidence that an invite is no longer valid. */
export interface InviteClosureProof {
  readonly roots: GroupRoots;
  /**
   * Membership records. The last one revokes the invite, or removes or retires its creator; those before it link devices and
   * appoint its author as an admin, starting from the founder.
   */
  readonly acts: readonly Message[];
  /** The uses that have exhausted it. */
  readonly entries: readonly InviteUse[];
}

/** What a joining peer knows of its invite. */
export interface HeldInvite {
  readonly invite: Pick<Invite, 'device' | 'key' | 'maker' | 'uses'>;
  /** The id of its group; null for a join code, which contains none. */
  readonly group: Uint8Array | null;
}

export function encodeClosureProof({ acts, entries, roots }: InviteClosureProof): Uint8Array {
  const w = new ByteWriter();
  w.bytes(encodeRoots(roots));
  w.u8(acts.length > 0 ? 1 : 0);
  if (acts.length > 0) writeMessages(w, acts);
  w.u16(entries.length);
  for (const { signature, who } of entries) {
    w.key(who);
    w.bytes(signature);
  }
  return w.take();
}

function decodeClosing(bytes: Uint8Array): InviteClosureProof | null {
  const r = new ByteReader(bytes);
  const roots = readRoots(r);
  const acts = r.flag() ? readMessages(r) : [];
  const count = r.count(r.u16(), KEY_BYTES + SIGNATURE_BYTES);
  const entries: InviteUse[] = [];
  while (entries.length < count && r.error === null) {
    entries.push({ who: r.key(), signature: r.bytes(SIGNATURE_BYTES) });
  }
  r.end();
  return r.error === null ? { roots, acts, entries } : null;
}

/** Whether `message` is signed by its author, in the group with this origin id. */
export type IsSigned = (origin: Uint8Array, message: Message) => boolean;

/** Whether the evidence in `shown` proves that the invite is no longer valid. */
export function verifyClosureProof(
  held: HeldInvite,
  shown: Uint8Array,
  isSigned: IsSigned,
): boolean {
  const closing = decodeClosing(shown);
  if (closing === null) return false;
  return isUsedUp(held, closing.entries) || isEnded(held, closing, isSigned);
}

function isUsedUp({ invite }: HeldInvite, entries: readonly InviteUse[]): boolean {
  if (invite.uses === 0 || new Set(entries.map(({ who }) => who)).size < invite.uses) return false;
  return entries.every(({ signature, who }) =>
    verifySignature(invite.key, admissionSignedBytes(who), signature),
  );
}

function isEnded(
  { group, invite }: HeldInvite,
  { acts, roots }: InviteClosureProof,
  isSigned: IsSigned,
) {
  const { id, origin } = groupOf(roots);
  const isItsGroup = group !== null && (bytesEqual(group, id) || bytesEqual(group, origin));
  if (!isItsGroup || !acts.every((act) => isSigned(origin, act))) return false;
  const admins = new Set<PersonKey>([roots.founder]);
  const owners = new Map<PeerKey, PersonKey>();
  const personOf = (device: PeerKey): PersonKey => owners.get(device) ?? device;
  for (const { author, body } of acts) {
    const said = payloadOf(body);
    if (said.kind === 'admission') {
      if (said.invite.device === undefined || !verifyAdmission(said, verifySignature)) return false;
      owners.set(said.who, personOf(said.invite.maker));
      continue;
    }
    const isByAdmin = admins.has(personOf(author));
    const ends =
      (said.kind === 'revocation' && said.invite === invite.key) ||
      (said.kind === 'retirement' && said.who === invite.maker && invite.device !== 'recovery');
    if (ends) return isByAdmin || personOf(author) === personOf(invite.maker);
    if (!isByAdmin) return false;
    if (said.kind === 'removal' && personOf(said.who) === personOf(invite.maker)) return true;
    if (said.kind === 'appointment' && said.isAdmin) admins.add(personOf(said.who));
  }
  return false;
}
