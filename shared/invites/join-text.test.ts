/** What a text is taken for. main/peer/keys/invite.test.ts has the ways in which a link gets mangled. */
import { isInviteLink, parseJoinText, typedAddress } from './join-text.ts';
import { pairingLinkOf } from './link.ts';
import { expect, test } from 'vitest';

const rest = `&seed=a:1&group=${'A'.repeat(22)}`;
const invite = `lockstep://join?invite=${'x'.repeat(184)}${rest}`;

test.each([
  ['invite', invite],
  ['pairing', pairingLinkOf(invite)],
  ['device', `lockstep://device?ticket=${'x'.repeat(228)}${rest}`],
])('a link of the kind %s keeps it when it is encoded or cut', (kind, link) => {
  for (const text of [link, `#${encodeURIComponent(link)}`, `#${link}%3E`])
    expect(parseJoinText(text)).toMatchObject({ kind, link: { value: { link } } });
  expect(parseJoinText(link.slice(0, 50))).toMatchObject({ kind, link: { ok: false } });
});

test.each([
  '10.0.0.1：6001',
  '１０。０。０．１：６００１',
  '١٠٫٠٫٠٫١:٦٠٠١',
  '\u202a10.0.0.1:6001\u202c',
  ' 10. 0.0.1\u00a0: 6001.',
  '“10.0.0.1:6001”',
])('%j is an address', (text) => {
  expect(parseJoinText(text)).toEqual({ kind: 'address', address: '10.0.0.1:6001' });
});

test.each(['', 'Lockstep: the club', '#start', 'https://a.example/?a=1&invite=2'])(
  '%j is nothing to join with',
  (text) => expect(parseJoinText(text)).toEqual({ kind: 'none' }),
);

test('a click on a wrapped invitation stays in the app, and one on a search for the scheme does not', () => {
  expect(isInviteLink(`https://a.example/?u=${encodeURIComponent(invite)}`)).toBe(true);
  expect(isInviteLink('https://a.example/?q=lockstep://join')).toBe(false);
});

test.each([
  [' 192.168.1.20 ', '192.168.1.20:6001'],
  ['192 . 168 . 1 . 20 6002', '192.168.1.20:6002'],
  ['1:ada.local:6002', '1:ada.local:6002'],
  ['1:10.0.0.1', '1:10.0.0.1:6001'],
  ['ada-laptop', 'ada-laptop:6001'],
  ['fd00::1', '[fd00::1]:6001'],
  ['[fd00::1]', '[fd00::1]:6001'],
  ['[fd00::1]:7', '[fd00::1]:7'],
  ['۱۹۲.۱۶۸.۱.۲۰', '192.168.1.20:6001'],
  ['192,168,1,20:6002', '192.168.1.20:6002'],
  ['192 168 1 20 6002', '192.168.1.20:6002'],
  ['192.168.001.020', '192.168.1.20:6001'],
  ['192.168.1.20;6002', '192.168.1.20:6002'],
  ['192.168.1.20.6002', '192.168.1.20:6002'],
  ['“192.168.1.20”', '192.168.1.20:6001'],
  ['Address: 192.168.1.20, port 6002!', '192.168.1.20:6002'],
  ['10.0.0.1.example.org', '10.0.0.1.example.org:6001'],
  ['“jürgens-pc.local”', 'jürgens-pc.local:6001'],
  ['10.0.0.1:6001 or 10.0.0.2:6001', null],
  ['192.168.1', null],
  ['192.168.1.300', null],
  ['192.168.l.2O', null],
  ['6001', null],
  ['not an address', null],
])('the typed address “%s” is %s', (typed, address) => {
  expect(typedAddress(typed)).toBe(address);
});
