/** Legend for delivery ticks, sequence numbers and the leader badge. Offered during the user's first day in a group. */
import { t } from '../../../shared/i18n/texts.ts';
import { usesMailbox } from '../../../shared/mailbox/reach.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { useToday } from './conversation-hooks.ts';
import { DeliveryTickIcon } from './row-number.tsx';

const EXAMPLE = '#12';

export function DeliveryLegend() {
  const today = useToday();
  const isNeeded = useChat(({ app }) => {
    const group = selectedGroup(app);
    return group !== undefined && group.newest !== null && group.joinedAt >= today;
  });
  const hasMailbox = useChat(({ status }) => usesMailbox(status));
  if (!isNeeded) return null;
  return (
    <details className="signs-key">
      <summary>{t.signs.title}</summary>
      {hasMailbox && (
        <p>
          <DeliveryTickIcon tick="left" />
          {t.mailbox.delivery.legend}
        </p>
      )}
      <p>
        <DeliveryTickIcon tick="arrived" />
        {hasMailbox ? t.mailbox.delivery.delivered : t.signs.arrived}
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
