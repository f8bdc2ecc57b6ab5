/** Offers the takeover of a stalled group, or asks voters that are never online together to meet. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { lostVoters, offeredTakeover, shownStall } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';

export function StallNotice() {
  const { openDialog } = useActions();
  const text = useChat((state) => describeStall(state, Date.now()));
  const isApart = useChat(
    (state) =>
      shownStall(state, Date.now())?.kind === 'voters-apart' &&
      lostVoters(state, Date.now()).length > 0,
  );
  const [dismissed, setDismissed] = useState('');
  if (text === null || text === dismissed) return null;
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

/** Null unless the user can do something about a stall. */
function describeStall(state: ChatState, now: number): string | null {
  const kind = shownStall(state, now)?.kind;
  const names = lostVoters(state, now);
  if (kind === undefined || kind === 'no-quorum') return null;
  if (kind === 'voters-apart' && names.length > 0)
    return selfMemberOf(state.status)?.voter === true ? t.fork.stalled.apart(t.or(names)) : null;
  if (offeredTakeover(state, now) === null) return null;
  if (kind === 'admins-silent') return t.fork.stalled.noAdmin;
  if (names.length === 0) return t.fork.stalled[kind === 'voters-apart' ? 'unconfirmed' : 'nobody'];
  return t.fork.stalled[kind === 'voters-gone' ? 'gone' : 'silent'](t.and(names));
}
