/**
 * How a peer shows that it belongs to the group, or that it may join. A member shows who invited it, who invited them,
 * and so on, from the founder on. So a newcomer can check that the other end is a member, and so can a member that was
 * away when the other one came.
 */
import type { PeerKey, Seq } from '../../../../shared/model.ts';
import { ByteReader } from '../../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../../shared/protocol/wire/entry-codec.ts';
import { bytesEqual, type Message } from '../../../../shared/protocol/types.ts';
import {
  type Admission,
  readAdmission,
  writeAdmission,
} from '../../../../shared/record/membership.ts';
import { isTrue, type Verify } from '../../../../shared/record/roster.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import { encodeRoots, groupOf, readRoots, type Roots } from '../../keys/group-id.ts';
import { SIGNATURE_BYTES } from '../../keys/identity.ts';

/** What a peer shows. */
export type Credentials =
  | {
      readonly kind: 'member';
      readonly roots: Roots;
      /** The number of the message that let it in; 0 if that is not final. */
      readonly seq: Seq;
      /** The admission of somebody whom the founder invited, and so on; its own comes last. */
      readonly way: readonly Admission[];
      /** The message by which a member let it in, for others who have not read it yet. */
      readonly voucher?: Message;
    }
  /** It comes with an invite link. */
  | { readonly kind: 'invited'; readonly admission: Admission }
  /**
   * The peer comes with a code. The maker of the code has the invite. This is the signature with the invite's private
   * half.
   */
  | { readonly kind: 'caller'; readonly signature: Uint8Array };

const KINDS = ['member', 'invited', 'caller'] as const;

/** The longest way from the founder to a member that is read. */
export const WAY_MAX = 250;

/** Appends credentials. Those of a member whom no limit lets through are cut, and others may not believe them. */
export function writeCredentials(w: ByteWriter, credentials: Credentials): void {
  w.u8(KINDS.indexOf(credentials.kind));
  switch (credentials.kind) {
    case 'member':
      w.bytes(encodeRoots(credentials.roots));
      w.u53(credentials.seq);
      w.u8(Math.min(WAY_MAX, credentials.way.length));
      for (const admission of credentials.way.slice(-WAY_MAX)) writeAdmission(w, admission);
      // Older programs read no further.
      if (credentials.voucher !== undefined) writeMessages(w, [credentials.voucher]);
      return;
    case 'invited':
      writeAdmission(w, credentials.admission);
      return;
    case 'caller':
      w.bytes(credentials.signature);
  }
}

/** Credentials as they are kept on disk: as the payload of a frame, so that one decoder reads both. */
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
  const credentials = readCredentials(r, KINDS[r.u8()]);
  if (credentials === null) r.fail('credentials of a kind that is not known');
  return r.error === null && credentials !== null ? ok(credentials) : err(r.error ?? '');
}

function readCredentials(r: ByteReader, kind: Credentials['kind'] | undefined): Credentials | null {
  switch (kind) {
    case 'member': {
      const [roots, seq, length] = [readRoots(r), r.u53(), r.u8()];
      const way: Admission[] = [];
      while (way.length < length && r.error === null) way.push(readAdmission(r));
      const [voucher] = r.remaining === 0 ? [] : readMessages(r);
      return { kind, roots, seq, way, ...(voucher && { voucher }) };
    }
    case 'invited':
      return { kind, admission: readAdmission(r) };
    case 'caller':
      return { kind, signature: r.bytes(SIGNATURE_BYTES) };
    case undefined:
      return null;
  }
}

/** True if the roots are those of this group, and the way leads from its founder to `who`. */
export function leadsTo(
  { roots, way }: Extract<Credentials, { kind: 'member' }>,
  group: Uint8Array,
  who: PeerKey,
  verify: Verify,
): boolean {
  const isFounder = (key: PeerKey): boolean => key === roots.founder;
  return bytesEqual(groupOf(roots).id, group) && leadsFrom(isFounder, way, who, verify);
}

/**
 * True if a chain of invites leads from a known member to the peer that is looked for: somebody who is known has
 * invited somebody, who has invited somebody, and so on. Signatures are checked from the known end on. So a long
 * chain that was made up is refused at its first step.
 */
export function leadsFrom(
  isKnown: (key: PeerKey) => boolean,
  way: readonly Admission[],
  who: PeerKey,
  verify: Verify,
): boolean {
  const from = way.findLastIndex(({ invite }) => isKnown(invite.maker));
  if (from < 0) return isKnown(who);
  let at = (way[from] as Admission).invite.maker;
  for (const admission of way.slice(from)) {
    if (admission.invite.maker !== at || !isTrue(admission, verify)) return false;
    at = admission.who;
  }
  return at === who;
}
