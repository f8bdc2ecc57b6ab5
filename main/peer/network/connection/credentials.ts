/**
 * The credentials with which a peer proves that it belongs to the group or may join it. A member shows its invite
 * chain: the signed admissions that lead from the founder to it. So a joining peer can verify a member, and so can a
 * member that was offline when the other one joined.
 */
import type { PeerKey, PersonKey, Seq } from '../../../../shared/model.ts';
import { bytesEqual, type Message } from '../../../../shared/protocol/types.ts';
import { ByteReader } from '../../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../../shared/protocol/wire/entry-codec.ts';
import { admissionLayout } from '../../../../shared/record/layouts/members.ts';
import { type Admission, verifyAdmission } from '../../../../shared/record/membership.ts';
import { SIGNATURE_BYTES } from '../../../../shared/record/record.ts';
import { readFirstMessage, writeFirstMessage } from '../../../../shared/record/roster/approvals.ts';
import { err, ok, type Result } from '../../../../shared/util/result.ts';
import { encodeRoots, groupOf, readRoots, type GroupRoots } from '../../keys/group-id.ts';
import { verifySignature } from '../../keys/identity.ts';

export type Credentials =
  | {
      readonly kind: 'member';
      readonly roots: GroupRoots;
      /** The sequence number of its admission; 0 if that is not final. */
      readonly seq: Seq;
      /** The invite chain: it starts with an admission on the founder's invite, and ends with this peer's own. */
      readonly inviteChain: readonly Admission[];
      /** The record by which a member admitted it, for peers that don't have it in their log yet. */
      readonly voucher?: Message;
    }
  /** A joining peer with an invite link. */
  | {
      readonly kind: 'invited';
      readonly admission: Admission;
      /** From a device link; the peer keeps it until its own log confirms it. */
      readonly person?: PersonKey;
      /** With an approval invite, for those who answer. It is sent, but not stored. */
      readonly firstMessage?: string;
    }
  /**
   * A joining peer with a join code. Only the code's maker has the invite, so this is just the signature by the
   * invite's private key.
   */
  | { readonly kind: 'join-code'; readonly signature: Uint8Array }
  /** A joining peer that takes its request back. `signature` is that of shared/record/roster/withdrawal.ts. */
  | { readonly kind: 'withdrawn'; readonly admission: Admission; readonly signature: Uint8Array };

const KINDS = ['member', 'invited', 'join-code', 'withdrawn'] as const;

/** The longest invite chain that is sent. */
export const INVITE_CHAIN_MAX = 250;

/** A chain longer than {@link INVITE_CHAIN_MAX} loses its beginning, and other peers may then fail to verify it. */
export function writeCredentials(w: ByteWriter, credentials: Credentials): void {
  w.u8(KINDS.indexOf(credentials.kind));
  switch (credentials.kind) {
    case 'member':
      w.bytes(encodeRoots(credentials.roots));
      w.u53(credentials.seq);
      w.u8(Math.min(INVITE_CHAIN_MAX, credentials.inviteChain.length));
      for (const admission of credentials.inviteChain.slice(-INVITE_CHAIN_MAX))
        admissionLayout.write(w, admission);
      if (credentials.voucher !== undefined) writeMessages(w, [credentials.voucher]);
      return;
    case 'invited':
      admissionLayout.write(w, credentials.admission);
      if (credentials.person !== undefined) w.key(credentials.person);
      if (credentials.firstMessage !== undefined) writeFirstMessage(w, credentials.firstMessage);
      return;
    case 'join-code':
      w.bytes(credentials.signature);
      return;
    case 'withdrawn':
      admissionLayout.write(w, credentials.admission);
      w.bytes(credentials.signature);
  }
}

/** The stored form is the payload of a CREDENTIALS frame, so that one decoder reads both. */
export function encodeCredentials(credentials: Credentials): Uint8Array {
  const w = new ByteWriter();
  w.u8(0);
  writeCredentials(w, credentials);
  return w.take();
}

/** Reads the payload of a CREDENTIALS frame; the error says what is wrong. */
export function decodeCredentials(payload: Uint8Array): Result<Credentials, string> {
  const r = new ByteReader(payload);
  r.u8();
  const kind = KINDS[r.u8()];
  if (kind === undefined) return err(r.error ?? 'unknown kind of credentials');
  const credentials = readCredentials(r, kind);
  return r.error === null ? ok(credentials) : err(r.error);
}

function readCredentials(r: ByteReader, kind: Credentials['kind']): Credentials {
  switch (kind) {
    case 'member': {
      const roots = readRoots(r);
      const seq = r.u53();
      const length = r.u8();
      const inviteChain: Admission[] = [];
      while (inviteChain.length < length && r.error === null)
        inviteChain.push(admissionLayout.read(r));
      const [voucher] = r.remaining === 0 ? [] : readMessages(r);
      return { kind, roots, seq, inviteChain, ...(voucher && { voucher }) };
    }
    case 'invited': {
      const admission = admissionLayout.read(r);
      if (admission.invite.approvalBox !== undefined && r.remaining > 0)
        return { kind, admission, firstMessage: readFirstMessage(r) };
      const hasPerson = admission.invite.device !== undefined && r.remaining > 0;
      return { kind, admission, ...(hasPerson && { person: r.key() }) };
    }
    case 'join-code':
      return { kind, signature: r.bytes(SIGNATURE_BYTES) };
    case 'withdrawn':
      return { kind, admission: admissionLayout.read(r), signature: r.bytes(SIGNATURE_BYTES) };
  }
}

/** Whether the roots are this group's, and the invite chain leads from its founder to `who`. */
export function verifyMemberCredentials(
  { roots, inviteChain }: Extract<Credentials, { kind: 'member' }>,
  groupId: Uint8Array,
  who: PeerKey,
): boolean {
  if (!bytesEqual(groupOf(roots).id, groupId)) return false;
  return verifyInviteChain(roots.founder, inviteChain, who);
}

/**
 * Whether an invite chain leads from the known member `start` to `who`. Signatures are verified from the known end, so a long
 * forged chain fails at its first step.
 */
export function verifyInviteChain(
  start: PeerKey,
  inviteChain: readonly Admission[],
  who: PeerKey,
): boolean {
  const from = inviteChain.findLastIndex(({ invite }) => invite.maker === start);
  if (from < 0) return who === start;
  let lastVerified = start;
  for (const admission of inviteChain.slice(from)) {
    if (admission.invite.maker !== lastVerified || !verifyAdmission(admission, verifySignature))
      return false;
    lastVerified = admission.joiner;
  }
  return lastVerified === who;
}
