/**
 * The band: the range of row indexes that the virtual list lays out. A browser cannot lay out a million rows, since
 * an element is at most about 33 million pixels high. The band slides before the viewport nears its edge; rows keep
 * their keys, so the scroll position is preserved. Pure.
 */

/** Rows per band. Measuring one row costs the virtualizer a pass over the band. */
export const BAND_SPAN = 2_000;

/** The band moves when the viewport is this many rows from its edge. */
export const BAND_MARGIN = 200;

/** Positions from `from` to `to`; a null `to` extends to the end of the conversation. */
export interface Band {
  readonly from: number;
  readonly to: number | null;
}

/** The band that holds the end. */
export function endBand(count: number): Band {
  return { from: Math.max(1, count - BAND_SPAN + 1), to: null };
}

export function bandAround(position: number, count: number): Band {
  const from = Math.max(1, position - BAND_SPAN / 2);
  return bounded({ from, to: from + BAND_SPAN - 1 }, count);
}

/** Limits an open-ended band that has grown past three spans, as when a whole history arrives at once. Otherwise returns `band`. */
export function boundBand(band: Band, count: number, atEnd: boolean): Band {
  if (band.to !== null || count - band.from < 3 * BAND_SPAN) return band;
  return atEnd ? endBand(count) : { from: band.from, to: band.from + 2 * BAND_SPAN - 1 };
}

/** The band for the visible range. Returns the same object while no edge is near. */
export function moveBand(
  band: Band,
  visible: { readonly first: number; readonly last: number },
  count: number,
): Band {
  const to = band.to ?? count;
  if (band.from > 1 && visible.first - band.from < BAND_MARGIN)
    return bandAround(visible.first, count);
  if (band.to !== null && to - visible.last < BAND_MARGIN) {
    return bounded({ from: band.from, to: visible.last + BAND_SPAN / 2 }, count);
  }
  // New rows at the end have grown the band: trim its far side.
  if (to - band.from >= 2 * BAND_SPAN && visible.first - band.from > BAND_SPAN + BAND_MARGIN) {
    return bounded({ from: visible.first - BAND_SPAN / 2, to }, count);
  }
  return band;
}

/** Leaves a band open-ended if it reaches the last row, and otherwise trims its start to one span. */
function bounded(band: { readonly from: number; readonly to: number }, count: number): Band {
  if (band.to >= count) return { from: band.from, to: null };
  const from = Math.max(band.from, band.to - BAND_SPAN + 1);
  return { from, to: band.to };
}
