/**
 * A device has a different key in each group. An alias proves that a device key from some group belongs to one of the people in a
 * direct chat, so that the chat can be found from that group too. It consists of a tag and a signature. Neither can be verified without
 * that group's id: the tag is an HMAC keyed with the id, and the signature covers the id.
 */
import type { DeviceOrPersonKey, PeerKey } from '../../../shared/model.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { ALIAS_TAG_BYTES } from '../../../shared/record/direct.ts';
import { bytesOfHex, concatBytes } from '../../util/bytes.ts';
import { hmac, type Identity, verifySignature } from './identity.ts';

/** Links two identities of one user: `device` in the group `origin`, and `person` in the direct chat `chat`. Both group ids are hex. */
export interface AliasStatement {
  readonly origin: string;
  readonly device: PeerKey;
  readonly chat: string;
  /** The device's owner in the chat; in an invitation, the device that has sent it. */
  readonly person: DeviceOrPersonKey;
}

function signedBytes({ chat, device, origin, person }: AliasStatement): Uint8Array {
  return concatBytes(encodeUtf8('lockstep alias\0'), bytesOfHex(origin + device + chat + person));
}

function tagOf(statement: AliasStatement): Uint8Array {
  return hmac(bytesOfHex(statement.origin), signedBytes(statement)).subarray(0, ALIAS_TAG_BYTES);
}

export function createAlias(
  identity: Identity,
  subject: Omit<AliasStatement, 'device'>,
): Uint8Array {
  const statement = { ...subject, device: identity.publicKey };
  return concatBytes(tagOf(statement), identity.sign(signedBytes(statement)));
}

/** Whether one of the aliases proves the statement. */
export function provesAlias(aliases: readonly Uint8Array[], statement: AliasStatement): boolean {
  const tag = tagOf(statement);
  return aliases.some(
    (alias) =>
      bytesEqual(alias.subarray(0, ALIAS_TAG_BYTES), tag) &&
      verifySignature(statement.device, signedBytes(statement), alias.subarray(ALIAS_TAG_BYTES)),
  );
}
