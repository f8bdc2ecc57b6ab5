/** Legend for delivery ticks, sequence numbers and the leader badge. Offered during the user's first day in a group. */
import { t } from '../../../shared/i18n/texts.ts';
import { usesMailbox } from '../../../shared/mailbox/reach.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { useToday } from './conversation-hooks.ts';
import { DeliveryTickIcon } from './row-number.tsx';

const EXAMPLE = '#12';

export function DeliveryLegend() {
  const today = useToday();
  const isNeeded = useChat(({ app }) => {
    const group = selectedGroup(app);
    return group !== undefined && group.newest !== null && group.joinedAt >= today;
  });
  const isTouch = useIsTouch();
  const hasEnvelope = useChat(({ status }) => usesMailbox(status)) && !isTouch;
  if (!isNeeded) return null;
  return (
    <details className="signs-key">
      <summary>{t.signs.title}</summary>
      {hasEnvelope && (
        <p>
          <DeliveryTickIcon tick="left" />
          {t.mailbox.delivery.legend}
        </p>
      )}
      <p>
        <DeliveryTickIcon tick="arrived" />
        {hasEnvelope ? t.mailbox.delivery.delivered : t.signs.arrived}
      </p>
      <p>
        <DeliveryTickIcon tick="read" />
        {t.signs.read}
      </p>
      <p>
        <span>{EXAMPLE}</span>
        {t.signs.number}
      </p>
      <p>
        <span className="signs-badge">{t.people.leads}</span>
        {t.signs.leads}
      </p>
    </details>
  );
}
