/**
 * The layers of `shared/`, `main/` and `renderer/`, as a configuration for the linter. It is separate from .oxlintrc.json, where it would replace the other
 * options of `no-restricted-imports`.
 */
import type { OxlintConfig, OxlintOverride } from 'oxlint';

/** For each folder, its entries from the bottom up. An entry may import only from earlier lines, types included. */
export const LAYERS: Readonly<Record<string, readonly (readonly string[])[]>> = {
  'shared/': [
    [
      'util/',
      'browsers.ts',
      'page-settings.ts',
      'taps.ts',
      'terminal-commands.ts',
      'ui-commands.ts',
      'unsaved.ts',
      'webrtc/',
    ],
    ['model.ts'],
    ['protocol-number.ts', 'read-marks.ts'],
    ['features.ts'],
    ['protocol/', 'status/', 'mute.ts', 'short-key.ts'],
    ['invites/', 'markup/', 'trace/', 'persons.ts', 'quorum-view.ts'],
    ['files/', 'fork-policy.ts', 'judge/', 'names.ts', 'safety-check.ts', 'succession.ts'],
    ['announcements.ts', 'calls/', 'mentions.ts', 'recovery/', 'topic-rights.ts'],
    ['record/'],
    ['holes/'],
    ['group-info/', 'view/'],
    ['archive/', 'i18n/'],
    ['notifications.ts', 'reminders.ts', 'sender.ts'],
    ['diagnostics/', 'push/', 'event-records.ts'],
    ['application.ts', 'mailbox/'],
    ['ipc/', 'sim/'],
    ['direct-partner.ts'],
  ],
  'renderer/': [
    [
      'bridge.ts',
      'browser-kind.ts',
      'double-tap.ts',
      'idle-caret.ts',
      'next-task.ts',
      'trusted-types.ts',
    ],
    ['text/'],
    ['store/'],
    ['hooks/'],
    ['ui/'],
    ['features/'],
    ['group-screens.ts'],
    ['app.tsx'],
    ['call-main.tsx', 'main.tsx'],
  ],
  'renderer/features/': [
    ['direct/', 'emoji/', 'files/', 'formatting/', 'message-text/', 'touch/'],
    ['archive/', 'calls/', 'group-info/', 'link-preview/', 'media/'],
    ['lists/', 'overview/'],
    ['composer/', 'search/'],
    ['attachments/', 'contacts/', 'mailbox/', 'palette/', 'recovery/'],
    ['devices/', 'people/', 'reach/'],
    ['lost-devices/', 'settings/', 'topics/'],
    ['groups/', 'invite/', 'message/'],
    ['conversation/'],
    ['status/', 'thread/'],
    ['shell/'],
    ['onboarding/'],
  ],
  'main/': [
    ['util/'],
    ['peer/'],
    ['view/'],
    ['groups/', 'platform/'],
    ['user/'],
    ['backup/', 'export/', 'judge/', 'lab/', 'link-preview/', 'server/'],
    ['app/', 'cli/'],
  ],
  'main/peer/': [
    ['platform/'],
    ['keys/', 'command-errors.ts', 'idle-status.ts', 'note.ts', 'peer-event.ts'],
    ['record/'],
    ['network/', 'storage/'],
    ['admission/', 'files/', 'sealing/'],
    ['peer-options.ts'],
    ['data-folder/'],
    ['runtime/'],
    ['group/'],
    ['services/'],
    ['commands/', 'group-info/'],
    ['mailbox/', 'repeats/'],
    ['notes/', 'push/', 'reach/', 'succession/'],
    ['assembly/'],
  ],
  'main/groups/': [
    ['invitation-throttle.ts', 'store/'],
    ['error-text.ts', 'group-folders.ts', 'group-title.ts', 'notifier.ts', 'discovery.ts'],
    ['synced/'],
    ['conversation/', 'peer-handle/', 'settings/'],
    ['open-group/'],
    ['session-context.ts'],
    ['group-drafts/', 'mailbox/', 'presence/'],
    ['opener/', 'reading/'],
    ['session/'],
    ['group-manager.ts'],
    ['draft-manager/', 'overview/', 'joins.ts'],
  ],
  'main/user/': [
    ['jobs/'],
    ['common/', 'forward-file.ts', 'withdrawal.ts'],
    ['calls/', 'devices/', 'call-servers.ts', 'leaving.ts'],
    ['direct/', 'recovery/', 'club-mover.ts'],
    ['people/'],
    ['services.ts'],
    ['job-workers.ts'],
    ['user-services.ts'],
    ['window/', 'assemble.ts'],
  ],
};

