/** The group menu, opened from the group list or the conversation header. */
import { Menu } from '@base-ui/react/menu';
import {
  Bell,
  BellOff,
  Check,
  Ban,
  Download,
  Ellipsis,
  EllipsisVertical,
  Globe,
  Images,
  Info,
  LogOut,
  PenLine,
  Settings2,
  ShieldCheck,
  Upload,
  UserPen,
  Timer,
} from 'lucide-react';
import { lazy, use } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard, GroupRef } from '../../../shared/ipc/contract.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import type { DialogState } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isCommandEnabled } from '../../store/ui-commands.ts';
import { MenuButton } from '../../ui/menu/menu-button.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import { Submenu } from '../../ui/menu/submenu.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { NameDialog } from '../people/name-dialog.tsx';
import { OwnNameDialog } from '../people/own-name-dialog.tsx';
import { MissingNotificationPermission } from '../settings/notification-permission.ts';
import { GroupListMenuItems, MuteMenu } from './group-list-menu-items.tsx';
import '../../ui/menu/menu.css';
import type { NotificationLevel } from '../../../shared/mute.ts';

const LeaveDialog = lazy(async () => ({
  default: (await import('./leave-dialog.tsx')).LeaveDialog,
}));

/** Group actions that open a dialog first. */
type GroupDialogKind = Exclude<
  Extract<DialogState, { readonly group: GroupRef }>['kind'],
  'export'
>;

export function GroupMenu({ group }: { readonly group: GroupCard }) {
  const Icon = useIsTouch() ? EllipsisVertical : Ellipsis;
  return (
    <MenuButton label={t.common.more} icon={<Icon size={18} aria-hidden />}>
      <GroupMenuItems group={group} />
    </MenuButton>
  );
}

export function GroupMenuItems(props: {
  readonly group: GroupCard;
  /** For the conversation header in touch mode: omits mark as unread, pin and archive, and moves the rare items to a submenu. */
  readonly isShort?: boolean;
}) {
  const { group, isShort = false } = props;
  const { openDialog } = useActions();
  const { notifies } = useCapabilities();
  const isSelected = useChat((state) => state.app.selected === group.ref);
  // In touch mode `GroupOverview` leads to the group's settings and media.
  const hasOverview = useIsTouch() && group.isDirect !== true;
  // A group that is being joined has no stored settings yet.
  const hasSettings = group.phase !== 'joining';
  return (
    <>
      {isSelected && group.phase === 'open' && !hasOverview && (
        <Menu.Group className="menu-group">
          {group.isDirect === true ? (
            <MenuItem
              Icon={Timer}
              label={t.commands.disappear}
              onClick={() => openDialog({ kind: 'disappear' })}
            />
          ) : (
            <MenuItem
              Icon={Info}
              label={t.groupInfo.title}
              onClick={() => openDialog({ kind: 'group-info' })}
            />
          )}
          <MenuItem
            Icon={Images}
            label={t.gallery.title}
            onClick={() => openDialog({ kind: 'gallery' })}
          />
        </Menu.Group>
      )}
      <Menu.Group className="menu-group">
        {hasSettings && !isShort && <GroupListMenuItems group={group} />}
        {hasSettings && <MuteMenu group={group} />}
        {notifies && <NotificationsMenu group={group} />}
      </Menu.Group>
      <Menu.Group className="menu-group">
        {isShort ? (
          <Submenu label={t.group.manage} icon={<Settings2 size={16} aria-hidden />}>
            <GroupItems group={group} />
          </Submenu>
        ) : (
          <GroupItems group={group} />
        )}
      </Menu.Group>
    </>
  );
}

