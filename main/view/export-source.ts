/** The data source of an export, read in batches so that memory stays bounded for a conversation of any length. */
import type { Attachment } from '../../shared/files/attachment.ts';
import type { MessageId, Seq, TopicView } from '../../shared/model.ts';
import type { DisplayNames } from '../../shared/names.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import type { PendingMessage } from '../../shared/view/pending-message.ts';
import type { GroupInfoView } from '../../shared/status/group-info.ts';
import { rowAfter } from '../../shared/view/changes.ts';
import { foldPending } from '../../shared/view/fold-pending.ts';
import { isExpired, type RowIndex, type Row } from '../../shared/view/row.ts';
import type { CompleteFile } from '../peer/files/complete-file.ts';
import type { FetchProgress } from '../peer/files/export-hold.ts';
import type { PictureReaders } from '../peer/files/picture-readers.ts';
import { unpackEntries } from '../peer/storage/write-codec.ts';
import { wallNow } from '../util/clock.ts';

/** Rows per read. */
const ROWS = 500;

/** The seq and row index of a row that is not final. */
export const NO_SEQ = 0;

/** A running peer's hold on its files, see main/peer/files/export-hold.ts. Neither function rejects. */
export interface ExportFileHold {
  /** Begins or extends the hold, and downloads the files of these messages. Null if the peer has ended. */
  readonly renew: (messages: readonly MessageId[]) => Promise<FetchProgress | null>;
  readonly release: () => Promise<void>;
}

/** The files of a conversation's messages. */
export interface ExportFiles {
  /** Null unless all of the file is here. */
  readonly open: (
    message: MessageId,
    file: Pick<Attachment, 'digest' | 'size'>,
  ) => Promise<CompleteFile | null>;
  /** Null if no peer runs. */
  readonly hold: ExportFileHold | null;
}

/** An open conversation. */
export interface ExportSource {
  /** The group's name. */
  readonly title: string;
  /** The group's origin, hex. */
  readonly origin: string;
  /** The members' current names. */
  readonly names: DisplayNames;
  /** Absent if the group has no topics. */
  readonly topics?: readonly TopicView[];
  /** The pins and the description. */
  readonly info?: Pick<GroupInfoView, 'description' | 'pins'>;
  readonly pictures?: PictureReaders;
  readonly files: ExportFiles;
  /** The last entry to export. */
  readonly commit: Seq;
  /** The index of the last row to export. */
  readonly rowCount: RowIndex;
  /** Packed final entries from this sequence number on; empty once the group is closed. */
  readonly readEntries: (from: Seq) => Promise<Uint8Array>;
  /** Rows from this index on; empty once the group is closed. */
  readonly readRows: (from: RowIndex, limit: number) => Promise<readonly Row[]>;
  /** The rows of these messages, omitting pending ones. */
  readonly findRows: (ids: readonly MessageId[]) => Promise<readonly Row[]>;
  /** The messages that are not final, as rows with the seq {@link NO_SEQ}. They follow the final rows. */
  readonly pendingRows?: readonly Row[];
  /** Progress callback, from 0 to 1. */
  readonly onRead: (share: number) => void;
}

/**
 * Adds the pending messages, which must be in display order. Pending deletions and hidings also apply to final rows; other
 * pending changes to final rows are left out. A message that has fallen due since the source was made loses its content.
 */
export function withPending(
  source: ExportSource,
  pending: readonly PendingMessage[],
): ExportSource {
  const { changes, rows } = foldPending(pending);
  const withoutRemoved = (final: readonly Row[]): Row[] =>
    final.map((row) => {
      const own = changes.get(row.id) ?? [];
      return rowAfter(
        expiredIfDue(row),
        own.filter(({ kind }) => kind === 'deletion' || kind === 'hiding'),
      );
    });
  return {
    ...source,
    pendingRows: rows.map((row) => ({
      ...row,
      rowIndex: NO_SEQ,
      seq: NO_SEQ,
      protocolEventsBefore: null,
    })),
    readRows: async (from, limit) => withoutRemoved(await source.readRows(from, limit)),
    findRows: async (ids) => withoutRemoved(await source.findRows(ids)),
  };
}

function expiredIfDue(row: Row): Row {
  if ((row.expiresAt ?? Infinity) > wallNow()) return row;
  const { author, id, protocolEventsBefore, rowIndex, seq, writtenAt } = row;
  const place = { author, id, protocolEventsBefore, rowIndex, seq, writtenAt };
  return { ...place, kind: 'erased', isExpired: true };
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

/** A batch of rows in order, and the rows that they reply to or whose threads they are in. */
export interface ExportRowBatch {
  readonly rows: readonly Row[];
  readonly replyTargets: ReadonlyMap<MessageId, Row>;
}

/** All visible rows, which an expired message has none of. Throws {@link ExportInterrupted}. */
export async function* readExportRows(source: ExportSource): AsyncGenerator<ExportRowBatch> {
  const { findRows, onRead, pendingRows = [], rowCount, readRows } = source;
  const pending = new Map(pendingRows.map((row) => [row.id, row]));
  const batchOf = async (read: readonly Row[]): Promise<ExportRowBatch> => {
    const rows = read.filter((row) => !isExpired(expiredIfDue(row)));
    const wanted = [
      ...new Set(
        rows.flatMap((row) =>
          row.kind === 'text' ? [row.replyTo ?? [], row.thread ?? []].flat() : [],
        ),
      ),
    ];
    const found = wanted.length === 0 ? [] : await findRows(wanted);
    const parents = [...wanted.flatMap((id) => pending.get(id) ?? []), ...found];
    return { rows, replyTargets: new Map(parents.map((row) => [row.id, expiredIfDue(row)])) };
  };
  for (let next = 1; next <= rowCount;) {
    const read = await readRows(next, Math.min(ROWS, rowCount - next + 1));
    if (read.length === 0) throw new ExportInterrupted();
    yield await batchOf(read);
    next += read.length;
    onRead((next - 1) / rowCount);
  }
  for (let at = 0; at < pendingRows.length; at += ROWS)
    yield await batchOf(pendingRows.slice(at, at + ROWS));
}
