/** What a program has printed, stored and done to its timers in one turn. */
import './program.css';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import type { Turn } from '../../../shared/trace/program.ts';
import { texts } from '../../i18n/index.ts';

/** The disks' panel has the whole value. */
const KEPT_LENGTH_MAX = 160;

export function TurnDetails({ turn: { kept, prints, timers } }: { readonly turn: Turn }) {
  return (
    <>
      {timers.length > 0 && (
        <span className="timers">{timers.map(texts.program.timerChange).join(' · ')}</span>
      )}
      {prints.length > 0 && <samp className="prints">{prints.join('\n')}</samp>}
      {kept !== null && (
        <span className="kept">
          {texts.program.stores} <code>{truncateWithEllipsis(kept, KEPT_LENGTH_MAX)}</code>
        </span>
      )}
    </>
  );
}
