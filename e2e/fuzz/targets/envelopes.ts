/**
 * Fuzzes the mailbox's layers. An input's first byte selects the layer that is mutated; the layers around it are sealed and
 * signed validly, as a member could.
 */
import { isDeepStrictEqual } from 'node:util';
import { concatBytes } from '../../../main/util/bytes.ts';
import { identityFromPrivateKey } from '../../../main/peer/keys/identity.ts';
import { founder, ticketBy } from '../../../main/peer/keys/testing/groups.ts';
import {
  envelopeCapacity,
  openWithKey,
  Sealer,
  sealWithKey,
} from '../../../main/peer/sealing/envelope.ts';
import { fragmentsOf, LetterAssembler } from '../../../main/peer/mailbox/fragments.ts';
import {
  openJoinRequest,
  sealJoinRequest,
} from '../../../main/peer/mailbox/joining/join-request.ts';
import { mailIdentityOf, signedMailKeys } from '../../../main/peer/sealing/mail-identity.ts';
import { decodeLetter, encodeLetter, type Letter } from '../../../shared/mailbox/letter.ts';
import { decodeJoinPushes, encodeJoinPushes } from '../../../shared/push/join-push-codec.ts';
import { PROTOCOL } from '../../../shared/protocol-number.ts';
import {
  chain,
  epoch,
  idOf,
  keyOf,
  memberOf,
  messageOf,
} from '../../../shared/protocol/testing/entries.ts';
import { POSITION_ZERO } from '../../../shared/protocol/types.ts';
import { TEXT } from '../../../shared/record/record-types.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const ada = mailIdentityOf(identityFromPrivateKey(new Uint8Array(32).fill(1)));
const ben = mailIdentityOf(identityFromPrivateKey(new Uint8Array(32).fill(2)));
const [sealer, opener] = [new Sealer(ada), new Sealer(ben)];
const sender = { ...memberOf(1), key: ada.identity.publicKey };
const event = { author: ada.nostr, id: keyOf(9) };
const [hash, signature] = [new Uint8Array(32).fill(3), new Uint8Array(64).fill(4)];
const joinKey = new Uint8Array(32).fill(5);
const NOTHING = new Uint8Array(0);

const receiptOnly: Letter = {
  groupId: new Uint8Array(16).fill(7),
  sender,
  sentAt: 1_800_000_000_000,
  recipients: [1, 2],
  receipt: {
    commit: 2,
    promised: epoch(1, 3),
    coveredTo: 2,
    ackRanges: [{ author: keyOf(2), first: idOf(3), last: idOf(4) }],
    wantsRefill: true,
    readTo: 1,
  },
  segment: null,
  checkpoints: [],
  messages: [],
  fork: NOTHING,
  welcome: null,
  protocol: PROTOCOL,
};
const entries = chain(epoch(1, 3), ['leader', messageOf(1, 1), messageOf(2, 1, 1)]).map(
  (entry) => ({ ...entry, hash }),
);
const full: Letter = {
  ...receiptOnly,
  push: {
    canPush: true,
    at: 1,
    claimed: [1],
    released: [2],
    pushedTo: [3],
    held: [4],
    subscriptions: [
      { owner: ada.identity.publicKey, version: 1, content: '{}', signature: 'ab'.repeat(64) },
    ],
  },
  blobs: {
    has: [1],
    wants: [2],
    triedPointer: 3,
    pointer: {
      to: [1],
      key: keyOf(5),
      parts: [keyOf(6)],
      checkpoint: { by: keyOf(3), seq: 3, hash: keyOf(7), signature: 'cd'.repeat(64) },
    },
  },
  segment: { prev: POSITION_ZERO, prevHash: hash, entries },
  checkpoints: [{ by: keyOf(3), seq: 3, hash, signature }],
  messages: [messageOf(3, 2), messageOf(4, 2, 3)],
  fork: hash,
  welcome: { credentials: signature, hasHistory: true, members: [memberOf(2), memberOf(3)] },
};
const content = Uint8Array.from(Buffer.from('the content of an envelope'));
const keys = signedMailKeys(ada, sender);

