/** A device's lasting mail keys. They are derived from its identity, which is made for one group, so nothing more is stored. */
import { crypto } from '#platform/crypto';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { type MailKeys, mailKeysSignedBytes } from '../../../shared/record/mailbox.ts';
import { hexOf } from '../../util/bytes.ts';
import { hmac, type Identity } from '../keys/identity.ts';
import { schnorr } from '@noble/curves/secp256k1.js';
import type { PeerInfo } from '../../../shared/model.ts';

export interface MailIdentity {
  readonly identity: Identity;
  /** The secp256k1 private key that signs Nostr events. */
  readonly signer: Uint8Array;
  readonly nostr: string;
  readonly boxSecret: Uint8Array;
  readonly box: string;
}

export function mailIdentityOf(identity: Identity): MailIdentity {
  const derive = (purpose: string): Uint8Array => hmac(identity.privateKey, encodeUtf8(purpose));
  // The HMAC output is an invalid secp256k1 private key (not below the curve order) with a probability of only 2^-128.
  const signer = derive('lockstep nostr key\0');
  const boxSecret = derive('lockstep box key\0');
  const nostr = schnorr.getPublicKey(signer);
  const box = crypto.x25519PublicKey(boxSecret);
  return { identity, signer, nostr: hexOf(nostr), boxSecret, box: hexOf(box) };
}

/** The public keys, signed for a MAILBOX_KEY record or a join request. */
export function signedMailKeys(
  { box, identity, nostr }: MailIdentity,
  member: PeerInfo,
  weeklyBox: string,
): MailKeys {
  const keys = { member: { ...member, address: '' }, nostr, box, weeklyBox };
  return { ...keys, signature: identity.sign(mailKeysSignedBytes(keys)) };
}
