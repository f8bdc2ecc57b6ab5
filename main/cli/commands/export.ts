/**
 * `export FILE`: exports a data folder's conversation in any of the app's formats, whether or not a peer is running
 * there.
 */
import { existsSync } from 'node:fs';
import { dirname, extname, join, resolve } from 'node:path';
import { setAppLanguage } from '../../../shared/i18n/texts.ts';
import {
  EXPORT_EXTENSIONS,
  EXPORT_FORMAT_NAMES,
  type ExportFormat,
  type MissingFile,
} from '../../../shared/ipc/export.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { logOnDisk, type OpenLog } from '../../export/closed-folder.ts';
import { ExportCancelled, type ExportTask } from '../../export/export-task.ts';
import { TEXT_WRITERS } from '../../export/formats.ts';
import { sourceOfLog } from '../../export/log-source.ts';
import { saveWholeExport } from '../../export/whole-export.ts';
import { UnreadableFileError } from '../../peer/files/complete-file.ts';
import { decodeRoots, groupOf } from '../../peer/keys/group-id.ts';
import { describeStale } from '../../peer/data-folder/stale-folder.ts';
import { DATABASE_FILE } from '../../peer/storage/file-names.ts';
import {
  type ExportFileHold,
  ExportInterrupted,
  type ExportSource,
} from '../../view/export-source.ts';
import { removeAbandonedParts, writeFileAtomically } from '../../platform/fs/atomic-write.ts';
import { queryControlSocket } from '../../platform/control-socket.ts';
import { decodePendingMessages } from '../log-batch.ts';
import { parseDataFolder, splitPositional, type SubcommandResult } from './subcommand.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** So many message ids fit into a request on the control socket. */
const IDS_PER_REQUEST = 20;

/** `argv` holds the arguments after `export`. */
export async function exportAs(argv: readonly string[]): Promise<SubcommandResult> {
  const { others, positional: file } = splitPositional(argv);
  const extension = extname(file).slice(1).toLowerCase();
  const format = EXPORT_FORMAT_NAMES.find((name) => EXPORT_EXTENSIONS[name] === extension);
  if (format === undefined) {
    return { code: 2, output: 'export needs a FILE that ends with .zip, .html, .txt or .json.' };
  }
  const folder = parseDataFolder(others, 'export FILE --data DIR');
  if (!folder.ok) return { code: 2, output: folder.error };
  const log = await openLog(folder.value);
  if (!log.ok) return { code: 1, output: log.error };
  // Use the system's language, as the app does.
  const { locale } = new Intl.DateTimeFormat().resolvedOptions();
  setAppLanguage('system', locale);
  try {
    const { close, source } = await sourceOfLog({ ...log.value, folder: folder.value });
    const missing = await writeExport(file, format, source).finally(close);
    const { stale } = log.value;
    const warning = stale === undefined ? '' : `\n${describeStale(folder.value, stale)}`;
    const note = missing.length === 0 ? null : describeMissing(missing, source.files.hold !== null);
    return { code: 0, output: `Saved as ${resolve(file)}${warning}`, note };
  } catch (error) {
    return { code: 1, output: `${file} was not written: ${reasonOf(error)}.` };
  } finally {
    await log.value.close();
  }
}

/** Returns the files that a ZIP file lacks. A signal cancels the export, so that its temporary file is removed. */
async function writeExport(
  file: string,
  format: ExportFormat,
  source: ExportSource,
): Promise<readonly MissingFile[]> {
  let missing: readonly MissingFile[] = [];
  let isCancelled = false;
  const cancel = (): void => void (isCancelled = true);
  const throwIfCancelled = (): void => {
    if (isCancelled) throw new ExportCancelled();
  };
  const task: ExportTask = {
    report: throwIfCancelled,
    skipsFetching: () => false,
    wantsRetry: (files) => {
      missing = files;
      return Promise.resolve(false);
    },
  };
  for (const signal of SIGNALS) process.once(signal, cancel);
  try {
    await removeAbandonedParts(dirname(file), Date.now());
    await (format === 'zip'
      ? saveWholeExport(source, task, (chunks) => writeFileAtomically(file, chunks))
      : writeFileAtomically(file, TEXT_WRITERS[format]({ ...source, onRead: throwIfCancelled })));
    return missing;
  } finally {
    for (const signal of SIGNALS) process.off(signal, cancel);
  }
}

function describeMissing(missing: readonly MissingFile[], hasPeer: boolean): string {
  const lines = missing.map(({ hasReducedPicture, name, size }) => {
    const reduced = hasReducedPicture ? '; a reduced picture is in its place' : '';
    return `  ${sanitizeLine(name)} (${size} bytes${reduced})`;
  });
  const remedy = hasPeer
    ? 'Export again when a member who has them is online.'
    : 'Export again while the peer runs, so that it can fetch them.';
  return ['The export lacks these files:', ...lines, remedy].join('\n');
}

function reasonOf(error: unknown): string {
  if (error instanceof ExportCancelled) return 'the export was cancelled';
  if (error instanceof ExportInterrupted) return 'the peer ended before everything was read';
  if (error instanceof UnreadableFileError) return 'a file was deleted or damaged meanwhile';
  return (error as Error).message;
}

/** Opens a data folder's log, through its running peer or from disk. The error is a message for the user. */
async function openLog(folder: string): Promise<Result<OpenLog, string>> {
  const running = await logOfRunningPeer(folder);
  // A running peer locks its database, so the database is opened only if no peer has supplied the log.
  return running.ok || !existsSync(join(folder, DATABASE_FILE)) ? running : logOnDisk(folder);
}

async function logOfRunningPeer(folder: string): Promise<Result<OpenLog, string>> {
  const first = await queryControlSocket(folder, 'log');
  if (!first.ok) return first;
  const roots = first.value && decodeRoots(Buffer.from(first.value.roots, 'base64'));
  if (first.value === null || roots === null) return err('This peer has not found its group yet.');
  return ok({
    group: groupOf(roots),
    commit: first.value.commit,
    pending: decodePendingMessages(first.value),
    readEntries: async (from) => {
      const part = await queryControlSocket(folder, 'log', from);
      return Buffer.from((part.ok && part.value?.entries) || '', 'base64');
    },
    hold: holdOfRunningPeer(folder),
    close: () => Promise.resolve(),
  });
}

function holdOfRunningPeer(folder: string): ExportFileHold {
  return {
    renew: async (messages) => {
      for (let at = 0; ; at += IDS_PER_REQUEST) {
        const end = at + IDS_PER_REQUEST;
        const answer = await queryControlSocket(folder, 'hold', messages.slice(at, end));
        if (!answer.ok) return null;
        if (end >= messages.length) return answer.value;
      }
    },
    release: async () => void (await queryControlSocket(folder, 'unhold')),
  };
}
