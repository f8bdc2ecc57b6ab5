/** Who is in a group, as an invite link says in its optional field `people=12,Ada,Ben,Cleo`. Not authenticated. */
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { sanitizeLine } from '../util/sanitize-line.ts';

export interface InvitePeople {
  /** The number of people in the group, at least two. */
  readonly count: number;
  /** The first names of some of them, at least one. Untrusted text. */
  readonly names: readonly string[];
}

const NAMES_MAX = 3;

/** The limit for all names together, as UTF-8: a longer link has a denser QR code. */
const NAMES_BYTES_MAX = 24;

/** Takes the first names that fit, in the order given. Null if only the inviter would be listed. */
export function invitePeople(count: number, fullNames: readonly string[]): InvitePeople | null {
  const names: string[] = [];
  for (const name of fullNames.map(firstNameOf)) {
    if (names.length === Math.min(count, NAMES_MAX)) break;
    const fits = encodeUtf8(names.join('') + name).length <= NAMES_BYTES_MAX;
    if (fits && sanitizeLine(name) !== '') names.push(name);
  }
  return count < 2 || names.length === 0 ? null : { count, names };
}

/** Skips titles and initials, such as “Dr.”. */
function firstNameOf(name: string): string {
  return name.split(/[\s,]+/).find((word) => word !== '' && !word.endsWith('.')) ?? '';
}

/** Null for a malformed field; the rest of the link stays valid. */
export function parseInvitePeople(field: string): InvitePeople | null {
  const [count = '', ...names] = field.split(',');
  return /^\d{1,4}$/.test(count) ? invitePeople(Number(count), names) : null;
}
