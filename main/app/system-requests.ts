/**
 * Answers the page's requests to the computer that the app runs on: its clipboard, its files, its windows. They are
 * not for a page that is open elsewhere.
 */
import { clipboard, shell } from 'electron';
import type { ExportForm, PageLook, Settings } from '../../shared/ipc/contract.ts';
import { isInviteLink } from '../../shared/invites/link.ts';
import { type Answers, type COMPUTER_REQUESTS, REQUESTS } from '../../shared/ipc/requests.ts';
import { ok } from '../../shared/result.ts';
import { t } from '../../shared/i18n/texts.ts';
import { exportTo } from './files/export-dialog.ts';
import type { DiskQuota } from '../peer/files/disk-quota.ts';
import { createSentFiles } from './files/attachment-requests.ts';
import { createDraftFiles } from '../peer/groups/drafts/draft-files.ts';
import type { SettingsStore } from '../peer/groups/settings-store.ts';
import type { GroupManager } from '../peer/groups/group-manager.ts';
import type { WindowSession } from '../peer/groups/window/window-session.ts';
import type { Sights } from './inspector/inspector-windows.ts';

/** The parts of the app on which requests about this computer act. */
export interface ComputerOptions {
  readonly manager: Pick<GroupManager, 'get'>;
  readonly windowSession: Pick<WindowSession, 'showInvite'>;
  readonly groups: SettingsStore;
  readonly room: Pick<DiskQuota, 'bytes' | 'isFull'>;
  readonly inspectors: Pick<Sights, 'inspect' | 'openLab'>;
  /** Applies the settings that have changed to the system. */
  readonly applySettings: (settings: Settings, before: Settings) => void;
  /** Opens an address outside of the app, if somebody has clicked for it. */
  readonly openLink: (url: string) => Promise<void>;
  /** Asks the site behind a link how it looks, if somebody has clicked for it. */
  readonly lookAtPage: (url: string) => Promise<PageLook | null>;
  readonly takeUpdate: () => void;
  readonly hasTray: () => Promise<boolean>;
  /** Asks where a conversation of this name shall be saved; null if nowhere. */
  readonly askWhere: (title: string, form: ExportForm) => Promise<string | null>;
  /** Asks where a file of this name shall be saved; null if nowhere. */
  readonly askWhereFile: (name: string) => Promise<string | null>;
  /** Drags this file out of the window. */
  readonly startDrag: (path: string) => void;
  /** Shows how much of a long task is done, from 0 to 1; null when it has ended. */
  readonly showProgress: (share: number | null) => void;
}

/** Answers the requests that are about this computer, and not about one group. */
export function createComputer(options: ComputerOptions): Answers<typeof COMPUTER_REQUESTS> {
  const { applySettings, askWhere, askWhereFile, groups, manager, lookAtPage, openLink } = options;
  const { hasTray, room, showProgress, inspectors, takeUpdate, windowSession } = options;
  /** Where something was saved last. The page never names a file. */
  let saved: string | null = null;
  return {
    exportConversation: async ({ form, group }) => {
      const of = manager.get(group);
      const commands = of?.commands ?? null;
      if (of === null || commands === null) {
        return REQUESTS.exportConversation.unanswered(t.errors.notOpen);
      }
      const source = await commands.source(of.card().name, showProgress);
      if (!source.ok) return source;
      const path = await askWhere(source.value.title, form);
      if (path === null) return ok(null);
      const written = await exportTo(path, source.value, form);
      showProgress(null);
      if (!written.ok) return written;
      saved = path;
      return ok(path);
    },
    ...createSentFiles({
      ...{ askWhereFile, manager, startDrag: options.startDrag },
      onSaved: (path) => {
        saved = path;
      },
    }),
    ...createDraftFiles(groups),
    showExported: () => {
      if (saved !== null) shell.showItemInFolder(saved);
      return null;
    },
    watchProtocol: ({ group, message }) => {
      inspectors.inspect(group, message);
      return null;
    },
    openLab: () => {
      inspectors.openLab();
      return null;
    },
    saveSettings: (settings) => {
      const before = groups.settings();
      groups.saveSettings(settings);
      applySettings(settings, before);
      return null;
    },
    takeUpdate: () => {
      takeUpdate();
      return null;
    },
    getFileRoom: () => ({ bytes: room.bytes, isFull: room.isFull }),
    hasTray,
    copyText: async ({ text }) => {
      await clipboard.writeText(text);
      return true;
    },
    lookAtPage: ({ url }) => (groups.settings().linkPreviews ? lookAtPage(url) : null),
    openLink: async ({ url }) => {
      await (isInviteLink(url) ? windowSession.showInvite(url) : openLink(url));
      return null;
    },
  };
}
