/**
 * Fuzzes invite links with combinations of the mangling that mail clients, chats and web pages apply. The link must
 * still decode to the same invite.
 */
import {
  formatInvite,
  type ParsedInviteLink,
  parseInvite,
} from '../../../main/peer/keys/invite.ts';
import { founder, ticketBy } from '../../../main/peer/keys/testing/groups.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { randomNoise } from '../mutate.ts';

const { invite } = ticketBy(founder);

type Change = (text: string) => string;

const asItIs: Change = (text) => text;

/** Manglings by kind of program, one row each. One from each row is applied, top to bottom. */
const ways: readonly (readonly Change[])[] = [
  [asItIs, (text) => `${text}\n`],
  [asItIs, redirected, (text) => redirected(redirected(text))],
  [
    asItIs,
    (text) => text.replaceAll('&', '&amp;'),
    (text) => text.replaceAll(/[_&-]/g, String.raw`\$&`),
  ],
  [
    asItIs,
    (text) => `<${text}>`,
    (text) => `“${text}”`,
    (text) => `(${text}).`,
    (text) => `[${text}](${text})`,
    (text) => `<a href="${text}">${text}</a>`,
  ],
  [asItIs, (text) => `Hello, join us: ${text}`, (text) => `Use ${text}\nor call me: 030 1234`],
  [asItIs, (text) => broken(text, 76, '\n'), (text) => broken(text, 60, '\r\n  ')],
  [asItIs, (text) => text.replaceAll(/^/gm, '> '), (text) => text.replaceAll(/^/gm, '>> ')],
  [asItIs, (text) => broken(text, 40, '\u200b'), (text) => broken(text, 9, '\u00ad')],
  [asItIs, (text) => broken(text.replaceAll('=', '=3D'), 75, '=\r\n')],
  // A single-line input field.
  [asItIs, (text) => text.replaceAll(/\r\n|\r|\n/g, ' ')],
];

/** The first part of an input is the invite's content; the second selects the manglings. */
export function links(): FuzzTarget {
  return {
    draw: (random) => [randomNoise(random, 128), randomNoise(random, ways.length)],
    check: ([content = new Uint8Array(0), choices = new Uint8Array(0)]) => {
      const link = formatInvite(invitationOf(content));
      const text = ways.reduce(
        (changed, row, at) => (row[(choices[at] ?? 0) % row.length] as Change)(changed),
        link,
      );
      const read = parseInvite(text);
      assertInvariant(read.ok, `${read.ok ? '' : read.error}: ${text}`);
      assertInvariant(formatInvite(read.value) === link, `another invite is read: ${text}`);
    },
    shortRuns: 2_000,
    limitMs: 20,
  };
}

/** Builds an invite from these bytes, padded with zeros. */
function invitationOf(input: FuzzInput[number]): ParsedInviteLink {
  const bytes = new Uint8Array(128);
  bytes.set(input.subarray(0, bytes.length));
  const [group, privateKey] = [bytes.slice(0, 16), bytes.slice(16, 48)];
  const signature = bytes.slice(48, 112);
  const [a = 0, b = 0, c = 0, name = 0] = bytes.subarray(112);
  return {
    groupId: group,
    bearerInvite: { invite: { ...invite, signature }, privateKey },
    groupName: ['', 'Käse & Wein', "Ada's (old) *friends*!", '100 % =3D'][name % 4] ?? '',
    seeds: [`${a + 1}:10.${b}.${c}.1:${6000 + a}`, `1:[fd00::${c + 1}]:6001`],
  };
}

function redirected(text: string): string {
  return `https://check.example/?to=${encodeURIComponent(text)}&by=1`;
}

function broken(text: string, length: number, lineBreak: string): string {
  return text.replaceAll(new RegExp(`[^\\r\\n]{${length}}(?=.)`, 'g'), `$&${lineBreak}`);
}
