/**
 * The browser's implementation of the bridge that the preload script provides in the app. Requests that need the DOM are handled in
 * the page; all others go to the worker.
 */
import { bytesOfHex } from '../../../main/util/bytes.ts';
import { saveDrafts } from '../../../renderer/store/before-unload.ts';
import { trackJoined } from '../../../renderer/store/site-storage.ts';
import { whenRewound } from '../../../renderer/ui/touch/back-stack.ts';
import { calendarFileName } from '../../../shared/files/names.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isInviteLink } from '../../../shared/invites/join-text.ts';
import {
  type Args,
  type LockstepBridge,
  REQUEST_NAMES,
  REQUESTS,
} from '../../../shared/ipc/requests.ts';
import {
  RECOVERY_FILE_BYTES_MAX,
  RECOVERY_FILE_NAME,
  restoreFileOf,
} from '../../../shared/ipc/recovery.ts';
import type { PeerError } from '../../../shared/model.ts';
import { base64UrlOf } from '../../../shared/util/base64.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { loadCatalogue } from '../i18n/load-catalogue.ts';
import type { BackupCall, PageBackup, WantedFile } from '../messages.ts';
import { invitationInAddress, trackJoinOutcome } from './invitation.ts';
import type { LaunchDecision } from './launch.ts';
import { saveFile } from './save-file.tsx';
import { tapStorage } from './tap-storage.ts';
import type { WorkerPort } from './worker-client.ts';

/** `onJoined`: an invitation has been used. */
export function createBridge(worker: WorkerPort, onJoined: () => void): LockstepBridge {
  const inWorker = Object.fromEntries(
    REQUEST_NAMES.map((name) => [
      name,
      (args: unknown) => worker.ask({ kind: 'request', name, args }),
    ]),
  ) as unknown as LockstepBridge;
  const read = (wanted: WantedFile) => worker.ask({ kind: 'file', wanted }) as Promise<File | null>;
  return {
    ...inWorker,
    ...backupRequests(worker),
    subscribe: (listener) => worker.subscribe(listener),
    tapStorage,
    readAttachment: (address) => read({ address }),
    async getApp(args) {
      const app = await inWorker.getApp(args);
      await loadCatalogue(app.settings.language, navigator.language);
      return app;
    },
    async joinGroup(form) {
      const joined = await inWorker.joinGroup(form);
      if (!joined.ok) return joined;
      trackJoinOutcome(form.inviteLink, true);
      onJoined();
      return joined;
    },
    async moveClub(args) {
      const moved = await inWorker.moveClub(args);
      if (moved.ok) onJoined();
      return moved;
    },
    async leaveGroup(args) {
      const { groups } = await inWorker.getApp({});
      const id = groups.find(({ ref }) => ref === args.group)?.sharedId ?? '';
      const groupId = base64UrlOf(bytesOfHex(id));
      // The page may be closed before the answer.
      trackJoined(groupId, false);
      const left = await inWorker.leaveGroup(args);
      if (!left.ok) trackJoined(groupId, true);
      return left;
    },
    acceptLinking: (args) => inWorker.acceptLinking(args).finally(onJoined),
    async saveFile(args) {
      const file = await read(args);
      if (file === null) return REQUESTS.saveFile.fallback(t.files.notHere);
      return withoutPath(await saveFile(file));
    },
    async exportConversation({ format, group }) {
      const { fallback } = REQUESTS.exportConversation;
      if (format === 'json') return fallback(t.errors.internal);
      const exported = (await worker
        .ask({ kind: 'export', group, format })
        .catch(({ message }: Error) =>
          fallback(t.export.failed(t.export.fileName, message)),
        )) as Result<File | null, PeerError>;
      if (!exported.ok) return exported;
      const file = exported.value;
      if (file === null) return ok(null);
      if (format !== 'zip') return withoutPath(await saveFile(file, { prefersSheet: true }));
      // The user may leave the group next, which deletes its files.
      const saved = await saveFile(file, { mustBeKept: true });
      return saved.ok && saved.value ? ok(file.name) : withoutPath(saved);
    },
    saveRecoveryFile: ({ text }) =>
      saveFile(new File([text], RECOVERY_FILE_NAME, { type: 'text/plain' }), { mustBeKept: true }),
    saveCalendarFile: ({ text, title }) =>
      saveFile(new File([text], calendarFileName(title), { type: 'text/calendar' })),
    async openLink({ url }) {
      if (isInviteLink(url)) return inWorker.openLink({ url });
      if (/^(https?|mailto):/i.test(url)) open(url, '_blank', 'noopener,noreferrer');
      return null;
    },
    copyText: ({ text }) => tryCopyText(text),
    copyPicture: (picture) => succeeds(copyPicture(picture)),
  };
}

