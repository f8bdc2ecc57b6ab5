/** Explains a gap in the sequence numbers when the row after it is hovered or focused, or shows its details. */
import { useEffect, useState } from 'react';
import type { Seq } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { SeqGap } from '../../../shared/view/seq-gap.ts';
import { useActions } from '../../store/store-context.tsx';

export function skipsNumbers(seqAbove: Seq | null, seq: Seq | null): boolean {
  return seqAbove !== null && seq !== null && seq > seqAbove + 1;
}

/** Describes the entries between the row above and this one; empty without a gap, and while loading. */
export function useSeqGap(seqAbove: Seq | null, seq: Seq | null, isWanted: boolean): string {
  const { getSeqGap } = useActions();
  const [from, to] = seqAbove === null || seq === null ? [1, 0] : [seqAbove + 1, seq - 1];
  const [loaded, setLoaded] = useState<{ from: Seq; to: Seq; gap: SeqGap } | null>(null);
  const gap = loaded?.from === from && loaded.to === to ? loaded.gap : null;
  const isMissing = isWanted && from <= to && gap === null;
  useEffect(() => {
    if (!isMissing) return;
    void getSeqGap({ from, to }).then((found) => {
      if (found !== null) setLoaded({ from, to, gap: found });
    });
  }, [from, getSeqGap, isMissing, to]);
  if (gap === null) return '';
  const causes = gap.map(({ cause, times }) => t.gap.cause(cause, times));
  return t.gap.explained(from, to, causes);
}
