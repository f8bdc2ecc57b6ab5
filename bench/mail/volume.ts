/**
 * `npx node bench/mail/volume.ts`: what a day of 300 messages in a group of 40 puts on the relays, and the time to open 500
 * envelopes. The planner, the letters and the sealing are the product's; time and the members' visits are a model: each
 * message is written in a visit of its own, alone and without a quorum. The visitor reads the mail, and posts its receipt
 * before it writes.
 *
 * Then real peers run on virtual time (volume.story.test.ts): the bytes of a short text, the time until a lost letter is healed,
 * and the CPU time of a text for 150 devices.
 */
import '../set-up.ts';
import { envelopeCapacity, paddingOf, Sealer } from '../../main/peer/sealing/envelope.ts';
import {
  fragmentsOf,
  LETTER_OVERHEAD,
  LetterAssembler,
} from '../../main/peer/mailbox/fragments.ts';
import { mailIdentityOf } from '../../main/peer/sealing/mail-identity.ts';
import { createIdentity } from '../../main/peer/keys/identity.ts';
import { RecordWriter } from '../../main/peer/record/record-writer.ts';
import { assert, must } from '../../shared/util/assert.ts';
import { encodeLetter } from '../../shared/mailbox/letter.ts';
import {
  ackRangesOf,
  type Planned,
  selectMail,
  withRepeats,
} from '../../shared/mailbox/select-records.ts';
import { PROTOCOL } from '../../shared/protocol-number.ts';
import type { Message } from '../../shared/protocol/types.ts';
import { TEXT } from '../../shared/record/record-types.ts';
import { shortKeyOf } from '../../shared/short-key.ts';
import { type Reporter, startVitest } from 'vitest/node';

const GROUP = new Uint8Array(16).fill(7);
const MEMBERS = 40;
const MESSAGES = 300;
const OPENED = 500;
const START = Date.UTC(2026, 0, 1);

const members = Array.from({ length: MEMBERS }, (_, index) => {
  const keys = mailIdentityOf(createIdentity());
  return {
    keys,
    sender: { id: index + 1, key: keys.identity.publicKey, name: `Member ${index}`, address: '' },
    sealer: new Sealer(keys),
    writer: new RecordWriter(GROUP, keys.identity, null),
    reader: { holds: 0 },
  };
});
const boxes = members.map(({ keys }) => keys.box);
const capacity = envelopeCapacity(MEMBERS);
const pending: Message[] = [];
const posted = new Set<string>();
const envelopes: { readonly author: string; readonly bytes: Uint8Array }[] = [];

function post(member: (typeof members)[number], now: number): void {
  const readers = members.filter((other) => other !== member).map(({ reader }) => reader);
  const heldByAll = Math.min(...readers.map(({ holds }) => holds));
  const planned = pending.map((item, index): Planned<Message> => ({
    item,
    urgency: index < heldByAll ? 'acknowledged' : posted.has(item.id) ? 'repeat' : 'due',
  }));
  const ackRanges = ackRangesOf(pending, [], false);
  member.reader.holds = pending.length;
  const promised = { number: 1, leader: 1 };
  const blank = {
    protocol: PROTOCOL,
    groupId: GROUP,
    sender: member.sender,
    sentAt: now,
    recipients: members.map(({ sender }) => shortKeyOf(sender.key)),
    receipt: { commit: 0, promised, coveredTo: 0, ackRanges, wantsRefill: false, readTo: 0 },
    segment: null,
    checkpoints: [],
    messages: [],
    fork: new Uint8Array(0),
    welcome: null,
  };
  const bytesWith = (messages: readonly Message[]): number =>
    encodeLetter({ ...blank, messages }).length + LETTER_OVERHEAD;
  const due = selectMail([], planned, capacity - bytesWith([]));
  const messages =
    due === null ? [] : withRepeats(due, paddingOf(bytesWith(due.messages), MEMBERS)).messages;
  for (const { id } of messages) posted.add(id);
  for (const fragment of fragmentsOf({ ...blank, messages }, member.keys.identity, capacity)) {
    envelopes.push({ author: member.keys.nostr, bytes: member.sealer.seal(fragment, boxes) });
  }
}

for (let n = 0; n < MESSAGES; n++) {
  const member = must(members[n % MEMBERS], 'a member');
  const now = START + (n * 86_400_000) / MESSAGES;
  if (n > 0) post(member, now);
  const [record] = member.writer.write([
    { sentAt: now, type: TEXT, content: Buffer.alloc(100, 'x') },
  ]);
  pending.push({ ...must(record, 'one record'), author: member.sender.key });
  post(member, now);
}
const bytes = envelopes.reduce((sum, envelope) => sum + envelope.bytes.length, 0);
console.log(
  `${envelopes.length} events with ${(bytes / 1e6).toFixed(1)} MB of envelopes, before base64`,
);

// The last recipient has to try every box.
const sealer = new Sealer(must(members.at(-1), 'a member').keys);
const assembler = new LetterAssembler();
const begun = performance.now();
for (const [index, { author, bytes: envelope }] of envelopes.slice(-OPENED).entries()) {
  const opened = sealer.open(envelope);
  assert(
    opened.ok &&
      assembler.add({ author, createdAt: START, id: String(index) }, opened.value) !== null,
    'it opens',
  );
}
console.log(
  `${OPENED} envelopes opened, and their letters' signatures verified: ${Math.round(performance.now() - begun)} ms`,
);

const reporter: Reporter = {
  onTestCaseAnnotate: ({ fullName }, { message }) => console.log(`${fullName}: ${message}`),
  onTestCaseResult: (test) => {
    for (const { message } of test.result().errors ?? []) console.error(message);
  },
};
await startVitest(['scenarios/volume.story'], {
  run: true,
  project: 'stories',
  reporters: [reporter],
  env: { LOCKSTEP_BENCHMARK: '1' },
});