/**
 * What `main/groups/`, `main/user/` and `main/view/` may import from `main/peer/`: its API, its libraries (the entries below `runtime/`), and the clients
 * of relays and file servers, which all groups share. The parts of a running peer are private.
 */
const PEER_LAYERS = LAYERS['main/peer/'] ?? [];
const PUBLIC_IN_PEER = [
  'assembly/peer.ts',
  ...PEER_LAYERS.slice(
    0,
    PEER_LAYERS.findIndex((layer) => layer.includes('runtime/')),
  ).flat(),
  'mailbox/nostr/',
  'mailbox/file-servers/blossom-client.ts',
];
const PRIVATE_IN_PEER = {
  group: [
    '**/peer/**',
    ...PUBLIC_IN_PEER.map((entry) => `!**/peer/${entry.replace(/\/$/, '/**')}`),
  ],
  message: 'This part of the peer is private: see PUBLIC_IN_PEER in oxlint.layers.ts.',
};

/** The browser peer and the forwarder's Worker are built on these folders. */
const WEB = { regex: '^(\\.\\./)+web/', message: 'web/ lies above shared/, main/ and renderer/.' };

/** The imports that the files at `path` must not have: in each folder that contains it, the entries on its own line and on later ones. */
function forbiddenFor(path: string): string[] {
  return Object.entries(LAYERS).flatMap(([folder, layers]) => {
    const isOwn = (entry: string): boolean => path.startsWith(folder + entry);
    const own = layers.findIndex((layer) => layer.some(isOwn));
    return own < 0 ? [] : layers.slice(own).flatMap((layer) => layer.filter((one) => !isOwn(one)));
  });
}

function overridesFor(path: string): OxlintOverride[] {
  // In the peer, `platform/` is its own folder of interfaces. The compiler keeps out Node's implementations.
  const forbidden = forbiddenFor(path).filter(
    (entry) => entry !== 'platform/' || !path.startsWith('main/peer/'),
  );
  if (forbidden.length === 0) return [];
  const isFolder = path.endsWith('/');
  // A folder's own files, which start with `./`, may have the name of an entry.
  const regex = `^${isFolder ? '(\\.\\./)+' : '[./]+'}(${forbidden.join('|')})`;
  const patterns = [
    { regex, message: 'This import points up or sideways: see oxlint.layers.ts.' },
    WEB,
    ...(/^main\/(groups|user|view)\//.test(path) ? [PRIVATE_IN_PEER] : []),
  ];
  return [
    {
      files: [isFolder ? `${path}**` : path],
      rules: { 'no-restricted-imports': ['error', { patterns }] },
    },
  ];
}

const config: OxlintConfig = {
  plugins: [],
  // The platform's interfaces name the messages of the workers, which lie in later layers.
  ignorePatterns: [
    '**/*.test.{ts,tsx}',
    '**/*.acceptance.ts',
    '**/testing/**',
    'main/peer/platform/',
  ],
  categories: { correctness: 'off' },
  // The last match counts, so a subfolder's entry follows its parent's.
  overrides: Object.entries(LAYERS).flatMap(([folder, layers]) =>
    layers.flat().flatMap((entry) => overridesFor(folder + entry)),
  ),
};

export default config;
