/** Readies a backup that a host has unpacked into the scratch folder. The host then commits it with one rename. */
import { files } from '#platform/files';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { readJobs, readSettings, stageSettings } from '../groups/settings/data-root.ts';
import type { GroupSettings, SettingsContent } from '../groups/settings/settings-schema.ts';
import { DATABASE_FILE } from '../peer/storage/file-names.ts';
import { jobSchema } from '../user/jobs/job.ts';
import { groupsFolderOf, scratchFolderOf } from './backup-folders.ts';
import { type BackupProblem, type BackupTask, throwIfCancelled } from './backup-task.ts';
import { markAsBackup } from './mark-as-backup.ts';
import { DAMAGED_FILE, type Folders, groupsToAdd } from './place-restore.ts';
import * as v from 'valibot';

interface RestoreHost extends Pick<Folders, 'exists'> {
  /** Yields to the event loop. */
  readonly pause: () => Promise<void>;
}

/** An app with groups takes none of a backup's jobs. So a group that the user was leaving gets a mark, from which the next start makes the job. */
function withLeavesMarked(backup: SettingsContent, stored: readonly unknown[]): SettingsContent {
  const leaves = stored
    .filter((job) => v.is(jobSchema, job))
    .filter((job) => job.kind === 'leaving');
  const groups = backup.groups.map((group) => {
    const leaving = leaves.find(({ ref }) => ref === group.ref)?.mode;
    return leaving === undefined ? group : { ...group, leaving };
  });
  return { ...backup, groups };
}

/** Resolves with the groups to add, whose logs it has checked and marked. Throws if one of those is unusable. */
export async function prepareRestore(
  task: BackupTask,
  { exists, pause }: RestoreHost,
): Promise<Result<readonly GroupSettings[], BackupProblem>> {
  const { damaged = [], root } = task;
  const unpacked = scratchFolderOf(root);
  const backup = withLeavesMarked(readSettings(unpacked).content, readJobs(unpacked));
  const current = readSettings(root).content;
  const groups: GroupSettings[] = [];
  for (const group of groupsToAdd(backup, current, damaged)) {
    const folder = files.join(groupsFolderOf(unpacked), group.ref);
    // The settings also list the groups that were left out.
    if (!exists(files.join(folder, DATABASE_FILE))) continue;
    // Also refuses the database of a newer version.
    const marked = markAsBackup(folder);
    if (!marked.ok) throw new Error(marked.error.message, { cause: marked.error });
    groups.push(group);
    // The check blocks the thread, so a cancellation can only arrive now.
    await pause();
    throwIfCancelled(task);
  }
  if (groups.length === 0) return err({ kind: 'nothing-new' });
  stageSettings(unpacked, { ...backup, groups });
  files.documents.write(files.join(unpacked, DAMAGED_FILE), damaged.join('\n'));
  return ok(groups);
}
