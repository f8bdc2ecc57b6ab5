/**
 * A device has a different key in each group. An alias proves that a device key from some group belongs to one of the people in a
 * direct chat, so that the chat can be found from that group too. It consists of a tag and a signature. Neither can be verified without
 * that group's id: the tag is an HMAC keyed with the id, and the signature covers the id.
 */
import type { DeviceOrPersonKey, PeerKey } from '../../../shared/model.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { ALIAS_TAG_BYTES } from '../../../shared/record/record-types.ts';
import { bytesOfHex, concatBytes, hexOf } from '../../util/bytes.ts';
import { indexed } from '../../util/indexed.ts';
import { hmac, type Identity, verifySignature } from './identity.ts';

/** Links two identities of one user: `device` in the group `origin`, and `person` in the direct chat `chat`. Both group ids are hex. */
export interface AliasStatement {
  readonly origin: string;
  readonly device: PeerKey;
  readonly chat: string;
  /** The device's owner in the chat; in an invitation, the device that has sent it. */
  readonly person: DeviceOrPersonKey;
}

const NO_ALIASES: readonly Uint8Array[] = [];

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

/** A statement's aliases, and whether one of them is valid; null until that is asked. */
interface Lookup extends AliasStatement {
  readonly tagged: readonly Uint8Array[];
  isProven: boolean | null;
}

/** Aliases by their tags. It computes each statement's tag once, and verifies each signature once. */
export class AliasIndex {
  readonly #byTag: ReadonlyMap<string, readonly Uint8Array[]>;
  /** By device: its key belongs to one group, and a chat has one partner. */
  readonly #lookups = new Map<PeerKey, Lookup>();

  constructor(aliases: readonly Uint8Array[]) {
    this.#byTag = indexed(aliases, (alias) => [hexOf(alias.subarray(0, ALIAS_TAG_BYTES))]);
  }

  /** Whether an alias has the statement's tag, which any member of the group `origin` can compute. */
  hasTagOf(statement: AliasStatement): boolean {
    return this.#lookUp(statement).tagged.length > 0;
  }

  proves(statement: AliasStatement): boolean {
    const lookup = this.#lookUp(statement);
    return (lookup.isProven ??= lookup.tagged.some((alias) =>
      verifySignature(statement.device, signedBytes(statement), alias.subarray(ALIAS_TAG_BYTES)),
    ));
  }

  #lookUp(statement: AliasStatement): Lookup {
    const { chat, device, origin, person } = statement;
    const known = this.#lookups.get(device);
    if (known?.origin === origin && known.chat === chat && known.person === person) return known;
    const tagged = this.#byTag.get(hexOf(tagOf(statement))) ?? NO_ALIASES;
    const lookup = { chat, device, origin, person, tagged, isProven: null };
    this.#lookups.set(device, lookup);
    return lookup;
  }
}

/** Whether one of the aliases proves the statement. */
export function provesAlias(aliases: readonly Uint8Array[], statement: AliasStatement): boolean {
  return new AliasIndex(aliases).proves(statement);
}
