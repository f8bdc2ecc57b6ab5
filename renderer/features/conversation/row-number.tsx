/** A message's sequence number and delivery tick, at the right of its row. */
import { Check, CheckCheck, Clock, Mail } from 'lucide-react';
import { useIsTouch } from '../../ui/touch/touch-context.ts';

/** Delivery state of an own message: only on this computer, left in the mailbox, delivered to others, or read by all. */
export type DeliveryTick = 'waits' | 'left' | 'arrived' | 'read';

const SIGNS = { waits: Clock, left: Mail, arrived: Check, read: CheckCheck };

export function DeliveryTickIcon({ tick }: { readonly tick: DeliveryTick }) {
  // Touch mode uses one icon for both sent and delivered, as other messengers do.
  const sign = useIsTouch() && tick === 'left' ? 'arrived' : tick;
  const Sign = SIGNS[sign];
  return (
    <Sign
      className="tick"
      data-tick={tick}
      size={sign === 'waits' || sign === 'left' ? 12 : 15}
      aria-hidden
    />
  );
}

export function RowNumber(props: {
  readonly text: string;
  readonly title?: string;
  /** Explains the gap in sequence numbers before this one; the tooltip starts with it. */
  readonly gap?: string;
  readonly tick?: DeliveryTick | null;
  /** A short note below the number. It does not affect the row's layout. */
  readonly note?: string | undefined;
}) {
  const { gap = '', note, text, tick = null, title } = props;
  return (
    <span className="row-number" title={gap === '' ? title : `${gap}\n${title ?? ''}`}>
      {tick !== null && <DeliveryTickIcon tick={tick} />}
      {text}
      {note !== undefined && <span className="row-number-note">{note}</span>}
    </span>
  );
}
