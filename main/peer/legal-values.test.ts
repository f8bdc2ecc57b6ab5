/** Whatever a member may legally have fits into everything that carries it: no encoder asserts, and each value decodes unchanged. */
import { HAS_MAX, HISTORY_PARTS_MAX, WANTS_MAX } from '../../shared/mailbox/blob-section.ts';
import { DEVICES_MAX } from '../../shared/mailbox/directory.ts';
import { GREETINGS_BYTES_MAX } from '../../shared/mailbox/early-message.ts';
import { ACK_RANGES_MAX, type Letter } from '../../shared/mailbox/letter.ts';
import { SUBSCRIPTIONS_BYTES } from '../../shared/mailbox/machine.ts';
import { mentionCandidates, MENTIONS_MAX, resolveMentions } from '../../shared/mentions.ts';
import {
  INVITE_USES_MAX,
  PEER_ID_MAX,
  RECORD_BYTES_MAX,
  TEXT_BYTES_MAX,
  TIME_MAX,
  VOTERS_MAX,
} from '../../shared/model.ts';
import { PROTOCOL } from '../../shared/protocol-number.ts';
import type { ProtocolFrame } from '../../shared/protocol/frames.ts';
import { ADDRESSES_MAX } from '../../shared/protocol/membership/addresses.ts';
import { pendingReadsOf } from '../../shared/protocol/pending-reads.ts';
import {
  decodeProtocolFrame,
  encodeProtocolFrame,
  encodeVoters,
} from '../../shared/protocol/wire/codec.ts';
import { framedLength } from '../../shared/protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../../shared/protocol/wire/utf8.ts';
import { subscriptionsWithin } from '../../shared/push/section.ts';
import { encodeSubscription } from '../../shared/push/subscription.ts';
import { descriptionProblem } from '../../shared/record/group-info.ts';
import { listOptionProblem, OPTIONS_MAX, SEATS_MAX } from '../../shared/record/list.ts';
import {
  decodeValue,
  DIRECT,
  encodeValue,
  GROUP_INFO,
  GROUP_NAME,
  LEARNER,
  LIST_OPTION,
  MAILBOX,
  MAILBOX_KEY,
  MEMBER_NAME,
  TEXT,
  TEXT_WITH_REFERENCES,
} from '../../shared/record/record-types.ts';
import { RECORD_OVERHEAD_MAX } from '../../shared/record/record.ts';
import { ok } from '../../shared/util/result.ts';
import { hexOf } from '../util/bytes.ts';
import { EVIDENCE_BYTES_MAX } from './admission/admission-control.ts';
import { createGroup } from './keys/group-id.ts';
import { identityFromPrivateKey, sha256 } from './keys/identity.ts';
import {
  admissionFor,
  bearerInviteOf,
  createInvite,
  formatInvite,
  parseAnyLink,
  seedsFor,
} from './keys/invite.ts';
import { fragmentsOf, LetterAssembler } from './mailbox/fragments.ts';
import {
  type JoinRequest,
  openJoinRequest,
  sealJoinRequest,
} from './mailbox/joining/join-request.ts';
import { composeWelcome } from './mailbox/joining/welcome.ts';
import { decodeCredentials, INVITE_CHAIN_MAX } from './network/connection/credentials.ts';
import { FRAME_HEADER_BYTES, writeFrameHeader } from './network/connection/frame-codec.ts';
import {
  credentialsFrame,
  decodeHello,
  decodeRefuse,
  type Hello,
  helloFrame,
  refuseFrame,
} from './network/connection/handshake.ts';
import { CREDENTIALS_BYTES_MAX, UNAUTHENTICATED_FRAME_BYTES_MAX } from './network/limits.ts';
import { envelopeCapacity } from './sealing/envelope.ts';
import { mailIdentityOf, signedMailKeys } from './sealing/mail-identity.ts';
import {
  ADDRESSES,
  groupNameOf,
  LETTERS,
  longest,
  longestSubscription,
  memberNameOf,
  membersLike,
  RELAY_LISTS,
} from './testing/legal-values.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

const U32_MAX = 2 ** 32 - 1;
const ID = 'ffffffff-ffff-7fff-bfff-ffffffffffff';
const bytes = (length: number): Uint8Array => new Uint8Array(length).fill(TEXT);
const many = <Item>(length: number, item: Item): Item[] => Array.from({ length }, () => item);

const identity = identityFromPrivateKey(bytes(32));
const mailIdentity = mailIdentityOf(identity);
const group = createGroup(identity.publicKey);
const epoch = { number: 2 ** 48, leader: PEER_ID_MAX };

