/** Offers the takeover of a stalled group, or asks voters that are never online together to meet. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MemberDevice } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { useDelayedValue } from '../../hooks/use-delayed-value.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { isSelfPerson, lostVoters, offeredTakeover, shownStall } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';

/** The device that has retired a voter takes over by itself. The banner is only for a takeover that has not come in this time. */
const TAKEOVER_MS = 15_000;

export function StallNotice() {
  const { openDialog } = useActions();
  const text = useChat((state) => describeStall(state, Date.now()));
  const isApart = useChat(
    (state) =>
      shownStall(state, Date.now())?.kind === 'voters-apart' &&
      lostVoters(state, Date.now()).length > 0,
  );
  const awaitsTakeover = useChat((state) => retiredVoters(state, Date.now()).length > 0);
  const isOverdue = useDelayedValue(awaitsTakeover, (awaits) => (awaits ? TAKEOVER_MS : 0), false);
  const [dismissed, setDismissed] = useState('');
  if (text === null || text === dismissed || (awaitsTakeover && !isOverdue)) return null;
  return (
    <NoticeBanner kind="lost-vote" role="status">
      <p>{text}</p>
      {!isApart && (
        <Button onClick={() => openDialog({ kind: 'fork' })}>{t.fork.stalled.goOn}</Button>
      )}
      <DismissButton onClick={() => setDismissed(text)} />
    </NoticeBanner>
  );
}

/** The voters for which the group waits, if all of them are retired. A group with typed ids has no automatic takeover. */
function retiredVoters(state: ChatState, now: number): readonly MemberDevice[] {
  const [stall, { status }] = [shownStall(state, now), state];
  if (stall?.kind !== 'voters-gone' || status?.succession === undefined) return [];
  const missing = status.members.filter(({ key }) => stall.missing.includes(key));
  return missing.every(({ retired }) => retired === true) ? missing : [];
}

/** Null unless the user can do something about a stall. */
function describeStall(state: ChatState, now: number): string | null {
  const kind = shownStall(state, now)?.kind;
  const names = lostVoters(state, now);
  if (kind === undefined || kind === 'no-quorum') return null;
  if (kind === 'voters-apart' && names.length > 0)
    return selfMemberOf(state.status)?.voter === true ? t.fork.stalled.apart(t.or(names)) : null;
  if (offeredTakeover(state, now) === null) return null;
  if (kind === 'admins-silent') return t.fork.stalled.noAdmin;
  if (retiredVoters(state, now).some(({ key }) => isSelfPerson(state.status, key)))
    return t.fork.stalled.retired;
  if (names.length === 0) return t.fork.stalled[kind === 'voters-apart' ? 'unconfirmed' : 'nobody'];
  return t.fork.stalled[kind === 'voters-gone' ? 'gone' : 'silent'](t.and(names));
}
