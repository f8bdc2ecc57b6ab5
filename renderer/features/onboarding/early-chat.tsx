/** The screen of a direct chat while the user awaits admission. It mimics the open chat's screen, which replaces it on admission. */
import { use } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { DirectChatView } from '../../../shared/ipc/contract.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { shownDirectChat } from '../../store/direct.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { GroupAvatar } from '../group-info/avatars.tsx';
import { GroupMenu } from '../groups/group-menu.tsx';
import { GroupsButton } from '../groups/groups-button.tsx';
import { EarlyComposer, EarlyMessageList } from './early-messages.tsx';
import { BannerPlace } from '../../ui/banner.tsx';
import { HostHint } from '../shell/chat-window.tsx';
import type { Sidebars } from '../../ui/use-sidebars.ts';
import { PartnerAvatar } from '../direct/chat-invitation.tsx';
import { ReplacedPartner } from '../direct/replaced-partner.tsx';
import '../direct/direct.css';

export function EarlyChat({ sides }: { readonly sides: Sidebars }) {
  const chat = useChat(shownDirectChat);
  const card = useChat(({ app }) => selectedGroup(app));
  const phase = useChat((state) => state.phase);
  const hostHint = use(HostHint);
  const isTouch = useIsTouch();
  const name = sanitizeLine(card?.name ?? chat?.name ?? '');
  const isEmpty = (chat?.texts.length ?? 0) === 0 && card?.earlyMessages === undefined;
  return (
    <div className="window">
      <div className="window-centre">
        <header className="header">
          <GroupsButton side={sides.groups} />
          <div className="header-group">
            {isTouch &&
              (card ? (
                <GroupAvatar group={card} size="large" />
              ) : (
                chat && <PartnerAvatar chat={chat} />
              ))}
            <h1 className="header-title">
              <bdi>{name}</bdi>
            </h1>
          </div>
          {card && <GroupMenu group={card} />}
        </header>
        <main className="window-main" aria-label={t.conversation.chat}>
          <div className="conversation">
            {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- A keyboard must be able to scroll it. */}
            <div className="list" role="log" aria-label={t.conversation.title} tabIndex={0}>
              {isEmpty && (
                <div className="list-empty">
                  <h2>{t.direct.empty.title(name)}</h2>
                  <p>{t.direct.empty.body}</p>
                </div>
              )}
              <EarlyMessageList />
            </div>
          </div>
          {card === undefined && chat && <InvitationAnswers {...chat} />}
          <ReplacedPartner />
          {phase.kind === 'joining' && card?.replacement === undefined && (
            <>
              <BannerPlace isCovered={sides.isCovering}>
                {phase.mail === 'posted' && hostHint}
              </BannerPlace>
              <EarlyComposer phase={phase} />
            </>
          )}
        </main>
      </div>
    </div>
  );
}

/** Stands in place of the composer until the user has answered the invitation. */
function InvitationAnswers({ chat, group, name: sent }: DirectChatView) {
  const { answerChatInvitation } = useActions();
  const title = useChat(({ app }) => app.groups.find(({ ref }) => ref === group)?.name ?? '');
  const { problem, run } = useCommand();
  const name = sanitizeLine(sent);
  const button = (answer: Args<'answerChatInvitation'>['answer']) => (
    <Button
      look={answer === 'accept' ? 'primary' : 'plain'}
      onClick={() => void run(() => answerChatInvitation({ chat, answer }))}
    >
      {t.direct[answer]}
    </Button>
  );
  return (
    <section className="chat-question" aria-label={t.direct.wantsToWrite(name)}>
      <p role="status">
        <strong>{t.direct.wantsToWrite(name)}</strong>{' '}
        {problem ?? t.direct.through(name, sanitizeLine(title))}
      </p>
      <div className="chat-question-answers">
        {button('block')}
        {button('ignore')}
        {button('accept')}
      </div>
    </section>
  );
}