/** The first value of each is the largest. */
const CHOICES = {
  letter: LETTERS,
  address: ADDRESSES,
  device: ['recovery', 'link', undefined],
  other: ['f'.repeat(64), '1'.repeat(64)],
  relays: RELAY_LISTS,
  seq: [2 ** 52, 2 ** 32, 1],
  time: [TIME_MAX, 2 ** 32, 0],
};

/** Checks the largest values together, and then random combinations. */
function forAll(check: (values: Values) => void | Promise<void>): Promise<void> {
  const each = (pick) =>
    Object.fromEntries(Object.entries(CHOICES).map(([name, all]) => [name, pick(all)]));
  const worlds = fc.record(each((all) => fc.constantFrom(...all)));
  return fc.assert(
    fc.asyncProperty(worlds, async (world) => check(valuesOf(world))),
    { examples: [[each((all) => all[0])]], numRuns: 8 },
  );
}

/** What a member at every limit has. */
function valuesOf(world) {
  const { address, device, letter, other, seq, time } = world;
  const member = { id: PEER_ID_MAX, key: identity.publicKey, name: memberNameOf(letter), address };
  const voters = membersLike({ ...member, key: other }, VOTERS_MAX);
  const message = {
    id: ID,
    author: member.key,
    after: ID,
    sentAt: time,
    body: bytes(RECORD_BYTES_MAX),
  };
  const entry = { ...message, kind: 'message', seq: seq + 1, epoch, hash: bytes(32) };
  const entries = [entry, { ...entry, kind: 'voters', body: encodeVoters(voters) }];
  const terms = { ...(device && { device }), until: time, uses: INVITE_USES_MAX };
  const bearerInvite = bearerInviteOf(identity, createInvite(identity, terms));
  const admission = admissionFor(bearerInvite, identity);
  const position = { epoch, seq };
  return { ...world, admission, bearerInvite, entries, member, message, position, voters };
}

type Values = ReturnType<typeof valuesOf>;

function helloOf({ member, time }: Values): Hello {
  return {
    ...member,
    protocol: PROTOCOL,
    features: U32_MAX,
    groupId: group.id,
    promised: epoch,
    nonce: U32_MAX,
    upMs: time,
  };
}

/** A letter without records and sections. */
function letterOf({ member, other, seq, time }: Values): Letter {
  const ackRanges = many(ACK_RANGES_MAX, { author: other, first: ID, last: ID });
  return {
    groupId: group.id,
    sender: member,
    sentAt: time,
    recipients: many(DEVICES_MAX, U32_MAX),
    receipt: {
      commit: seq,
      promised: epoch,
      coveredTo: seq,
      ackRanges,
      wantsRefill: true,
      readTo: seq,
    },
    segment: null,
    checkpoints: many(4, { by: other, seq, hash: bytes(32), signature: bytes(64) }),
    messages: [],
    fork: bytes(EVIDENCE_BYTES_MAX),
    welcome: null,
    protocol: PROTOCOL,
  };
}

function joinRequestOf({ admission, member, message, time }: Values): JoinRequest {
  return {
    admission,
    keys: signedMailKeys(mailIdentity, member),
    isLearner: true,
    greetings: [{ ...message, body: bytes(GREETINGS_BYTES_MAX - framedLength(0)) }],
    pushedAt: time,
    protocol: PROTOCOL,
  };
}

function signedSubscription(content: string, { member, time }: Values) {
  return { owner: member.key, version: time, content, signature: 'f'.repeat(128) };
}

/** The sections that the poster adds to a letter. */
function sectionsOf(
  values: Values,
): Pick<Letter, 'push' | 'blobs' | 'pendingReads' | 'topicReads'> {
  const { letter, member, other, seq, time, voters } = values;
  const json = encodeSubscription(longestSubscription(letter), member.key);
  const all = many(DEVICES_MAX, signedSubscription(new TextDecoder().decode(json), values));
  const ids = many(DEVICES_MAX, U32_MAX);
  const claim = { at: time, claimed: ids, released: ids, pushedTo: ids };
  const checkpoint = { by: other, seq, hash: other, signature: other + other };
  return {
    push: {
      ...claim,
      canPush: true,
      held: ids,
      subscriptions: subscriptionsWithin(SUBSCRIPTIONS_BYTES, all),
    },
    blobs: {
      has: many(HAS_MAX, U32_MAX),
      wants: many(WANTS_MAX, U32_MAX),
      triedPointer: U32_MAX,
      pointer: { to: ids, key: other, parts: many(HISTORY_PARTS_MAX, other), checkpoint },
    },
    pendingReads: pendingReadsOf(Object.fromEntries(voters.map(({ key }) => [key, ID]))),
    topicReads: { '00ffee00c0ffee0f': Number.MAX_SAFE_INTEGER, ffffffff00000000: 1 },
  };
}

