/** Asks about the oldest unanswered invitation to a chat of two, above whatever is on screen. */
import { MessageCircle } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ChatInvitationView } from '../../../shared/ipc/contract.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import { sanitizeLine } from '../../../shared/sanitize-line.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../shell/banner.tsx';
import './direct.css';

export function ChatInvitation() {
  const invitation = useChat(({ app }) => app.direct?.invitations[0]);
  // Keyed, so that the focus does not stay on a button that now answers another sender.
  return invitation === undefined ? null : (
    <Banner kind="chat-invitation">
      <Question key={invitation.chat} {...invitation} />
    </Banner>
  );
}

function Question({ chat, group, name: sent }: ChatInvitationView) {
  const { answerInvitation } = useActions();
  const title = useChat(({ app }) => app.groups.find(({ ref }) => ref === group)?.name ?? '');
  const [problem, setProblem] = useState<string | null>(null);
  const name = sanitizeLine(sent);
  const button = (answer: Args<'answerInvitation'>['answer']) => (
    <button
      type="button"
      className={answer === 'accept' ? 'button button-primary' : 'button'}
      onClick={() =>
        void answerInvitation({ chat, answer }).then((answered) =>
          setProblem(answered.ok ? null : answered.error.message),
        )
      }
    >
      {t.direct[answer]}
    </button>
  );
  return (
    <section
      className="notice notice-news chat-invitation"
      aria-label={t.direct.wantsToWrite(name)}
    >
      <MessageCircle size={20} aria-hidden />
      <p role="status">
        <strong>{t.direct.wantsToWrite(name)}</strong>{' '}
        {problem ?? t.direct.through(name, sanitizeLine(title))}
      </p>
      <div className="chat-invitation-answers">
        {button('accept')}
        {button('ignore')}
        {button('block')}
      </div>
    </section>
  );
}
