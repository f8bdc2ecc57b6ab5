/** The banners about the recovery file: the offer to make one, and the groups that have refused a restore. */
import { LifeBuoy } from 'lucide-react';
import { useEffect, useState } from 'react';
import { DAY_MS, HOUR_MS } from '../../../shared/util/durations.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PasskeyView } from '../../../shared/ipc/recovery.ts';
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
import { noteDismissal, useOfferDismissals } from './offer-dismissals.ts';
import { useCanMakePasskey } from './passkey-support.ts';
import { usePasskey } from './use-passkey.ts';

/** How long after joining a group the recovery file is offered, outside a club's page. A new user has other things to learn, and little to lose. */
const OFFER_AFTER_MS = 7 * DAY_MS;
/** An admin on a phone is asked sooner: Safari erases an unused page after seven days, which may leave the group without an admin. */
const PHONE_ADMIN_AFTER_MS = DAY_MS;

/** An offer that the user ignores stays for this long, and is then hidden until {@link REPEAT_AFTER_MS} has passed. */
const SHOWN_FOR_MS = HOUR_MS;
const REPEAT_AFTER_MS = 90 * DAY_MS;
const SHOWN_AT_KEY = 'lockstep recovery offered';

function passkeyStateOf({ app }: ChatState): PasskeyView['state'] {
  return app.recovery?.passkey?.state ?? 'off';
}

function isOnOrSaving(chat: ChatState): boolean {
  return ['on', 'saving'].includes(passkeyStateOf(chat));
}

function isUnprotected(chat: ChatState): boolean {
  const { devices, recovery } = chat.app;
  if (recovery?.file !== null || recovery.coverable.length === 0) return false;
  return (devices?.list.length ?? 1) === 1 && !isOnOrSaving(chat);
}

function isFileDue({ app, status }: ChatState, isTouch: boolean): boolean {
  const administered = isTouch && isAdmin(status) ? selectedGroup(app) : null;
  return (
    app.recovery?.isOfferDismissed !== true &&
    app.groups.some(
      (group) =>
        Date.now() - group.joinedAt >=
        (group === administered ? PHONE_ADMIN_AFTER_MS : OFFER_AFTER_MS),
    )
  );
}

/**
 * Offers a passkey, or else a recovery file, while the user has only this device, and the window has room beside the messages. On a
 * club's page it does so at once, and goes on while the passkey may not outlast the device.
 */
export function RecoveryPrompt() {
  const { dismissRecoveryNotice } = useActions();
  const isTouch = useIsTouch();
  const hasRoom = useMediaQuery('(min-height: 480px)');
  const canMakePasskey = useCanMakePasskey();
  const { isAtRisk, wasDismissed } = useOfferDismissals();
  const [isTapped, setTapped] = useState(false);
  const hasPasskey = useChat(isOnOrSaving);
  const isDue = useChat((state) => {
    const isInClub = state.app.recovery?.passkey !== undefined;
    const isFirstDue = isInClub ? !wasDismissed : isFileDue(state, isTouch);
    return isUnprotected(state) && (isAtRisk || (isFirstDue && !wasIgnoredRecently()));
  });
  const isLoading = useChat(({ app }) => app.capabilities.relays === 'club' && !app.recovery);
  const isShown = isDue || (isTapped && hasPasskey);
  if (!hasRoom || !(isShown || (isLoading && !wasDismissed))) return null;
  // It keeps its place while it is undecided, or it would replace another offer under the user's finger.
  if (!isShown || canMakePasskey === null) return <Banner kind="recovery">{null}</Banner>;
  const close = (): void => {
    setTapped(false);
    if (!isDue) return;
    noteDismissal();
    void dismissRecoveryNotice({ notice: 'offer' });
  };
  return (
    <Banner kind="recovery">
      <RecoveryHint
        {...{ canMakePasskey, isAtRisk }}
        onTap={() => setTapped(true)}
        onClose={close}
      />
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

function RecoveryHint(props: {
  readonly canMakePasskey: boolean;
  readonly isAtRisk: boolean;
  /** The hint must stay, to tell how the passkey's set-up has ended. */
  readonly onTap: () => void;
  readonly onClose: () => void;
}) {
  const { openDialog } = useActions();
  const state = useChat(passkeyStateOf);
  const { check, end, isUnsupported, make, problem } = usePasskey();
  const isVisible = useIsVisible();
  useEffect(() => {
    // An accepted offer returns if the passkey is ended elsewhere.
    if (state === 'on') tryStorage(() => localStorage.removeItem(SHOWN_AT_KEY));
    else if (isVisible && Math.abs(msSinceShown()) > SHOWN_FOR_MS)
      tryStorage(() => localStorage.setItem(SHOWN_AT_KEY, String(Date.now())));
  }, [isVisible, state]);
  const { passkey } = t.recovery;
  const usesPasskey = props.canMakePasskey && !isUnsupported;
  const offer = usesPasskey ? passkey.offer : t.recovery.offer;
  const ask = (tap: () => void) => (): void => {
    props.onTap();
    tap();
  };
  const link = (label: string, onClick: () => void) => (
    <Button look="link" onClick={onClick}>
      {label}
    </Button>
  );
  const makeFile = link(t.recovery.make, () => openDialog({ kind: 'recovery' }));
  const text = props.isAtRisk ? `${passkey.atRisk} ${offer}` : offer;
  return (
    <ComposerHint Icon={LifeBuoy} onClose={props.onClose}>
      {problem ?? (state === 'off' ? text : passkey.states[state])}{' '}
      {state === 'off' && (usesPasskey ? link(passkey.turnOn, ask(make)) : makeFile)}
      {state === 'bound' && makeFile}
      {(state === 'unchecked' || state === 'unsynced') && (
        <span className="recovery-buttons">
          {link(passkey.check, ask(check))}
          {problem !== null && link(passkey.turnOff, () => end())}
        </span>
      )}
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
