/** Says which of the app's files were damaged. It belongs to no group, since the list of groups may be among them. */
import { TriangleAlert, X } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

export function DamageNotice() {
  const { dismissDamage } = useActions();
  const damage = useChat(({ app }) => app.damage);
  if (damage === undefined) return null;
  return (
    <div className="notice asker" role="alert">
      <TriangleAlert size={16} aria-hidden />
      <p>{damage.join(' ')}</p>
      <button
        type="button"
        className="icon-button"
        aria-label={t.header.dismiss}
        title={t.header.dismiss}
        onClick={() => void dismissDamage()}
      >
        <X size={16} aria-hidden />
      </button>
    </div>
  );
}
