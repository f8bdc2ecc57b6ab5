/**
 * Pictures that somebody sends one after the other look like one block, with several in a line. Each keeps its own row, with
 * its number and all that can be done with it: only the last one of a line takes room below it. Pure.
 */
import type { Place } from '../../../shared/view/row.ts';
import { dayOf } from '../../text/dates.ts';
import type { Conversation } from './conversation.ts';
import { continuesGroup, isText, rowAt, rowCount, type ShownRow, type TextRow } from './rows.ts';

/** Where a picture stands in its line. */
export interface Tile {
  /** From 0. */
  readonly column: number;
  /** Pictures in the line; 1 for rows that stand alone. */
  readonly columns: number;
  /** Others follow beside it. */
  readonly isOpen: boolean;
}

export const ALONE: Tile = { column: 0, columns: 1, isOpen: false };

/** The beginning of a long series of pictures is looked for in this many rows. */
const LOOKED_BACK = 300;

interface Range {
  readonly from: Place;
  readonly to: Place;
  /** Something stands above this row, and so it begins a block. */
  readonly isApart: (row: ShownRow, place: Place) => boolean;
}

/** For each place from one to another, how its picture stands beside others. */
export function tilesIn(conversation: Conversation, { from, isApart, to }: Range): readonly Tile[] {
  const joins = (place: Place): boolean => {
    const row = rowAt(conversation, place);
    return joinsAlbum(row, rowAt(conversation, place - 1)) && !isApart(row, place);
  };
  const last = rowCount(conversation);
  const tiles: Tile[] = [];
  let begin = from;
  while (begin > 1 && from - begin < LOOKED_BACK && joins(begin)) begin -= 1;
  while (begin <= to) {
    let end = begin;
    while (end < last && end - begin < LOOKED_BACK && joins(end + 1)) end += 1;
    for (let place = Math.max(begin, from); place <= Math.min(end, to); place += 1) {
      tiles.push(tileOf(place - begin, end - begin + 1));
    }
    begin = end + 1;
  }
  return tiles;
}

/** No line stays half empty: where three in each don't come out even, the first ones have two. */
function tileOf(index: number, count: number): Tile {
  if (count === 1) return ALONE;
  const inPairs = 2 * ((3 - (count % 3)) % 3);
  const columns = index < inPairs ? 2 : 3;
  const column = (index < inPairs ? index : index - inPairs) % columns;
  return { column, columns, isOpen: column < columns - 1 };
}

/** The first picture may have a text and answer something, and the others have nothing but themselves. */
export function joinsAlbum(row: ShownRow, above: ShownRow): boolean {
  return (
    isPicture(row) &&
    isPicture(above) &&
    continuesGroup(row, above) &&
    dayOf(row.sentAt) === dayOf(above.sentAt) &&
    row.said.text === '' &&
    row.said.re === undefined
  );
}

function isPicture(row: ShownRow): row is TextRow {
  if (!isText(row) || row.said.isUnsigned === true) return false;
  const { file } = row.said;
  return file?.media === 'picture' && file.width > 0 && file.height > 0;
}