function GroupItems({ group }: { readonly group: GroupCard }) {
  const { ref } = group;
  const { openDialog, selectGroup } = useActions();
  const open = (kind: GroupDialogKind | 'export') => openDialog({ kind, group: ref });
  const isSelected = useChat((state) => state.app.selected === ref);
  const canImport = useChat((state) => isCommandEnabled(state, 'import'));
  const canBlock = useChat((state) => isCommandEnabled(state, 'block'));
  const isOpen = group.phase === 'open';
  const askToLeave = (): void => {
    // The dialog's warnings need the members, which the window knows for the selected group only.
    if (!isSelected) void selectGroup({ group: ref });
    open('leave-group');
  };
  return (
    <>
      {isOpen && group.isDirect !== true && (
        <MenuItem Icon={PenLine} label={t.group.rename} onClick={() => open('name-group')} />
      )}
      {isOpen && isSelected && (
        <MenuItem Icon={UserPen} label={t.group.changeName} onClick={() => open('name-self')} />
      )}
      {isOpen && isSelected && <MemberItems />}
      {isSelected && canImport && (
        <MenuItem
          Icon={Upload}
          label={t.commands.import}
          onClick={() => openDialog({ kind: 'import' })}
        />
      )}
      {(isOpen || group.phase === 'ended') && (
        <MenuItem Icon={Download} label={t.group.export} onClick={() => open('export')} />
      )}
      {isSelected && canBlock && (
        <MenuItem
          Icon={Ban}
          label={t.direct.blocking.ask}
          onClick={() => openDialog({ kind: 'block', who: null })}
        />
      )}
      <MenuItem
        Icon={LogOut}
        label={group.isDirect === true ? t.direct.leave : t.group.leave}
        isDestructive
        onClick={askToLeave}
      />
    </>
  );
}

/** The selected group's mailbox and safety check. */
function MemberItems() {
  const { run } = useActions();
  const offersReach = useChat((state) => isCommandEnabled(state, 'reach'));
  const offersCheck = useChat((state) => isCommandEnabled(state, 'safety-number'));
  return (
    <>
      {offersReach && <MenuItem Icon={Globe} label={t.reach.menu} onClick={() => run('reach')} />}
      {offersCheck && (
        <MenuItem
          Icon={ShieldCheck}
          label={t.people.compare}
          onClick={() => run('safety-number')}
        />
      )}
    </>
  );
}

const CHOICES: readonly (NotificationLevel | null)[] = [null, 'all', 'calls', 'off'];

function NotificationsMenu({ group: { notificationLevel, ref } }: { readonly group: GroupCard }) {
  const { setNotificationLevel } = useActions();
  const appLevel = useChat(({ app }) => app.settings.notifications);
  const missing = use(MissingNotificationPermission);
  if (missing !== null) {
    const { action, body } = missing;
    return (
      <Menu.Item className="menu-item" disabled={action === null} onClick={action?.run}>
        <BellOff size={16} aria-hidden />
        {action?.label ?? body}
      </Menu.Item>
    );
  }
  const Icon = (notificationLevel ?? appLevel) === 'all' ? Bell : BellOff;
  return (
    <Submenu label={t.settings.notifications} icon={<Icon size={16} aria-hidden />}>
      <Menu.RadioGroup
        value={notificationLevel}
        onValueChange={(next) => void setNotificationLevel({ group: ref, notificationLevel: next })}
      >
        {CHOICES.map((choice) => (
          <Menu.RadioItem
            key={choice}
            className="menu-item menu-choice"
            value={choice}
            closeOnClick
          >
            <Menu.RadioItemIndicator className="menu-chosen">
              <Check size={16} aria-hidden />
            </Menu.RadioItemIndicator>
            {choice === null
              ? t.group.likeSettings(t.settings.notify[appLevel])
              : t.settings.notify[choice]}
          </Menu.RadioItem>
        ))}
      </Menu.RadioGroup>
    </Submenu>
  );
}

/** The dialog that renames a group, renames the user in it, or leaves it. */
export function GroupDialog(props: {
  readonly group: GroupCard;
  readonly kind: GroupDialogKind;
  readonly onClose: () => void;
}) {
  const { group, onClose, kind } = props;
  const { renameGroup } = useActions();
  switch (kind) {
    case 'name-group':
      return (
        <NameDialog
          {...t.renaming.group}
          name={group.name}
          onSave={(name) => renameGroup({ group: group.ref, name })}
          onClose={onClose}
        />
      );
    case 'name-self':
      return <OwnNameDialog group={group} onClose={onClose} />;
    case 'leave-group':
      return <LeaveDialog group={group} onClose={onClose} />;
  }
}
