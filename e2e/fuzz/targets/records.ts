/**
 * Fuzzes record bodies. Each must decode unambiguously or be rejected, have one id, and keep that id and its place in
 * the hash chain after its content is deleted.
 */
import { sha256 } from '../../../main/peer/keys/identity.ts';
import { RecordVerifier } from '../../../main/peer/record/verification.ts';
import { UNNAMED_PROTOCOL } from '../../../shared/protocol-number.ts';
import { encodeInfoChange, encodePicture } from '../../../shared/record/group-info.ts';
import { idOf, keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { encodeCallSummary } from '../../../shared/calls/call-summary.ts';
import {
  encodeEdit,
  encodeFeatures,
  encodeFile,
  encodeHiding,
  encodeLinkPreview,
  encodeList,
  encodeReaction,
  encodeReducedPicture,
  encodeText,
} from '../../../shared/record/contents.ts';
import { decodeDeviceProof, encodeDeviceProof } from '../../../shared/record/device-proof.ts';
import { deletionIn, encodeAdminDeletion, erase } from '../../../shared/record/erasure.ts';
import { encodeBrowserPolicy, encodeLearner } from '../../../shared/record/learner.ts';
import {
  encodeClosing,
  encodeOption,
  encodePick,
  encodeSeatNotice,
} from '../../../shared/record/list.ts';
import {
  encodeCheckpointRecord,
  encodeMailKeys,
  encodeRelayChoice,
} from '../../../shared/record/mailbox.ts';
import { decodeKey, encodeKey } from '../../../shared/record/membership.ts';
import { type Payload, payloadOf } from '../../../shared/record/payload.ts';
import { encodeReach } from '../../../shared/record/reach.ts';
import {
  ADMIN_GROUP_INFO,
  ADMIN_LIST_CLOSING,
  ADMIN_SCHEDULE,
  ADMIN_TOPIC_MOVE,
  BLOB_POINTER,
  CHECKPOINT,
  ADMIN_DELETION,
  DELETION,
  DEVICE_PROOF,
  EDIT,
  FEATURES,
  FILE,
  FILE_SERVERS,
  GROUP_INFO,
  GROUP_NAME,
  HEIR_CLAIM,
  HIDING,
  INHERITANCE,
  LINK_PREVIEW,
  LIST,
  LIST_CLOSING,
  LIST_OPTION,
  LIST_PICK,
  MAILBOX,
  MAILBOX_KEY,
  MEMBER_NAME,
  MEMBER_PICTURE,
  REACH,
  REACTION,
  REDUCED_PICTURE,
  REPLACEMENT,
  SCHEDULE,
  SEAT_NOTICE,
  TEXT,
  TEXT_WITH_REFERENCES,
  TOPIC,
  TOPIC_ASSIGNMENT,
  TOPIC_MOVE,
} from '../../../shared/record/record-types.ts';
import {
  chainedPart,
  decodeRecord,
  encodeDeletion,
  digestOf,
  encodeRecord,
  ERASED,
  isAmendment,
  isControlRecord,
  isErased,
  recordId,
  NODE_BYTES,
  MERKLE_DEPTH_MAX,
} from '../../../shared/record/record.ts';
import { encodeScheduleChange } from '../../../shared/record/schedule.ts';
import {
  encodeTopicAssignment,
  encodeMove,
  encodeTopicAction,
} from '../../../shared/record/topic.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';
import { encodeBlobPointer, encodeFileServerChoice } from '../../../shared/record/file-servers.ts';

const group = new Uint8Array(16).fill(7);
const saying = { origin: group, author: keyOf(1), after: idOf(1), sentAt: 1_800_000_000_000 };
const signatures = new RecordVerifier(group);
const NOTHING = new Uint8Array(0);
const mentions = [
  { name: 'Łucja', who: keyOf(5) },
  { name: 'all', who: null },
];

const photo = {
  digest: 'cd'.repeat(32),
  size: 3_000_000,
  media: 'picture',
  width: 4000,
  height: 3000,
  name: 'Hütte 🛖.jpg',
  thumbnail: Buffer.from(`RIFF    WEBPVP8X${'\0'.repeat(8)}?\0\0?\0\0${'x'.repeat(30)}`, 'latin1'),
} as const;

const preview = {
  address: 'https://hütte.example/zimmer?nacht=2#preise',
  title: 'Hütte Łąka – Zimmer 🛖',
  site: 'Alpenhütten',
  picture: photo.thumbnail,
};
const bare = { address: 'https://a.example', title: 'A', site: '', picture: NOTHING };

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
  return { id: idOf(2), author, after: id, sentAt, body: record(DELETION, encodeDeletion(id)) };
}

