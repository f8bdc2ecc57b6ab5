/** The conversation header in touch mode: back, the group with who is online, search, and the group's menu. */
import { Menu } from '@base-ui/react/menu';
import { EllipsisVertical, Info, Search, UserPlus } from 'lucide-react';
import { use } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import { groupTitle, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isCommandEnabled } from '../../store/ui-commands.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { MenuButton } from '../../ui/menu/menu-button.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import { CallButton } from '../calls/call-slots.tsx';
import { GroupAvatar } from '../group-info/avatars.tsx';
import { HeaderTimer } from '../group-info/timer-marks.tsx';
import { GroupMenuItems } from '../groups/group-menu.tsx';
import { GroupsButton } from '../groups/groups-button.tsx';
import { TraceSubscribersButton } from './header-bar.tsx';
import { HeaderSubtitle } from './header-subtitle.tsx';
import type { Sidebars } from '../../ui/use-sidebars.ts';
import { HostMenuItems } from './host-slots.ts';

export function TouchHeader(props: {
  readonly health: GroupHealth | null;
  readonly sides: Sidebars;
}) {
  const { sides, health } = props;
  const { run } = useActions();
  const canInvite = useChat((state) => isCommandEnabled(state, 'invite'));
  const title = useChat(groupTitle);
  const group = useChat(({ app }) => selectedGroup(app));
  const hostItems = use(HostMenuItems);
  return (
    <header className="header">
      <GroupsButton side={sides.groups} />
      <div className="header-group">
        {group !== undefined && <GroupAvatar group={group} size="large" />}
        <h1 className="header-title">
          <bdi>{title}</bdi>
          <HeaderTimer />
        </h1>
        <HeaderSubtitle
          health={health}
          aria-expanded={sides.details.shown}
          onClick={sides.details.toggle}
        />
      </div>
      <TraceSubscribersButton />
      <CallButton />
      <IconButton
        Icon={Search}
        label={t.common.search}
        title={undefined}
        onClick={() => run('search')}
      />
      <MenuButton label={t.common.more} icon={<EllipsisVertical size={18} aria-hidden />}>
        <Menu.Group className="menu-group">
          {canInvite && (
            <MenuItem Icon={UserPlus} label={t.invite.title} onClick={() => run('invite')} />
          )}
          {!sides.details.shown && group?.isDirect !== true && (
            <MenuItem Icon={Info} label={t.groupInfo.title} onClick={sides.details.toggle} />
          )}
          {hostItems}
        </Menu.Group>
        {group !== undefined && <GroupMenuItems group={group} isShort />}
      </MenuButton>
    </header>
  );
}
