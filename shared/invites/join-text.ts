/** The one parser for whatever people paste, type or click to join, in the app, the page, the site and the terminal. */
import { asciiDigits } from '../util/digits.ts';
import { err, ok, type Result } from '../util/result.ts';
import { hasScheme, INVISIBLE, linkCandidatesIn, type LinkKind } from './link-text.ts';
import { type InviteLinkFields, readLinkFields } from './link.ts';

export type JoinText<Link = InviteLinkFields> =
  /** The error says how the link is damaged. */
  | { readonly kind: LinkKind; readonly link: Result<Link, string> }
  /** Has the form `[ID:]HOST:PORT`; the parts are not validated. */
  | { readonly kind: 'address'; readonly address: string }
  | { readonly kind: 'none' };

export const DEFAULT_PORT = 6001;

export const NO_INVITE_LINK = 'an invite link begins with lockstep://join';

/** Captures an address, without the quotes or the end of a sentence around it. */
const ADDRESS = /^[<("'“„]?((?:\d+:)?(?:\[[0-9a-f:.%]+\]|[^:\s[\]]+):\d{1,5})[>)"'”“.,/]*$/i;

/** The first intact link in the text, or else the likeliest damaged one, or else an address. */
export function parseJoinText(text: string): JoinText {
  return decodeJoinText(text, ok);
}

/** Like {@link parseJoinText}. `decode` gets a link's fields, and may reject it as damaged. */
export function decodeJoinText<Link>(
  text: string,
  decode: (fields: InviteLinkFields) => Result<Link, string>,
): JoinText<Link> {
  let damaged: JoinText<Link> | null = null;
  for (const candidate of linkCandidatesIn(text)) {
    const fields = readLinkFields(candidate);
    const found = { kind: candidate.kind, link: fields.ok ? decode(fields.value) : fields };
    if (found.link.ok) return found;
    damaged ??= found;
  }
  if (damaged !== null) return damaged;
  if (hasScheme(text)) return { kind: 'invite', link: err(NO_INVITE_LINK) };
  const [, address] = ADDRESS.exec(normaliseTyping(text)) ?? [];
  return address === undefined ? { kind: 'none' } : { kind: 'address', address };
}

/** The full stops of East Asian and Urdu keyboards, and the decimal separator of Arabic ones. */
const OTHER_DOTS = /[。۔٫]/g;

/** Replaces what other keyboards make for digits and dots, and drops the spaces that dictation puts around dots and colons. */
function normaliseTyping(text: string): string {
  return asciiDigits(text.replaceAll(INVISIBLE, '').normalize('NFKC'))
    .replaceAll(OTHER_DOTS, '.')
    .trim()
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/ ?([.:]) ?/g, '$1');
}

/** The text's intact invite link; null if it has none. */
export function inviteIn(text: string): InviteLinkFields | null {
  const found = parseJoinText(text);
  return found.kind === 'invite' && found.link.ok ? found.link.value : null;
}

/** The address in its plain form. Any other text stays as it is, for the error message. */
export function plainAddress(text: string): string {
  const found = parseJoinText(text);
  return found.kind === 'address' ? found.address : text;
}

/** An IPv4 address among other words, with an id before it and a port after it. Number pads may have a comma in place of the dot. */
const IPV4 =
  /(?<![\w.:[-])(?:\p{L}+:)?(\d+:)?(\d{1,3}([., ])\d{1,3}\3\d{1,3}\3\d{1,3})(?:(?:[:;.,/ ]|port){1,5}(\d+))?(?![\w\]-]|[.:]\w)/giu;

/** An IPv6 address in brackets, or a host name. A name's last label is no mistyped number. */
const HOST = /^(?:\d+:)?(?:\[.+\]|(?:[\p{L}\w-]+\.)+\p{L}[\p{L}\w-]*\.?|(?!\d+:)[\p{L}\w-]+):\d+$/u;

/** What the user has typed as an address, as `[ID:]HOST:PORT`; null if it is none. A space may stand before the port, and IPv6 needs no brackets without one. */
export function typedAddress(text: string): string | null {
  const plain = normaliseTyping(text);
  const [ipv4, ...others] = plain.matchAll(IPV4);
  if (ipv4 !== undefined) {
    const [, id = '', host = '', separator = '', port = DEFAULT_PORT] = ipv4;
    // A resolver would read a leading zero as octal.
    const numbers = host.split(separator).map(Number);
    const isValid = others.length === 0 && numbers.every((number) => number <= 255);
    return isValid ? `${id}${numbers.join('.')}:${port}` : null;
  }
  const typed = plain.replace(/ (?=\d+$)/, ':');
  const isIPv6 =
    /^[\da-f:]+$/i.test(typed) && (typed.includes('::') || typed.split(':').length === 8);
  const host = isIPv6 ? `[${typed}]` : typed.replace(/[>)"'”“.,/]{1,3}$/, '');
  const [, address = ''] = ADDRESS.exec(typed) ?? ADDRESS.exec(`${host}:${DEFAULT_PORT}`) ?? [];
  return HOST.test(address) ? address : null;
}

/** Whether an address has the port that {@link typedAddress} supplies, so that the user may have left another one out. */
export function hasDefaultPort(address: string): boolean {
  return address.endsWith(`:${DEFAULT_PORT}`);
}

/** Whether the text has a link of any kind, which may be damaged. */
export function hasLink(text: string): boolean {
  return 'link' in parseJoinText(text);
}

/** Either kind would make this a device of the person who made the link. */
export function isDeviceOrPairingLink(text: string): boolean {
  const { kind } = parseJoinText(text);
  return kind === 'device' || kind === 'pairing';
}

/** Whether a URL is for the app: a link, plain or as the fragment of a web URL, or a web URL that wraps an intact invite link. */
export function isInviteLink(url: string): boolean {
  if (/^(?:https?:\/\/[^#\s]+#)?lockstep:\/\//i.test(url)) return true;
  return /^https?:\/\/\S+$/i.test(url) && inviteIn(url) !== null;
}
