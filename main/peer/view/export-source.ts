/** The data source of an export, read in batches so that memory stays bounded for a conversation of any length. */
import type { MessageId, PersonKey, Seq, TopicView } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { type PendingHidings, rowHiddenBy } from '../../../shared/view/changes.ts';
import type { Place, Row } from '../../../shared/view/row.ts';
import { unpackEntries } from '../storage/write-codec.ts';

/** Rows per read. */
const ROWS = 500;

/** An open conversation. */
export interface ExportSource {
  /** The group's name. */
  readonly title: string;
  /** Group id, hex. */
  readonly group: string;
  /** The members' current names. */
  readonly names: ReadonlyMap<PersonKey, string>;
  /** Absent if the group has no topics. */
  readonly topics?: readonly TopicView[];
  /** The last entry to export. */
  readonly commit: Seq;
  /** The position of the last row to export. */
  readonly places: Place;
  /** Packed final entries from this sequence number on; empty once the group is closed. */
  readonly readEntries: (from: Seq) => Promise<Uint8Array>;
  /** Rows from this position on; empty once the group is closed. */
  readonly readRows: (from: Place, limit: number) => Promise<readonly Row[]>;
  /** The rows of these messages, omitting pending ones. */
  readonly findRows: (ids: readonly MessageId[]) => Promise<readonly Row[]>;
  /** Progress callback, from 0 to 1. */
  readonly onRead: (share: number) => void;
}

/** Wraps a source so that pending hide records apply to its rows. */
export function withHidden(source: ExportSource, hiders: PendingHidings): ExportSource {
  const hide = (rows: readonly Row[]): Row[] => rows.map((row) => rowHiddenBy(hiders, row));
  return {
    ...source,
    readRows: async (from, limit) => hide(await source.readRows(from, limit)),
    findRows: async (ids) => hide(await source.findRows(ids)),
  };
}

/** The group was closed before everything was read. */
export class ExportInterrupted extends Error {}

/** All entries of the log. Throws {@link ExportInterrupted}. */
export async function* readExportEntries(source: ExportSource): AsyncGenerator<readonly Entry[]> {
  const { commit, onRead, readEntries } = source;
  for (let next = 1; next <= commit;) {
    const read = unpackEntries(await readEntries(next)).filter(({ seq }) => seq <= commit);
    if (read.length === 0) throw new ExportInterrupted();
    yield read;
    next += read.length;
    onRead((next - 1) / commit);
  }
}

/** A batch of rows in order, and the rows that they reply to. */
export interface ExportRowBatch {
  readonly rows: readonly Row[];
  readonly answered: ReadonlyMap<MessageId, Row>;
}

/** All visible rows. Throws {@link ExportInterrupted}. */
export async function* readExportRows(source: ExportSource): AsyncGenerator<ExportRowBatch> {
  const { findRows, onRead, places, readRows } = source;
  for (let next = 1; next <= places;) {
    const read = await readRows(next, Math.min(ROWS, places - next + 1));
    if (read.length === 0) throw new ExportInterrupted();
    const wanted = read.flatMap((row) => (row.kind === 'text' && row.re ? [row.re] : []));
    const found = wanted.length === 0 ? [] : await findRows([...new Set(wanted)]);
    yield { rows: read, answered: new Map(found.map((row) => [row.id, row])) };
    next += read.length;
    onRead((next - 1) / places);
  }
}
