/** Every kind of input by its name; a kind is loaded when it is run. */
import type { Kind } from './kind.ts';

/** By the name that `--kind` takes, in the order in which they run. */
export const kinds = {
  messages: async () => (await import('./messages.ts')).messages(),
  files: async () => (await import('./files.ts')).files(),
  media: async () => (await import('./media.ts')).media(),
  records: async () => (await import('./records.ts')).records(),
  sessions: async () => (await import('./sessions.ts')).sessions(),
  pieces: async () => (await import('./pieces.ts')).pieces(),
  pages: async () => (await import('./pages.ts')).pages(),
  invites: async () => (await import('./invites.ts')).invites(),
  nearby: async () => (await import('./nearby.ts')).nearby(),
  links: async () => (await import('./links.ts')).links(),
  'command-line': async () => (await import('./command-line.ts')).commandLine(),
  commands: async () => (await import('./commands.ts')).commands(),
  ipc: async () => (await import('./ipc.ts')).ipc(),
  settings: async () => (await import('./settings.ts')).settings(),
  exports: async () => (await import('./exports.ts')).exportedFiles(),
  databases: async () => (await import('./databases.ts')).databases(),
  replica: async () => (await import('./replica.ts')).replica(),
} as const satisfies Readonly<Record<string, () => Promise<Kind>>>;

/** One of {@link kinds}. */
export type KindName = keyof typeof kinds;

/** All names. */
export const kindNames = Object.keys(kinds) as KindName[];
