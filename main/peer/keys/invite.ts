/**
 * Invite links with their keys; shared/invites/link.ts reads them as text. The link carries the whole invite with its private
 * half, so everybody who has it can join while the invite counts. One that was cut or mistyped is refused with the part
 * that is wrong.
 */
import { findInvite, type InviteLink } from '../../../shared/invites/link.ts';
import type { PeerId, PeerKey } from '../../../shared/model.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import {
  type Admission,
  entryBytes,
  type Invite,
  inviteBytes,
  MARK_BYTES,
  type MadeInvite,
} from '../../../shared/record/membership.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { base64UrlOf, bytesOfBase64Url, concatBytes } from '../bytes.ts';
import {
  formatAddress,
  isElsewhere,
  isForItself,
  parseAddress,
  parseAddressList,
  type SeedAddress,
} from '../network/addresses.ts';
import { hmac, type Identity, identityWith, random, SIGNATURE_BYTES } from './identity.ts';

/** Seeds in one link; more make it unwieldy and help nobody. */
export const INVITE_SEEDS_MAX = 16;

/** An invite with its private half. Everybody who has it can join. */
export interface Ticket {
  readonly invite: Invite;
  /** The private half of `invite.key`. */
  readonly privateKey: Uint8Array;
}

/** What a link carries. */
export interface Invitation {
  /** The group's id. */
  readonly group: Uint8Array;
  readonly ticket: Ticket;
  /** What the group was called when the link was made; empty if it says nothing. Only words: anybody can change them. */
  readonly name: string;
  /** What its maker is called, if the link says so. Only words, too. */
  readonly by?: string;
  /** `[ID:]HOST:PORT`, at least one. */
  readonly seeds: readonly string[];
}

/** For how long and for how many an invite is; 0 for no limit. */
export type Terms = Pick<Invite, 'until' | 'uses'>;

/** Makes an invite, as it is recorded. Its private half can be had again from {@link ticketOf}. */
export function createInvite(maker: Identity, { until, uses }: Terms): MadeInvite {
  const mark = random(MARK_BYTES);
  const key = pairOf(maker, mark).publicKey;
  const signature = maker.sign(inviteBytes({ key, until, uses }));
  return { key, until, uses, mark, signature };
}

/** An own invite with its private half, which is stored nowhere: it follows from the maker's identity and the mark. */
export function ticketOf(maker: Identity, made: MadeInvite): Ticket {
  const { key, signature, until, uses } = made;
  const invite = { maker: maker.publicKey, key, until, uses, signature };
  return { invite, privateKey: pairOf(maker, made.mark).privateKey };
}

function pairOf(maker: Identity, mark: Uint8Array): Identity {
  return identityWith(hmac(maker.privateKey, concatBytes(encodeUtf8('lockstep invite\0'), mark)));
}

/** What somebody shows who comes with this ticket. */
export function useTicket({ invite, privateKey }: Ticket, who: PeerKey): Admission {
  return { invite, who, signature: identityWith(privateKey).sign(entryBytes(who)) };
}

/** Members that a new link leads to; more would make its QR code hard to scan. */
const NAMED_MAX = 4;

/** Addresses in a new link, for the same reason. */
const ADDRESSES_MAX = 6;

/** A member as a link may name it. */
export interface NamedMember {
  readonly id: PeerId;
  /** `host:port`; several are separated by commas. */
  readonly address: string;
  /** It can be reached now. */
  readonly up: boolean;
}

/**
 * The seeds of a new link: its maker comes first, then others. Those who are there now stand before
 * those with high ids, which always-on peers have. Each is named once before anybody is named again. Addresses that lead no
 * other computer anywhere come last.
 */
