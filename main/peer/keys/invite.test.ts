/** Formatting of invite links, and parsing them after mail and chat programs have mangled them. */
import { invitationPageUrl } from '../../../shared/invites/link.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { createIdentity } from './identity.ts';
import { type ParsedInviteLink, formatInvite, parseInvite, seedsFor } from './invite.ts';
import { INVITE_SEEDS_MAX } from './invite-route.ts';
import { founder, ticketBy } from './testing/groups.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

const bearerInvite = ticketBy(founder);
const seeds = ['1:wifi.local:6001', '[::1]:6002'];
const invitation: ParsedInviteLink = {
  groupId: new Uint8Array(16).fill(1),
  bearerInvite,
  groupName: '',
  seeds,
};
const link = formatInvite(invitation);

/** The same link as version 0.1 writes it. */
const earlier = link.replace(/\?(.*)&(group=.*)/, '?$2&$1');

test('the link format is stable, and round-trips', () => {
  expect(link).toMatch(
    /^lockstep:\/\/join\?invite=[\w-]{184}&seed=1:wifi.local:6001&seed=%5B::1%5D:6002&group=AQEBAQEBAQEBAQEBAQEBAQ$/,
  );
  expect(parseInvite(link)).toEqual({ ok: true, value: invitation });
});

test('a link escapes neither spaces nor ports, and names two members beside its relays', () => {
  const relays = ['wss://relay.example:8443', 'ws://127.0.0.1:7000'];
  const full = { ...invitation, groupName: 'C++ club 2', relays };
  expect(formatInvite(full)).toContain('&name=C%2B%2B+club+2&');
  expect(formatInvite(full)).toContain(
    '&relay=relay.example:8443&relay=ws%3A%2F%2F127.0.0.1:7000&',
  );
  expect(parseInvite(formatInvite(full))).toEqual({ ok: true, value: full });
  const [maker, ...others] = [1, 2, 3].map((id) => ({ id, address: `h${id}:1`, up: true }));
  expect(seedsFor(maker, others, true)).toEqual(['1:h1:1', '3:h3:1']);
});

test('a link with relays needs no address', () => {
  const byMail = { ...invitation, seeds: [], relays: ['wss://relay.example'] };
  expect(parseInvite(formatInvite(byMail))).toEqual({ ok: true, value: byMail });
});

test('a link that lists members still works, and their names are not read', () => {
  const listing = link.replace('&seed=', '&people=12,Ada,Ben,%D0%90%D0%BD%D0%BD%D0%B0&seed=');
  expect(parseInvite(listing)).toEqual({ ok: true, value: { ...invitation, hasPeople: true } });
});

/** Inserts a line break every `length` characters. */
function wrapped(text: string, length: number, lineBreak: string): string {
  return text.match(new RegExp(`.{1,${length}}`, 'gs'))?.join(lineBreak) ?? '';
}

/** Encodes the text as quoted-printable. */
function mailed(text: string): string {
  return wrapped(text.replaceAll('=', '=3D'), 75, '=\r\n');
}

/** Wraps a link as version 2 of Proofpoint's URL Defense does. */
function defendedV2(url: string): string {
  const encoded = url.replaceAll(/[^a-z\d./]/gi, (char) => `-${char.charCodeAt(0).toString(16)}`);
  return `https://urldefense.proofpoint.com/v2/url?u=${encoded.replaceAll('/', '_')}&d=Dw&e=`;
}

