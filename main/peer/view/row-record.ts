/** A row as its table has it, and back. */
import type { MessageId, PeerKey, TopicId } from '../../../shared/model.ts';
import { KEY_BYTES, readKey, writeKey } from '../../../shared/protocol/wire/key.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { readUuid, UUID_BYTES, writeUuid } from '../../../shared/protocol/wire/uuid.ts';
import type { Text } from '../../../shared/record/contents.ts';
import { FILE, LIST, textIn } from '../../../shared/record/record.ts';
import type { LinkPreview } from '../../../shared/record/link-preview.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import type { Place, Row } from '../../../shared/view/row.ts';
import { decodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';

/** In the order of {@link COLUMNS}. */
export type RowRecord = [
  place: Place,
  seq: number,
  id: Uint8Array,
  kind: number,
  author: Uint8Array,
  /** As the author's clock had it. */
  sentAt: number,
  /** The author's message before this one, and the record: both are signed. Of texts only. */
  after: Uint8Array | null,
  body: Uint8Array | null,
  /** 1 if the author has signed it, 0 if not; null until somebody looks at the row. */
  isSigned: number | null,
  /** The rest of the row as JSON; null for most. */
  more: string | null,
  topic: TopicId | null,
];

export const COLUMNS = 'place, seq, id, kind, author, sent_at, after, body, is_signed, more, topic';

/** Kinds of rows, by the number that is stored. First come those that can be unread, then the other messages. */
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
  'went-on',
] as const satisfies readonly Row['kind'][];

export const TEXT_ROW = KINDS.indexOf('text');
/** Rows below this kind can be unread. One that an admin has hidden keeps its record: perhaps it is shown again. */
export const HIDDEN = KINDS.indexOf('hidden');
/** Rows below this kind can be deleted. */
export const ERASED = KINDS.indexOf('erased');

/** Fields of every row. Each has a column, or is stored only where it says more than that. */
const IN_COLUMNS: ReadonlySet<string> = new Set([
  ...['author', 'id', 'kind', 'place', 'protocol', 'sentAt', 'seq', 'topic'],
]);

/** The record of a row that an entry has just made. `writtenAt`: when its author wrote it, by the clock of this computer. */
export function recordOf(row: Row, entry: Entry, writtenAt: number, arrivedAt?: number): RowRecord {
  const id = idBytes(entry.id);
  const column = entry.kind === 'message' ? id : numberedId(id, row.seq);
  const signed = [KINDS.indexOf(row.kind), keyBytes(row.author), entry.sentAt] as const;
  const base = [row.place, row.seq, column, ...signed] as const;
  const more = {
    ...(row.protocol !== null && { protocol: row.protocol }),
    ...(writtenAt !== entry.sentAt && { sentAt: writtenAt }),
    ...(arrivedAt !== undefined && { arrivedAt }),
  };
  if (row.kind === 'text') {
    const after = entry.after === null ? null : idBytes(entry.after);
    return [...base, after, entry.body, null, jsonOf(more), row.topic ?? null];
  }
  const rest = Object.entries(row).filter(([name]) => !IN_COLUMNS.has(name));
  return [
    ...base,
    null,
    null,
    null,
    jsonOf({ ...more, ...Object.fromEntries(rest) }),
    row.topic ?? null,
  ];
}

/** Null for an object without fields: most rows have no more than their columns. */
function jsonOf(fields: object): string | null {
  return Object.keys(fields).length === 0 ? null : JSON.stringify(fields);
}

/** The row of a record. */
export function rowOf(record: RowRecord): Row {
  const [place, seq, id, kind, author, sentAt, , body, , more, topic] = record;
  const base = {
    place,
    seq,
    id: idOf(id),
    author: readKey(author, 0),
    sentAt,
    protocol: null,
    ...(more === null ? {} : (JSON.parse(more) as object)),
    ...(topic !== null && { topic }),
    kind: KINDS[kind],
  };
  return (kind === TEXT_ROW && body !== null ? { ...base, ...payloadOf(body) } : base) as Row;
}

/** The text in the body of a message, or of an edit. */
export function textOf(body: Uint8Array): string {
  // Nearly all bodies are plain texts, and there may be a million of them.
  const plain = textIn(body);
  const text = plain === null ? null : decodeUtf8(plain);
  if (text !== null) return text;
  const said = payloadOf(body);
  return said.kind === 'text' || said.kind === 'edit' ? said.text : '';
}

/** The file or the list that a message brings. */
export function thingsOf(body: Uint8Array): Pick<Text, 'file' | 'list'> {
  const said = body[0] === FILE || body[0] === LIST ? payloadOf(body) : null;
  return said?.kind === 'text' ? said : {};
}

/** The preview in a record that adds one to a link. */
export function previewOf(body: Uint8Array): LinkPreview | undefined {
  const said = payloadOf(body);
  return said.kind === 'link-preview' ? said.preview : undefined;
}

export function idBytes(id: MessageId): Uint8Array {
  const bytes = new Uint8Array(UUID_BYTES);
  writeUuid(id, bytes, 0);
  return bytes;
}

export function idOf(bytes: Uint8Array): MessageId {
  return readUuid(bytes, 0) ?? '';
}

export function keyBytes(key: PeerKey): Uint8Array {
  const bytes = new Uint8Array(KEY_BYTES);
  writeKey(key, bytes, 0);
  return bytes;
}

/** A leader whose program lies can give entries that are no messages any ids, so each has its number behind it. */
function numberedId(id: Uint8Array, seq: number): Uint8Array {
  const column = new Uint8Array(id.length + 8);
  column.set(id);
  new DataView(column.buffer).setBigUint64(id.length, BigInt(seq));
  return column;
}
