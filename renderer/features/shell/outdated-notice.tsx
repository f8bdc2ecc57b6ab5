/** Says, for as long as it is so, that a member's app has a higher protocol number than this one. */
import { t } from '../../../shared/i18n/texts.ts';
import { newerMembersOf } from '../../../shared/protocol-number.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { deviceOwnersText } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';

/** The members for whom this app must update; empty if there are none. */
export function newerMembersText({ status }: ChatState): string {
  const keys = status === null ? [] : newerMembersOf(status).map(({ key }) => key);
  return status === null || keys.length === 0 ? '' : deviceOwnersText(status, keys);
}

export function OutdatedNotice() {
  const { openDialog } = useActions();
  const who = useChat(newerMembersText);
  const hasUpdate = useChat(({ app }) => app.update !== null);
  if (who === '') return null;
  return (
    <NoticeBanner kind="outdated" role="alert">
      <p>{t.update.needed(who)}</p>
      {hasUpdate && <Button onClick={() => openDialog({ kind: 'update' })}>{t.update.take}</Button>}
    </NoticeBanner>
  );
}
