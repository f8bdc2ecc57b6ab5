/** Converts between a `Row` and its columns in the `rows` table. */
import { runtime } from '#platform/runtime';
import type { DeviceOrPersonKey, MessageId, Seq, TopicId } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { KEY_BYTES, readKey, writeKey } from '../../shared/protocol/wire/key.ts';
import { decodeUtf8 } from '../../shared/protocol/wire/utf8.ts';
import { readUuid, UUID_BYTES, writeUuid } from '../../shared/protocol/wire/uuid.ts';
import type { Text } from '../../shared/record/contents.ts';
import type { LinkPreview } from '../../shared/record/link-preview.ts';
import { decodeContent, type Payload } from '../../shared/record/payload.ts';
import { LIST, PLACED_LIST, TEXT } from '../../shared/record/record-types.ts';
import { decodeRecord, hasFile, hasList } from '../../shared/record/record.ts';
import { must } from '../../shared/util/assert.ts';
import { fromFormat, toFormat } from '../../shared/util/rename-keys.ts';
import type { RowIndex, Row } from '../../shared/view/row.ts';

/** In the order of {@link COLUMNS}. */
export type StoredRow = [
  rowIndex: RowIndex,
  seq: number,
  id: Uint8Array,
  kind: number,
  author: Uint8Array,
  /** By the author's clock. */
  sentAt: number,
  /** Only for texts: see {@link typeAndContentOf}. */
  body: Uint8Array | null,
  /** 1 if the author's signature is valid, 0 if not; null until it is verified (proofs-table.ts). */
  hasValidSignature: number | null,
  /** The rest of the row as JSON; null for most. */
  more: string | null,
  topic: TopicId | null,
  movedAt: Seq | null,
  threadRoot: Uint8Array | null,
  staysInThread: 0 | 1,
];

/** SQL for the key of a row's author. */
export const AUTHOR = '(SELECT key FROM authors WHERE number = rows.author_number)';

/** SQL that is true for a row by the author with this key, an SQL expression. Faster than comparing {@link AUTHOR}. */
export function isBy(key: string): string {
  return `rows.author_number IS (SELECT number FROM authors WHERE key = ${key})`;
}

/** Like {@link isBy}, but false for what a program has posted through that author's peer. */
export function isWrittenBy(key: string): string {
  return `(${isBy(key)} AND more ->> 'isByProgram' IS NULL)`;
}

const HAS_VALID_SIGNATURE =
  'CASE WHEN NOT EXISTS (SELECT 1 FROM proofs WHERE place = rows.place) THEN is_forged IS NULL END';

/** The column `topic` of an answer that stays in its thread. The counts of topics thus number the rows without such answers too. */
export const IN_THREAD = '';

export const STAYS_IN_THREAD = `topic IS '${IN_THREAD}'`;

/** SQL for a row's topic. An answer that stays in its thread has that of its root, so a move of the root rewrites no answer. */
export const TOPIC = `CASE WHEN ${STAYS_IN_THREAD} THEN (SELECT root.topic FROM rows AS root WHERE root.id = rows.thread) ELSE topic END`;

export const COLUMNS = `place, seq, id, kind, ${AUTHOR}, sent_at, body, ${HAS_VALID_SIGNATURE}, more, ${TOPIC}, moved_at, thread, ${STAYS_IN_THREAD}`;

/**
 * Indexed by the stored `kind` code. Messages that can be unread come first, then the other messages.
 * The index is stored: append new kinds, or raise `VERSION` in view-file.ts.
 */
const KINDS = [
  'text',
  'unknown',
  'hidden',
  'erased',
  'founded',
  'joined',
  'group-name',
  'member-name',
  'departure',
  'removal',
  'forked',
  'mailbox',
  'retirement',
  'group-info',
  'appointment',
  'seat-notice',
  'reach',
  'call',
  'hole',
  'invite-restriction',
  'lifetime',
] as const satisfies readonly Row['kind'][];

export const TEXT_ROW = KINDS.indexOf('text');
/** Only messages whose kind has a smaller number can be unread. A hidden row keeps its body, since it may be unhidden. */
export const HIDDEN_ROW = KINDS.indexOf('hidden');
/** Only rows whose kind has a smaller number can be deleted. */
export const ERASED_ROW = KINDS.indexOf('erased');

export const CALL_ROW = KINDS.indexOf('call');

/** SQL for `isMissedCall`. */
const IS_MISSED_CALL = `kind = ${CALL_ROW} AND more ->> 'outcome' = 'missed' AND more ->> 'reason' IS NOT 'declined'`;

/** SQL that is true for a row that can be unread. */
export const CAN_BE_UNREAD = `(kind < ${HIDDEN_ROW} OR ${IS_MISSED_CALL})`;

/** Fields common to all rows. Each has a column, or goes into `more` only where it adds information. */
const IN_COLUMNS: ReadonlySet<string> = new Set([
  'author',
  'id',
  'isThreadOnly',
  'kind',
  'rowIndex',
  'protocolEventsBefore',
  'seq',
  'topic',
  'writtenAt',
]);

/** The keys in the `more` column, where they differ from a row's fields. */
const MORE_NAMES = {
  previousName: 'was',
  protocolEventsBefore: 'protocol',
  writtenAt: 'sentAt',
} as const;

/** SQL for a row's `writtenAt`. The column `sent_at` has the time that the author signed. */
export const WRITTEN_AT = `coalesce(more ->> '${MORE_NAMES.writtenAt}', sent_at)`;

