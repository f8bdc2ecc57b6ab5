/** The one line that says, for all groups together, that something has yet to leave this device. */
import { createPortal } from 'react-dom';
import { t } from '../../../shared/i18n/texts.ts';
import type { Debt } from '../../../shared/status/debt.ts';
import { useDelayedValue } from '../../hooks/use-delayed-value.ts';
import { useChat } from '../../store/store-context.tsx';
import { useBannerPlace } from '../../ui/banner.tsx';
import './still-sending.css';

/** How long a debt lasts before it is shown. A message has a clock of its own meanwhile. */
const QUICK_MS = { actions: 200, messages: 2_000 };

function useIsStillSending(): boolean {
  const owed = useChat(({ app }) => app.owed ?? null);
  const delayFor = (next: Debt | null, shown: Debt | null): number =>
    next === null || shown !== null ? 0 : QUICK_MS[next];
  // A change from one kind to the other must not wait out the longer delay.
  const actions = useDelayedValue(owed === 'actions' ? owed : null, delayFor, null);
  return (useDelayedValue(owed, delayFor, null) ?? actions) !== null;
}

/** It floats below the banners, so that it moves nothing and displaces none of them. */
export function StillSending() {
  const place = useBannerPlace();
  const line = (
    <p className="still-sending" aria-live="polite">
      {useIsStillSending() && t.mailbox.stillSending}
    </p>
  );
  return place === null ? line : createPortal(line, place);
}

/** For a dialog that covers {@link StillSending}. Its line is always there, so that no button moves under a finger. */
export function StillSendingHint() {
  const isShown = useIsStillSending();
  return <p className="field-hint still-sending-hint">{isShown && t.mailbox.stillSending}</p>;
}
