/** Legend for delivery ticks, sequence numbers and the leader badge. Offered during the user's first day in a group. */
import { t } from '../../../shared/i18n/texts.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { useToday } from './conversation-hooks.ts';
import { DeliveryTickIcon } from './row-number.tsx';

const EXAMPLE = '#12';
const TICKS = ['sending', 'sent', 'delivered', 'read'] as const;

export function DeliveryLegend() {
  const today = useToday();
  const isNeeded = useChat(({ app }) => {
    const group = selectedGroup(app);
    return group !== undefined && group.newest !== null && group.joinedAt >= today;
  });
  if (!isNeeded) return null;
  return (
    <details className="signs-key">
      <summary>{t.signs.title}</summary>
      {TICKS.map((tick) => (
        <p key={tick}>
          <DeliveryTickIcon tick={tick} />
          {t.delivery[tick]}
        </p>
      ))}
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
