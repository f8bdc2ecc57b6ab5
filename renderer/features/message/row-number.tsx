/** A message's sequence number and delivery tick, at the right of its row. */
import { Check, CheckCheck, Clock } from 'lucide-react';
import type { Delivery } from '../../store/conversation/delivery.ts';

type DeliveryTick = Delivery['kind'];

/** The “read” tick is bolder than the “delivered” one, so that colour is not the only cue. */
const TICK_ICONS = {
  sending: { Icon: Clock, size: 12, strokeWidth: 2 },
  refused: { Icon: Clock, size: 12, strokeWidth: 2 },
  sent: { Icon: Check, size: 15, strokeWidth: 1.75 },
  delivered: { Icon: CheckCheck, size: 15, strokeWidth: 1.75 },
  read: { Icon: CheckCheck, size: 15, strokeWidth: 3.25 },
} satisfies Record<DeliveryTick, unknown>;

function DeliveryTickIcon({ tick }: { readonly tick: DeliveryTick }) {
  const { Icon, ...iconProps } = TICK_ICONS[tick];
  return <Icon className="tick" data-tick={tick} {...iconProps} aria-hidden />;
}

export function RowNumber(props: {
  readonly text: string;
  readonly title?: string;
  /** Explains the gap in sequence numbers before this one; the tooltip starts with it. */
  readonly gap?: string;
  /** The number does not follow the one above, and is marked as having an explanation. */
  readonly skips?: boolean;
  readonly tick?: DeliveryTick | null;
  /** A short note below the number. It does not affect the row's layout. */
  readonly note?: string | undefined;
}) {
  const { gap = '', note, text, tick = null, title } = props;
  return (
    <span
      className="row-number"
      data-skips={props.skips || undefined}
      title={gap === '' ? title : `${gap}\n${title ?? ''}`}
    >
      {tick !== null && <DeliveryTickIcon tick={tick} />}
      {text}
      {note !== undefined && <span className="row-number-note">{note}</span>}
    </span>
  );
}