/** The longest invite chain, of people's invites. */
function credentialsOf({ admission, seq }: Values) {
  const { device: _, ...invite } = admission.invite;
  const link = { invite, joiner: admission.joiner, signature: admission.signature };
  return {
    kind: 'member',
    roots: group.roots,
    seq,
    inviteChain: many(INVITE_CHAIN_MAX, link),
  } as const;
}

/** Compares byte arrays by their digests, which is quicker. */
function expectSame(actual: unknown, expected: unknown): void {
  const digested = (value: unknown): unknown =>
    JSON.parse(
      JSON.stringify(value, function (this: Record<string, unknown>, key, part) {
        return this[key] instanceof Uint8Array ? hexOf(sha256(this[key])) : part;
      }),
    );
  expect(digested(actual)).toEqual(digested(expected));
}

function expectToArrive(letter: Letter): void {
  const assembler = new LetterAssembler();
  const received = fragmentsOf(letter, identity, envelopeCapacity(DEVICES_MAX + 1)).map((content) =>
    assembler.add({ author: 'a', createdAt: 0, id: 'e' }, { box: 'b', content }),
  );
  expectSame(received.at(-1)?.letter ?? null, letter);
}

test('protocol frames', () =>
  forAll(({ entries, member, message, position, seq, voters }) => {
    const voterSet = voters.map(({ id, key }) => ({ id, key }));
    const log = { last: position, commitIndex: seq, voterSets: [voterSet, voterSet] };
    const run = { leader: PEER_ID_MAX, nonce: U32_MAX, counter: seq };
    const batches = entries.map((entry) => ({
      prev: position,
      entries: [entry],
      commitIndex: seq,
    }));
    const frames: ProtocolFrame[] = [
      { kind: 'join', member },
      { kind: 'addresses', members: membersLike(member, ADDRESSES_MAX), online: [member.id] },
      { kind: 'election', round: seq, last: position, voterSet },
      { kind: 'support', round: seq, ...log },
      { kind: 'promise', epoch, ...log },
      { kind: 'submit', messages: [message] },
      { kind: 'tentative', run, from: seq, messages: [message] },
      ...batches.map((batch) => ({ kind: 'accept', epoch, ...batch })),
      ...batches.map((batch) => ({ kind: 'entries', request: seq, matched: true, ...batch })),
    ];
    for (const frame of frames) {
      const sent = writeFrameHeader(encodeProtocolFrame(frame, FRAME_HEADER_BYTES));
      expectSame(decodeProtocolFrame(sent.subarray(FRAME_HEADER_BYTES)), ok(frame));
    }
  }));

test('handshake frames', () =>
  forAll((values) => {
    const hello = helloOf(values);
    const payload = helloFrame(hello).subarray(FRAME_HEADER_BYTES);
    expect(payload.length).toBeLessThanOrEqual(UNAUTHENTICATED_FRAME_BYTES_MAX);
    expect(helloFrame({ ...hello, name: 'J' }).length).toBe(helloFrame(hello).length);
    expectSame(decodeHello(payload), ok(hello));

    const credentials = credentialsOf(values);
    const shown = credentialsFrame(credentials).subarray(FRAME_HEADER_BYTES);
    expect(shown.length).toBeLessThanOrEqual(CREDENTIALS_BYTES_MAX);
    expectSame(decodeCredentials(shown), ok(credentials));

    const refusal = { code: 'GONE_ON', message: hello.name, evidence: bytes(EVIDENCE_BYTES_MAX) };
    expectSame(decodeRefuse(refuseFrame(refusal).subarray(FRAME_HEADER_BYTES)), ok(refusal));
  }));

test('letters', () =>
  forAll((values) => {
    const letter = { ...letterOf(values), ...sectionsOf(values) };
    expectToArrive({ ...letter, messages: [values.message] });
    for (const entry of values.entries) {
      const segment = { prev: values.position, prevHash: bytes(32), entries: [entry] };
      expectToArrive({ ...letter, segment });
    }
  }));

