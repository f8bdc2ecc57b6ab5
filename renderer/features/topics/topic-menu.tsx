/** A topic's menu: mute, announcements, rename and close. */
import { Bell, BellOff, Ellipsis, Lock, LockOpen, Megaphone, PenLine } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { TopicView } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { canSendToGroup, isAdmin } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { mayManage } from '../../store/topics.ts';
import { MenuButton } from '../../ui/menu/menu-button.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';

/** An announcement passes a topic's mute like a mention, so none is offered for it. The arrow keys reach the button, and Tab does not. */
export function TopicMenu(props: { readonly topic: TopicView }) {
  const { by, id: topic, isClosed, isForAnnouncements = false, name } = props.topic;
  const { closeTopic, muteTopic, openDialog, reserveForAnnouncements } = useActions();
  const isMuted = useChat(({ topicUnread }) => topic in topicUnread.muted);
  const mayChange = useChat(({ status }) => mayManage(status, by));
  const mayReserve = useChat(({ status }) => canSendToGroup(status) && isAdmin(status));
  if (isForAnnouncements && !mayChange) return null;
  const reopenLabel = isForAnnouncements ? t.topics.announcements.end : t.topics.reopen;
  return (
    <MenuButton
      label={t.topics.actions(sanitizeLine(name))}
      icon={<Ellipsis size={16} aria-hidden />}
      className="topic-menu"
      tabIndex={-1}
    >
      {!isForAnnouncements && (
        <MenuItem
          Icon={isMuted ? Bell : BellOff}
          label={isMuted ? t.topics.unmute : t.topics.mute}
          onClick={() => void muteTopic({ topic, isMuted: !isMuted })}
        />
      )}
      {!isForAnnouncements && mayReserve && (
        <MenuItem
          Icon={Megaphone}
          label={t.topics.announcements.begin}
          onClick={() => void reserveForAnnouncements({ topic })}
        />
      )}
      {mayChange && (
        <>
          <MenuItem
            Icon={PenLine}
            label={t.topics.renameIt}
            onClick={() => openDialog({ kind: 'rename-topic', topic })}
          />
          <MenuItem
            Icon={isClosed ? LockOpen : Lock}
            label={isClosed ? reopenLabel : t.topics.close}
            onClick={() => void closeTopic({ topic, isClosed: !isClosed })}
          />
        </>
      )}
    </MenuButton>
  );
}
