/** Asks an admin, once another person has joined, whether the group is to work from anywhere. */
import { t } from '../../../shared/i18n/texts.ts';
import { isCurrentMember } from '../../../shared/model.ts';
import { personsOf } from '../../../shared/persons.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { mayChooseReach, useReachCommand } from './use-reach.ts';
import { hasReachSetting } from '../../store/reach.ts';

export function isReachAsked(state: ChatState): boolean {
  const { app, dialog, status } = state;
  if (status === null || status.reach !== undefined || status.mailbox !== undefined) return false;
  const isUndecided = selectedGroup(app)?.mailbox === 'undecided' && status.staysOut !== true;
  const hasCompany = personsOf(status.members.filter(isCurrentMember)).length > 1;
  // These dialogs ask the same.
  const isCovered = dialog?.kind === 'invite' || dialog?.kind === 'reach';
  return isUndecided && hasCompany && !isCovered && hasReachSetting(state) && mayChooseReach(state);
}

export function ReachQuestion() {
  const { dismissReachQuestion } = useActions();
  const { choose, isBusy, problem } = useReachCommand();
  if (!useChat(isReachAsked)) return null;
  return (
    <Banner kind="reach">
      <div className="reach-question" role="group" aria-label={t.reach.title}>
        <p>
          <strong>{t.reach.question}</strong> {problem ?? t.reach.wouldReveal}
        </p>
        <div className="reach-buttons">
          <Button look="primary" aria-disabled={isBusy} onClick={() => choose(true)}>
            {t.reach.yes}
          </Button>
          <Button onClick={() => void dismissReachQuestion()}>{t.reach.notNow}</Button>
        </div>
      </div>
    </Banner>
  );
}
