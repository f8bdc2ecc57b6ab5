/** Exports a conversation to a file: the save dialog, the write, and the error texts. */
import type { BrowserWindow } from 'electron';
import { dialog } from 'electron';
import type { ExportForm } from '../../../shared/ipc/contract.ts';
import type { PeerError } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { EXPORT_FORMATS } from '../../export/formats.ts';
import { writeFileAtomically } from '../../platform/fs/atomic-write.ts';
import { ExportInterrupted, type ExportSource } from '../../peer/view/export-source.ts';

/** Shows the save dialog for a conversation with this title; null if the user cancels. */
export async function askExportPath(
  window: BrowserWindow,
  title: string,
  form: ExportForm,
): Promise<string | null> {
  const { ending } = EXPORT_FORMATS[form];
  const { canceled, filePath } = await dialog.showSaveDialog(window, {
    title: t.export.dialog,
    defaultPath: `${fileName(title)}.${ending}`,
    filters: [{ name: t.export.forms[form].name, extensions: [ending] }],
  });
  return canceled || filePath === '' ? null : filePath;
}

/** Writes the export atomically. */
export async function exportTo(
  path: string,
  source: ExportSource,
  form: ExportForm,
): Promise<Result<null, PeerError>> {
  try {
    await writeFileAtomically(path, EXPORT_FORMATS[form].write(source));
    return ok(null);
  } catch (error) {
    if (error instanceof ExportInterrupted) {
      return err({ code: 'NOT_READY', message: t.export.interrupted, fatal: false });
    }
    const message = t.export.failed(path, (error as Error).message);
    return err({ code: 'DISK', message, fatal: false });
  }
}

/** The name of a group as a file name that every system accepts. */
function fileName(title: string): string {
  const name = title.replaceAll(/[\\/:*?"<>|\p{Cc}\p{Cf}]+/gu, ' ').replace(/^[\s.]+/, '');
  return truncateToLength(name, 80).trimEnd() || t.export.fileName;
}
