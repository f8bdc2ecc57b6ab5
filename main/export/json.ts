/**
 * The JSON export format, which verifier.ts can check offline; README.md describes it. Each entry has its own line, so
 * that a file of any length can be streamed.
 */
import { MESSAGE_ID, PEER_ID_MAX, type PersonKey } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { isReadableByEveryVersion } from '../../shared/record/record.ts';
import { parseJson } from '../../shared/util/parse-json.ts';
import { GROUP_ID_BYTES } from '../peer/keys/identity.ts';
import { RecordVerifier } from '../peer/record/verification.ts';
import { readExportEntries, type ExportSource } from '../view/export-source.ts';
import { entryFields } from './entry-fields.ts';
import { LinkedAuthors } from './linked-authors.ts';
import * as v from 'valibot';

export const EXPORT_FORMAT = 'lockstep-conversation';
const VERSION = 1;

/** The last line. */
export const EXPORT_LAST_LINE = ']}';

/** Streams the file in chunks. */
export async function* jsonExportOf(source: ExportSource): AsyncGenerator<string> {
  const authors = new LinkedAuthors(new RecordVerifier(Buffer.from(source.origin, 'hex')));
  yield exportHeaderLine(source.origin);
  for await (const entries of readExportEntries(source)) {
    yield entries
      .map(
        (entry) => (entry.seq === 1 ? '\n' : ',\n') + exportEntryLine(entry, authors.apply(entry)),
      )
      .join('');
  }
  yield `\n${EXPORT_LAST_LINE}\n`;
}

/** The first line. */
export function exportHeaderLine(group: string): string {
  const head = JSON.stringify({ format: EXPORT_FORMAT, version: VERSION, group });
  return `${head.slice(0, -1)},"entries":[`;
}

/** An entry's line, without the trailing comma. */
export function exportEntryLine(entry: Entry, person: PersonKey | null = null): string {
  return lineOf(entry, entryFields(entry, person));
}

/**
 * The line as written by an older version that cannot decode this record type. Null for types that every version
 * decodes.
 */
export function undecodedEntryLine(entry: Entry, person: PersonKey | null = null): string | null {
  if (entry.kind !== 'message' || isReadableByEveryVersion(entry.body)) return null;
  return lineOf(entry, entryFields({ ...entry, body: new Uint8Array(0) }, person));
}

/** The JSON interface's `fields`, plus `after` (the author's previous message) and `body` (the whole record). */
function lineOf({ after, body }: Entry, fields: string): string {
  return `{${fields},"after":${JSON.stringify(after)},"body":"${Buffer.from(body).toString('base64')}"}`;
}

function hex(length: number) {
  return v.pipe(v.string(), v.regex(new RegExp(`^[0-9a-f]{${2 * length}}$`)));
}

function integer(max = Number.MAX_SAFE_INTEGER) {
  return v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(max));
}

const headSchema = v.object({
  format: v.literal(EXPORT_FORMAT),
  version: integer(),
  group: hex(GROUP_ID_BYTES),
});

const uuid = v.pipe(v.string(), v.regex(MESSAGE_ID));

const entrySchema = v.object({
  seq: integer(),
  epoch: v.tuple([integer(), integer(PEER_ID_MAX)]),
  kind: v.picklist(['message', 'voters', 'leader']),
  message: uuid,
  author: hex(32),
  after: v.nullable(uuid),
  sentAt: integer(),
  hash: hex(32),
  body: v.string(),
});

/**
 * Parses the group id (hex) from the first line; `newer` for an unsupported format version, null for any other file.
 */
export function parseExportHeader(line: string): { readonly group: string } | 'newer' | null {
  const head = v.safeParse(headSchema, parseJson(line + EXPORT_LAST_LINE));
  if (!head.success) return null;
  return head.output.version === VERSION ? { group: head.output.group } : 'newer';
}

/** Parses an entry's line; null if it is malformed. */
export function parseExportEntry(line: string): Entry | null {
  const read = v.safeParse(entrySchema, parseJson(line));
  if (!read.success) return null;
  const { body, epoch, hash, message: id, ...others } = read.output;
  const [number, leader] = epoch;
  return {
    ...others,
    id,
    epoch: { number, leader },
    hash: Buffer.from(hash, 'hex'),
    body: Buffer.from(body, 'base64'),
  };
}
