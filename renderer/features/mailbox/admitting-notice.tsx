/** Says that admitted guests still wait for their welcome, which the relays' rate limit holds up for minutes if they are many. */
import { DoorOpen } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useDelayedValue } from '../../hooks/use-delayed-value.ts';
import { useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';

/** A few welcomes are posted within this time, which is not worth a banner. */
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
