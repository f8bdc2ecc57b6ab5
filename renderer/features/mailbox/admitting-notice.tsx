/** Says that admitted guests still wait for their welcome, which the relays' rate limit holds up for minutes if they are many. */
import { DoorOpen } from 'lucide-react';
import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';

/** A few welcomes are posted within this time, which is not worth a banner. */
const QUICK_MS = 4_000;

export function AdmittingNotice() {
  const guests = useChat(({ status }) => status?.mailbox?.unwelcomed ?? 0);
  return guests > 0 && <SlowAdmission guests={guests} />;
}

function SlowAdmission({ guests }: { readonly guests: number }) {
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setShown(true), QUICK_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isShown) return null;
  return (
    <NoticeBanner kind="admitting" Icon={DoorOpen} className="notice-news">
      <p>{t.mailbox.admitting(guests)}</p>
    </NoticeBanner>
  );
}
