/**
 * Creates invites, and encodes and decodes their keys in invite links; shared/invites/join-text.ts parses the link's text. A
 * link is a bearer token: it contains the invite's private key, so anyone who has it can join while the invite is
 * valid. The error for a truncated or mistyped link names the damaged part.
 */
import {
  decodeJoinText,
  type JoinText,
  NO_INVITE_LINK,
} from '../../../shared/invites/join-text.ts';
import { DEVICE_LINK_AS_INVITE, type InviteLinkFields } from '../../../shared/invites/link.ts';
import {
  readInviteTerms,
  type SignedTerms,
  writeInviteTerms,
} from '../../../shared/invites/terms.ts';
import type { PeerId, PeerKey, PersonKey } from '../../../shared/model.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { INVITE_NONCE_BYTES } from '../../../shared/record/layouts/members.ts';
import { RELAYS_MAX } from '../../../shared/record/mailbox.ts';
import {
  type Admission,
  admissionSignedBytes,
  countersignedBytes,
  type Invite,
  inviteSignedBytes,
  type RecordedInvite,
} from '../../../shared/record/membership.ts';
import { SIGNATURE_BYTES } from '../../../shared/record/record.ts';
import { base64UrlOf, bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { hasDhtAddress, isLoopbackHost, parseAddressList } from '../../util/addresses.ts';
import { concatBytes } from '../../util/bytes.ts';
import {
  createIdentity,
  hmac,
  type Identity,
  identityFromPrivateKey,
  secureRandomBytes,
} from './identity.ts';
import { INVITE_SEEDS_MAX, type InviteRoute, leadsNowhere, routeOf } from './invite-route.ts';

/** An invite with its private key. Anyone who has it can join. */
export interface BearerInvite {
  readonly invite: Invite;
  /** The private key of `invite.key`. */
  readonly privateKey: Uint8Array;
}

export interface ParsedInviteLink extends InviteRoute {
  readonly bearerInvite: BearerInvite;
  /** In a device link: the person who made it. The log confirms this later. */
  readonly person?: PersonKey;
}

/** Creates an invite in the form that is recorded in the log. {@link bearerInviteOf} derives its private key again. */
export function createInvite(
  maker: Identity,
  { approvalBox, device, until, uses }: SignedTerms,
): RecordedInvite {
  const nonce = secureRandomBytes(INVITE_NONCE_BYTES);
  const terms = {
    key: deriveInviteKeyPair(maker, nonce).publicKey,
    ...(device && { device }),
    ...(approvalBox !== undefined && { approvalBox }),
    until,
    uses,
  };
  return { ...terms, nonce, signature: maker.sign(inviteSignedBytes(terms)) };
}

/**
 * Creates a recovery invite. Its private key is random and exists only in the returned `BearerInvite`. The invite stays valid after the
 * device that created it is retired, so a thief must not be able to derive the key from that device's identity.
 */
export function createRecoveryInvite(
  maker: Identity,
  { until, uses }: SignedTerms,
): { readonly made: RecordedInvite; readonly bearerInvite: BearerInvite } {
  const { privateKey, publicKey: key } = createIdentity();
  const terms = { key, device: 'recovery' as const, until, uses };
  const signed = { ...terms, signature: maker.sign(inviteSignedBytes(terms)) };
  return {
    made: { ...signed, nonce: new Uint8Array(INVITE_NONCE_BYTES) },
    bearerInvite: { invite: { ...signed, maker: maker.publicKey }, privateKey },
  };
}

/**
 * Rebuilds the `BearerInvite` of an invite that `maker` has created. The invite's private key is stored nowhere: it is derived from the
 * maker's private key and the invite's random `nonce`.
 */
export function bearerInviteOf(maker: Identity, made: RecordedInvite): BearerInvite {
  const { approvalBox, device, key, signature, until, uses } = made;
  const purpose = approvalBox === undefined ? device && { device } : { approvalBox };
  const invite = { maker: maker.publicKey, key, ...purpose, until, uses, signature };
  return { invite, privateKey: deriveInviteKeyPair(maker, made.nonce).privateKey };
}

function deriveInviteKeyPair(maker: Identity, nonce: Uint8Array): Identity {
  return identityFromPrivateKey(
    hmac(maker.privateKey, concatBytes(encodeUtf8('lockstep invite\0'), nonce)),
  );
}

/** The admission that the peer `joiner` presents to join with this invite. */
export function admissionFromBearerInvite(
  { invite, privateKey }: BearerInvite,
  joiner: PeerKey,
): Admission {
  return {
    invite,
    joiner,
    signature: identityFromPrivateKey(privateKey).sign(admissionSignedBytes(joiner)),
  };
}

/** Like {@link admissionFromBearerInvite}, and countersigned by `joiner` if the invite links a device. */
export function admissionFor(bearerInvite: BearerInvite, joiner: Identity): Admission {
  const admission = admissionFromBearerInvite(bearerInvite, joiner.publicKey);
  if (bearerInvite.invite.device === undefined) return admission;
  return { ...admission, countersignature: joiner.sign(countersignedBytes(bearerInvite.invite)) };
}

/** The most members listed as seeds in a new link; more would make its QR code hard to scan. */
const SEED_MEMBERS_MAX = 4;

/** The most members listed as seeds in a link with relays. Such a link works even if no seed answers. */
const SEED_MEMBERS_WITH_RELAYS_MAX = 2;

/** The most addresses in a new link; more would make its QR code hard to scan. */
const ADDRESSES_MAX = 6;

/** A member as a candidate seed. */
export interface SeedCandidate {
  readonly id: PeerId;
  /** `host:port`; several are separated by commas. */
  readonly address: string;
  /** The member is reachable now. */
  readonly up: boolean;
}

/**
 * The seeds of a new link: its maker first, then online members, then those with high ids, which always-on peers
 * have. Every member gets one address before any gets a second. Loopback addresses come last.
 */
export function seedsFor(
  maker: SeedCandidate,
  others: readonly SeedCandidate[],
  hasRelays = false,
): readonly string[] {
  const dialable = others.filter(hasAddress);
  const ranked = dialable.toSorted((a, b) => Number(b.up) - Number(a.up) || b.id - a.id);
  return [maker, ...ranked]
    .filter(hasAddress)
    .slice(0, hasRelays ? SEED_MEMBERS_WITH_RELAYS_MAX : SEED_MEMBERS_MAX)
    .flatMap(({ id, address }) =>
      address.split(',').map((hostPort, round) => {
        const isLoopback = parseAddressList(hostPort).every(isLoopbackHost);
        // DHT addresses rank right after each member's first address, since they work from other networks.
        return {
          seed: `${id}:${hostPort}`,
          isLoopback,
          round: hasDhtAddress(hostPort) ? 0.5 : round,
        };
      }),
    )
    .toSorted((a, b) => Number(a.isLoopback) - Number(b.isLoopback) || a.round - b.round)
    .slice(0, ADDRESSES_MAX)
    .map(({ seed }) => seed);
}

/** False for a browser, which can't be dialled. */
function hasAddress({ address }: SeedCandidate): boolean {
  return address !== '';
}

/** Leaves out duplicate seeds, and those beyond {@link INVITE_SEEDS_MAX}. */
export function formatInvite(invitation: ParsedInviteLink): string {
  const { groupId, groupName, hasPeople, seeds, bearerInvite } = invitation;
  const { inviterName = '', origin = groupId, relays = [] } = invitation;
  const unique = [...new Set(seeds)].slice(0, INVITE_SEEDS_MAX);
  const isForDevice = bearerInvite.invite.device !== undefined;
  const fields = [
    `${isForDevice ? 'ticket' : 'invite'}=${encodeBearerInvite(invitation)}`,
    ...(groupName === '' ? [] : [`name=${encodeName(groupName)}`]),
    ...(inviterName === '' ? [] : [`by=${encodeName(inviterName)}`]),
    ...(hasPeople ? ['people=yes'] : []),
    ...(relays.length === 0 || bytesEqual(origin, groupId)
      ? []
      : [`origin=${base64UrlOf(origin)}`]),
    // A colon is legal in a query, and keeps the link short.
    ...unique.map((seed) => `seed=${encodeURIComponent(seed).replaceAll('%3A', ':')}`),
    ...relays.slice(0, RELAYS_MAX).map((relay) => `relay=${encodeRelay(relay)}`),
    // The last field has a fixed length, so that truncation and trailing text are detected.
    `group=${base64UrlOf(groupId)}`,
  ];
  return `lockstep://${isForDevice ? 'device' : 'join'}?${fields.join('&')}`;
}

/** Form encoding. Also escapes the characters that end a link in running text, or are markup. */
function encodeName(name: string): string {
  return encodeURIComponent(name)
    .replaceAll('%20', '+')
    .replaceAll(/['()*!]/g, (char) => `%${char.charCodeAt(0).toString(16)}`);
}

/** Encodes a relay URL without its `wss://`, because mail programs would treat a full URL inside the link as a separate link. */
function encodeRelay(url: string): string {
  return encodeURIComponent(url.replace(/^wss:\/\//, '')).replaceAll(/%3A(?=\d)/g, ':');
}

function encodeBearerInvite({
  person,
  bearerInvite: { invite, privateKey },
}: ParsedInviteLink): string {
  const w = new ByteWriter();
  w.key(invite.maker);
  writeInviteTerms(w, invite);
  w.bytes(invite.signature);
  w.bytes(privateKey);
  if (invite.device !== undefined) w.key(person ?? invite.maker);
  return base64UrlOf(w.peek());
}

function decodeBearerInvite(
  bytes: Uint8Array,
): Pick<ParsedInviteLink, 'bearerInvite' | 'person'> | null {
  const r = new ByteReader(bytes);
  const maker = r.key();
  const terms = readInviteTerms(r);
  const signature = r.bytes(SIGNATURE_BYTES).slice();
  const privateKey = r.bytes(KEY_BYTES).slice();
  const owner = terms.device && { person: r.key() };
  r.end();
  if (r.error !== null) return null;
  const key = identityFromPrivateKey(privateKey).publicKey;
  return { bearerInvite: { invite: { maker, key, ...terms, signature }, privateKey }, ...owner };
}

/** Finds and decodes a link of any kind. */
export function parseAnyLink(text: string): JoinText<ParsedInviteLink> {
  return decodeJoinText(text, decodeUsableLink);
}

function asInvite(found: JoinText<ParsedInviteLink>): Result<ParsedInviteLink, string> {
  if (found.kind === 'invite') return found.link;
  return err(found.kind === 'device' ? DEVICE_LINK_AS_INVITE : NO_INVITE_LINK);
}

/** Finds and decodes the invite link in a text; the error says what is wrong with it. */
export function parseInvite(text: string): Result<ParsedInviteLink, string> {
  return asInvite(parseAnyLink(text));
}

/** Like {@link parseInvite}, for a link that makes the joining peer another device of the link's maker. */
export function parseDeviceLink(text: string): Result<ParsedInviteLink, string> {
  const found = parseAnyLink(text);
  return found.kind === 'device' ? found.link : err('a device link begins with lockstep://device');
}

function decodeUsableLink(link: InviteLinkFields): Result<ParsedInviteLink, string> {
  const decoded = decodeLink(link);
  const hasNoSeedOrRelay = decoded.ok && leadsNowhere(decoded.value);
  return hasNoSeedOrRelay ? err('the invite link names nobody to join through') : decoded;
}

/** Like {@link parseInvite}, but accepts a link without seeds, as the invite store holds them. */
export function parseInviteAllowingNoSeeds(text: string): Result<ParsedInviteLink, string> {
  return asInvite(decodeJoinText(text, decodeLink));
}

function decodeLink(link: InviteLinkFields): Result<ParsedInviteLink, string> {
  const secret = decodeBearerInvite(bytesOfBase64Url(link.encodedInvite));
  // A device's invite is as long as an approval invite, and must not pass for one.
  if (secret === null || link.asks !== (secret.bearerInvite.invite.approvalBox !== undefined))
    return err('the secret in the invite link is damaged or missing');
  const route = routeOf(link);
  return route.ok ? ok({ ...route.value, ...secret }) : route;
}