/** The same for version 3. */
function defendedV3(url: string): string {
  const taken = Buffer.from(url.replaceAll(/[^#+%]/g, '')).toString('base64url');
  const starred = url.replaceAll(/[#+%]+/g, ({ length }) => ['*', '**A', '**B'][length - 1]);
  return `https://urldefense.com/v3/__${starred}__;${taken}!!Qx7!aB3dE$`;
}

const onSite = (it: string): string => invitationPageUrl('https://a.example', it);
const tracked = (it: string): string => `https://b.example/?u=${encodeURIComponent(it)}&s=1`;

test.each<readonly [string, (link: string) => string]>([
  ['URL Defense 2', (it) => defendedV2(onSite(it))],
  ['URL Defense 3', (it) => defendedV3(onSite(it))],
  ['URL Defense and a reply', (it) => `> ${wrapped(defendedV3(onSite(it)), 70, '\n> ')}\nAda`],
  ['URL Defense inside a tracker', (it) => tracked(defendedV3(onSite(it)))],
  ['a tracker inside URL Defense', (it) => defendedV3(tracked(onSite(it)))],
  ['a shortened copy', (it) => `${onSite(it).slice(0, 70)}… <${onSite(it)}>`],
  ['a copy that ends in the name', (it) => `${it.slice(0, 216)}...\n${it}`],
  ['a shortened copy and a tracker', (it) => `${it.slice(0, 40)}… ${tracked(it)}`],
  ['an address with only its query', (it) => it.replace('lockstep://join?', 'http://a.example/#')],
  ...['%3E', '%22%3EJoin', '%E2%80%9D', '?fbclid=Zx', '_', '。谢谢Ada', 'Thanks'].map(
    (tail) => [`the tail ${tail}`, (it: string) => it + tail] as const,
  ),
])('a link and its names survive %s', (_, handedOn) => {
  const value = { ...invitation, groupName: 'Käse & Öl', inviterName: 'lockstep://device?a' };
  expect(parseInvite(handedOn(formatInvite(value)))).toEqual({ ok: true, value });
});

test.each<readonly [string, (link: string) => string]>([
  ['with space around it', (it) => `  ${it}\n`],
  ['in angle brackets', (it) => `<${it}>`],
  ['with a bracket that a browser has encoded', (it) => `${it}%3E`],
  ['in quotes', (it) => `“${it}”`],
  ['in quotes, with more text', (it) => `„${it}“: use it to join!`],
  ['in straight quotes', (it) => `"${it}"`],
  ['at the end of a sentence', (it) => `${it}.`],
  ['with a scheme that a phone has capitalised', (it) => it.replace('lockstep', 'Lockstep')],
  ['after a word', (it) => `Join us: ${it}`],
  ['in the middle of a sentence', (it) => `Use ${it} to join us, and bring 2 friends.`],
  ['in brackets', (it) => `Our group (${it})!`],
  ['with a part of a later version', (it) => `${it}&topic=Trip`],
  ['with a mark of a later version', (it) => `${it}#top`],
  ['broken by a mail', (it) => wrapped(it, 60, '\r\n ')],
  ['broken in the middle of a text', (it) => `Hello,\n${wrapped(it, 76, '\n')}\nSee you!\nAda`],
  ['quoted in a reply', (it) => `Ben wrote:\n> Join us:\n> ${wrapped(it, 70, '\n> ')}\n\nThanks!`],
  ['quoted in a reply, from a field for one line', (it) => `> ${wrapped(it, 70, ' > ')}  See you!`],
  ['from the source of a page', (it) => `<a href="${it.replaceAll('&', '&amp;')}">Join</a>`],
  ['that was put into a page twice', (it) => it.replaceAll('&', '&amp;amp;')],
  ['with characters that nobody sees', (it) => `\ufeff${wrapped(it, 30, '\u00ad\u200b\u2060')}`],
  ['from the source of a mail', mailed],
  ['from the source of a mail, with more text', (it) => mailed(`Käse? ${it} is the link`)],
  ['in a service that counts clicks', (it) => `https://a.example/?u=${encodeURIComponent(it)}&s=1`],
  [
    'in two such services',
    (it) =>
      `https://a.example/?u=${encodeURIComponent(`https://b.example/?u=${encodeURIComponent(it)}`)}`,
  ],
  ['behind the address of a site', (it) => invitationPageUrl('https://a.example/chat/', it)],
  [
    'there, with its mark encoded',
    (it) => invitationPageUrl('https://a.example', it).replace('#', '%23'),
  ],
  ['in Markdown', (it) => `[${it}](${it})`],
  ['with signs that a chat has escaped', (it) => it.replaceAll(/[_&-]/g, String.raw`\$&`)],
  ['from a PDF that joins letters', (it) => it.replaceAll('fi', 'ﬁ')],
])('a link is read %s', (_, handedOn) => {
  expect(parseInvite(handedOn(link))).toEqual({ ok: true, value: invitation });
  expect(parseInvite(handedOn(earlier))).toEqual({ ok: true, value: invitation });
});

test('text after a link is ignored, even if it could continue the link', () => {
  expect(parseInvite(`${link} 2`)).toEqual({ ok: true, value: invitation });
});

test('any invite and seeds round-trip', () => {
  const seed = fc.tuple(fc.ipV4(), fc.integer({ min: 1, max: 65_535 })).map((p) => p.join(':'));
  const list = fc.uniqueArray(seed, { minLength: 1, maxLength: INVITE_SEEDS_MAX });
  fc.assert(
    fc.property(list, (some) => {
      const fresh = { ...invitation, bearerInvite: ticketBy(createIdentity()), seeds: some };
      expect(parseInvite(formatInvite(fresh))).toEqual({ ok: true, value: fresh });
    }),
  );
});

test('a link carries the group’s name, unless that is too long', () => {
  const nameIn = (groupName: string) => {
    const parsed = parseInvite(formatInvite({ ...invitation, groupName }));
    return parsed.ok ? parsed.value.groupName : parsed.error;
  };
  expect(nameIn('Käse & Wein, 2. Stock')).toBe('Käse & Wein, 2. Stock');
  expect(nameIn("Ada's (old) *friends*!")).toBe("Ada's (old) *friends*!");
  expect(nameIn('3D printing')).toBe('3D printing');
  expect(nameIn('x'.repeat(65))).toBe('');
  const by = { ...invitation, groupName: 'Choir', inviterName: 'Zoë & Ada' };
  expect(parseInvite(formatInvite(by))).toEqual({ ok: true, value: by });
});

test('duplicate and excess seeds are left out', () => {
  const many = Array.from({ length: 40 }, (_, i) => `host:${i + 1}`);
  const parsed = parseInvite(formatInvite({ ...invitation, seeds: [...many, ...many] }));
  expect(parsed.ok && parsed.value.seeds).toEqual(many.slice(0, INVITE_SEEDS_MAX));
});

test.each([
  ['nothing', '', 'begins with'],
  ['a link of the web', 'https://join?group=x', 'begins with'],
  ['a link for something else', 'lockstep://leave?group=x', 'begins with'],
  ['a link that was cut', link.slice(0, -1), 'the group in the invite link'],
  ['a cut link before a word', `${link.slice(0, -1)}\nAda`, 'the group in the invite link'],
  ['a link without a group', link.replace('group=', 'grop='), 'the group in the invite link'],
  ['a short group', link.replace('group=AQ', 'group='), 'the group in the invite link'],
  ['a mistyped group', link.replace('AQEBAQEB', 'AQEB*QEB'), 'the group in the invite link'],
  ['a group with another end', link.replace(/AQ$/, 'AR'), 'the group in the invite link'],
  ['two groups', `${link}&group=AQEBAQEBAQEBAQEBAQEBAQ`, 'the group in the invite link'],
  ['a damaged secret', link.replace('invite=', 'invite=A'), 'the secret in the invite link'],
  ['a link without addresses', link.replaceAll('seed=', 'sed='), 'names nobody'],
  ['too many addresses', `${link}${'&seed=a%3A1'.repeat(15)}`, 'too many peers'],
  ['endless addresses', `${link}${'&seed=a%3A1'.repeat(50_000)}`, 'too many peers'],
  ['an address that is none', `${link}&seed=nowhere`, 'bad address: "nowhere"'],
])('%s is refused with the reason', (_, text, reason) => {
  const parsed = parseInvite(text);
  expect(parsed.ok ? 'read' : parsed.error).toContain(reason);
});

test('a link’s seeds are its creator, then online members, then the others', () => {
  const own = { id: 1, address: '10.0.0.1:1,[fd00::1]:1,10.1.0.1:1,[fd01::1]:1', up: true };
  const others = [2, 3, 4, 5, 6].map((id) => ({ id, address: `10.0.0.${id}:1`, up: id === 2 }));
  expect(seedsFor(own, [])).toEqual(own.address.split(',').map((each) => `1:${each}`));
  expect(seedsFor(own, [...others, { id: 7, address: '', up: false }])).toEqual([
    '1:10.0.0.1:1',
    '2:10.0.0.2:1',
    '6:10.0.0.6:1',
    '5:10.0.0.5:1',
    '1:[fd00::1]:1',
    '1:10.1.0.1:1',
  ]);
  const far = `${keyOf(1)}.dht.alt:1`;
  const elsewhere = { ...own, address: `${own.address},${far}` };
  expect(seedsFor(elsewhere, []).slice(0, 2)).toEqual(['1:10.0.0.1:1', `1:${far}`]);
  const closed = { id: 9, address: '127.0.0.1:1', up: true };
  expect(seedsFor(own, [closed]).at(-1)).toBe('9:127.0.0.1:1');
  const wide = others.map((one) => ({ ...one, address: own.address }));
  expect(seedsFor(own, wide)).toHaveLength(6);
});
