/**
 * Why an invite lets nobody in any more, so that a newcomer can check it. A member does not say who it is to somebody whose
 * invite does not count, and the newcomer believes nobody who has not shown that. So the reason has to prove itself: by what
 * the group's founder, its admins, the maker of the invite, or those who have used it have signed.
 */
import type { PeerKey } from '../../../shared/model.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../shared/protocol/wire/entry-codec.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import { type Admission, entryBytes, type Invite } from '../../../shared/record/membership.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { encodeRoots, groupOf, readRoots, type Roots } from './group-id.ts';
import { SIGNATURE_BYTES, verifySignature } from './identity.ts';

/** Somebody has come with an invite, and has signed that with its private half. */
export type Entry = Pick<Admission, 'who' | 'signature'>;

/** What shows that an invite counts no more. */
export interface Closing {
  readonly roots: Roots;
  /**
   * By the last one the invite was taken back, or its maker removed. Those before it have made its author an admin, from the
   * founder on.
   */
  readonly acts: readonly Message[];
  /** Those who have used it up. */
  readonly entries: readonly Entry[];
}

/** An invite as a newcomer has it. */
export interface HeldInvite {
  readonly invite: Pick<Invite, 'key' | 'maker' | 'uses'>;
  /** The id of its group; null for a code, which names none. */
  readonly group: Uint8Array | null;
}

export function encodeClosing({ acts, entries, roots }: Closing): Uint8Array {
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

function decodeClosing(bytes: Uint8Array): Closing | null {
  const r = new ByteReader(bytes);
  const roots = readRoots(r);
  const acts = r.flag() ? readMessages(r) : [];
  const count = r.count(r.u16(), KEY_BYTES + SIGNATURE_BYTES);
  const entries: Entry[] = [];
  while (entries.length < count && r.error === null) {
    entries.push({ who: r.key(), signature: r.bytes(SIGNATURE_BYTES) });
  }
  r.end();
  return r.error === null ? { roots, acts, entries } : null;
}

/** Whether an author has signed a message of the group with this first id. */
export type IsSigned = (origin: Uint8Array, message: Message) => boolean;

/** True if these bytes show that the invite lets nobody in any more. */
export function isClosed(held: HeldInvite, shown: Uint8Array, isSigned: IsSigned): boolean {
  const closing = decodeClosing(shown);
  if (closing === null) return false;
  return isUsedUp(held, closing.entries) || isEnded(held, closing, isSigned);
}

function isUsedUp({ invite }: HeldInvite, entries: readonly Entry[]): boolean {
  if (invite.uses === 0 || new Set(entries.map(({ who }) => who)).size < invite.uses) return false;
  return entries.every(({ signature, who }) =>
    verifySignature(invite.key, entryBytes(who), signature),
  );
}

function isEnded({ group, invite }: HeldInvite, { acts, roots }: Closing, isSigned: IsSigned) {
  const { id, origin } = groupOf(roots);
  const isItsGroup = group !== null && (bytesEqual(group, id) || bytesEqual(group, origin));
  if (!isItsGroup || !acts.every((act) => isSigned(origin, act))) return false;
  const admins = new Set<PeerKey>([roots.founder]);
  for (const { author, body } of acts) {
    const said = payloadOf(body);
    const isByAdmin = admins.has(author);
    if (said.kind === 'revocation' && said.invite === invite.key) {
      return isByAdmin || author === invite.maker;
    }
    if (!isByAdmin) return false;
    if (said.kind === 'removal' && said.who === invite.maker) return true;
    if (said.kind === 'appointment' && said.isAdmin) admins.add(said.who);
  }
  return false;
}