export function envelopes(): FuzzTarget {
  const admission = { invite: ticketBy(founder).invite, joiner: sender.key, signature };
  const greetings = [{ ...messageOf(1, 1), author: sender.key, body: Uint8Array.of(TEXT) }];
  const request =
    openWithKey(
      joinKey,
      sealJoinRequest({ admission, keys, isLearner: true, greetings, protocol: PROTOCOL }, joinKey),
    ) ?? NOTHING;
  assertInvariant(
    openJoinRequest(sealWithKey(joinKey, request), joinKey)?.protocol === PROTOCOL,
    'a join request loses its protocol number',
  );
  const letters = [receiptOnly, full].map(encodeLetter);
  assertInvariant(
    letters.every((bytes) => receive(bytes) !== null),
    'a valid letter is refused',
  );
  const tokens = [{ expiresAt: 2, authorization: 'vapid' }];
  const joinPush = { name: 'Ada', endpoint: 'https://a', topic: 'b', body: 'cc', tokens };
  const joinPushes = encodeJoinPushes({ joinPushes: [joinPush], writtenAt: 1 });
  const layers = [
    mutatedInputs({ valid: [[sealer.seal(content, [ada.box, ben.box])]] }),
    mutatedInputs({
      valid: [200, 2_000].map((capacity) => fragmentsOf(full, ada.identity, capacity)),
    }),
    mutatedInputs({ valid: letters.map((bytes) => [bytes]) }),
    // Without the padding, most mutations hit a field.
    mutatedInputs({
      valid: [[request], [request.subarray(0, request.findLastIndex((byte) => byte !== 0) + 4)]],
    }),
    mutatedInputs({ valid: [[joinPushes.subarray(0, 80)]] }),
  ];
  return {
    draw: (random) => {
      const draw = random.pick(layers);
      return [Uint8Array.of(layers.indexOf(draw)), ...draw(random)];
    },
    check: ([layer, ...parts]) =>
      [checkEnvelope, checkFragments, checkLetter, checkJoinRequest, checkJoinPushes][
        layer?.[0] ?? 0
      ]?.(parts),
    shortRuns: 2_000,
    limitMs: 200,
  };
}

function checkEnvelope([envelope = NOTHING]: FuzzInput): void {
  const opened = opener.open(envelope);
  assertInvariant(
    !opened.ok || Buffer.compare(opened.value.content, content) === 0,
    'an envelope opens to other content',
  );
  assertInvariant(
    openJoinRequest(envelope, joinKey) === null,
    'an envelope opens as a join request',
  );
}

function checkFragments(fragments: FuzzInput): void {
  const assembler = new LetterAssembler();
  for (const fragment of fragments) {
    const received = assembler.add(event, { box: ada.box, content: fragment });
    const isSame =
      received === null || Buffer.compare(encodeLetter(received.letter), encodeLetter(full)) === 0;
    assertInvariant(isSame, 'an altered letter counts as signed');
  }
}

/** Signs and seals any bytes as Ada's letter, and opens them as Ben. */
function receive(bytes: Uint8Array): Letter | null {
  const signed = ada.identity.sign(concatBytes(Buffer.from('lockstep letter\0'), bytes));
  const fragment = concatBytes(new Uint8Array(8), Uint8Array.of(0, 1), signed, bytes);
  if (fragment.length > envelopeCapacity(1)) return null;
  const opened = opener.open(sealer.seal(fragment, [ben.box]));
  assertInvariant(opened.ok, 'a sealed envelope does not open');
  return new LetterAssembler().add(event, opened.value)?.letter ?? null;
}

function checkLetter([bytes = NOTHING]: FuzzInput): void {
  const letter = receive(bytes);
  if (letter === null) return;
  assertInvariant(letter.sender.key === sender.key, 'a letter passes under another sender’s key');
  const again = decodeLetter(Uint8Array.from(encodeLetter(letter)));
  // A section that was absent comes back empty.
  const expected = { ...again, ...letter };
  assertInvariant(isDeepStrictEqual(again, expected), 'a letter changes when it is encoded again');
}

function checkJoinRequest([plain = NOTHING]: FuzzInput): void {
  const request = openJoinRequest(sealWithKey(joinKey, plain), joinKey);
  assertInvariant(
    request === null || isDeepStrictEqual(request.keys, keys),
    'altered mail keys count as signed',
  );
}

function checkJoinPushes([bytes = NOTHING]: FuzzInput): void {
  const dated = decodeJoinPushes(bytes);
  if (dated === null) return;
  const again = decodeJoinPushes(encodeJoinPushes(dated));
  assertInvariant(
    JSON.stringify(again) === JSON.stringify(dated),
    'join pushes change when they are encoded again',
  );
}
