/**
 * The native menu: every command with its shortcut, where each platform expects it. UI commands (shared/ui-commands.ts)
 * run in the renderer, which also sees their shortcuts first, so that none runs twice.
 */
import { app, Menu, shell, type MenuItemConstructorOptions } from 'electron';
import { type UiCommand, shortcutsOf } from '../../../shared/ui-commands.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { roleMenuItem } from './context-menu.ts';
import { showBugReportDialog } from '../diagnostics/crash-dumps.ts';
import type { InspectorWindows } from '../inspector/inspector-windows.ts';

export interface MenuOptions {
  /** The data root. */
  readonly data: string;
  /** The log folder. */
  readonly logs: string;
  /** The file with the third-party licences. */
  readonly licences: string;
  /** Whether the developer tools are offered: not in a packaged app. */
  readonly developer: boolean;
  /** Runs a command in the renderer. */
  readonly run: (command: UiCommand) => void;
  readonly inspectors: Pick<InspectorWindows, 'openRecording'>;
}

type Item = MenuItemConstructorOptions;

const line: Item = { type: 'separator' };

export function setMenu(options: MenuOptions): void {
  Menu.setApplicationMenu(Menu.buildFromTemplate(menuTemplate(options, process.platform)));
}

function menuTemplate(
  { data, developer, licences, logs, run, inspectors }: MenuOptions,
  platform: NodeJS.Platform,
): Item[] {
  const mac = platform === 'darwin';
  const items = (...commands: readonly UiCommand[]): Item[] =>
    commands.map((command) => itemFor(command, () => run(command)));
  const openData: Item = { label: t.menu.showData, click: () => void shell.openPath(data) };
  const report: Item = { label: t.menu.reportFault, click: () => void showBugReportDialog(logs) };
  const openLicences: Item = {
    label: t.menu.licences,
    click: () => void shell.openPath(licences),
  };
  const about: Item = { label: t.menu.about, click: () => app.showAboutPanel() };
  const recording: Item = {
    label: t.menu.openRecording,
    click: () => void inspectors.openRecording(),
  };
  const ending: Item[] = mac
    ? [roleMenuItem('close')]
    : [...items('settings'), line, roleMenuItem('quit')];
  return [
    ...(mac ? [macMenu(items('settings'))] : []),
    {
      label: t.menu.file,
      submenu: [
        ...items('new-group', 'invite'),
        line,
        ...items('import', 'export'),
        openData,
        line,
        ...ending,
      ],
    },
    {
      role: 'editMenu',
      label: t.menu.edit,
      submenu: [...editItems(mac), ...items('select-messages')],
    },
    {
      label: t.menu.view,
      submenu: [
        ...items('normal-text', 'larger-text', 'smaller-text'),
        line,
        roleMenuItem('togglefullscreen'),
        ...(developer ? developerItems : []),
      ],
    },
    {
      label: t.menu.go,
      submenu: [
        ...items('palette', 'search', 'search-all', 'bookmarks', 'gallery'),
        line,
        ...items('next-unread', 'next-group', 'previous-group'),
      ],
    },
    { role: 'windowMenu', label: t.menu.window, submenu: windowItems(mac) },
    {
      role: 'help',
      label: t.menu.help,
      submenu: [...items('diagnostics', 'shortcuts'), recording, report, openLicences, about],
    },
  ];
}

function editItems(mac: boolean): Item[] {
  return [
    roleMenuItem('undo'),
    roleMenuItem('redo'),
    line,
    roleMenuItem('cut'),
    roleMenuItem('copy'),
    roleMenuItem('paste'),
    ...(mac ? [roleMenuItem('pasteAndMatchStyle')] : []),
    roleMenuItem('delete'),
    ...(mac ? [] : [line]),
    roleMenuItem('selectAll'),
  ];
}

function windowItems(mac: boolean): Item[] {
  return [
    roleMenuItem('minimize'),
    roleMenuItem('zoom'),
    ...(mac ? [line, roleMenuItem('front')] : [roleMenuItem('close')]),
  ];
}

/** The macOS application menu. */
function macMenu(settings: readonly Item[]): Item {
  const roles = ['services', 'hide', 'hideOthers', 'unhide', 'quit'] as const;
  const about: Item = { role: 'about', label: t.menu.about };
  return {
    label: 'Lockstep',
    submenu: [about, line, ...settings, line, ...roles.map(roleMenuItem)],
  };
}

function itemFor(command: UiCommand, click: () => void): Item {
  const [accelerator] = shortcutsOf(command);
  return {
    label: t.menu.command(t.commands[command]),
    click,
    ...(accelerator === undefined
      ? {}
      : { accelerator: accelerator.replace('Mod', 'CommandOrControl') }),
  };
}

const developerItems: readonly Item[] = [line, { role: 'reload' }, { role: 'toggleDevTools' }];
