/** Renders the store's one open dialog, whether a button, a menu, a shortcut or the palette opened it. */
import { lazy, useCallback } from 'react';
import type { UiCommand } from '../../../shared/ui-commands.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { DiscardEditDialog } from '../composer/discard-edit-dialog.tsx';
import { ManyFilesDialog } from '../composer/many-files-dialog.tsx';
import { GroupDialog } from '../groups/group-menu.tsx';
import { InviteDialog } from '../invite/invite-dialog.tsx';
import { PageInviteDialog } from '../invite/page-invite-dialog.tsx';
import { ConversationLightbox } from '../media/lightbox.tsx';
import { ForwardDialog } from '../message/forward-dialog.tsx';
import { SettingsDialog } from '../settings/settings-dialog.tsx';
import { UpdateDialog } from '../settings/update-dialog.tsx';
import { StatusDialog } from '../status/status-dialog.tsx';
import { NewTopicDialog, RenameTopicDialog } from '../topics/topic-parts.tsx';
import { CommandPalette } from '../palette/command-palette.tsx';

const ArchiveDialogs = lazy(async () => ({
  default: (await import('../archive/archive-dialogs.tsx')).ArchiveDialogs,
}));

const ExportDialog = lazy(async () => ({
  default: (await import('../groups/export-dialog.tsx')).ExportDialog,
}));

const SafetyNumberDialog = lazy(async () => ({
  default: (await import('../people/safety-number-dialog.tsx')).SafetyNumberDialog,
}));

const TimerDialog = lazy(async () => ({
  default: (await import('../group-info/timer-dialog.tsx')).TimerDialog,
}));

const ReminderDialog = lazy(async () => ({
  default: (await import('../overview/reminder-dialog.tsx')).ReminderDialog,
}));
const Gallery = lazy(async () => ({
  default: (await import('../attachments/gallery.tsx')).Gallery,
}));

const ShareDialog = lazy(async () => ({
  default: (await import('../composer/share-dialog.tsx')).ShareDialog,
}));

const ListDialog = lazy(async () => ({
  default: (await import('../lists/list-dialog.tsx')).ListDialog,
}));
const ListForm = lazy(async () => ({ default: (await import('../lists/list-form.tsx')).ListForm }));
const NewEventForm = lazy(async () => ({
  default: (await import('../lists/event-form.tsx')).NewEventForm,
}));
const ChangeEventDialog = lazy(async () => ({
  default: (await import('../lists/event-form.tsx')).ChangeEventDialog,
}));

const PersonDialog = lazy(async () => ({
  default: (await import('../people/person-dialog.tsx')).PersonDialog,
}));
const BlockDialog = lazy(async () => ({
  default: (await import('../direct/block-dialog.tsx')).BlockDialog,
}));
const LostDeviceDialog = lazy(async () => ({
  default: (await import('../lost-devices/lost-device-dialog.tsx')).LostDeviceDialog,
}));
const LockOutDialog = lazy(async () => ({
  default: (await import('../lost-devices/lock-out-dialog.tsx')).LockOutDialog,
}));
const OnlyAdminDialog = lazy(async () => ({
  default: (await import('../lost-devices/only-admin-dialog.tsx')).OnlyAdminDialog,
}));

/** Dialogs that continue another dialog or a notice, and so are no commands. */
type Step = 'always-on' | 'confirm-members' | 'fork' | 'restore-passkey';

/** The dialogs that take no prop but `onClose`. Each must be a command, which the palette finds, or a {@link Step}. */
const SIMPLE_DIALOGS = {
  status: StatusDialog,
  fork: lazy(async () => ({ default: (await import('../groups/fork-dialog.tsx')).ForkDialog })),
  'confirm-members': lazy(async () => ({
    default: (await import('../invite/confirm-members-dialog.tsx')).ConfirmMembersDialog,
  })),
  reach: lazy(async () => ({
    default: (await import('../reach/reach-dialog.tsx')).ReachDialog,
  })),
  palette: CommandPalette,
  shortcuts: lazy(async () => ({
    default: (await import('../settings/shortcuts-dialog.tsx')).ShortcutsDialog,
  })),
  topic: NewTopicDialog,
  topics: lazy(async () => ({
    default: (await import('../topics/all-topics-dialog.tsx')).AllTopicsDialog,
  })),
  'always-on': lazy(async () => ({
    default: (await import('../status/always-on-dialog.tsx')).AlwaysOnDialog,
  })),
  diagnostics: lazy(async () => ({
    default: (await import('../status/diagnostics-dialog.tsx')).DiagnosticsDialog,
  })),
  mentions: lazy(async () => ({
    default: (await import('../overview/mentions-dialog.tsx')).MentionsDialog,
  })),
  bookmarks: lazy(async () => ({
    default: (await import('../overview/bookmarks-dialog.tsx')).BookmarksDialog,
  })),
  'group-info': lazy(async () => ({
    default: (await import('../group-info/group-info-dialog.tsx')).GroupInfoDialog,
  })),
  pins: lazy(async () => ({
    default: (await import('../group-info/pins-dialog.tsx')).PinsDialog,
  })),
  profile: lazy(async () => ({
    default: (await import('../settings/profile-dialog.tsx')).ProfileDialog,
  })),
  recovery: lazy(async () => ({
    default: (await import('../recovery/make-dialog.tsx')).MakeRecoveryFileDialog,
  })),
  'restore-passkey': lazy(async () => ({
    default: (await import('../recovery/restore-passkey-dialog.tsx')).RestorePasskeyDialog,
  })),
} satisfies Partial<Record<UiCommand | Step, unknown>>;

