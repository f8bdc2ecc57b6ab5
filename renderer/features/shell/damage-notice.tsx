/** Says which of the app's files were damaged. It is independent of any group, since the file that lists the groups may be damaged too. */
import { useActions, useChat } from '../../store/store-context.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';

export function DamageNotice() {
  const { dismissDamage } = useActions();
  const damage = useChat(({ app }) => app.damage);
  if (damage === undefined) return null;
  return (
    <NoticeBanner kind="damage" role="alert">
      <p>{damage.join(' ')}</p>
      <DismissButton onClick={() => void dismissDamage()} />
    </NoticeBanner>
  );
}
