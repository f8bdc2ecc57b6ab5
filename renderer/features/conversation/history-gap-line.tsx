/**
 * The line that says why earlier messages are missing. It is shown above the first detached message, that is, one which is kept
 * outside the log until its author's earlier records arrive.
 */
import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import { isLive } from '../../../shared/model.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { lastSeenAt, listedMembersOf } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import './history-gap-line.css';

/** Time after a member's last mailbox activity during which they are assumed to still have Lockstep open. */
const STILL_OPEN_MS = 10 * 60_000;

/** How much of the history is loaded, from 0 to 1; null if no download is running or expected. */
function loadedFraction({ status }: ChatState): number | null {
  if (status === null) return 0;
  const { commit, mailbox, peers, progress } = status;
  if (progress !== null) return Math.min(1, progress.at / Math.max(1, progress.target));
  const hasSource = peers.some((peer) => isLive(peer) && peer.commit > commit);
  return mailbox?.historyFraction ?? (hasSource ? 0 : null);
}

/** Until when another member may have Lockstep open, milliseconds since 1970. */
function othersOpenUntil(state: ChatState): number {
  if (state.status === null) return 0;
  const { offline, online } = listedMembersOf(state.status);
  if (online.length > 1) return Infinity;
  if (!usesMailbox(state.status)) return 0;
  return Math.max(0, ...offline.map(({ key }) => lastSeenAt(state, key))) + STILL_OPEN_MS;
}

/** Says that earlier messages are loading, or why they are missing. Empty if they are not loading although another member may be online. */
export function useHistoryGapText(): string {
  const fraction = useChat(loadedFraction);
  const openUntil = useChat(othersOpenUntil);
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    if (openUntil <= now || openUntil === Infinity) return undefined;
    const timer = setTimeout(
      () => setNow(openUntil),
      Math.min(STILL_OPEN_MS, openUntil - Date.now()),
    );
    return () => clearTimeout(timer);
  }, [now, openUntil]);
  if (fraction !== null) return t.conversation.earlierLoading(Math.floor(100 * fraction));
  return now < openUntil ? '' : t.conversation.earlierMissing;
}

export function HistoryGapLine() {
  const words = useHistoryGapText();
  if (words === '') return null;
  return (
    <div className="divider divider-history-gap" role="note" aria-label={words}>
      <span>{words}</span>
    </div>
  );
}