export function DialogOutlet() {
  const { openDialog } = useActions();
  return (
    <OnDemand onClose={() => openDialog(null)}>
      <OpenDialog />
    </OnDemand>
  );
}

function OpenDialog() {
  const { closeDialog } = useActions();
  const dialog = useChat((state) => state.dialog);
  const phase = useChat((state) => state.phase);
  const groups = useChat((state) => state.app.groups);
  const update = useChat((state) => state.app.update);
  const Invite = useCapabilities().listens ? InviteDialog : PageInviteDialog;
  const close = useCallback(() => closeDialog(dialog), [closeDialog, dialog]);
  if (dialog === null) return null;
  switch (dialog.kind) {
    // `BackupDialogs` and `DeviceDialogs` show these.
    case 'backup':
    case 'restore':
    case 'restore-backup':
    case 'devices':
    case 'link-device':
      return null;
    case 'import':
    case 'archive':
      return <ArchiveDialogs dialog={dialog} onClose={close} />;
    case 'settings':
      return <SettingsDialog {...dialog} onClose={close} />;
    case 'invite':
      return phase.kind === 'open' ? <Invite phase={phase} onClose={close} /> : null;
    case 'gallery':
      return phase.kind === 'open' ? <Gallery onClose={close} /> : null;
    case 'person':
      // Keyed by member, so that an open confirmation does not carry over to another member.
      return <PersonDialog key={dialog.who} who={dialog.who} onClose={close} />;
    case 'block':
      return <BlockDialog who={dialog.who} onClose={close} />;
    case 'safety-number':
      return <SafetyNumberDialog {...dialog} onClose={close} />;
    case 'disappear':
      return <TimerDialog {...dialog} onClose={close} />;
    case 'lost-device':
      return <LostDeviceDialog {...dialog} onClose={close} />;
    case 'lock-out':
      return <LockOutDialog {...dialog} onClose={close} />;
    case 'only-admin':
      return <OnlyAdminDialog who={dialog.who} onClose={close} />;
    case 'picture':
      return <ConversationLightbox messageId={dialog.messageId} />;
    case 'update':
      return update === null ? null : <UpdateDialog update={update} onClose={close} />;
    case 'name-group':
    case 'name-self':
    case 'export':
    case 'leave-group': {
      const group = groups.find(({ ref }) => ref === dialog.group);
      if (group === undefined) return null;
      if (dialog.kind === 'export') return <ExportDialog group={group} onClose={close} />;
      return <GroupDialog group={group} kind={dialog.kind} onClose={close} />;
    }
    case 'forward':
      return <ForwardDialog {...dialog} onClose={close} />;
    case 'share':
      return <ShareDialog {...dialog} onClose={close} />;
    case 'discard-edit':
      return <DiscardEditDialog {...dialog} onClose={close} />;
    case 'many-files':
      return <ManyFilesDialog {...dialog} onClose={close} />;
    case 'poll':
    case 'task':
    case 'list':
    case 'queue':
      return <ListForm key={dialog.kind} {...dialog} kind={dialog.kind} onClose={close} />;
    case 'event':
      return <NewEventForm {...dialog} onClose={close} />;
    case 'move-event':
    case 'cancel-event':
      return <ChangeEventDialog {...dialog} onClose={close} />;
    case 'add-option':
    case 'close-list':
    case 'list-result':
      return <ListDialog key={dialog.kind} {...dialog} onClose={close} />;
    case 'reminder':
      return <ReminderDialog message={dialog.message} onClose={close} />;
    case 'rename-topic':
      return <RenameTopicDialog topic={dialog.topic} onClose={close} />;
    default: {
      const Simple = SIMPLE_DIALOGS[dialog.kind];
      return <Simple onClose={close} />;
    }
  }
}