export function records(): FuzzTarget {
  const text = record(TEXT, Buffer.from('Grüße aus Łódź 👋'), 3);
  const message = messageWith(text);
  const erased = message === null ? null : erase(sha256, message, deletionFor(message));
  const bodies = [
    text,
    erased ?? NOTHING,
    record(TEXT, NOTHING),
    record(DELETION, encodeDeletion(idOf(3))),
    record(
      ADMIN_DELETION,
      encodeAdminDeletion({ message: idOf(3), by: keyOf(2), additions: [idOf(4)] }),
    ),
    record(GROUP_NAME, Buffer.from('Lake weekend')),
    record(MEMBER_NAME, Buffer.from('Ada'), MERKLE_DEPTH_MAX),
    record(
      TEXT_WITH_REFERENCES,
      encodeText({ replyTo: idOf(4), text: 'Yes, @Łucja and @all', mentions }),
    ),
    record(
      FILE,
      encodeFile({ replyTo: idOf(4), text: 'Look, @Łucja and @all', mentions, file: photo }),
    ),
    record(EDIT, encodeEdit({ message: idOf(4), text: 'No, @Łucja and @all', mentions })),
    record(REACTION, encodeReaction({ message: idOf(4), emoji: '👩🏽‍💻', isOn: true })),
    record(LINK_PREVIEW, encodeLinkPreview({ message: idOf(4), preview })),
    record(LINK_PREVIEW, encodeLinkPreview({ message: idOf(4), preview: bare })),
    record(REDUCED_PICTURE, encodeReducedPicture({ message: idOf(4), picture: photo.thumbnail })),
    record(FEATURES, encodeFeatures({ features: 6, protocol: 5 })),
    record(HIDING, encodeHiding({ message: idOf(4), isHidden: true })),
    ...[REPLACEMENT, HEIR_CLAIM, INHERITANCE].map((type) => record(type, encodeKey(keyOf(2)))),
    record(
      DEVICE_PROOF,
      encodeDeviceProof({ id: keyOf(6), signature: new Uint8Array(64).fill(5), colour: 11 }),
    ),
    ...listsAndTopics(),
    ...mailboxRecords(),
    ...groupInfoRecords(),
    record(99, Buffer.from('of a newer version')),
  ];
  const valid = bodies.map((body) => [body]);
  return { draw: mutatedInputs({ valid }), check: checkBody, shortRuns: 50_000, limitMs: 50 };
}

function listsAndTopics(): readonly Uint8Array[] {
  const [message, topic] = [idOf(4), 'c0ffee00c0ffee00'];
  const options = [
    { label: 'Łucja’s car 🚗', seats: 4 },
    { label: '', seats: 0 },
  ];
  return [
    record(
      LIST,
      encodeList(
        { text: 'Who drives, @Łucja and @all?', mentions },
        { style: 'list', isSingle: true, options },
      ),
    ),
    record(LIST_PICK, encodePick({ message, option: 2, isOn: true })),
    record(LIST_OPTION, encodeOption({ message, option: 3, label: 'Zug', seats: 0 })),
    ...[SCHEDULE, ADMIN_SCHEDULE].map((type) => {
      const schedule = { isAllDay: type === SCHEDULE, start: 0, end: 86_400_000, place: 'Kai 3' };
      return record(
        type,
        encodeScheduleChange({ message, schedule, isCancelled: false, notice: message }),
      );
    }),
    record(SEAT_NOTICE, encodeSeatNotice({ message, who: 'ab'.repeat(32) })),
    record(LIST_CLOSING, encodeClosing({ message })),
    record(ADMIN_LIST_CLOSING, encodeClosing({ message })),
    record(TOPIC_ASSIGNMENT, encodeTopicAssignment({ topic })),
    record(TOPIC_MOVE, encodeMove({ message, topic })),
    record(ADMIN_TOPIC_MOVE, encodeMove({ message, topic: null })),
    record(TOPIC, encodeTopicAction({ topic, verb: 'open', name: 'Hütte' })),
    record(TOPIC, encodeTopicAction({ topic, verb: 'close' })),
    record(TOPIC, encodeTopicAction({ topic, verb: 'announce' })),
  ];
}

