/**
 * The decoded payload of a record. It has this shape from the log to the renderer; only the JSON interface maps it to other
 * fields (main/export/entry-fields.ts). Decoding is strict, so that all peers treat a malformed record alike.
 */
import {
  type DeviceOrPersonKey,
  firstDeviceOf,
  type MessageId,
  type PeerKey,
  type PersonKey,
  personKeyFrom,
} from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { decodeWhole } from '../protocol/wire/byte-reader.ts';
import { decodeUtf8 } from '../protocol/wire/utf8.ts';
import { declarationOf, type PayloadOf } from './declaration.ts';
import { deletingAdminIn } from './erasure.ts';
import { isExpiredForm } from './expiry.ts';
import { hasTrait, TEXT, TOPIC_ASSIGNMENT } from './record-types.ts';
import type * as types from './record-types.ts';
import {
  decodeRecord,
  expiryOf,
  isAmendment,
  isControlRecord,
  isErased,
  isThreadOnly,
  recordTypeOf,
  textIn,
} from './record.ts';
import type { TopicNaming } from './topic.ts';

/** A message with its payload decoded, and its author resolved to a person. */
export interface DecodedMessage {
  readonly id: MessageId;
  /** The person, not the device that signed. */
  readonly author: PersonKey;
  /** The signing device, if it is not the person's first. */
  readonly device?: PeerKey;
  /** The record's timestamp, usually from the author's hybrid clock (record/hybrid-clock.ts); milliseconds since 1970. */
  readonly sentAt: number;
  readonly payload: Payload;
  /** Position assigned by a provisional leader, from 1; null while it has none. */
  readonly provisionalSeq: number | null;
  /** The author's previous record; null for the first one. */
  readonly after?: MessageId | null;
  /** Earlier records of its author are missing, so it is kept outside the log until they arrive. */
  readonly isDetached?: true;
  /** When it disappears, milliseconds since 1970. */
  readonly expiresAt?: number;
}

export type Payload =
  | PayloadOf<(typeof types)[keyof typeof types]>
  /** A tombstone: the author or the admin `by` has deleted the message, or it has expired, and peers have erased its content. */
  | {
      readonly kind: 'erased';
      readonly by?: DeviceOrPersonKey;
      readonly isThreadOnly?: true;
      readonly isExpired?: true;
    }
  /** A message that this version cannot decode. */
  | { readonly kind: 'unknown' }
  /**
   * An amendment or control record that the view ignores: unknown, malformed, erased, badly signed, or of a type
   * that is declared without a `kind`.
   */
  | { readonly kind: 'opaque' };

/** The payloads of these kinds. */
export type PayloadOfKind<Kind extends Payload['kind']> = Extract<Payload, { readonly kind: Kind }>;

const UNKNOWN = { kind: 'unknown' } as const;
const OPAQUE = { kind: 'opaque' } as const;

/** Whether a message has its author's valid signature. */
export type SignatureCheck = (message: Message) => boolean;

/**
 * Decodes a message. If it is not trusted, as when its signature is invalid, a text is kept and flagged `mayBeForged`, and
 * a record that would have any other effect becomes `opaque`.
 */
export function verifiedPayloadOf(
  message: Message,
  isTrusted: (message: Message) => boolean,
): Payload {
  const payload = payloadOf(message.body);
  if (payload.kind === 'erased' || payload.kind === 'unknown' || isTrusted(message)) return payload;
  return payload.kind === 'text' ? { ...payload, mayBeForged: true } : OPAQUE;
}

/** A message in the form in which the peer reports it. For `isTrusted`, see {@link verifiedPayloadOf}. */
export function decodedMessageOf(
  message: Message,
  provisionalSeq: number | null,
  isTrusted: (message: Message) => boolean,
  personOf: (device: PeerKey) => PersonKey = personKeyFrom,
): DecodedMessage {
  const { after, author, id, sentAt } = message;
  const payload = verifiedPayloadOf(message, isTrusted);
  const person = personOf(author);
  const expiresAt = expiryOf(message.body);
  const lasting = { id, author: person, after, sentAt, payload, provisionalSeq };
  const decoded = expiresAt === null ? lasting : { ...lasting, expiresAt };
  return firstDeviceOf(person) === author ? decoded : { ...decoded, device: author };
}

/** Decodes a message body without checking its signature. */
export function payloadOf(bytes: Uint8Array): Payload {
  const payload = decodePayload(bytes);
  const isDecoded = payload.kind !== 'unknown' && payload.kind !== 'erased';
  return isDecoded || !(isControlRecord(bytes) || isAmendment(bytes)) ? payload : OPAQUE;
}

function decodePayload(bytes: Uint8Array): Payload {
  // Most records are plain texts, and need none of the views that `decodeRecord` makes.
  const plainText = textIn(bytes);
  if (plainText !== null) return decodeContent(TEXT, plainText);
  const record = decodeRecord(bytes);
  if (record === null) return UNKNOWN;
  if (isErased(bytes)) {
    const by = deletingAdminIn(bytes);
    return {
      kind: 'erased',
      ...(by !== null && { by }),
      ...(isThreadOnly(bytes) && { isThreadOnly: true }),
      ...(isExpiredForm(bytes) && { isExpired: true }),
    };
  }
  return decodeContent(record.type, record.content);
}

/** The payload of a record with this type and content. */
export function decodeContent(type: number, content: Uint8Array): Payload {
  // A plain text is the hot path. Its layout would give the same, after copying the bytes.
  if (type === TEXT) {
    const text = decodeUtf8(content);
    return text === null ? UNKNOWN : { kind: 'text', text };
  }
  const declared = declarationOf(type);
  if (declared === undefined) return UNKNOWN;
  const { kind, layout } = declared;
  if (kind === undefined) return OPAQUE;
  const value = decodeWhole(content, (r) => layout.read(r));
  if (value === null) return UNKNOWN;
  return { kind, ...((declared.fields?.(value) ?? value) as object) } as Payload;
}

/** The payload of a record that can name a topic. Any other record is not decoded. */
export function topicNamingIn(body: Uint8Array): TopicNaming {
  const type = recordTypeOf(body);
  return type === TOPIC_ASSIGNMENT || hasTrait(type, 'placed') ? payloadOf(body) : OPAQUE;
}
