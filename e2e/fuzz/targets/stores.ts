/** Fuzzes what a club server's stores read: a relay client's messages, and Blossom tokens. */
import {
  BLOSSOM_TOKEN_KIND,
  eventOf,
  isAuthentic,
  signEvent,
  STORED_KIND,
} from '../../../main/peer/mailbox/nostr/event.ts';
import { parseReply } from '../../../main/peer/mailbox/nostr/reply.ts';
import { sql } from '../../../main/platform/sql.ts';
import { parseToken } from '../../../main/server/stores/blossom-token.ts';
import { matchesFilter, parseClientMessage } from '../../../main/server/stores/client-message.ts';
import { EventTable } from '../../../main/server/stores/event-table.ts';
import {
  assertInvariant,
  type FuzzInput,
  type FuzzTarget,
  inputOf,
  textOf,
} from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const [signer, now, tag] = [new Uint8Array(32).fill(1), 1_800_000_000, 'ab'.repeat(32)];
const words = [
  ...'null true [] {} [[]] "" -1 0.5 1e999 ../ \\ud800 \\u0000 ["t"], "ids":[], "__proto__":'.split(
    ' ',
  ),
  '['.repeat(4_000),
];

export function relayRequests(): FuzzTarget {
  const event = eventOf({ signer, tag, content: Buffer.from('sealed') }, STORED_KIND, now * 1_000);
  const table = new EventTable(sql.openTemporary('memory'));
  table.add({ event, expiresAt: now + 1 });
  const valid = [
    ['EVENT', event],
    ['REQ', 'q1', { ids: [event.id] }, { '#t': [tag], limit: 0 }],
    [
      'REQ',
      'q2',
      {
        kinds: [STORED_KIND],
        authors: [event.pubkey],
        '#t': [tag],
        since: now,
        until: now,
        limit: 500,
      },
    ],
    ['CLOSE', 'q1'],
  ].map((message) => inputOf(JSON.stringify(message)));
  const check = (input: FuzzInput): void => {
    const message = parseClientMessage(textOf(input), now);
    if (message.kind === 'refused')
      assertInvariant(
        parseReply(JSON.stringify(message.reply)) !== null,
        'a refusal is unreadable',
      );
    if (message.kind === 'event' && isAuthentic(message.event))
      assertInvariant(message.event.content === event.content, 'an altered event is authentic');
    if (message.kind !== 'request') return;
    const isMatch = message.filters.some(
      (filter) => filter.limit !== 0 && matchesFilter(filter, event),
    );
    assertInvariant(
      table.find(message.filters, now).length === Number(isMatch),
      'stored and live events match differently',
    );
  };
  return { draw: mutatedInputs({ valid, words }), check, shortRuns: 3_000, limitMs: 200 };
}

export function blossomTokens(): FuzzTarget {
  const tags = Object.entries({ t: 'upload', x: tag, expiration: String(now + 1) });
  const event = signEvent({ kind: BLOSSOM_TOKEN_KIND, created_at: now, tags, content: '' }, signer);
  const check = (input: FuzzInput): void => {
    parseToken(`Nostr ${textOf(input)}`, 'upload', now);
    const token = parseToken(
      `Nostr ${Buffer.from(input[0] ?? []).toString('base64')}`,
      'upload',
      now,
    );
    if (!token.ok) return;
    assertInvariant(/^[0-9a-f]{64}$/.test(token.value.hash), 'a hash is no safe file name');
    assertInvariant(
      !isAuthentic(token.value.event) || token.value.hash === tag,
      'an altered token is authentic',
    );
  };
  const valid = [inputOf(JSON.stringify(event))];
  return { draw: mutatedInputs({ valid, words }), check, shortRuns: 2_000, limitMs: 200 };
}
