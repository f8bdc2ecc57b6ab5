/** The place of a message in the one order, quietly, at the right of its row. */
import { Check, CheckCheck, Clock } from 'lucide-react';

/** The state of one's own message: it waits on this computer, others have it, or everybody has read it. */
export type Tick = 'waits' | 'arrived' | 'read';

const SIGNS = { waits: Clock, arrived: Check, read: CheckCheck };

export function TickSign({ tick }: { readonly tick: Tick }) {
  const Sign = SIGNS[tick];
  return <Sign className="tick" data-tick={tick} size={tick === 'waits' ? 12 : 15} aria-hidden />;
}

export function RowNumber(props: {
  readonly text: string;
  readonly title?: string;
  /** What took the numbers before this one; the tooltip begins with it. */
  readonly gap?: string;
  readonly tick?: Tick | null;
  /** A few words below the number. They take no room from the row. */
  readonly note?: string | undefined;
}) {
  const { gap = '', note, text, tick = null, title } = props;
  return (
    <span className="row-number" title={gap === '' ? title : `${gap}\n${title ?? ''}`}>
      {tick !== null && <TickSign tick={tick} />}
      {text}
      {note !== undefined && <span className="row-number-note">{note}</span>}
    </span>
  );
}
