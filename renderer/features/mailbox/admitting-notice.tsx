/** Says that the welcome mail for admitted guests is not posted yet. With many guests, the relays' rate limit delays it for minutes. */
import { DoorOpen } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useDelayedValue } from '../../hooks/use-delayed-value.ts';
import { useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';

/** Delay before the banner appears: posting only a few welcomes takes less time than this. */
const QUICK_MS = 4_000;

export function AdmittingNotice() {
  const guests = useChat(({ status }) => status?.mailbox?.unwelcomed ?? 0);
  const isShown = useDelayedValue(guests > 0, (isWaiting) => (isWaiting ? QUICK_MS : 0), false);
  if (!isShown) return null;
  return (
    <NoticeBanner kind="admitting" Icon={DoorOpen} className="notice-news">
      <p>{t.mailbox.admitting(guests)}</p>
    </NoticeBanner>
  );
}
