/**
 * Parses invite links: `lockstep://join?invite=…&name=…&by=…&seed=HOST:PORT&seed=…&group=…`. The app and the site's
 * invitation page share this code, so they accept the same links. Keys stay base64url text.
 *
 * A device link, `lockstep://device?ticket=…`, invites another device of its maker. It has `ticket` in place of `invite`.
 *
 * A pairing link, `lockstep://link?…`, has the fields of an invite link, but leads to a temporary group of two devices.
 * No form is ever accepted in place of another.
 */
import { MEMBER_NAME_LENGTH_MAX, NAME_BYTES_MAX } from '../model.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { err, ok, type Result } from '../util/result.ts';
import { LINK_HOSTS, type LinkCandidate } from './link-text.ts';

// `URLSearchParams` is a global on every platform, but shared/ is compiled with only the ECMAScript types.
declare const URLSearchParams: new (query: string) => {
  get: (name: string) => string | null;
  getAll: (name: string) => string[];
};

export interface InviteLinkFields {
  /** The link without its surrounding text. */
  readonly link: string;
  /** Base64url. */
  readonly groupId: string;
  /** For a fork: the original group id, to which its records stay bound, base64url. Null if the field is absent or damaged. */
  readonly origin: string | null;
  /** The invite with its private key, base64url. */
  readonly encodedInvite: string;
  /** The link's holder can only ask to join. */
  readonly asks: boolean;
  /** The names when the link was made. Neither is authenticated. */
  readonly groupName: string;
  readonly inviterName: string;
  /** The link has the field `people`, whatever its value. A club server sets it once its group has any. */
  readonly hasPeople: boolean;
  /** `[ID:]HOST:PORT`, not validated. */
  readonly seeds: readonly string[];
  /** The group's mailbox relays, unchecked. */
  readonly relays: readonly string[];
}

/** A group id of 16 bytes. The unused bits of the last character must be 0, so that each id has one encoding. */
const GROUP = /^[\w-]{21}[AQgw]$/;
/** For each kind of link, the query field with the invite and its pattern: 138 bytes, or 171 for approval or a device. */
const INVITE_FIELDS = {
  invite: { field: 'invite', form: /^(?:[\w-]{184}|[\w-]{228})$/ },
  pairing: { field: 'invite', form: /^[\w-]{184}$/ },
  device: { field: 'ticket', form: /^[\w-]{228}$/ },
} as const;

/** The error for a device link where an invitation belongs. */
export const DEVICE_LINK_AS_INVITE =
  'this is no invitation: the link would make this a device of the person who made it';

export function readLinkFields({ kind, query }: LinkCandidate): Result<InviteLinkFields, string> {
  // Unknown fields are ignored, for forward compatibility.
  const fields = new URLSearchParams(query);
  const [group = '', ...otherGroups] = fields.getAll('group');
  if (!GROUP.test(group) || otherGroups.length > 0) {
    return err('the group in the invite link is damaged or missing');
  }
  const [encodedInvite = '', ...otherInvites] = fields.getAll(INVITE_FIELDS[kind].field);
  if (!INVITE_FIELDS[kind].form.test(encodedInvite) || otherInvites.length > 0) {
    return err('the secret in the invite link is damaged or missing');
  }
  const origin = fields.get('origin') ?? '';
  const link = `lockstep://${LINK_HOSTS[kind]}?${query}`;
  return ok({
    link,
    groupId: group,
    origin: GROUP.test(origin) ? origin : null,
    encodedInvite,
    asks: kind === 'invite' && encodedInvite.length > 184,
    groupName: groupNameIn(fields.get('name')),
    inviterName: inviterNameIn(fields.get('by')),
    hasPeople: fields.get('people') !== null,
    seeds: fields.getAll('seed'),
    relays: fields.getAll('relay'),
  });
}

function groupNameIn(value: string | null): string {
  const name = value?.trim() ?? '';
  return encodeUtf8(name).length <= NAME_BYTES_MAX ? name : '';
}

function inviterNameIn(value: string | null): string {
  const name = value?.trim() ?? '';
  return name.length <= MEMBER_NAME_LENGTH_MAX ? name : '';
}

/** The path of a site's invitation page. */
export const INVITATION_PAGE = 'join/';

/**
 * The URL of the invitation page with the link in its fragment, which browsers don't send to the server. The app
 * accepts this URL too, like any text that contains a link.
 */
export function invitationPageUrl(site: string, link: string): string {
  return `${site.replace(/\/$/, '')}/${INVITATION_PAGE}#${link}`;
}

/** Repairs an address whose `#` before the link was percent-encoded on its way; null if it is no such address. */
export function withRestoredFragment(address: string): string | null {
  const restored = address.replace(/^([^#]*?)%(?:25)*23(?=lockstep)/i, '$1#');
  return restored === address ? null : restored;
}

export function pairingLinkOf(inviteLink: string): string {
  return inviteLink.replace('lockstep://join', 'lockstep://link');
}