test('welcomes', () =>
  forAll(async (values) => {
    const { member, other, voters } = values;
    const deps = {
      composer: { withEntries: (letter: Letter) => letter },
      detachedMessages: { all: () => [] },
      directories: { mail: { choices: () => [] } },
      group: {
        self: member.key,
        admissionControl: { credentialsOf: () => credentialsOf(values) },
        roster: { admissionChainOf: () => [], rulingsFrom: () => ({}) },
      },
      history: { all: () => [], entries: () => [] },
      status: { current: () => ({ members: voters.map((one) => ({ ...one, voter: true })) }) },
      store: { readEntries: () => [] },
    };
    const snapshot = { blank: letterOf(values), commit: 0, pending: [] };
    const welcome = await composeWelcome(deps, other, snapshot);
    expect(welcome?.welcome?.members[0]).toEqual(voters[0]);
    expectToArrive({ ...welcome, ...sectionsOf(values) });
  }));

test('join requests, which all have one size', () =>
  forAll((values) => {
    const request = joinRequestOf(values);
    const withSubscription = (length: number) => ({
      ...request,
      signed: signedSubscription('s'.repeat(length), values),
    });
    const seal = (one: JoinRequest) => sealJoinRequest(one, bytes(32));
    const fitting = withSubscription(2_000);
    expectSame(openJoinRequest(seal(fitting), bytes(32)), fitting);
    // A longer subscription is left out.
    expectSame(openJoinRequest(seal(withSubscription(12_000)), bytes(32)), request);
    expect(seal(fitting).length).toBe(seal({ ...request, greetings: [] }).length);
  }));

test('links', () =>
  forAll(({ bearerInvite, device, letter, member, relays, voters }) => {
    const candidates = voters.map((voter) => ({ ...voter, up: true }));
    for (const listed of member.address === '' ? [relays] : [relays, undefined]) {
      const link = {
        groupId: group.id,
        bearerInvite,
        ...(device ? { person: member.key } : { hasPeople: true }),
        groupName: groupNameOf(letter),
        inviterName: member.name,
        seeds: seedsFor(candidates[0], candidates.slice(1), listed !== undefined),
        ...(listed && { relays: listed, origin: bytes(16) }),
      };
      expectSame(parseAnyLink(formatInvite(link)).link, ok(link));
    }
  }));

test('records', () =>
  forAll(({ letter, member, other, relays, voters }) => {
    const { name } = member;
    expect(decodeValue(MEMBER_NAME, encodeUtf8(name))?.name).toBe(name);
    expect(decodeValue(GROUP_NAME, encodeUtf8(groupNameOf(letter)))?.name).toBe(
      groupNameOf(letter),
    );

    const learner = { member: { ...member, address: '' }, isLearner: true };
    expectSame(decodeValue(LEARNER, encodeValue(LEARNER, learner)), learner);
    const keys = signedMailKeys(mailIdentity, member);
    expectSame(decodeValue(MAILBOX_KEY, encodeValue(MAILBOX_KEY, { keys })), { keys });
    const terms = { inviteKey: other, group: group.id, person: other, name };
    expectSame(decodeValue(DIRECT, encodeValue(DIRECT, terms)), terms);
    expectSame(decodeValue(MAILBOX, encodeValue(MAILBOX, { relays })), { relays });

    const text = longest(letter, (one) => descriptionProblem(one) === null);
    const change = { verb: 'describe', text } as const;
    expectSame(decodeValue(GROUP_INFO, encodeValue(GROUP_INFO, change)), change);
    const label = longest(letter, (one) => listOptionProblem({ label: one, seats: 0 }) === null);
    const option = { message: ID, option: OPTIONS_MAX, label, seats: SEATS_MAX };
    expectSame(decodeValue(LIST_OPTION, encodeValue(LIST_OPTION, option)), option);

    const members = voters.slice(0, MENTIONS_MAX);
    const typed = mentionCandidates(members).map((one) => `@${one.name}`);
    const mentioning = { ...resolveMentions(typed.slice(1).join(' '), members), replyTo: ID };
    expect(mentioning.mentions).toHaveLength(MENTIONS_MAX);
    expectSame(
      decodeValue(TEXT_WITH_REFERENCES, encodeValue(TEXT_WITH_REFERENCES, mentioning)),
      mentioning,
    );
    const reply = {
      text: longest(letter, (one) => encodeUtf8(one).length <= TEXT_BYTES_MAX),
      replyTo: ID,
    };
    expect(
      encodeValue(TEXT_WITH_REFERENCES, reply).length + RECORD_OVERHEAD_MAX,
    ).toBeLessThanOrEqual(RECORD_BYTES_MAX);
    expectSame(decodeValue(TEXT_WITH_REFERENCES, encodeValue(TEXT_WITH_REFERENCES, reply)), reply);
  }));