function groupInfoRecords(): readonly Uint8Array[] {
  const picture = { digest: photo.digest, size: 40_000 };
  return [
    record(GROUP_INFO, encodeInfoChange({ verb: 'pin', message: idOf(4), author: keyOf(2) })),
    record(GROUP_INFO, encodeInfoChange({ verb: 'unpin', message: idOf(4) })),
    record(GROUP_INFO, encodeInfoChange({ verb: 'describe', text: 'Hütte 🛖\n3. bis 5. Juli' })),
    record(GROUP_INFO, encodeInfoChange({ verb: 'picture', picture })),
    record(ADMIN_GROUP_INFO, encodeInfoChange({ verb: 'picture', picture: null })),
    record(ADMIN_GROUP_INFO, encodeInfoChange({ verb: 'restrict', isOn: true })),
    record(MEMBER_PICTURE, encodePicture(picture)),
    record(MEMBER_PICTURE, encodePicture(null)),
  ];
}

function mailboxRecords(): readonly Uint8Array[] {
  const member = { id: 2, key: keyOf(2), name: 'Łucja', address: '' };
  const keys = { member, nostr: keyOf(3), box: keyOf(4), signature: new Uint8Array(64).fill(5) };
  return [
    record(MAILBOX, encodeRelayChoice({ relays: ['wss://relay.example/a', 'ws://[::1]:7447'] })),
    record(MAILBOX, encodeRelayChoice({ relays: [] })),
    record(FILE_SERVERS, encodeFileServerChoice({ servers: ['https://files.example'] })),
    record(BLOB_POINTER, encodeBlobPointer({ target: idOf(4), parts: ['ab'.repeat(32)] })),
    record(MAILBOX_KEY, encodeMailKeys(keys)),
    record(MAILBOX_KEY, encodeMailKeys(null)),
    record(REACH, encodeReach({ isAnywhere: true })),
    record(CHECKPOINT, encodeCheckpointRecord({ seq: 7, hash: new Uint8Array(32).fill(6) })),
  ];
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
  const content =
    contentOf(payload, decoded.type) ?? opaqueContentOf(decoded.type, decoded.content);
  if (content !== null) {
    assertInvariant(
      Buffer.compare(content, decoded.content) === 0,
      `a ${payload.kind} has two encodings`,
    );
  }
  checkErasing(message);
}

/** Re-encodes a record; null for one without content of its own. */
function contentOf(payload: Payload, type: number): Uint8Array | null {
  switch (payload.kind) {
    case 'text':
      if (payload.file !== undefined) return encodeFile({ ...payload, file: payload.file });
      if (payload.list !== undefined) return encodeList(payload, payload.list);
      return type === TEXT ? Buffer.from(payload.text) : encodeText(payload);
    case 'edit':
      return encodeEdit(payload);
    case 'reaction':
      return encodeReaction(payload);
    case 'link-preview':
      return encodeLinkPreview(payload);
    case 'reduced-picture':
      return encodeReducedPicture(payload);
    case 'pick':
      return encodePick(payload);
    case 'option':
      return encodeOption(payload);
    case 'closing':
      return encodeClosing(payload);
    case 'schedule':
      return encodeScheduleChange(payload);
    case 'call':
      return encodeCallSummary(payload);
    case 'seat-notice':
      return encodeSeatNotice(payload);
    case 'topic-assignment':
      return encodeTopicAssignment(payload);
    case 'move':
      return encodeMove(payload);
    case 'topic':
      return encodeTopicAction(payload);
    case 'mailbox':
      return encodeRelayChoice(payload);
    case 'mailbox-key':
      return encodeMailKeys(payload.keys);
    case 'learner':
      return encodeLearner(payload);
    case 'file-servers':
      return encodeFileServerChoice(payload);
    case 'reach':
      return encodeReach(payload);
    case 'blob-pointer':
      return encodeBlobPointer(payload);
    case 'browsers':
      return encodeBrowserPolicy(payload);
    case 'checkpoint':
      return encodeCheckpointRecord(payload);
    case 'features':
      return payload.protocol === UNNAMED_PROTOCOL ? null : encodeFeatures(payload);
    case 'group-info':
      return encodeInfoChange(payload.change);
    case 'member-picture':
      return encodePicture(payload.picture);
    case 'replacement':
      return encodeKey(payload.who);
    case 'hiding':
      return encodeHiding(payload);
    case 'deletion':
      return type === DELETION ? encodeDeletion(payload.message) : null;
    default:
      return null;
  }
}

/** Re-encodes a record that only its own feature reads; null for any other, or a malformed one. */
function opaqueContentOf(type: number, content: Uint8Array): Uint8Array | null {
  const proof = type === DEVICE_PROOF ? decodeDeviceProof(content) : null;
  const claimed = type === HEIR_CLAIM ? decodeKey(content) : null;
  if (proof !== null) return encodeDeviceProof(proof);
  return claimed === null ? null : encodeKey(claimed);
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
