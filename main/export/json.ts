/**
 * A conversation as JSON that can be checked without asking anybody (verifier.ts). README.md describes it. Each entry has
 * a line of its own, so that a file of any length is written and read in little memory.
 */
import * as v from 'valibot';
import { MESSAGE_ID, PEER_ID_MAX } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { isOfFirstRelease } from '../../shared/record/record.ts';
import { JsonBytes } from '../cli/json/json-writer.ts';
import { writeFields } from '../cli/json/entry-fields.ts';
import { GROUP_ID_BYTES } from '../peer/keys/identity.ts';
import { entriesOf, type Source } from './source.ts';

const FORMAT = 'lockstep-conversation';
const VERSION = 1;

/** The last line. */
export const END = ']}';

/** The file in pieces. */
export async function* jsonOf(source: Source): AsyncGenerator<Uint8Array> {
  const bytes = new JsonBytes();
  bytes.raw(headOf(source.group));
  for await (const entries of entriesOf(source)) {
    for (const entry of entries) {
      bytes.ascii(entry.seq === 1 ? '\n' : ',\n');
      writeEntry(bytes, entry);
    }
    yield bytes.take();
  }
  bytes.ascii(`\n${END}\n`);
  yield bytes.take();
}

/** The first line of the file of a group. */
export function headOf(group: string): string {
  const head = JSON.stringify({ format: FORMAT, version: VERSION, group });
  return `${head.slice(0, -1)},"entries":[`;
}

/** The line of an entry, without the comma behind it. */
export function lineOf(entry: Entry): string {
  const bytes = new JsonBytes();
  writeEntry(bytes, entry);
  return bytes.take().toString('utf8');
}

/** The same as an older version writes it, which can't read this type of record. Null for types that every version reads. */
export function unreadLineOf(entry: Entry): string | null {
  if (entry.kind !== 'message' || isOfFirstRelease(entry.body)) return null;
  const bytes = new JsonBytes();
  writeEntry(bytes, entry, { ...entry, body: new Uint8Array(0) });
  return bytes.take().toString('utf8');
}

/** What a program that drives a peer is told of it, its author's message before it, and the whole record. */
function writeEntry(bytes: JsonBytes, entry: Entry, read = entry): void {
  bytes.ascii('{');
  writeFields(bytes, read);
  bytes.ascii(
    entry.after === null ? ',"after":null,"body":"' : `,"after":"${entry.after}","body":"`,
  );
  bytes.ascii(Buffer.from(entry.body).toString('base64'));
  bytes.ascii('"}');
}

function hex(length: number) {
  return v.pipe(v.string(), v.regex(new RegExp(`^[0-9a-f]{${2 * length}}$`)));
}

function integer(max = Number.MAX_SAFE_INTEGER) {
  return v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(max));
}

const headSchema = v.object({
  format: v.literal(FORMAT),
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

/** The group of the first line, hex; `newer` if this version can't read the rest, null for another kind of file. */
export function groupIn(line: string): { readonly group: string } | 'newer' | null {
  const head = v.safeParse(headSchema, parsed(line + END));
  if (!head.success) return null;
  return head.output.version === VERSION ? { group: head.output.group } : 'newer';
}

/** The entry of a line; null if it is none. */
export function entryIn(line: string): Entry | null {
  const read = v.safeParse(entrySchema, parsed(line));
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

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
