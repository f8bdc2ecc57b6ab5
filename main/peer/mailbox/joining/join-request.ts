/**
 * A joining peer's request in the mailbox. Its tag and its key derive from the group's id and the invite's public key, which
 * the members and the holders of the link both know.
 *
 *     secretbox of (admission · mail keys · is a learner 1 · length 2 · unsigned subscription · has greetings 1 · greetings ·
 *                   signed subscriptions · pushed at 8 · unused 4 · protocol 2 · is withdrawn 1 · (signature 64) ·
 *                   has a weekly key 1 · (weekly key 32) · padding)
 *
 * With an approval invite the secretbox holds an envelope for the invite's `approvalBox` around those bytes, so only members can read it.
 */
import { GREETINGS_BYTES_MAX } from '../../../../shared/mailbox/early-message.ts';
import type { InviteKey, PeerKey } from '../../../../shared/model.ts';
import { UNNAMED_PROTOCOL } from '../../../../shared/protocol-number.ts';
import type { Message } from '../../../../shared/protocol/types.ts';
import { ByteReader } from '../../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../../shared/protocol/wire/entry-codec.ts';
import { KEY_BYTES } from '../../../../shared/protocol/wire/key.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import {
  readSubscriptions,
  type SignedSubscription,
  subscriptionsWithin,
  writeSubscriptions,
} from '../../../../shared/push/section.ts';
import { decodeSubscription, type Subscription } from '../../../../shared/push/subscription.ts';
import { key as keyLayout, optional } from '../../../../shared/record/layouts/combinators.ts';
import { admissionLayout, mailKeysLayout } from '../../../../shared/record/layouts/members.ts';
import { type MailKeys, mailKeysSignedBytes } from '../../../../shared/record/mailbox.ts';
import { type Admission, verifyHolder } from '../../../../shared/record/membership.ts';
import { TEXT } from '../../../../shared/record/record-types.ts';
import { recordTypeOf, SIGNATURE_BYTES } from '../../../../shared/record/record.ts';
import { isSignedByApplicant } from '../../../../shared/record/roster/withdrawal.ts';
import { bytesOfHex, concatBytes, hexOf } from '../../../util/bytes.ts';
import { hmac, verifySignature } from '../../keys/identity.ts';
import { openWithKey, type Sealer, sealWithKey } from '../../sealing/envelope.ts';

const TIME_BYTES = 8;
const UNUSED_BYTES = 4;
/** The time, the unused bytes and the protocol number. */
const TRAILER_BYTES = TIME_BYTES + UNUSED_BYTES + 2;
/** The weekly key, with its flag and that of the withdrawal. */
const WEEKLY_KEY_BYTES = 2 + KEY_BYTES;
/** All requests have one size. */
const REQUEST_BYTES = 2_816 + GREETINGS_BYTES_MAX;

export interface JoinRequest {
  readonly admission: Admission;
  readonly keys: MailKeys;
  readonly isLearner: boolean;
  /** The push subscription with which every member can send push notifications to the browser, once it is admitted. */
  readonly signed?: SignedSubscription | undefined;
  /** The unsigned subscription that an old request has in place of `signed`. It is never written, and serves only for the push notification about the admission. */
  readonly subscription?: Subscription | undefined;
  /** The joining peer's first records, all texts. */
  readonly greetings: readonly Message[];
  /** When a push service accepted the joining peer's join push, by that peer's clock; 0 if none has. An old request has padding here. */
  readonly pushedAt?: number | undefined;
  readonly protocol: number;
  /** Present if the joining peer takes all its requests back: the signature of shared/record/roster/withdrawal.ts. Such a request has no greetings. */
  readonly withdrawal?: Uint8Array | undefined;
}

/** Where an invite's join requests are posted, and the key that encrypts them. */
export interface Rendezvous {
  readonly tag: string;
  readonly key: Uint8Array;
}

function derive(groupId: Uint8Array, purpose: string, key: string): Uint8Array {
  return hmac(groupId, concatBytes(encodeUtf8(`lockstep ${purpose}\0`), bytesOfHex(key)));
}

export function rendezvousOf(groupId: Uint8Array, invite: InviteKey): Rendezvous {
  return {
    tag: hexOf(derive(groupId, 'join tag', invite)),
    key: derive(groupId, 'join key', invite),
  };
}

/** The tag under which the device with this X25519 key finds its welcome. */
export function welcomeTagOf(groupId: Uint8Array, box: string): string {
  return hexOf(derive(groupId, 'welcome tag', box));
}

/** The tag under which members introduce themselves to the device with this X25519 key. It is the same in every fork. */
export function introductionTagOf(origin: Uint8Array, box: string): string {
  return hexOf(derive(origin, 'introduction tag', box));
}

/** The tag of refusal mail, which lists refused requests. */
export function refusalTagOf(groupId: Uint8Array): string {
  return hexOf(derive(groupId, 'refusal tag', ''));
}

/** The 32-byte identifier by which refusal mail lists one peer's request with one invite. */
export function refusalIdOf(groupId: Uint8Array, invite: InviteKey, joiner: PeerKey): Uint8Array {
  return derive(groupId, 'refusal', invite + joiner);
}

