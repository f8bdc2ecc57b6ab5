/**
 * Lays out an author's consecutive pictures as an album, several per line. Each picture keeps its own row, sequence
 * number and actions; only the last of a line takes vertical space. Pure.
 */
import type { RowIndex } from '../../../shared/view/row.ts';
import { dayOf } from '../../text/dates.ts';
import type { ConversationState } from './conversation.ts';
import {
  continuesAuthorRun,
  isText,
  rowAt,
  totalRowCount,
  type ShownRow,
  type ShownText,
} from './rows.ts';

/** A picture's position in its album line. */
export interface AlbumTile {
  /** Zero-based. */
  readonly column: number;
  /** Pictures in the line; 1 for rows outside an album. */
  readonly columns: number;
  /** More pictures follow in the same line. */
  readonly isOpen: boolean;
  /** The picture's position in the whole album. */
  readonly part: 'alone' | 'start' | 'middle' | 'end';
  /** On an album's last picture: the album's first message, if it has a caption. Otherwise null. */
  readonly captioned: ShownText | null;
}

export const SINGLE_TILE: AlbumTile = {
  column: 0,
  columns: 1,
  isOpen: false,
  part: 'alone',
  captioned: null,
};

/** Maximum number of rows to scan backwards for an album's start. */
const SCAN_ROWS_MAX = 300;

interface Range {
  readonly from: RowIndex;
  readonly to: RowIndex;
  /** Whether a divider is above this row, which starts a new album. */
  readonly isApart: (row: ShownRow, rowIndex: RowIndex) => boolean;
}

/** The album position of each row in a range. */
export function tilesIn(
  conversation: ConversationState,
  { from, isApart, to }: Range,
): readonly AlbumTile[] {
  const continuesAlbum = (rowIndex: RowIndex): boolean => {
    const row = rowAt(conversation, rowIndex);
    return joinsAlbum(row, rowAt(conversation, rowIndex - 1)) && !isApart(row, rowIndex);
  };
  const last = totalRowCount(conversation);
  const tiles: AlbumTile[] = [];
  let begin = from;
  while (begin > 1 && from - begin < SCAN_ROWS_MAX && continuesAlbum(begin)) begin -= 1;
  while (begin <= to) {
    let end = begin;
    while (end < last && end - begin < SCAN_ROWS_MAX && continuesAlbum(end + 1)) end += 1;
    for (let rowIndex = Math.max(begin, from); rowIndex <= Math.min(end, to); rowIndex += 1) {
      tiles.push(tileOf(rowIndex - begin, end - begin + 1, rowAt(conversation, begin)));
    }
    begin = end + 1;
  }
  return tiles;
}

/** Fills every line: if the count is not a multiple of three, the first lines have two pictures. */
function tileOf(index: number, count: number, first: ShownRow): AlbumTile {
  if (count === 1) return SINGLE_TILE;
  const picturesInPairs = 2 * ((3 - (count % 3)) % 3);
  const columns = index < picturesInPairs ? 2 : 3;
  const column = (index < picturesInPairs ? index : index - picturesInPairs) % columns;
  const line = { column, columns, isOpen: column < columns - 1 };
  if (index < count - 1)
    return { ...line, part: index === 0 ? 'start' : 'middle', captioned: null };
  return {
    ...line,
    part: 'end',
    captioned: isText(first) && first.content.text !== '' ? first : null,
  };
}

/** Whether a picture continues the album of the row above. Only an album's first picture may have a caption or be a reply. */
export function joinsAlbum(row: ShownRow, above: ShownRow): boolean {
  return (
    isPicture(row) &&
    isPicture(above) &&
    continuesAuthorRun(row, above) &&
    dayOf(row.writtenAt) === dayOf(above.writtenAt) &&
    row.content.text === '' &&
    row.content.replyTo === undefined
  );
}

function isPicture(row: ShownRow): row is ShownText {
  if (!isText(row) || row.content.mayBeForged === true) return false;
  const { file } = row.content;
  return file?.media === 'picture' && file.width > 0 && file.height > 0;
}
