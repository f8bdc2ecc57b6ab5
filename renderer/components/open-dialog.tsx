/** The one dialog that lies over the window, whatever has opened it: a button, a menu, a shortcut or the palette. */
import { useCallback } from 'react';
import { assertNever } from '../../shared/assert.ts';
import { useActions, useChat } from '../store/store-context.tsx';
import { AlwaysOnDialog } from './always-on-dialog.tsx';
import { CompareDialog } from './compare-dialog.tsx';
import { ExportDialog } from './export-dialog.tsx';
import { ForwardDialog } from './forward-dialog.tsx';
import { Gallery } from './gallery.tsx';
import { GoOnDialog } from './go-on-dialog.tsx';
import { GroupDialog } from './group-menu.tsx';
import { InviteDialog } from './invite-dialog.tsx';
import { ListDialog } from './list-dialog.tsx';
import { ListForm } from './list-form.tsx';
import { ManyFilesDialog } from './many-files-dialog.tsx';
import { Palette } from './palette.tsx';
import { PersonDialog } from './person-dialog.tsx';
import { SettingsDialog } from './settings-dialog.tsx';
import { ShortcutsDialog } from './shortcuts-dialog.tsx';
import { NewTopicDialog, RenameTopicDialog } from './topic-parts.tsx';
import { UpdateDialog } from './update-dialog.tsx';
import { ConversationViewer } from './viewer.tsx';
import { WaysDialog } from './ways-dialog.tsx';

export function OpenDialog() {
  const { openDialog } = useActions();
  const dialog = useChat((state) => state.dialog);
  const phase = useChat((state) => state.phase);
  const groups = useChat((state) => state.app.groups);
  const update = useChat((state) => state.app.update);
  const close = useCallback(() => openDialog(null), [openDialog]);
  switch (dialog?.kind) {
    case undefined:
      return null;
    case 'palette':
      return <Palette onClose={close} />;
    case 'settings':
      return <SettingsDialog onClose={close} />;
    case 'shortcuts':
      return <ShortcutsDialog onClose={close} />;
    case 'invite':
      return phase.kind === 'open' ? <InviteDialog phase={phase} onClose={close} /> : null;
    case 'always-on':
      return <AlwaysOnDialog onClose={close} />;
    case 'compare':
      return <CompareDialog onClose={close} />;
    case 'gallery':
      return phase.kind === 'open' ? <Gallery onClose={close} /> : null;
    case 'go-on':
      return <GoOnDialog onClose={close} />;
    case 'person':
      // A question about one person must not be left for the next.
      return <PersonDialog key={dialog.who} who={dialog.who} onClose={close} />;
    case 'picture':
      return <ConversationViewer message={dialog.message} />;
    case 'update':
      return update === null ? null : <UpdateDialog update={update} onClose={close} />;
    case 'ways':
      return <WaysDialog onClose={close} />;
    case 'forward':
      return <ForwardDialog {...dialog} onClose={close} />;
    case 'many-files':
      return <ManyFilesDialog {...dialog} onClose={close} />;
    case 'poll':
    case 'task':
    case 'list':
    case 'queue':
      return <ListForm key={dialog.kind} {...dialog} onClose={close} />;
    case 'add-option':
    case 'close-list':
    case 'list-result':
      return <ListDialog {...dialog} onClose={close} />;
    case 'topic':
      return <NewTopicDialog onClose={close} />;
    case 'rename-topic':
      return <RenameTopicDialog topic={dialog.topic} onClose={close} />;
    case 'name-group':
    case 'name-self':
    case 'export':
    case 'leave-group': {
      const group = groups.find(({ ref }) => ref === dialog.group);
      if (group === undefined) return null;
      if (dialog.kind === 'export') return <ExportDialog group={group} onClose={close} />;
      return <GroupDialog group={group} question={dialog.kind} onClose={close} />;
    }
    default:
      return assertNever(dialog, 'dialog');
  }
}
