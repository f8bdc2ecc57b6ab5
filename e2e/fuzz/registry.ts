/** Registry of fuzz targets, loaded lazily by name. */
import type { FuzzTarget } from './fuzz-target.ts';

/** Keyed by the name that `--kind` takes, in run order. */
export const fuzzTargets = {
  messages: async () => (await import('./targets/messages.ts')).messages(),
  files: async () => (await import('./targets/files.ts')).files(),
  media: async () => (await import('./targets/media.ts')).media(),
  records: async () => (await import('./targets/records.ts')).records(),
  devices: async () => (await import('./targets/devices.ts')).devices(),
  sessions: async () => (await import('./targets/sessions.ts')).sessions(),
  pieces: async () => (await import('./targets/segmentation.ts')).pieces(),
  'relay-replies': async () => (await import('./targets/relay-replies.ts')).relayReplies(),
  'relay-requests': async () => (await import('./targets/stores.ts')).relayRequests(),
  'blossom-tokens': async () => (await import('./targets/stores.ts')).blossomTokens(),
  'sealed-blobs': async () => (await import('./targets/sealed-blobs.ts')).sealedBlobs(),
  backups: async () => (await import('./targets/backups.ts')).backups(),
  envelopes: async () => (await import('./targets/envelopes.ts')).envelopes(),
  notes: async () => (await import('./targets/notes.ts')).notes(),
  pages: async () => (await import('./targets/pages.ts')).pages(),
  invites: async () => (await import('./targets/invites.ts')).invites(),
  'invite-requests': async () => (await import('./targets/invite-requests.ts')).inviteRequests(),
  nearby: async () => (await import('./targets/nearby.ts')).nearby(),
  links: async () => (await import('./targets/mangled-links.ts')).links(),
  'command-line': async () => (await import('./targets/command-line.ts')).commandLine(),
  commands: async () => (await import('./targets/commands.ts')).commands(),
  ipc: async () => (await import('./targets/ipc.ts')).ipc(),
  settings: async () => (await import('./targets/settings.ts')).settings(),
  exports: async () => (await import('./targets/exports.ts')).exportedFiles(),
  whatsapp: async () => (await import('./targets/archives.ts')).whatsApp(),
  telegram: async () => (await import('./targets/archives.ts')).telegram(),
  slack: async () => (await import('./targets/archives.ts')).slack(),
  zip: async () => (await import('./targets/archives.ts')).zip(),
  archives: async () => (await import('./targets/archives.ts')).archives(),
  databases: async () => (await import('./targets/databases.ts')).databases(),
  replica: async () => (await import('./targets/replica.ts')).replica(),
} as const satisfies Readonly<Record<string, () => Promise<FuzzTarget>>>;

export type FuzzTargetName = keyof typeof fuzzTargets;

export const fuzzTargetNames = Object.keys(fuzzTargets) as FuzzTargetName[];
