/** Fuzzes the parsers of invite links and addresses. Accepted input must round-trip. */
import { formatAddress, parseAddress, parseAddressList } from '../../../main/util/addresses.ts';
import { INVITE_SEEDS_MAX } from '../../../main/peer/keys/invite-route.ts';
import { formatInvite, parseInvite } from '../../../main/peer/keys/invite.ts';
import { founder, testGroup, ticketBy } from '../../../main/peer/keys/testing/groups.ts';
import {
  assertInvariant,
  type FuzzInput,
  inputOf,
  type FuzzTarget,
  textOf,
} from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const invitation = {
  groupId: testGroup.id,
  bearerInvite: ticketBy(founder),
  groupName: 'Käse & Wein',
};

export const validLinks = [
  formatInvite({ ...invitation, seeds: ['1:127.0.0.1:6001'] }),
  formatInvite({
    ...invitation,
    seeds: ['7:[::1]:6001', 'ada.example:6002', '192.168.1.20:65535'],
  }),
];
const validAddresses = ['2147483647:ada-1.example.org:1', '[fe80::1]:6001,10.0.0.1:6001'];

/** Dictionary: link fragments, and characters that come with pasted text. */
export const linkWords = [
  ...'lockstep://join? lockstep: join/ group= &invite= &seed= &people= = & ? %3A % : [ ] . ,'.split(
    ' ',
  ),
  ...'0 65536 2147483648 1e3 -1 " < > … \0 \u202e 💬 \ufeff __proto__'.split(' '),
  ...'urldefense.com/v3/__ urldefense.com/v2/url?u= __; * **B # %3E'.split(' '),
  ...[' ', '\n', '\u00a0', '!'.repeat(4_000), ' '.repeat(4_000)],
];

export function invites(): FuzzTarget {
  const valid = [...validLinks, ...validAddresses].map((text) => inputOf(text));
  return {
    draw: mutatedInputs({ valid, words: linkWords }),
    check: checkText,
    shortRuns: 8_000,
    limitMs: 20,
  };
}

function checkText(input: FuzzInput): void {
  const text = textOf(input);
  const invite = parseInvite(text);
  if (invite.ok) {
    const { seeds } = invite.value;
    assertInvariant(seeds.length > 0 && seeds.length <= INVITE_SEEDS_MAX, `${seeds.length} seeds`);
    for (const seed of seeds) assertInvariant(parseAddress(seed).ok, `the seed ${seed} is none`);
    const written = formatInvite(invite.value);
    const again = parseInvite(written);
    const same = again.ok && formatInvite(again.value) === written;
    assertInvariant(same, 'the link means something else when it is written again');
  } else {
    assertInvariant(invite.error !== '', 'refused without a reason');
  }
  const address = parseAddress(text);
  if (!address.ok) assertInvariant(address.error !== '', 'refused without a reason');
  for (const place of address.ok ? [address.value] : parseAddressList(text)) {
    const again = parseAddress(formatAddress(place));
    const same = again.ok && again.value.host === place.host && again.value.port === place.port;
    assertInvariant(same, `the address ${formatAddress(place)} is read as another one`);
  }
}
