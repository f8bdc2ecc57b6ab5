/** The group menu's items that only concern the user's own list: unread, pin, mute and archive. */
import { Menu } from '@base-ui/react/menu';
import {
  Archive,
  ArchiveRestore,
  BellOff,
  MessageSquareCheck,
  MessageSquareDot,
  Pin,
  PinOff,
} from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import { MUTE_DURATIONS } from '../../../shared/mute.ts';
import { isMuted, unreadIn } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatUntil } from '../../text/dates.ts';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import { Submenu } from '../../ui/menu/submenu.tsx';

export function GroupListMenuItems({ group }: { readonly group: GroupCard }) {
  const { isArchived = false, isPinned = false, ref } = group;
  const { archiveGroup, markUnread, pinGroup } = useActions();
  const isUnread = useChat((state) => group.isMarkedUnread === true || unreadIn(state, group) > 0);
  return (
    <>
      <MenuItem
        Icon={isUnread ? MessageSquareCheck : MessageSquareDot}
        label={isUnread ? t.groupMarks.markRead : t.groupMarks.markUnread}
        onClick={() => void markUnread({ group: ref, isOn: !isUnread })}
      />
      <MenuItem
        Icon={isPinned ? PinOff : Pin}
        label={isPinned ? t.groupMarks.unpin : t.groupMarks.pin}
        onClick={() => void pinGroup({ group: ref, isOn: !isPinned })}
      />
      <MenuItem
        Icon={isArchived ? ArchiveRestore : Archive}
        label={isArchived ? t.groupMarks.unarchive : t.groupMarks.archive}
        onClick={() => void archiveGroup({ group: ref, isOn: !isArchived })}
      />
    </>
  );
}

/** “Muted until 17:20”; empty unless the mute is a timed one. */
export function describeTimedMute({ mutedUntil }: GroupCard): string {
  return mutedUntil === undefined ? '' : t.muting.until(formatUntil(mutedUntil, Date.now()));
}

export function MuteMenu({ group }: { readonly group: GroupCard }) {
  const { setNotificationLevel } = useActions();
  // The notification level that applies once the mute ends.
  const after = {
    group: group.ref,
    notificationLevel: group.notificationLevel === 'off' ? null : group.notificationLevel,
  };
  const label = isMuted(group) ? describeTimedMute(group) || t.muting.muted : t.muting.mute;
  return (
    <Submenu label={label} icon={<BellOff size={16} aria-hidden />}>
      {isMuted(group) && (
        <Menu.Group className="menu-group">
          <Menu.Item className="menu-item" onClick={() => void setNotificationLevel(after)}>
            {t.muting.unmute}
          </Menu.Item>
        </Menu.Group>
      )}
      <Menu.Group className="menu-group">
        {(['hour', 'day', 'week'] as const).map((duration) => (
          <Menu.Item
            key={duration}
            className="menu-item"
            onClick={() =>
              void setNotificationLevel({
                ...after,
                mutedUntil: Date.now() + MUTE_DURATIONS[duration],
              })
            }
          >
            {t.muting.durations[duration]}
          </Menu.Item>
        ))}
        <Menu.Item
          className="menu-item"
          onClick={() => void setNotificationLevel({ ...after, notificationLevel: 'off' })}
        >
          {t.muting.always}
        </Menu.Item>
      </Menu.Group>
    </Submenu>
  );
}
