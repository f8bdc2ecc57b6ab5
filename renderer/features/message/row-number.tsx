/** A message's sequence number and delivery tick, at the right of its row. */
import { Check, CheckCheck, Clock } from 'lucide-react';
import type { Delivery } from '../../store/conversation/delivery.ts';

type DeliveryTick = Delivery['kind'];

/** Read differs from delivered in weight as well as in colour. */
const SIGNS = {
  sending: { Sign: Clock, size: 12, strokeWidth: 2 },
  refused: { Sign: Clock, size: 12, strokeWidth: 2 },
  sent: { Sign: Check, size: 15, strokeWidth: 1.75 },
  delivered: { Sign: CheckCheck, size: 15, strokeWidth: 1.75 },
  read: { Sign: CheckCheck, size: 15, strokeWidth: 3.25 },
} satisfies Record<DeliveryTick, unknown>;

function DeliveryTickIcon({ tick }: { readonly tick: DeliveryTick }) {
  const { Sign, ...iconProps } = SIGNS[tick];
  return <Sign className="tick" data-tick={tick} {...iconProps} aria-hidden />;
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
