/**
 * An invite's join pushes on a relay. Tag and keys derive from the invite's private key, so only holders of the link can find
 * and open them, and no member fetches them. The maker's signature keeps one holder from forging them for the others.
 *
 *     secretbox of (signature 64 · join pushes)
 */
import {
  type DatedJoinPushes,
  decodeJoinPushes,
  encodeJoinPushes,
} from '../../../../shared/push/join-push-codec.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { SIGNATURE_BYTES } from '../../../../shared/record/record.ts';
import { bytesOfHex, concatBytes, hexOf } from '../../../util/bytes.ts';
import { hmac, type Identity, verifySignature } from '../../keys/identity.ts';
import type { BearerInvite } from '../../keys/invite.ts';
import type { OutgoingEvent } from '../../network/nostr-relays.ts';
import { openWithKey, sealWithKey } from '../../sealing/envelope.ts';

function derive({ privateKey }: BearerInvite, purpose: string): Uint8Array {
  return hmac(privateKey, encodeUtf8(`lockstep join pushes ${purpose}\0`));
}

function signedBytes({ invite }: BearerInvite, encoded: Uint8Array): Uint8Array {
  return concatBytes(encodeUtf8('lockstep join pushes\0'), bytesOfHex(invite.key), encoded);
}

export function joinPushTagOf(bearerInvite: BearerInvite): string {
  return hexOf(derive(bearerInvite, 'tag'));
}

export function sealJoinPushes(
  dated: DatedJoinPushes,
  bearerInvite: BearerInvite,
  maker: Identity,
): OutgoingEvent {
  const encoded = encodeJoinPushes(dated);
  const signed = concatBytes(maker.sign(signedBytes(bearerInvite, encoded)), encoded);
  return {
    signer: derive(bearerInvite, 'signer'),
    tag: joinPushTagOf(bearerInvite),
    content: sealWithKey(derive(bearerInvite, 'key'), signed),
  };
}

/** Null unless the invite's maker has signed it for this invite. */
export function openJoinPushes(
  sealed: Uint8Array,
  bearerInvite: BearerInvite,
): DatedJoinPushes | null {
  const opened = openWithKey(derive(bearerInvite, 'key'), sealed);
  if (opened === null || opened.length < SIGNATURE_BYTES) return null;
  const signature = opened.subarray(0, SIGNATURE_BYTES);
  const encoded = opened.subarray(SIGNATURE_BYTES);
  return verifySignature(bearerInvite.invite.maker, signedBytes(bearerInvite, encoded), signature)
    ? decodeJoinPushes(encoded)
    : null;
}
