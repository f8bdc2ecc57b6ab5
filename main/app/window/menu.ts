/**
 * The native menu: every command with its shortcut, where each platform expects it. UI commands (shared/ui-commands.ts)
 * run in the renderer, which also sees their shortcuts first, so that none runs twice.
 */
import { app, Menu, type MenuItemConstructorOptions } from 'electron';
import {
  type HostCommand,
  isHostCommand,
  type UiCommand,
  shortcutsOf,
} from '../../../shared/ui-commands.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { roleMenuItem } from './context-menu.ts';
import { showBugReportDialog } from '../diagnostics/crash-dumps.ts';
import { openPath } from '../files/open-path.ts';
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

const SEPARATOR: Item = { type: 'separator' };
const isMac = process.platform === 'darwin';

export function setMenu(options: MenuOptions): void {
  Menu.setApplicationMenu(Menu.buildFromTemplate(menuTemplate(options)));
}

/** These need no renderer, so they also work after it has crashed. */
export function runHostCommand(command: HostCommand, options: MenuOptions): void {
  const actions: Readonly<Record<HostCommand, () => unknown>> = {
    'open-recording': () => options.inspectors.openRecording(),
    'show-data': () => openPath(options.data),
    'report-fault': () => showBugReportDialog(options.logs),
    licences: () => openPath(options.licences),
    about: () => app.showAboutPanel(),
  };
  actions[command]();
}

/** Apart from Electron's roles, every item is a UI command, so the command palette finds it too. */
function menuTemplate(options: MenuOptions): Item[] {
  const { developer, run } = options;
  const items = (...commands: readonly UiCommand[]): Item[] =>
    commands.map((command) =>
      commandItem(command, () =>
        isHostCommand(command) ? runHostCommand(command, options) : run(command),
      ),
    );
  const closingItems: Item[] = isMac
    ? [roleMenuItem('close')]
    : [...items('settings'), SEPARATOR, roleMenuItem('quit')];
  return [
    ...(isMac ? [macMenu(items('settings'))] : []),
    {
      label: t.menu.file,
      submenu: [
        ...items('new-group', 'invite'),
        SEPARATOR,
        ...items('import', 'export', 'backup', 'restore-backup', 'show-data'),
        SEPARATOR,
        ...closingItems,
      ],
    },
    {
      role: 'editMenu',
      label: t.menu.edit,
      submenu: [...editItems(), ...items('select-messages')],
    },
    {
      label: t.menu.view,
      submenu: [
        ...items('normal-text', 'larger-text', 'smaller-text'),
        SEPARATOR,
        roleMenuItem('togglefullscreen'),
        ...(developer ? DEVELOPER_ITEMS : []),
      ],
    },
    {
      label: t.menu.go,
      submenu: [
        ...items('palette', 'search', 'search-all', 'mentions', 'bookmarks', 'gallery'),
        SEPARATOR,
        ...items('next-unread', 'next-group', 'previous-group'),
      ],
    },
    { role: 'windowMenu', label: t.menu.window, submenu: windowItems() },
    {
      role: 'help',
      label: t.menu.help,
      submenu: items(
        'diagnostics',
        'shortcuts',
        'open-recording',
        'report-fault',
        'licences',
        'about',
      ),
    },
  ];
}

function editItems(): Item[] {
  return [
    roleMenuItem('undo'),
    roleMenuItem('redo'),
    SEPARATOR,
    roleMenuItem('cut'),
    roleMenuItem('copy'),
    roleMenuItem('paste'),
    ...(isMac ? [roleMenuItem('pasteAndMatchStyle')] : []),
    roleMenuItem('delete'),
    ...(isMac ? [] : [SEPARATOR]),
    roleMenuItem('selectAll'),
  ];
}

function windowItems(): Item[] {
  return [
    roleMenuItem('minimize'),
    roleMenuItem('zoom'),
    ...(isMac ? [SEPARATOR, roleMenuItem('front')] : [roleMenuItem('close')]),
  ];
}

/** The macOS application menu. */
function macMenu(settings: readonly Item[]): Item {
  const roles = ['services', 'hide', 'hideOthers', 'unhide', 'quit'] as const;
  const about: Item = { role: 'about', label: t.commands.about };
  return {
    label: 'Lockstep',
    submenu: [about, SEPARATOR, ...settings, SEPARATOR, ...roles.map(roleMenuItem)],
  };
}

function commandItem(command: UiCommand, click: () => void): Item {
  const [accelerator] = shortcutsOf(command);
  return {
    label: t.menu.command(t.commands[command]),
    click,
    ...(accelerator && { accelerator: accelerator.replace('Mod', 'CommandOrControl') }),
  };
}

const DEVELOPER_ITEMS: readonly Item[] = [
  SEPARATOR,
  { role: 'reload' },
  { role: 'toggleDevTools' },
];
