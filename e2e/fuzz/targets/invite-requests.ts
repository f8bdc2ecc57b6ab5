/** Fuzzes both ends of an invite request: what a stranger sends to a peer's port, and what an impostor answers a guest. */
import { Duplex } from 'node:stream';
import { groupInviteIn } from '../../../main/peer/admission/ask-for-invite.ts';
import { identityFromPrivateKey, sha256 } from '../../../main/peer/keys/identity.ts';
import { formatInvite, parseInvite } from '../../../main/peer/keys/invite.ts';
import { InviteRequests } from '../../../main/peer/network/invite-requests.ts';
import {
  answerInviteRequest,
  sendInviteRequest,
} from '../../../main/platform/network/invite-request.ts';
import { hexOf } from '../../../main/util/bytes.ts';
import { INVITE_REFUSALS } from '../../../shared/invites/invite-request.ts';
import { MEMBER_NAME_LENGTH_MAX } from '../../../shared/model.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget, inputOf } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const nonce = new Uint8Array(16);

/** An input is the chunks of one direction. Both ends read it. */
export function inviteRequests(): FuzzTarget {
  const part = hexOf(nonce);
  const fixed = hexOf(sha256(nonce));
  const conversations = [
    ...['Ben', '\u001b[2J\n\u202eBen', 'ü'.repeat(MEMBER_NAME_LENGTH_MAX), 'x'.repeat(9_000)].map(
      (name) => [{ part, name }],
    ),
    [
      { part, name: 'Ben' },
      { part, name: 'Eve' },
    ],
    [{ part, name: 'Ben', pings: true }],
    [{ fixed, pings: true }, { part }, { refused: 'declined' }],
    ...INVITE_REFUSALS.map((refused) => [{ fixed }, { refused }]),
    ...[undefined, 'link', 'recovery'].map((device) => [
      { fixed },
      { part },
      { link: linkFor(device) },
    ]),
  ];
  return {
    draw: mutatedInputs({
      valid: conversations.map((lines) =>
        inputOf(...lines.map((line) => `${JSON.stringify(line)}\n`)),
      ),
      words: ['\n', 'null', '[]', '"__proto__"', '\\ud800', '\\u009b', 'join', 'device'],
    }),
    check: async (input) => {
      await checkMember(input);
      await checkGuest(input);
    },
    shortRuns: 500,
    limitMs: 100,
  };
}

function linkFor(device: string | undefined): string {
  const privateKey = new Uint8Array(32);
  const key = identityFromPrivateKey(privateKey).publicKey;
  const invite = { key, maker: key, until: 0, uses: 1, signature: new Uint8Array(64), device };
  return formatInvite({
    groupId: nonce,
    bearerInvite: { invite, privateKey },
    person: key,
    groupName: 'Club',
    seeds: ['10.0.0.1:6001'],
    relays: ['wss://relay.example.org'],
  });
}

function channelOf(input: FuzzInput) {
  const written: string[] = [];
  const chunks = input.filter(({ length }) => length > 0);
  const stream = new Duplex({
    read: () => void stream.push(chunks.shift() ?? null),
    write: (chunk, _encoding, done) => {
      written.push(String(chunk));
      done();
    },
  });
  return { stream: stream.on('error', () => undefined), binding: new Uint8Array(32), written };
}

async function checkMember(input: FuzzInput): Promise<void> {
  const names: string[] = [];
  const list = new InviteRequests<null>(
    {
      audienceOf: () => 'local',
      inviteTo: () => Promise.reject(new Error('an invite is made without consent')),
      onAdded: ({ name }) => void names.push(name),
      onRemoved: () => undefined,
    },
    () => 0,
  );
  const channel = channelOf(input);
  await answerInviteRequest(channel, { host: '10.0.0.66', isLocal: true }, (requester) =>
    list.handle(null, requester),
  );
  const [name = ''] = names;
  assertInvariant(
    names.length <= 1 && list.pending.length === 0,
    'a request outlives or shares its connection',
  );
  assertInvariant(
    name.length <= MEMBER_NAME_LENGTH_MAX && !/[\p{Cc}\u202e]/u.test(name),
    'a name is more than a short text',
  );
  assertInvariant(
    channel.written.every((line) =>
      /^\{"(fixed|part|refused)":"\w+"(,"pings":true)?\}\n$/.test(line),
    ),
    'a stranger learns something',
  );
  assertInvariant(
    names.length === 1 || !channel.written.join().includes('part'),
    'a stranger learns a number that no screen shows',
  );
}

async function checkGuest(input: FuzzInput): Promise<void> {
  let number = '';
  const answer = await sendInviteRequest(channelOf(input), 'Ben', (shown) => {
    number = shown;
  });
  if (!answer.ok)
    return assertInvariant(
      [...INVITE_REFUSALS, 'unreachable'].includes(answer.error),
      'an impostor chooses the reason',
    );
  assertInvariant(/^\d{4}$/.test(number), 'a link comes without a number');
  const link = groupInviteIn(answer.value);
  if (link === null) return;
  const parsed = parseInvite(link);
  assertInvariant(
    parsed.ok &&
      parsed.value.bearerInvite.invite.device === undefined &&
      parsed.value.relays === undefined,
    'the guest takes more than a plain invite',
  );
}