/** A page never learns where a file was saved. */
function withoutPath(saved: Result<boolean, PeerError>): Result<null, PeerError> {
  return saved.ok ? ok(null) : saved;
}

function backupRequests(
  worker: WorkerPort,
): Pick<
  LockstepBridge,
  'chooseRestoreFile' | 'restartForRestore' | 'restoreBackup' | 'saveBackup'
> {
  let chosen: File | null = null;
  const ask = <Value>(call: BackupCall) =>
    worker
      .ask(call)
      .catch(({ message }: Error) =>
        REQUESTS.saveBackup.fallback(t.backup.failed(message)),
      ) as Promise<Result<Value | null, PeerError>>;
  return {
    async saveBackup(args) {
      const written = await ask<PageBackup>({ kind: 'save-backup', ...args });
      if (!written.ok) return written;
      if (written.value === null) return ok(null);
      const { file, leftOut } = written.value;
      const saved = await saveFile(file, { mustBeKept: true });
      if (!saved.ok || !saved.value) return withoutPath(saved);
      await ask({ kind: 'backup-kept' });
      return ok({ path: file.name, leftOut });
    },
    async chooseRestoreFile() {
      const file = await pickFile();
      if (file === null) return null;
      chosen = file;
      const start = file.slice(0, RECOVERY_FILE_BYTES_MAX).arrayBuffer();
      return restoreFileOf(file.name, new Uint8Array(await start.catch(() => new ArrayBuffer(0))));
    },
    restoreBackup: async ({ words }) =>
      chosen === null ? ok(null) : ask({ kind: 'restore-backup', words, file: chosen }),
    async restartForRestore() {
      await saveDrafts();
      await worker.ask({ kind: 'close' });
      await whenRewound();
      // The invitation stays in the address. The user has chosen this browser for it.
      if (invitationInAddress() !== null)
        history.replaceState('stays' satisfies LaunchDecision, '');
      location.reload();
      return null;
    },
  };
}

async function pickFile(): Promise<File | null> {
  const input = Object.assign(document.createElement('input'), { type: 'file', hidden: true });
  // Outside the document it could be garbage-collected while the user chooses.
  document.body.append(input);
  await new Promise((resolve) => {
    for (const event of ['change', 'cancel']) input.addEventListener(event, resolve);
    input.click();
  });
  input.remove();
  return input.files?.[0] ?? null;
}

export function tryCopyText(text: string): Promise<boolean> {
  return succeeds(copyText(text));
}

function succeeds(work: Promise<void>): Promise<boolean> {
  return work.then(
    () => true,
    () => false,
  );
}

async function copyText(text: string): Promise<void> {
  if (isSecureContext) return navigator.clipboard.writeText(text);
  // On plain http, the deprecated `execCommand('copy')` is the only way to write to the clipboard.
  const fill = (event: ClipboardEvent): void => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener('copy', fill, true);
  // oxlint-disable-next-line typescript/no-deprecated -- plain http has no other way
  const isCopied = document.execCommand('copy');
  removeEventListener('copy', fill, true);
  if (!isCopied) throw new Error('The browser refused to copy');
}

/** The pixels are BGRA with premultiplied alpha. */
async function copyPicture({ height, pixels, width }: Args<'copyPicture'>): Promise<void> {
  const image = new ImageData(width, height);
  for (let at = 0; at < pixels.length; at += 4) {
    const [blue = 0, green = 0, red = 0, alpha = 0] = pixels.subarray(at, at + 4);
    const scale = alpha === 0 ? 0 : 255 / alpha;
    image.data.set([red * scale, green * scale, blue * scale, alpha], at);
  }
  const canvas = new OffscreenCanvas(width, height);
  canvas.getContext('2d')?.putImageData(image, 0, 0);
  await navigator.clipboard.write([new ClipboardItem({ 'image/png': canvas.convertToBlob() })]);
}
