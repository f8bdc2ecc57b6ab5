/** The selected group's banners: faults, errors and notifications. banner.tsx shows one at a time. */
import { ListChecks, OctagonAlert } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { describeListNotification } from '../../../shared/i18n/row-text.ts';
import { hasTypedIds } from '../../../shared/names.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useDelayedValue } from '../../hooks/use-delayed-value.ts';
import { isLoneOldCopy } from '../../store/alone.ts';
import type { ChatState } from '../../store/chat-state.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import {
  askingForker,
  authorName,
  awaitedWitnesses,
  isAdmin,
  knownAuthorName,
  offeredTakeover,
  otherMembersPresence,
  personEntryOf,
} from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { RequestButton } from '../../ui/requests/request-button.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';
import { ChatInvitationNotice } from '../direct/chat-invitation.tsx';
import { ConflictNotice } from '../groups/conflict-notice.tsx';
import { StallNotice } from '../groups/stall-notice.tsx';
import { UnconfirmedNotice } from '../groups/unconfirmed-notice.tsx';
import { TurnedAwayNotice } from '../invite/turned-away-notice.tsx';
import { LostDeviceNotice } from '../lost-devices/lost-device-notice.tsx';
import { AdmittingNotice } from '../mailbox/admitting-notice.tsx';
import { ExpiredMailNotice } from '../mailbox/expired-mail-notice.tsx';
import { Banner, NoticeBanner } from '../../ui/banner.tsx';
import { UninformedNotice } from '../reach/uninformed.tsx';
import { ConnectionNotice } from './connection-notice.tsx';
import { newerMembersText, OutdatedNotice } from './outdated-notice.tsx';
import { ClubServerNotice } from '../mailbox/club-server-notice.tsx';

export function Notices({ health }: { readonly health: GroupHealth | null }) {
  // `OutdatedNotice` says the same, and lasts.
  const warning = useChat((state) =>
    state.warning?.outdated === 'this' && newerMembersText(state) !== '' ? null : state.warning,
  );
  const isStale = useChat(({ status }) => status?.stale === true && !status.established);
  const isRepaired = useChat(({ status }) => status?.isRepaired === true);
  const healing = useChat(({ status }) => status?.healing);
  const healed = useChat(({ status }) => {
    if (status?.hasLostMessages === true) return 'lost';
    return status?.holes === undefined ? 'done' : 'holes';
  });
  const { dismissWarning, forkGroup, run } = useActions();
  const alarm = health?.tone === 'alarm';
  const isRemoved = health?.kind === 'removed';
  return (
    <>
      {alarm && (
        <Banner kind="stopped">
          <div className="notice notice-alarm" role="alert">
            <OctagonAlert size={20} aria-hidden />
            <p>
              <strong>{health.headline}</strong> {health.detail}
            </p>
            {isRemoved ? (
              <Button onClick={() => run('leave-group')}>{t.health.removed.forget}</Button>
            ) : (
              <RequestButton request={() => forkGroup({ how: 'repair' })}>
                {t.fork.repair}
              </RequestButton>
            )}
          </div>
        </Banner>
      )}
      <ForkNotice />
      <UnconfirmedNotice />
      <ConflictNotice />
      {healing === 'fetching' ? <HealingNotice mayFork={isStale} /> : isStale && <StaleNotice />}
      {healing === 'done' && <MendedNotice text={t.fork.healing[healed]} />}
      {isRepaired && <MendedNotice text={t.fork.repaired} />}
      {warning !== null && (
        <NoticeBanner kind="error" role="alert">
          <p>{warning.message}</p>
          <DismissButton onClick={dismissWarning} />
        </NoticeBanner>
      )}
      <OutdatedNotice />
      <ClubServerNotice />
      <ConnectionNotice />
      <AdmittingNotice />
      <ExpiredMailNotice />
      <StallNotice />
      <LostDeviceNotice />
      <ChatInvitationNotice />
      <TurnedAwayNotice />
      <UninformedNotice />
      <ListNoticeBanner />
    </>
  );
}

