/** Saves an attachment to a path that the user chooses. */
import type { BrowserWindow } from 'electron';
import { app, dialog } from 'electron';
import { join } from 'node:path';
import { portableFileName } from '../../../shared/files/names.ts';
import type { PeerError } from '../../../shared/model.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { writeFileAtomically } from '../../platform/fs/atomic-write.ts';
import { quarantine } from '../../platform/fs/quarantine.ts';
import { streamChunks, type CompleteFile } from '../../peer/files/complete-file.ts';

/** Shows the save dialog; null if the user cancels. The dialog itself confirms overwriting. */
export async function askSavePath(window: BrowserWindow, name: string): Promise<string | null> {
  const { canceled, filePath } = await dialog.showSaveDialog(window, {
    title: t.files.saveAs,
    defaultPath: join(app.getPath('downloads'), portableFileName(name)),
  });
  return canceled || filePath === '' ? null : filePath;
}

export async function saveFile(path: string, file: CompleteFile): Promise<Result<null, PeerError>> {
  try {
    await writeFileAtomically(path, streamChunks(file));
    await quarantine(path);
    return ok(null);
  } catch (error) {
    const message = t.export.failed(path, (error as Error).message);
    return err({ code: 'DISK', message, fatal: false });
  }
}

/** False for a null path: the user has cancelled. */
export async function saveText(
  path: string | null,
  text: string,
): Promise<Result<boolean, PeerError>> {
  if (path === null) return ok(false);
  const bytes = encodeUtf8(text);
  const read = (from: number, length: number) =>
    Promise.resolve(bytes.subarray(from, from + length));
  const written = await saveFile(path, { size: bytes.length, read });
  return written.ok ? ok(true) : written;
}
