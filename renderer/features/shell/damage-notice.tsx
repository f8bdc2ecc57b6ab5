/** Says which of the app's files were damaged. It belongs to no group, since the list of groups may be among them. */
import { TriangleAlert } from 'lucide-react';
import { useActions, useChat } from '../../store/store-context.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';
import { Banner } from './banner.tsx';

export function DamageNotice() {
  const { dismissDamage } = useActions();
  const damage = useChat(({ app }) => app.damage);
  if (damage === undefined) return null;
  return (
    <Banner kind="damage">
      <div className="notice asker" role="alert">
        <TriangleAlert size={16} aria-hidden />
        <p>{damage.join(' ')}</p>
        <DismissButton onClick={() => void dismissDamage()} />
      </div>
    </Banner>
  );
}
