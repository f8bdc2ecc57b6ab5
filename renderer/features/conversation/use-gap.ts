/** Explains a gap in the sequence numbers when the row after it is hovered or focused. */
import { useEffect, useState } from 'react';
import type { Seq } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Gap } from '../../../shared/view/gap.ts';
import { useActions } from '../../store/store-context.tsx';

/** Describes the entries between the row above and this one; empty without a gap, and while loading. */
export function useGap(seqAbove: Seq | null, seq: Seq | null, isWanted: boolean): string {
  const { getGap } = useActions();
  const [from, to] = seqAbove === null || seq === null ? [1, 0] : [seqAbove + 1, seq - 1];
  const [known, setKnown] = useState<{ from: Seq; to: Seq; gap: Gap } | null>(null);
  const gap = known?.from === from && known.to === to ? known.gap : null;
  const isMissing = isWanted && from <= to && gap === null;
  useEffect(() => {
    if (!isMissing) return;
    void getGap({ from, to }).then((found) => {
      if (found !== null) setKnown({ from, to, gap: found });
    });
  }, [from, getGap, isMissing, to]);
  if (gap === null) return '';
  const causes = gap.map(({ cause, times }) => t.gap.cause(cause, times));
  return t.gap.explained(from, to, causes);
}
