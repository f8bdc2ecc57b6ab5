/** The user's display options for the diagram: filter, zoom and text alternative. */
import { useState } from 'react';
import { ZOOMS } from './axis.ts';
import { type FrameFilter, WITHOUT_HEARTBEATS } from './filter.ts';

export interface DiagramOptions {
  readonly filter: FrameFilter;
  readonly setFilter: (filter: FrameFilter) => void;
  readonly zoom: number;
  readonly zoomBy: (by: 1 | -1) => void;
  /** Also lists the frames in a table below the diagram. */
  readonly isText: boolean;
  readonly setIsText: (isText: boolean) => void;
}

export function useDiagramOptions(): DiagramOptions {
  const [filter, setFilter] = useState(WITHOUT_HEARTBEATS);
  const [place, setPlace] = useState(ZOOMS.indexOf(1));
  const [isText, setIsText] = useState(false);
  const zoomBy = (by: 1 | -1): void =>
    setPlace((before) => Math.min(Math.max(before + by, 0), ZOOMS.length - 1));
  return { filter, setFilter, zoom: ZOOMS[place] ?? 1, zoomBy, isText, setIsText };
}
