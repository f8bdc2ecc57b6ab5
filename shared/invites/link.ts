/**
 * What an invite link says: `lockstep://join?invite=…&name=…&by=…&seed=HOST:PORT&seed=…&group=…`. The app and the page for
 * invitations read it here, so a link that one of them takes is one for the other, too. The keys in it stay text. Pure.
 */
import { NAME_BYTES_MAX } from '../model.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { err, ok, type Result } from '../result.ts';
import { linkQueriesIn } from './link-text.ts';

// Every platform has it. The types of the language alone, which shared/ is held to, lack it.
declare const URLSearchParams: new (query: string) => {
  get: (name: string) => string | null;
  getAll: (name: string) => string[];
};

export interface InviteLink {
  /** The plain link, without what stood around it. */
  readonly link: string;
  /** The group's id, base64url. */
  readonly group: string;
  /** The invite with its private half, base64url. */
  readonly ticket: string;
  /** What the group was called when the link was made, and who made it. Only words: anybody can change them. */
  readonly name: string;
  readonly by: string;
  /** `[ID:]HOST:PORT`, as they stand there. */
  readonly seeds: readonly string[];
}

/** 16 and 138 bytes. The bits that a last letter has to spare are 0, so each value has one text. */
const GROUP = /^[\w-]{21}[AQgw]$/;
const TICKET = /^[\w-]{184}$/;

/**
 * The first invite among what may be the link in this text, else what is wrong with the likeliest. `read` goes on with what
 * a link says, and may refuse it.
 */
export function findInvite<Read>(
  text: string,
  read: (link: InviteLink) => Result<Read, string>,
): Result<Read, string> {
  let first: Result<Read, string> | null = null;
  for (const query of linkQueriesIn(text)) {
    const said = readQuery(query);
    const found = said.ok ? read(said.value) : said;
    if (found.ok) return found;
    first ??= found;
  }
  return first ?? err('an invite link begins with lockstep://join');
}

function readQuery(query: string): Result<InviteLink, string> {
  // Parts that this version does not know are for others.
  const fields = new URLSearchParams(query);
  const [group = '', ...otherGroups] = fields.getAll('group');
  if (!GROUP.test(group) || otherGroups.length > 0) {
    return err('the group in the invite link is damaged or missing');
  }
  const [ticket = '', ...otherTickets] = fields.getAll('invite');
  if (!TICKET.test(ticket) || otherTickets.length > 0) {
    return err('the secret in the invite link is damaged or missing');
  }
  const [name, by] = [nameIn(fields.get('name')), nameIn(fields.get('by'))];
  const link = `lockstep://join?${query}`;
  return ok({ link, group, ticket, name, by, seeds: fields.getAll('seed') });
}

function nameIn(value: string | null): string {
  const name = value?.trim() ?? '';
  return encodeUtf8(name).length <= NAME_BYTES_MAX ? name : '';
}

/** Where a site has its page for invitations. */
export const INVITATION_PAGE = 'join/';

/**
 * The address of that page with a whole link behind `#`, which browsers send to nobody. Whoever has Lockstep can also paste
 * it there, as any text with a link in it.
 */
export function onSite(site: string, link: string): string {
  return `${site.replace(/\/$/, '')}/${INVITATION_PAGE}#${link}`;
}

/** Whether the app answers to an address: a plain link, or one behind that of a site. It may be a damaged one. */
export function isInviteLink(address: string): boolean {
  return /^(?:https?:\/\/[^#\s]+#)?lockstep:\/\//i.test(address);
}
