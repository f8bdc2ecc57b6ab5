/** Offers to fork a group that can never have a quorum again, because it needs the vote of a retired device of the user. */
import { t } from '../../../shared/i18n/texts.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { statusQuorumOf } from '../../../shared/quorum-view.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';

/** Whether no quorum is possible without the user's retired devices, and this app can fork the group. */
export function needsRetiredVote({ app, phase, status }: ChatState): boolean {
  if (status === null || status.established || status.diverged || status.progress !== null)
    return false;
  if (phase.kind !== 'open' || phase.forkedBy !== undefined || !app.capabilities.startsGroups)
    return false;
  const { id, voterSets, members } = status;
  const retired = members.filter(
    (member) => member.retired === true && personKeyOf(member) === personKeyOf(status),
  );
  if (retired.length === 0 || retired.some(({ key }) => key === status.key)) return false;
  // Check for a quorum in the best case, with every voter online except the retired devices.
  const peers = voterSets
    .flat()
    .filter((voter) => !retired.some((device) => device.id === voter))
    .map((voter) => ({ id: voter, connected: true, suspected: false }));
  return voterSets.length > 0 && !statusQuorumOf({ id, voterSets, peers }).isQuorum;
}

export function LostVoteNotice() {
  const { openDialog } = useActions();
  if (!useChat(needsRetiredVote)) return null;
  return (
    <NoticeBanner kind="lost-vote" role="status">
      <p>{t.recovery.lostVote.notice}</p>
      <Button onClick={() => openDialog({ kind: 'fork' })}>{t.recovery.lostVote.goOn}</Button>
    </NoticeBanner>
  );
}