/** Asks whether to follow another member's fork. */
function ForkNotice() {
  const { forkGroup } = useActions();
  const text = useChat((state) => {
    const { status } = state;
    const by = askingForker(state);
    if (by === null || status === null || offeredTakeover(state, Date.now()) !== null) return null;
    const name = knownAuthorName(status, by);
    // Following the fork would leave the members behind that are online on this branch.
    const hasOthersOnBranch = status.established && otherMembersPresence(status) === 'here';
    const question = hasOthersOnBranch ? t.fork.beside(name) : t.fork.without(name);
    const makesAdmin =
      !hasTypedIds(status) &&
      !status.direct &&
      !isAdmin(status) &&
      personEntryOf(status, by)?.admin !== true;
    return makesAdmin ? `${question} ${t.fork.becomesAdmin(authorName(status, by))}` : question;
  });
  if (text === null) return null;
  return (
    <NoticeBanner kind="forked" role="alert">
      <p>{text}</p>
      <RequestButton request={() => forkGroup({ how: 'follow' })}>{t.fork.comeAlong}</RequestButton>
    </NoticeBanner>
  );
}

/** Warns that the local data may be an old copy, and offers to fork the group and continue alone. */
function StaleNotice() {
  const { forkGroup, openDialog } = useActions();
  const awaited = useChat(({ status }) => awaitedWitnesses(status));
  const isLone = useChat(({ status }) => isLoneOldCopy(status));
  if (!useCapabilities().startsGroups) return null;
  if (isLone) {
    return (
      <NoticeBanner kind="old-copy" role="status">
        <p>{t.fork.loneCopy.question}</p>
        <RequestButton request={() => forkGroup({ how: 'create' })}>
          {t.fork.loneCopy.goOn}
        </RequestButton>
      </NoticeBanner>
    );
  }
  return (
    <NoticeBanner kind="old-copy" role="status">
      <p>{awaited === '' ? t.fork.oldCopy : t.fork.awaits(awaited)}</p>
      <Button onClick={() => openDialog({ kind: 'fork' })}>{t.fork.alone}</Button>
    </NoticeBanner>
  );
}

function HealingNotice({ mayFork }: { readonly mayFork: boolean }) {
  const { openDialog } = useActions();
  const { startsGroups } = useCapabilities();
  return (
    <NoticeBanner kind="old-copy" role="status">
      <p>{t.fork.healing.fetching}</p>
      {mayFork && startsGroups && (
        <Button onClick={() => openDialog({ kind: 'fork' })}>{t.fork.alone}</Button>
      )}
    </NoticeBanner>
  );
}

function MendedNotice({ text }: { readonly text: string }) {
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed) return null;
  return (
    <NoticeBanner kind="old-copy" Icon={ListChecks} className="notice-news" role="status">
      <p>{text}</p>
      <DismissButton onClick={() => setDismissed(true)} />
    </NoticeBanner>
  );
}

/** News of a seat waits this long for the leader's line in the conversation, which dismisses it (seat-notice-link.tsx). */
const SEAT_LINE_WAIT_MS = 3_000;

function listNoticeDelay(notice: ChatState['listNotice']): number {
  return notice?.event.kind === 'seated' ? SEAT_LINE_WAIT_MS : 0;
}

/** Reports a list's last seat being taken, or the user moving up in it, since the list may be scrolled out of view. */
function ListNoticeBanner() {
  const { dismissListNotice, goTo } = useActions();
  const newest = useChat((state) => state.listNotice);
  const notice = useDelayedValue(newest, listNoticeDelay);
  if (notice === null) return null;

  function show(seq: number): void {
    dismissListNotice();
    goTo({ seq });
  }

  const isNews = notice.event.kind !== 'unseated';
  return (
    <NoticeBanner
      kind="turn"
      {...(isNews && { Icon: ListChecks, className: 'notice-news' })}
      role="status"
    >
      <p>{describeListNotification(notice.event, notice.question)}</p>
      <Button onClick={() => show(notice.seq)}>{t.lists.show}</Button>
      <DismissButton onClick={dismissListNotice} />
    </NoticeBanner>
  );
}
