/** What a program has printed and stored in one turn. */
import './program.css';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import type { Turn } from '../../../shared/trace/program.ts';
import { texts } from '../../i18n/index.ts';

/** The disks' panel has the whole value. */
const KEPT_LENGTH_MAX = 160;

export function TurnDetails({ turn: { kept, prints } }: { readonly turn: Turn }) {
  return (
    <>
      {prints.length > 0 && <samp className="prints">{prints.join('\n')}</samp>}
      {kept !== null && (
        <span className="kept">
          {texts.program.stores} <code>{truncateWithEllipsis(kept, KEPT_LENGTH_MAX)}</code>
        </span>
      )}
    </>
  );
}