/** The identifier that refusal mail lists beside `refusalId` if the cause is a full mailbox. */
export function fullIdOf(refusalId: Uint8Array): Uint8Array {
  return derive(refusalId, 'full', '');
}

/** The identifier that refusal mail lists in place of `refusalId` to say what became of a request with an approval invite. */
export function approvalIdOf(refusalId: Uint8Array, state: 'recorded' | 'declined'): Uint8Array {
  return derive(refusalId, state, '');
}

/** The identifier that refusal mail lists in place of `refusalId` if the app `outdated` must update before a request with `protocol` is answered. */
export function mismatchIdOf(
  refusalId: Uint8Array,
  protocol: number,
  outdated: 'guest' | 'member',
): Uint8Array {
  return derive(refusalId, `outdated ${outdated} ${protocol}`, '');
}

/** The tag of ban mail, which says that browsers are forbidden. */
export function banTagOf(groupId: Uint8Array): string {
  return hexOf(derive(groupId, 'ban tag', ''));
}

/** Encodes, pads and encrypts a request with its rendezvous's key. */
export function sealJoinRequest(
  {
    admission,
    greetings,
    isLearner,
    keys,
    protocol,
    pushedAt = 0,
    signed,
    withdrawal,
  }: Omit<JoinRequest, 'subscription'>,
  key: Uint8Array,
  sealer: Pick<Sealer, 'seal'>,
): Uint8Array {
  const w = new ByteWriter();
  admissionLayout.write(w, admission);
  mailKeysLayout.write(w, keys);
  w.u8(isLearner ? 1 : 0);
  // No unsigned subscription.
  w.u16(0);
  w.u8(greetings.length > 0 ? 1 : 0);
  if (greetings.length > 0) writeMessages(w, greetings);
  const room = REQUEST_BYTES - w.length - 1 - TRAILER_BYTES - WEEKLY_KEY_BYTES;
  writeSubscriptions(w, subscriptionsWithin(room, signed ? [signed] : []));
  w.u53(pushedAt);
  w.bytes(new Uint8Array(UNUSED_BYTES));
  w.u16(protocol);
  w.u8(Number(withdrawal !== undefined));
  if (withdrawal !== undefined) w.bytes(withdrawal);
  optional(keyLayout).write(w, keys.weeklyBox);
  const padded = new Uint8Array(REQUEST_BYTES);
  padded.set(w.peek());
  const { approvalBox } = admission.invite;
  return sealWithKey(key, approvalBox === undefined ? padded : sealer.seal(padded, [approvalBox]));
}

/**
 * Null unless the joining peer has signed its keys. The admission and the greetings' signatures are for the caller to check. `approval` has
 * the private key of an approval invite.
 */
export function openJoinRequest(
  sealed: Uint8Array,
  key: Uint8Array,
  approval?: Pick<Sealer, 'open'>,
): JoinRequest | null {
  const outer = openWithKey(key, sealed);
  const inner = outer && approval?.open(outer);
  const opened = inner?.ok === true ? inner.value.content : approval === undefined ? outer : null;
  if (opened === null || opened.length > REQUEST_BYTES) return null;
  const r = new ByteReader(opened);
  const admission = admissionLayout.read(r);
  const lastingKeys = mailKeysLayout.read(r);
  const isLearner = r.flag();
  const subscription = decodeSubscription(r.bytes(r.u16()), admission.joiner) ?? undefined;
  const greetings = r.flag() ? readMessages(r) : [];
  const signed = readSubscriptions(r).find(({ owner }) => owner === admission.joiner);
  // A stored request may have padding in place of the trailer, or no room for it.
  const trailer = r.remaining < TRAILER_BYTES ? new ByteReader(new Uint8Array(TRAILER_BYTES)) : r;
  const pushedAt = trailer.u53();
  trailer.bytes(UNUSED_BYTES);
  const protocol = trailer.u16() || UNNAMED_PROTOCOL;
  const isWithdrawn = trailer.remaining > 0 && trailer.u8() === 1;
  const withdrawn = isWithdrawn && { withdrawal: trailer.bytes(SIGNATURE_BYTES) };
  const weeklyBox = trailer.remaining > KEY_BYTES ? optional(keyLayout).read(trailer) : undefined;
  const keys = { ...lastingKeys, weeklyBox };
  if (r.error !== null || keys.member.key !== admission.joiner) return null;
  if (
    greetings.some(({ author, body }) => author !== admission.joiner || recordTypeOf(body) !== TEXT)
  )
    return null;
  return verifySignature(admission.joiner, mailKeysSignedBytes(keys), keys.signature)
    ? {
        admission,
        greetings,
        isLearner,
        keys,
        protocol,
        pushedAt,
        signed,
        subscription,
        ...withdrawn,
      }
    : null;
}

/** Whether the request is from a holder of this invite, and was posted under its own Nostr key, `author`. */
export function isAuthenticRequest(
  { admission, keys, withdrawal: signature }: JoinRequest,
  invite: InviteKey,
  author: string,
): boolean {
  return (
    admission.invite.key === invite &&
    keys.nostr === author &&
    verifyHolder(admission, verifySignature) &&
    (signature === undefined ||
      isSignedByApplicant({ invite, applicant: admission.joiner, signature }, verifySignature))
  );
}
