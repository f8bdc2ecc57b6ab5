/** Exports a conversation as a file for the page. Loaded on demand. */
import type { ExportTask } from '../../../main/export/export-task.ts';
import { exportGroup } from '../../../main/export/group-source.ts';
import { plainTextOf } from '../../../main/export/plain-text.ts';
import { webPageOf } from '../../../main/export/web-page.ts';
import { saveWholeExport } from '../../../main/export/whole-export.ts';
import { portableFileName, sanitizeFileName } from '../../../shared/files/names.ts';
import { EXPORT_EXTENSIONS } from '../../../shared/ipc/export.ts';
import type { PeerError } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { blobOf } from './blob-of.ts';

const TYPES = { zip: 'application/zip', page: 'text/html', text: 'text/plain' } as const;
const TEXT_WRITERS = { page: webPageOf, text: plainTextOf } as const;

/** The error is worded for the user. Throws if the browser has no room for the file. */
export function exportFile(
  group: Parameters<typeof exportGroup>[0],
  format: keyof typeof TYPES,
  task: ExportTask,
): Promise<Result<File, PeerError>> {
  return exportGroup(group, task, async (source) => {
    const blob = await (format === 'zip'
      ? saveWholeExport(source, task, blobOf)
      : blobOf(TEXT_WRITERS[format](source)));
    const name = sanitizeFileName(`${source.title}.${EXPORT_EXTENSIONS[format]}`);
    return ok(new File([blob], portableFileName(name), { type: TYPES[format] }));
  });
}
