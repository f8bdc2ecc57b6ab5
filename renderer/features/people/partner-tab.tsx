/** What a direct chat shows instead of the members: the other person. */
import { partnerOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { GroupPortrait } from '../group-info/avatars.tsx';
import { useShield } from './use-shield.ts';

export function PartnerTab({ health }: { readonly health: GroupHealth | null }) {
  const { openDialog } = useActions();
  const group = useChat(({ app }) => selectedGroup(app));
  const partner =
    health === null || health.state.kind === 'stopped' ? null : partnerOf(health.status);
  const isVerified = useShield(partner?.key);
  if (group === undefined || health === null) return null;
  return (
    <GroupPortrait group={group}>
      <p className="details-note">{partner?.departed === true ? health.detail : health.label}</p>
      {isVerified && <p className="details-note">{t.people.compared}</p>}
      <Button onClick={() => openDialog({ kind: 'gallery' })}>{t.gallery.title}</Button>
      <Button onClick={() => openDialog({ kind: 'disappear' })}>{t.timer.title}</Button>
      {partner !== null && partner.departed !== true && (
        <Button onClick={() => openDialog({ kind: 'safety-number' })}>{t.people.compare}</Button>
      )}
    </GroupPortrait>
  );
}
