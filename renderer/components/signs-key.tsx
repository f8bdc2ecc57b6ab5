/** Says what the ticks and numbers beside messages mean, during somebody's first day in a group. */
import { t } from '../../shared/texts/texts.ts';
import { useChat } from '../store/store-context.tsx';
import { useToday } from './conversation-hooks.ts';
import { TickSign } from './row-number.tsx';
import { selectedGroup } from '../store/selectors.ts';

const EXAMPLE = '#12';

export function SignsKey() {
  const today = useToday();
  const isNeeded = useChat(({ app }) => {
    const group = selectedGroup(app);
    return group !== undefined && group.newest !== null && group.joinedAt >= today;
  });
  if (!isNeeded) return null;
  return (
    <section className="signs-key">
      <h2 className="section-title">{t.signs.title}</h2>
      <p>
        <TickSign tick="arrived" />
        {t.signs.arrived}
      </p>
      <p>
        <TickSign tick="read" />
        {t.signs.read}
      </p>
      <p>
        <span>{EXAMPLE}</span>
        {t.signs.number}
      </p>
    </section>
  );
}
