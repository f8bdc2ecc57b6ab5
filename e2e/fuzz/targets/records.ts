/**
 * Fuzzes record bodies. Each must decode unambiguously or be rejected, have one id, and keep that id and its place in
 * the hash chain after its content is deleted.
 */
import { sha256 } from '../../../main/peer/keys/identity.ts';
import { RecordVerifier } from '../../../main/peer/record/verification.ts';
import { UNNAMED_PROTOCOL } from '../../../shared/protocol-number.ts';
import { idOf, keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { declarationOf, type RecordType } from '../../../shared/record/declaration.ts';
import { deletionIn, erase } from '../../../shared/record/erasure.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import {
  decodeValue,
  DELETION,
  encodeValue,
  FEATURES,
  TEXT,
} from '../../../shared/record/record-types.ts';
import {
  chainedPart,
  decodeRecord,
  digestOf,
  encodeRecord,
  ERASED,
  isAmendment,
  isControlRecord,
  isErased,
  MERKLE_DEPTH_MAX,
  NODE_BYTES,
  recordId,
  valueIn,
} from '../../../shared/record/record.ts';
import { Random } from '../../../shared/util/random.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { drawValue } from '../layout-values.ts';
import { mutatedInputs } from '../mutate.ts';

const group = new Uint8Array(16).fill(7);
const saying = { origin: group, author: keyOf(1), after: idOf(1), sentAt: 1_800_000_000_000 };
const signatures = new RecordVerifier(group);
const NOTHING = new Uint8Array(0);
const SAMPLES_PER_TYPE = 12;

/** A record with a path of this many steps. */
function record(type: number, content: Uint8Array, steps = 0): Uint8Array {
  const path = new Uint8Array(steps * NODE_BYTES).fill(3);
  const proof = { leafIndex: 0, path, signature: new Uint8Array(64).fill(1) };
  return encodeRecord({ type, salt: new Uint8Array(16).fill(2), content }, proof);
}

/** The message with this body, under its own id; null for a body that can have none. */
function messageWith(body: Uint8Array): Message | null {
  const digest = digestOf(sha256, saying, body);
  if (digest === null) return null;
  const { author, after, sentAt } = saying;
  return { id: recordId(sentAt, digest), author, after, sentAt, body };
}

/** The proof with which the author deletes a message. */
function deletionFor({ id, author, sentAt }: Message): Message {
  return {
    id: idOf(2),
    author,
    after: id,
    sentAt,
    body: record(DELETION, encodeValue(DELETION, { message: id })),
  };
}

export function records(): FuzzTarget {
  const text = record(TEXT, Buffer.from('Grüße aus Łódź 👋'), 3);
  const message = messageWith(text);
  const erased = message === null ? null : erase(sha256, message, deletionFor(message));
  const bodies = [
    text,
    erased ?? NOTHING,
    record(126, Buffer.from('of a newer version')),
    ...declaredRecords(),
  ];
  const valid = bodies.map((body) => [body]);
  return { draw: mutatedInputs({ valid }), check: checkBody, shortRuns: 50_000, limitMs: 50 };
}

/** Valid records of every declared type. */
function declaredRecords(): readonly Uint8Array[] {
  const random = new Random(1);
  return Array.from({ length: ERASED }, (_, type) => type as RecordType<unknown>).flatMap(
    (type) => {
      const layout = declarationOf(type)?.layout;
      if (layout === undefined) return [];
      return Array.from({ length: SAMPLES_PER_TYPE }, () => {
        const content = encodeValue(type, drawValue(layout, random));
        assertInvariant(decodeValue(type, content) !== null, `a valid ${type} is rejected`);
        return record(type, content, random.between(0, MERKLE_DEPTH_MAX));
      });
    },
  );
}

function checkBody([body = NOTHING]: FuzzInput): void {
  const decoded = decodeRecord(body);
  const payload = payloadOf(body);
  const message = messageWith(body);
  assertInvariant(
    (decoded === null) === (message === null),
    'a record without an id, or an id without one',
  );
  if (decoded === null || message === null) {
    const saysNothing = payload.kind === 'unknown' || payload.kind === 'opaque';
    assertInvariant(saysNothing, `what is no record says ${payload.kind}`);
    return;
  }
  const left = isAmendment(body) ? 'opaque' : 'erased';
  assertInvariant(
    !isErased(body) || payload.kind === left,
    `an erased record says ${payload.kind}`,
  );
  if (isErased(body)) {
    // A deletion may be present, but no input carries a validly signed one.
    const frame = { kind: 'submit', messages: [message] } as const;
    assertInvariant(!signatures.areIntact(frame), 'a text counts as deleted without its author');
    return;
  }
  const again = encodeRecord(decoded, decoded.proof);
  assertInvariant(Buffer.compare(again, body) === 0, 'a record is encoded to other bytes');
  checkContent(body, decoded.type as RecordType<unknown>, decoded.content);
  checkErasing(message);
}

function checkContent(body: Uint8Array, type: RecordType<unknown>, content: Uint8Array): void {
  const declared = declarationOf(type);
  if (declared === undefined) return;
  const value = decodeValue(type, content);
  const hasPayload = payloadOf(body).kind === declared.kind;
  assertInvariant(
    hasPayload === (value !== null && declared.kind !== undefined),
    `the payload of a ${type} disagrees with its layout`,
  );
  // A stored announcement may lack its protocol number, which the encoder always writes.
  if (value === null || valueIn(FEATURES, body)?.protocol === UNNAMED_PROTOCOL) return;
  assertInvariant(
    Buffer.compare(encodeValue(type, value), content) === 0,
    `a ${type} has two encodings`,
  );
}

function checkErasing(message: Message): void {
  const deletion = deletionFor(message);
  const body = erase(sha256, message, deletion);
  assertInvariant(
    (body === null) === isControlRecord(message.body),
    'an act is erased, or a text is not',
  );
  if (body === null) return;
  const erased = { ...message, body };
  const left = isAmendment(body) ? 'opaque' : 'erased';
  assertInvariant(payloadOf(body).kind === left, 'what is erased says something');
  assertInvariant(body[0] === ((message.body[0] ?? 0) | ERASED), 'the type is lost');
  assertInvariant(messageWith(body)?.id === message.id, 'the id changes with the content');
  const parts = [body, message.body].map((bytes) => chainedPart(sha256, bytes).slice());
  assertInvariant(
    Buffer.compare(parts[0] ?? NOTHING, parts[1] ?? NOTHING) === 0,
    'the chain breaks',
  );
  const found = deletionIn(erased)?.body ?? NOTHING;
  assertInvariant(Buffer.compare(found, deletion.body) === 0, 'the deletion is lost');
  assertInvariant(erase(sha256, erased, deletion) === null, 'it is erased twice');
}
