/** Says that the club is moving, or that its server has been gone for a day. */
import { Server, ServerOff } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { useMinute } from '../../hooks/use-today.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';

export function ClubServerNotice() {
  const { openDialog } = useActions();
  const now = useMinute();
  const move = useChat(({ app }) => selectedGroup(app)?.clubMove);
  const isPage = useChat(({ app }) => app.capabilities.relays === 'club');
  const seenAt = useChat(({ status }) => status?.mailbox?.serverSeenAt) ?? now;
  if (move === 'running' || move === 'refused')
    return (
      <NoticeBanner kind="club-server" Icon={Server} role="status">
        <p>{t.club.move[move]}</p>
      </NoticeBanner>
    );
  if (now - seenAt < DAY_MS) return null;
  return (
    <NoticeBanner kind="club-server" Icon={ServerOff} role="status">
      <p>
        {t.club.lost.since} {isPage ? t.club.lost.inPage : t.club.lost.inApp}
      </p>
      {isPage && (
        <Button onClick={() => openDialog({ kind: 'backup' })}>{t.club.lost.button}</Button>
      )}
    </NoticeBanner>
  );
}
