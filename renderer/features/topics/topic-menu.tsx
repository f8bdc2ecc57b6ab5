/** A topic's menu: star, mute, level, announcements, rename and close. */
import { Menu } from '@base-ui/react/menu';
import {
  Bell,
  BellOff,
  BellRing,
  Check,
  Ellipsis,
  Lock,
  LockOpen,
  Megaphone,
  PenLine,
  Star,
  StarOff,
} from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { TopicId, TopicView } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { canSendToGroup, isAdmin, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { mayManage, starredIn } from '../../store/topics.ts';
import { MenuButton } from '../../ui/menu/menu-button.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import { Submenu } from '../../ui/menu/submenu.tsx';

/** An announcement passes a topic's mute like a mention, so none is offered for it. The arrow keys reach the button, and Tab does not. */
export function TopicMenu(props: { readonly topic: TopicView }) {
  const { by, id: topic, isClosed, isForAnnouncements = false, name } = props.topic;
  const { closeTopic, openDialog, reserveForAnnouncements, setTopicLevel, starTopic } =
    useActions();
  const isMuted = useChat(({ topicUnread }) => topic in topicUnread.muted);
  const mayChange = useChat(({ status }) => mayManage(status, by));
  const mayReserve = useChat(({ status }) => canSendToGroup(status) && isAdmin(status));
  const isStarred = useChat((state) => starredIn(state).includes(topic));
  const reopenLabel = isForAnnouncements ? t.topics.announcements.end : t.topics.reopen;
  return (
    <MenuButton
      label={t.topics.actions(sanitizeLine(name))}
      icon={<Ellipsis size={16} aria-hidden />}
      className="topic-menu"
      tabIndex={-1}
    >
      <MenuItem
        Icon={isStarred ? StarOff : Star}
        label={isStarred ? t.topics.unstar : t.topics.star}
        onClick={() => void starTopic({ topic, isOn: !isStarred })}
      />
      {!isForAnnouncements && (
        <>
          <MenuItem
            Icon={isMuted ? Bell : BellOff}
            label={isMuted ? t.topics.unmute : t.topics.mute}
            onClick={() => void setTopicLevel({ topic, level: isMuted ? null : 'calls' })}
          />
          <LevelMenu topic={topic} />
        </>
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

const LEVELS = [null, 'all', 'calls', 'off'] as const;

function LevelMenu({ topic }: { readonly topic: TopicId }) {
  const { setTopicLevel } = useActions();
  const chosen = useChat(({ app }) => selectedGroup(app)?.topicLevels?.[topic] ?? null);
  return (
    <Submenu label={t.settings.notifyOf} icon={<BellRing size={16} aria-hidden />}>
      <Menu.RadioGroup
        value={chosen}
        onValueChange={(level: (typeof LEVELS)[number]) => void setTopicLevel({ topic, level })}
      >
        {LEVELS.map((level) => (
          <Menu.RadioItem key={level} className="menu-item menu-choice" value={level} closeOnClick>
            <Menu.RadioItemIndicator className="menu-chosen">
              <Check size={16} aria-hidden />
            </Menu.RadioItemIndicator>
            {level === null ? t.topics.asInGroup : t.settings.notify[level]}
          </Menu.RadioItem>
        ))}
      </Menu.RadioGroup>
    </Submenu>
  );
}
