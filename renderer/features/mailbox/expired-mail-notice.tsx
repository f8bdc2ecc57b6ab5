/** Warns a user who was away for longer than the relays keep mail. The conversation marks a gap only if a later message refers to it. */
import { History } from 'lucide-react';
import { create } from 'zustand';
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';

/** The absence affects every group, so one dismissal hides the notice in all, until the app restarts. */
const useIsDismissed = create(() => false);

export function ExpiredMailNotice() {
  const mayLackMail = useChat(
    ({ conversation, status }) =>
      status?.mailbox?.mayLackExpiredMail === true &&
      status.mailbox.isFetching !== true &&
      conversation.messageBelowGap === null,
  );
  const isDismissed = useIsDismissed();
  if (!mayLackMail || isDismissed) return null;
  return (
    <NoticeBanner kind="expired-mail" Icon={History} className="notice-news" role="status">
      <p>{t.mailbox.expired}</p>
      <DismissButton onClick={() => useIsDismissed.setState(true)} />
    </NoticeBanner>
  );
}