export function seedsFor(maker: NamedMember, others: readonly NamedMember[]): readonly string[] {
  const known = others.filter(({ address }) => address !== '');
  const byUse = known.toSorted((a, b) => Number(b.up) - Number(a.up) || b.id - a.id);
  return [maker, ...byUse]
    .slice(0, NAMED_MAX)
    .flatMap(({ id, address }) =>
      address.split(',').map((each, round) => {
        const isLast = parseAddressList(each).every(isForItself);
        // Where the public network leads to, people elsewhere get in.
        return { seed: `${id}:${each}`, isLast, round: isElsewhere(each) ? 0.5 : round };
      }),
    )
    .toSorted((a, b) => Number(a.isLast) - Number(b.isLast) || a.round - b.round)
    .slice(0, ADDRESSES_MAX)
    .map(({ seed }) => seed);
}

/** The link; seeds beyond {@link INVITE_SEEDS_MAX} and repeats are left out. */
export function formatInvite({ by = '', group, name, seeds, ticket }: Invitation): string {
  const unique = [...new Set(seeds)].slice(0, INVITE_SEEDS_MAX);
  const fields = [
    `invite=${encodeTicket(ticket)}`,
    ...(name === '' ? [] : [`name=${encodeName(name)}`]),
    ...(by === '' ? [] : [`by=${encodeName(by)}`]),
    // A colon may stand in a query as it is, which keeps the link short.
    ...unique.map((seed) => `seed=${encodeURIComponent(seed).replaceAll('%3A', ':')}`),
    // The end has a known length. So a cut is noticed, and words behind the link are no part of it.
    `group=${base64UrlOf(group)}`,
  ];
  return `lockstep://join?${fields.join('&')}`;
}

/** Also the signs that end a link in a text, or mean something in one. */
function encodeName(name: string): string {
  return encodeURIComponent(name).replaceAll(
    /['()*!]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16)}`,
  );
}

function encodeTicket({ invite, privateKey }: Ticket): string {
  const w = new ByteWriter();
  w.key(invite.maker);
  w.u53(invite.until);
  w.u16(invite.uses);
  w.bytes(invite.signature);
  w.bytes(privateKey);
  return base64UrlOf(w.peek());
}

function decodeTicket(bytes: Uint8Array): Ticket | null {
  const r = new ByteReader(bytes);
  const [maker, until, uses] = [r.key(), r.u53(), r.u16()];
  const [signature, privateKey] = [r.bytes(SIGNATURE_BYTES).slice(), r.bytes(KEY_BYTES).slice()];
  if (r.error !== null) return null;
  return {
    invite: { maker, key: identityWith(privateKey).publicKey, until, uses, signature },
    privateKey,
  };
}

/** Reads the link in a text; the error says in words what is wrong with it. */
export function parseInvite(text: string): Result<Invitation, string> {
  return findInvite(text, (link) => {
    const read = decodeLink(link);
    const leadsNowhere = read.ok && read.value.seeds.length === 0;
    return leadsNowhere ? err('the invite link names nobody to join through') : read;
  });
}

/** The same for a link that may name nobody to join through: the user's key store keeps such ones. */
export function readInvite(text: string): Result<Invitation, string> {
  return findInvite(text, decodeLink);
}

function decodeLink(link: InviteLink): Result<Invitation, string> {
  const ticket = decodeTicket(bytesOfBase64Url(link.ticket));
  if (ticket === null) return err('the secret in the invite link is damaged or missing');
  const seeds = seedsIn(link.seeds);
  if (!seeds.ok) return seeds;
  const group = bytesOfBase64Url(link.group);
  const { by, name } = link;
  return ok({ group, ticket, name, ...(by !== '' && { by }), seeds: seeds.value });
}

function seedsIn(texts: readonly string[]): Result<string[], string> {
  if (texts.length > INVITE_SEEDS_MAX) return err('the invite link names too many peers');
  const seeds: string[] = [];
  for (const text of texts) {
    const parsed = parseAddress(text);
    if (!parsed.ok) return err(`the invite link has a bad address: ${parsed.error}`);
    seeds.push(formatSeed(parsed.value));
  }
  return ok(seeds);
}

/** `[ID:]HOST:PORT`. */
function formatSeed(seed: SeedAddress): string {
  return seed.id === null ? formatAddress(seed) : `${seed.id}:${formatAddress(seed)}`;
}
