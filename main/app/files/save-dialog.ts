/** Saves an attachment, an export or a recording to a path that the user chooses. */
import type { BrowserWindow, SaveDialogOptions } from 'electron';
import { app, dialog } from 'electron';
import { join } from 'node:path';
import { portableFileName } from '../../../shared/files/names.ts';
import { EXPORT_EXTENSIONS, type ExportFormat } from '../../../shared/ipc/export.ts';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import type { PeerError } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { fileErrorText } from '../../groups/error-text.ts';
import { ExportInterrupted } from '../../view/export-source.ts';
import { writeFileAtomically } from '../../platform/fs/atomic-write.ts';
import { quarantine } from '../../platform/fs/quarantine.ts';

/** Shows the save dialog; null if the user cancels. The dialog itself confirms overwriting. */
export async function askPath(
  window: BrowserWindow,
  options: SaveDialogOptions,
): Promise<string | null> {
  const { canceled, filePath } = await dialog.showSaveDialog(window, options);
  return canceled || filePath === '' ? null : filePath;
}

export function askSavePath(window: BrowserWindow, name: string): Promise<string | null> {
  const defaultPath = join(app.getPath('downloads'), portableFileName(name));
  return askPath(window, { title: t.files.saveAs, defaultPath });
}

export function askExportPath(
  window: BrowserWindow,
  title: string,
  form: ExportFormat,
): Promise<string | null> {
  const extension = EXPORT_EXTENSIONS[form];
  return askPath(window, {
    title: t.export.dialog,
    defaultPath: `${fileName(title)}.${extension}`,
    filters: [{ name: t.export.forms[form].name, extensions: [extension] }],
  });
}

type Chunks = Parameters<typeof writeFileAtomically>[1];

/** Writes the file atomically. The error is worded for the user. */
export async function writeTo(path: string, chunks: Chunks): Promise<Result<true, PeerError>> {
  try {
    await writeFileAtomically(path, chunks);
    return ok(true);
  } catch (error) {
    if (error instanceof ExportInterrupted) {
      return err({ code: 'NOT_READY', message: t.export.interrupted, fatal: false });
    }
    const message = t.export.failed(path, fileErrorText(error));
    return err({ code: 'DISK', message, fatal: false });
  }
}

/** Like {@link writeTo}, and marks the file as downloaded. */
export async function saveFile(path: string, chunks: Chunks): Promise<Result<true, PeerError>> {
  const written = await writeTo(path, chunks);
  if (written.ok) await quarantine(path);
  return written;
}

/** The name of a group as a file name that every system accepts. */
function fileName(title: string): string {
  const name = title.replaceAll(/[\\/:*?"<>|\p{Cc}\p{Cf}]+/gu, ' ').replace(/^[\s.]+/, '');
  return truncateToLength(name, 80).trimEnd() || t.export.fileName;
}
