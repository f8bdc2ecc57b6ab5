/** The banners about the recovery file: the offer to make one, and the groups that have refused a restore. */
import { LifeBuoy } from 'lucide-react';
import { useEffect } from 'react';
import { DAY_MS, HOUR_MS } from '../../../shared/util/durations.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useMediaQuery } from '../../hooks/use-media-query.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { isAdmin, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { DismissButton } from '../../ui/icon-button.tsx';
import { ComposerHint } from '../composer/composer-hint.tsx';
import { Banner, NoticeBanner } from '../../ui/banner.tsx';
import { tryStorage } from '../../store/site-storage.ts';
import { useIsVisible } from '../../hooks/use-is-visible.ts';

/** How long after joining a group the recovery file is offered. A new user has other things to learn, and little to lose. */
const OFFER_AFTER_MS = 7 * DAY_MS;
/** An admin on a phone is asked sooner: Safari erases an unused page after seven days, which may leave the group without an admin. */
const PHONE_ADMIN_AFTER_MS = DAY_MS;

/** An offer that the user ignores stays for this long, and is then hidden until {@link REPEAT_AFTER_MS} has passed. */
const SHOWN_FOR_MS = HOUR_MS;
const REPEAT_AFTER_MS = 90 * DAY_MS;
const SHOWN_AT_KEY = 'lockstep recovery offered';

function isOffered({ app, status }: ChatState, isTouch: boolean): boolean {
  const { devices, groups, recovery } = app;
  if (recovery?.file !== null || recovery.isOfferDismissed || recovery.coverable.length === 0)
    return false;
  const isOnlyDevice = (devices?.list.length ?? 1) === 1;
  const administered = isTouch && isAdmin(status) ? selectedGroup(app) : null;
  return (
    isOnlyDevice &&
    groups.some(
      (group) =>
        Date.now() - group.joinedAt >=
        (group === administered ? PHONE_ADMIN_AFTER_MS : OFFER_AFTER_MS),
    )
  );
}

/** Offers a recovery file while the user has only this device, and the window has room beside the messages. */
export function RecoveryPrompt() {
  const isTouch = useIsTouch();
  const hasRoom = useMediaQuery('(min-height: 480px)');
  const isDue = useChat((state) => isOffered(state, isTouch) && !wasIgnoredRecently());
  if (!isDue || !hasRoom) return null;
  return (
    <Banner kind="recovery">
      <RecoveryHint />
    </Banner>
  );
}

function msSinceShown(): number {
  return Date.now() - Number(tryStorage(() => localStorage.getItem(SHOWN_AT_KEY)));
}

function wasIgnoredRecently(): boolean {
  const ms = msSinceShown();
  return ms > SHOWN_FOR_MS && ms < REPEAT_AFTER_MS;
}

function RecoveryHint() {
  const { dismissRecoveryNotice, openDialog } = useActions();
  const isVisible = useIsVisible();
  useEffect(() => {
    if (isVisible && Math.abs(msSinceShown()) > SHOWN_FOR_MS)
      tryStorage(() => localStorage.setItem(SHOWN_AT_KEY, String(Date.now())));
  }, [isVisible]);
  return (
    <ComposerHint Icon={LifeBuoy} onClose={() => void dismissRecoveryNotice({ notice: 'offer' })}>
      {t.recovery.offer}{' '}
      <Button look="link" onClick={() => openDialog({ kind: 'recovery' })}>
        {t.recovery.make}
      </Button>
    </ComposerHint>
  );
}

/** Names the groups that have refused a restore. Such groups do not appear in the group list. */
export function RestoreRefusedNotice() {
  const { dismissRecoveryNotice } = useActions();
  const refused = useChat(({ app }) => app.recovery?.refused);
  if (refused === undefined || refused.length === 0) return null;
  return (
    <NoticeBanner kind="restore-refused" role="alert">
      <p>{t.recovery.restore.refused(refused.map(sanitizeLine))}</p>
      <DismissButton onClick={() => void dismissRecoveryNotice({ notice: 'refused' })} />
    </NoticeBanner>
  );
}
