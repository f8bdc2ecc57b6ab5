/** Saves an export to a path that the user chooses. */
import { dirname } from 'node:path';
import type { ExportFormat } from '../../../shared/ipc/export.ts';
import type { PeerError } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import type { ExportTask } from '../../export/export-task.ts';
import { TEXT_WRITERS } from '../../export/formats.ts';
import { exportGroup } from '../../export/group-source.ts';
import { removeAbandonedParts } from '../../platform/fs/atomic-write.ts';
import { saveFile, writeTo } from './save-dialog.ts';

type Saved = Result<string | null, PeerError>;

/** Resolves with the path; with null if the user cancels the save dialog. */
export function exportToDisk(
  group: Parameters<typeof exportGroup>[0],
  format: ExportFormat,
  task: ExportTask,
  askPath: (title: string, format: ExportFormat) => Promise<string | null>,
): Promise<Saved> {
  return exportGroup(group, task, async (source) => {
    const save = async (chunks: AsyncIterable<string | Uint8Array>): Promise<Saved> => {
      task.report('writing', null);
      const path = await askPath(source.title, format);
      if (path === null) return ok(null);
      await removeAbandonedParts(dirname(path), Date.now());
      // A ZIP file holds other people's files, so it is marked as downloaded, as each of them would be.
      const written = await (format === 'zip' ? saveFile : writeTo)(path, chunks);
      return written.ok ? ok(path) : written;
    };
    if (format !== 'zip') return save(TEXT_WRITERS[format](source));
    const { saveWholeExport } = await import('../../export/whole-export.ts');
    return saveWholeExport(source, task, save);
  });
}