/** SQL that is true for a row whose record has one of these types. */
export function hasType(...types: readonly number[]): string {
  const bytes = types.map((type) => `x'${type.toString(16).padStart(2, '0')}'`);
  return `substr(body, 1, 1) IN (${bytes.join()})`;
}

export const IS_LIST = hasType(LIST, PLACED_LIST);

/** The stored keys of a `ProtocolSummary`. */
export const SUMMARY_NAMES = { droppedVoters: 'away', returnedVoters: 'back' } as const;

/** The `id` column of an entry's row. */
export function rowIdOf(entry: Entry): Uint8Array {
  const id = idBytes(entry.id);
  return entry.kind === 'message' ? id : idWithSeq(id, entry.seq);
}

/** The other columns of a new row that need encoding. `writtenAt`: when its author wrote it, corrected to this computer's clock. */
export function columnsOf(row: Row, entry: Entry, writtenAt: number, arrivedAt: number | null) {
  const isText = row.kind === 'text';
  const summary = row.protocolEventsBefore;
  const more = {
    ...(summary !== null && { protocolEventsBefore: toFormat(summary, SUMMARY_NAMES) }),
    ...(writtenAt !== entry.sentAt && { writtenAt }),
    ...(arrivedAt !== null && { arrivedAt }),
    ...(isText && row.expiresAt !== undefined && { expiresAt: row.expiresAt }),
    ...(isText && row.program !== undefined && { isByProgram: true }),
    ...(!isText &&
      Object.fromEntries(Object.entries(row).filter(([name]) => !IN_COLUMNS.has(name)))),
  };
  return {
    kind: KINDS.indexOf(row.kind),
    body: isText ? typeAndContentOf(entry.body) : null,
    more: jsonOf(more),
  };
}

/** Null for an empty object: most rows have no extra fields. */
function jsonOf(fields: object): string | null {
  return Object.keys(fields).length === 0 ? null : JSON.stringify(toFormat(fields, MORE_NAMES));
}

function fieldsIn(more: string, kind: number): object {
  const {
    isByProgram,
    mayBeRoot: __,
    protocol,
    ...fields
  } = JSON.parse(more) as {
    readonly isByProgram?: true;
    readonly mayBeRoot?: true;
    readonly protocol?: object;
  };
  const summary = protocol && { protocolEventsBefore: fromFormat(protocol, SUMMARY_NAMES) };
  const mark = isByProgram && kind !== TEXT_ROW && { isByProgram };
  return { ...fromFormat(fields, MORE_NAMES), ...summary, ...mark };
}

export function rowOf(stored: StoredRow): Row {
  const [
    rowIndex,
    seq,
    id,
    kind,
    author,
    sentAt,
    body,
    ,
    more,
    topic,
    movedAt,
    root,
    staysInThread,
  ] = stored;
  const base = {
    rowIndex,
    seq,
    id: idOf(id),
    author: readKey(author, 0),
    writtenAt: sentAt,
    protocolEventsBefore: null,
    ...(more !== null && fieldsIn(more, kind)),
    ...(topic !== null && { topic }),
    ...(movedAt !== null && kind !== ERASED_ROW && { movedAt }),
    ...(root !== null && { threadRoot: idOf(root) }),
    ...(staysInThread === 1 && { staysInThread: true }),
    kind: KINDS[kind],
  };
  return (kind === TEXT_ROW && body !== null ? { ...base, ...payloadIn(body) } : base) as Row;
}

/** What the view stores of a well-formed record: its type in one byte, and its content. */
export function typeAndContentOf(record: Uint8Array): Uint8Array {
  const { content, type } = must(decodeRecord(record), 'the record of a folded row is valid');
  const body = runtime.allocUnsafe(1 + content.length);
  body[0] = type;
  body.set(content, 1);
  return body;
}

/** Decodes the result of {@link typeAndContentOf}. */
export function payloadIn(body: Uint8Array): Payload {
  return decodeContent(body[0] ?? 0, body.subarray(1));
}

/** The text in the body of a message, or of an edit. */
export function textOf(body: Uint8Array): string {
  // Fast path: nearly all bodies are plain texts, and there may be a million of them.
  const text = body[0] === TEXT ? decodeUtf8(body.subarray(1)) : null;
  if (text !== null) return text;
  const payload = payloadIn(body);
  return payload.kind === 'text' || payload.kind === 'edit' ? payload.text : '';
}

/** The file or the list attached to a message. */
export function attachmentsInBody(body: Uint8Array): Pick<Text, 'file' | 'list'> {
  const payload = hasFile(body) || hasList(body) ? payloadIn(body) : null;
  return payload?.kind === 'text' ? payload : {};
}

/** The preview in a link-preview record. */
export function linkPreviewOf(body: Uint8Array): LinkPreview | undefined {
  const payload = payloadIn(body);
  return payload.kind === 'link-preview' ? payload.preview : undefined;
}

export function idBytes(id: MessageId): Uint8Array {
  const bytes = new Uint8Array(UUID_BYTES);
  writeUuid(id, bytes, 0);
  return bytes;
}

export function idOf(bytes: Uint8Array): MessageId {
  return readUuid(bytes, 0) ?? '';
}

export function keyBytes(key: DeviceOrPersonKey): Uint8Array {
  const bytes = new Uint8Array(KEY_BYTES);
  writeKey(key, bytes, 0);
  return bytes;
}

/** A malicious leader can give non-message entries any id, so the seq is appended to make it unique. */
function idWithSeq(id: Uint8Array, seq: number): Uint8Array {
  const column = new Uint8Array(id.length + 8);
  column.set(id);
  new DataView(column.buffer).setBigUint64(id.length, BigInt(seq));
  return column;
}
