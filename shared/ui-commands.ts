/**
 * The app-wide UI commands. Menus, keyboard shortcuts and the command palette share this list and its labels
 * (`t.commands`). The renderer executes them (renderer/store/ui-commands.ts).
 */

/** Shortcuts of each command; the first is the one displayed. `Mod` is Cmd on macOS and Ctrl elsewhere. */
const KEYS = {
  palette: ['Mod+K'],
  search: ['Mod+F'],
  'search-all': ['Mod+Shift+F'],
  bookmarks: [],
  mentions: [],
  gallery: ['Mod+G'],
  poll: [],
  event: [],
  task: [],
  list: [],
  queue: [],
  topic: [],
  topics: [],
  'next-unread': ['Alt+Shift+Down'],
  'next-group': ['Alt+Down'],
  'previous-group': ['Alt+Up'],
  'new-group': ['Mod+N'],
  invite: ['Mod+Shift+N'],
  call: [],
  status: [],
  diagnostics: [],
  'select-messages': ['Mod+Shift+A'],
  forward: [],
  mute: ['Mod+Shift+M'],
  'mark-unread': [],
  'pin-group': [],
  'archive-group': [],
  pins: [],
  'group-info': [],
  disappear: [],
  'name-group': [],
  'name-self': [],
  reach: [],
  'safety-number': [],
  block: [],
  'leave-group': [],
  import: [],
  export: [],
  devices: [],
  backup: [],
  'restore-backup': [],
  recovery: [],
  restore: [],
  settings: ['Mod+,'],
  profile: [],
  'larger-text': ['Mod+Plus'],
  'smaller-text': ['Mod+-'],
  'normal-text': ['Mod+0'],
  shortcuts: ['Mod+/', '?'],
  inspector: [],
  lab: [],
  'open-recording': [],
  'show-data': [],
  'report-fault': [],
  licences: [],
  about: [],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type UiCommand = keyof typeof KEYS;

export const UI_COMMANDS = Object.keys(KEYS) as readonly UiCommand[];

/** The commands that the desktop app's main process executes. */
export const HOST_COMMANDS = [
  'open-recording',
  'show-data',
  'report-fault',
  'licences',
  'about',
] as const satisfies readonly UiCommand[];

export type HostCommand = (typeof HOST_COMMANDS)[number];

export function isHostCommand(command: UiCommand): command is HostCommand {
  return (HOST_COMMANDS as readonly UiCommand[]).includes(command);
}

export function shortcutsOf(command: UiCommand): readonly string[] {
  return KEYS[command];
}
