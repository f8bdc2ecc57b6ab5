/** An unanswered invitation to a direct chat, as a banner above the conversation and as an entry in the group list. */
import { MessageCircle } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { DirectChatView } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { pictureUrlOf } from '../../store/direct.ts';
import { useLoadableUrl } from '../../store/files/loadable-url.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatBrief } from '../../text/dates.ts';
import { Avatar } from '../../ui/avatar.tsx';
import { Button } from '../../ui/button.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import './direct.css';
import { useToday } from '../../hooks/use-today.ts';

/**
 * A banner that links to the oldest invitation. An invitation's push notification opens the group that both persons share, and a
 * phone does not show the group list beside it.
 */
export function ChatInvitationNotice() {
  const { selectGroup } = useActions();
  const invitation = useChat(({ app }) => app.direct?.invitations[0]);
  if (invitation === undefined) return null;
  return (
    <NoticeBanner
      kind="chat-invitation"
      Icon={MessageCircle}
      className="notice-news chat-invitation"
    >
      <p role="status">{t.direct.wantsToWrite(sanitizeLine(invitation.name))}</p>
      <Button onClick={() => void selectGroup({ group: invitation.chat })}>{t.direct.show}</Button>
    </NoticeBanner>
  );
}

export function PartnerAvatar({ chat }: { readonly chat: DirectChatView }) {
  const picture = useLoadableUrl(pictureUrlOf(chat));
  const name = sanitizeLine(chat.name);
  return <Avatar name={name} colour={chat.colour} size="large" picture={picture} />;
}

/** An invitation's entry in the group list. It previews none of the texts, which are unsolicited until the user opens them. */
export function InvitationLine(props: {
  readonly invitation: DirectChatView;
  readonly onChoose: () => void;
}) {
  const { invitation } = props;
  const isShown = useChat(({ app }) => app.shownInvitation === invitation.chat);
  const newest = invitation.texts.at(-1);
  const today = useToday();
  return (
    <li>
      <button
        type="button"
        className="group"
        aria-current={isShown ? 'page' : undefined}
        onClick={props.onChoose}
      >
        <PartnerAvatar chat={invitation} />
        <span className="group-top">
          <bdi className="group-name">{sanitizeLine(invitation.name)}</bdi>
          {newest && <time className="group-time">{formatBrief(newest.sentAt, today)}</time>}
        </span>
        <span className="group-bottom">
          <span className="group-line">{t.direct.pushed.invited}</span>
          <span className="group-unread group-marked" aria-hidden />
        </span>
      </button>
    </li>
  );
}
