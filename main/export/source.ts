/** What an export is made of, read in small pieces, so that a conversation of any length fits into memory. */
import type { MessageId, PersonKey, Seq, TopicView } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { type Hiders, rowHiddenBy } from '../../shared/view/changes.ts';
import type { Place, Row } from '../../shared/view/row.ts';
import { unpackEntries } from '../peer/storage/write-codec.ts';

/** Rows that are read at once. */
const ROWS = 500;

/** An open conversation. */
export interface Source {
  /** What the group is called. */
  readonly title: string;
  /** Group id, hex. */
  readonly group: string;
  /** What everybody is called now. */
  readonly names: ReadonlyMap<PersonKey, string>;
  /** Missing where the group has none. */
  readonly topics?: readonly TopicView[];
  /** Entries up to here are exported, … */
  readonly commit: Seq;
  /** and rows up to there. */
  readonly places: Place;
  /** Final entries from a number on, packed; empty once the group is closed. */
  readonly readEntries: (from: Seq) => Promise<Uint8Array>;
  /** Rows from a place on; empty once the group is closed. */
  readonly readRows: (from: Place, limit: number) => Promise<readonly Row[]>;
  /** Rows of these messages, without those that are not final. */
  readonly findRows: (ids: readonly MessageId[]) => Promise<readonly Row[]>;
  /** Hears which part of it has been read, from 0 to 1. */
  readonly onRead: (share: number) => void;
}

/** The same source, in whose rows hidings count that are not final yet. */
export function withHidden(source: Source, hiders: Hiders): Source {
  const hide = (rows: readonly Row[]): Row[] => rows.map((row) => rowHiddenBy(hiders, row));
  return {
    ...source,
    readRows: async (from, limit) => hide(await source.readRows(from, limit)),
    findRows: async (ids) => hide(await source.findRows(ids)),
  };
}

/** The group was closed before everything was read. */
export class Interrupted extends Error {}

/** All entries of the log. Throws {@link Interrupted}. */
export async function* entriesOf(source: Source): AsyncGenerator<readonly Entry[]> {
  const { commit, onRead, readEntries } = source;
  for (let next = 1; next <= commit;) {
    const read = unpackEntries(await readEntries(next)).filter(({ seq }) => seq <= commit);
    if (read.length === 0) throw new Interrupted();
    yield read;
    next += read.length;
    onRead((next - 1) / commit);
  }
}

/** Some rows in their order, and those that they answer. */
export interface Piece {
  readonly rows: readonly Row[];
  readonly answered: ReadonlyMap<MessageId, Row>;
}

/** All rows that people see. Throws {@link Interrupted}. */
export async function* rowsOf(source: Source): AsyncGenerator<Piece> {
  const { findRows, onRead, places, readRows } = source;
  for (let next = 1; next <= places;) {
    const read = await readRows(next, Math.min(ROWS, places - next + 1));
    if (read.length === 0) throw new Interrupted();
    const wanted = read.flatMap((row) => (row.kind === 'text' && row.re ? [row.re] : []));
    const found = wanted.length === 0 ? [] : await findRows([...new Set(wanted)]);
    yield { rows: read, answered: new Map(found.map((row) => [row.id, row])) };
    next += read.length;
    onRead((next - 1) / places);
  }
}
