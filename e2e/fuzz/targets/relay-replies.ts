/** Fuzzes a Nostr relay's messages. None may throw, and no altered event may pass as authentic. */
import {
  EPHEMERAL_KIND,
  eventOf,
  isAuthentic,
  relayEventOf,
  STORED_KIND,
} from '../../../main/peer/mailbox/nostr/event.ts';
import { parseReply, relayRefusalOf } from '../../../main/peer/mailbox/nostr/reply.ts';
import { EVENT_BYTES_MAX } from '../../../main/peer/network/nostr-relays.ts';
import {
  assertInvariant,
  type FuzzInput,
  type FuzzTarget,
  inputOf,
  textOf,
} from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const [signer, now] = [new Uint8Array(32).fill(1), 1_800_000_000_000];
const events = [
  eventOf({ signer, tag: null, content: Buffer.from('sealed') }, STORED_KIND, now),
  eventOf({ signer, tag: 'ab'.repeat(32), content: Buffer.alloc(200, 7) }, EPHEMERAL_KIND, now),
];
const originals = new Set(events.map((event) => JSON.stringify(relayEventOf(event))));
const words = [
  ...'null true [] {} [[]] "" -1 0.5 1e999 = \\ud800 \\u0000 ["t"], "__proto__":'.split(' '),
  '['.repeat(4_000),
];

export function relayReplies(): FuzzTarget {
  const valid = [
    ...events.map((event) => ['EVENT', 'q1', event]),
    ['EOSE', 'q1'],
    ['OK', 'cd'.repeat(32), false, 'invalid: created_at too late'],
    ['CLOSED', 'q1', 'auth-required: log in'],
    ['AUTH', 'challenge'],
    ['NOTICE', 'slow down'],
  ].map((message) => inputOf(JSON.stringify(message)));
  return {
    draw: mutatedInputs({ valid, words }),
    check: checkReply,
    shortRuns: 10_000,
    limitMs: 200,
  };
}

function checkReply(input: FuzzInput): void {
  const reply = parseReply(textOf(input));
  if (reply === null) return;
  if ('reason' in reply) relayRefusalOf(reply.reason);
  if (reply.kind !== 'event') return;
  // An author can sign any content, so decoding must be safe without the signature's protection.
  const decoded = relayEventOf(reply.event);
  assertInvariant((decoded?.content.length ?? 0) <= EVENT_BYTES_MAX, 'an event is too large');
  assertInvariant(
    originals.has(JSON.stringify(decoded)) || !isAuthentic(reply.event),
    'an altered event is authentic',
  );
}
