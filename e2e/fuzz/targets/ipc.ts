/**
 * Fuzzes IPC from the untrusted renderer: short request sequences with malformed arguments, through the real server and
 * handlers with a stub node. Invalid arguments must be rejected before a handler runs, and no handler may throw.
 */
import * as v from 'valibot';
import type { BrowserWindow, WebContents } from 'electron';
import { register } from 'node:module';
import type { Peer } from '../../../main/peer/assembly/peer.ts';
import type {
  GroupSettings,
  SettingsContent,
} from '../../../main/groups/settings/settings-schema.ts';
import { stageSettings } from '../../../main/groups/settings/data-root.ts';
import { openSettingsStore } from '../../../main/groups/settings/settings-store.ts';
import {
  fakeListsAndTopics,
  fakeMembership,
  fakeMessages,
  NO_APPLICANTS,
  NOTHING_TO_CONFIRM,
  NO_DEVICES,
  NO_FILES,
  NO_NOTES,
  NOT_DIRECT,
  UNDECIDED_REACH,
  UNUSED_MAILBOX,
} from '../../../main/groups/testing/fake-peer.ts';
import { checkOptions } from '../../../main/peer/peer-options.ts';
import { joiningStatus } from '../../../main/peer/idle-status.ts';
import { createLogger } from '../../../main/platform/logger.ts';
import { DEFAULT_SETTINGS } from '../../../shared/ipc/contract.ts';
import {
  COPIED_LENGTH_MAX,
  REQUEST_NAMES,
  type RequestName,
} from '../../../shared/ipc/requests.ts';
import { fieldsOf, validArgs } from '../../../shared/ipc/testing/valid-args.ts';
import { INVITE_USES_MAX, PEER_ID_MAX, TIME_MAX } from '../../../shared/model.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { Random } from '../../../shared/util/random.ts';
import { PIXELS_MAX } from '../../../shared/files/attachment.ts';
import { OPTIONS_MAX, SEATS_MAX } from '../../../shared/record/list.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { NO_RULINGS } from '../../../shared/view/fold.ts';
import { NO_CLOCKS } from '../../../shared/view/written-at.ts';
import { openedUrls, registeredHandlers } from '../electron.ts';
import {
  assertInvariant,
  type FuzzInput,
  type FuzzTarget,
  inputOf,
  textOf,
} from '../fuzz-target.ts';
import { scratchFolder } from '../scratch.ts';
import { validLinks } from './invites.ts';

// From here on, imports of `electron` and of the port probe resolve to the stubs. Real probes would collide with
// programs that listen.
const stand = JSON.stringify(new URL('../electron.ts', import.meta.url).href);
const resolve = `export const resolve = (name, context, next) =>
  name === 'electron' || name.endsWith('/free-port.ts')
    ? { url: ${stand}, shortCircuit: true }
    : next(name, context);`;
register(`data:text/javascript,${encodeURIComponent(resolve)}`);
const { createGroupFixture } = await import('../../../main/groups/testing/group-fixture.ts');
const { createSystemHandlers } = await import('../../../main/app/system-requests.ts');
const { createBackupHandlers } = await import('../../../main/app/backup/backup-requests.ts');
const { BackupRunner } = await import('../../../main/app/backup/backup-runner.ts');
const { WeeklyBackups } = await import('../../../main/app/backup/weekly-backups.ts');
const { serveRequests } = await import('../../../main/app/ipc-server.ts');
const { openExternalLink, PAGE_URL } = await import('../../../main/app/security/hardening.ts');

/** Maximum requests per input, and malformed values per request. */
const REQUESTS_MAX = 3;
const STRANGE_MAX = 2;

const [link = ''] = validLinks;
const root = scratchFolder();

const identity = { id: 3, name: 'Ann', host: '127.0.0.1', port: 6003 };
const known: GroupSettings = {
  ...identity,
  ref: 'known',
  origin: 'bb',
  title: 'Ben',
  openedAt: 1,
  activeAt: 1,
  readTo: null,
  notificationLevel: null,
  joinedAt: 1,
  people: {},
  verifiedKeys: [],
  diverged: false,
};

const remembered: SettingsContent = {
  groups: [known],
  settings: DEFAULT_SETTINGS,
  joins: [],
  drafts: {},
  draftTargets: {},
  early: {},
  windowBounds: null,
  closingExplained: true,
};

const MESSAGE = '01900000-0000-7000-8000-000000000009';

/** Valid values by field name, for fields where a random value would be rejected early. */
const preferred = {
  ...identity,
  group: known.ref,
  link,
  inviteLink: '',
  seed: '1:10.0.0.1:6001',
  digits: ['12345'],
  messages: [MESSAGE],
  draftTarget: { kind: 'reply', message: MESSAGE },
  query: 'from:ann hi',
  url: 'https://example.org/',
};

/** Values that JSON cannot express but IPC can carry, keyed by their placeholder. */
const unspeakable: Readonly<Record<string, () => unknown>> = {
  $undefined: () => undefined,
  $nan: () => Number.NaN,
  $infinity: () => Number.POSITIVE_INFINITY,
  $bigint: () => 1n,
  $long: () => 'x'.repeat(300_000),
  $deep: () => nested(10_000),
  $date: () => new Date(0),
  $map: () => new Map([['text', 'hi']]),
  $bytes: () => new Uint8Array(9),
  $string: () => new String('hi'),
  $circle: () => {
    const circle: { text?: unknown } = {};
    circle.text = circle;
    return circle;
  },
};

const strange = [
  ...Object.keys(unspeakable),
  ...[
    null,
    true,
    0,
    -1,
    1.5,
    65_536,
    2 ** 31,
    2 ** 53,
    '',
    ' ',
    'x',
    '__proto__',
    '\ud800',
    '\u0000',
  ],
  ...[
    'x'.repeat(5_000),
    link,
    `${link}&seed=x`,
    'file:///etc/passwd',
    'javascript:1',
    '[::1]:1',
    'a:0',
  ],
  ...['pink', 'system', '127.0.0.1', '::', [], ['hi'], {}, { length: 1 }, { text: 'hi' }, 1e300, 1],
];
const strangeNames = ['__proto__', 'constructor', 'toString', 'extra', 'text', 'id', 'invite', ''];

/** Generates requests whose arguments are valid, or malformed in one or two places. */
export function ipc(): FuzzTarget {
  return { draw: drawRequests, check: sendRequests, shortRuns: 1_000, limitMs: 500 };
}

function drawRequests(random: Random): FuzzInput {
  const texts: string[] = [];
  for (let request = random.below(REQUESTS_MAX); request >= 0; request--) {
    const name = random.pick(REQUEST_NAMES);
    let args: unknown = validArgs(name, preferred);
    for (let change = random.below(STRANGE_MAX + 1); change > 0; change--) {
      args = changedArguments(random, args);
    }
    texts.push(name, JSON.stringify(args, speakable));
  }
  return inputOf(...texts);
}

/** Bytes have no form in JSON. */
function speakable(_name: string, value: unknown): unknown {
  return value instanceof Uint8Array ? '$bytes' : value;
}

function changedArguments(random: Random, args: unknown): unknown {
  if (typeof args !== 'object' || args === null || random.below(8) === 0) {
    return random.pick(strange);
  }
  const fields = Object.entries(args);
  const at = random.below(fields.length + 1);
  const name = fields[at]?.[0] ?? random.pick(strangeNames);
  const changed: [string, unknown] = [name, random.pick(strange)];
  const isLeftOut = random.below(8) === 0;
  return Object.fromEntries(fields.toSpliced(at, 1, ...(isLeftOut ? [] : [changed])));
}

async function sendRequests(input: FuzzInput): Promise<void> {
  const logged: string[] = [];
  const logger = createLogger({ level: 'error', write: (line) => void logged.push(line) });
  stageSettings(root, remembered);
  const settingsStore = openSettingsStore(root, logger);
  const { manager, user, controller } = createGroupFixture(openPeer, settingsStore, { logger });
  const askExportPath = async (): Promise<null> => null;
  const showProgress = (): void => undefined;
  const inspectors = { inspect: () => undefined, openLab: () => undefined };
  const page = {} as WebContents;
  const openLink = (url: string): Promise<void> => openExternalLink(url, page, logger);
  const runner = new BackupRunner(manager, settingsStore);
  const desktop = {
    askExportPath,
    askSavePath: askExportPath,
    openLink,
    quota: { bytes: 0, isFull: false },
    // No fuzz input may reach the internet.
    getLinkPreview: async () => null,
    showProgress,
    inspectors,
    backups: createBackupHandlers(
      {} as BrowserWindow,
      root,
      runner,
      new WeeklyBackups({ root, runner, settingsStore, notify: () => undefined, logger }),
    ),
    startDrag: () => undefined,
    runHostCommand: () => undefined,
    installUpdate: () => undefined,
    hasTray: () => Promise.resolve(false),
    hasNotificationFailed: () => false,
    pages: { serve: () => Promise.resolve({ ok: true, value: '' } as const) },
  };
  const system = createSystemHandlers({ manager, controller, settingsStore, ...desktop });
  serveRequests({ groups: manager, user, controller, system }, logger);
  await manager.openAll();
  openedUrls.length = 0;
  for (let at = 0; at + 1 < input.length; at += 2) {
    const name = REQUEST_NAMES.find((each) => each === textOf(input, at));
    const args = argumentsIn(textOf(input, at + 1));
    if (name === undefined || args === undefined) continue;
    const refused = await isRefused(name, args.value);
    assertInvariant(
      !logged.some((line) => line.includes('"request-failed"')),
      `${name}: ${logged.join('')}`,
    );
    const wrong = whatIsWrong(name, args.value);
    assertInvariant(wrong === null || refused, `${name} was served although ${wrong}`);
  }
  for (const url of openedUrls) assertInvariant(/^(https?|mailto):/.test(url), `opened ${url}`);
  await manager.shutDown();
  settingsStore.flush();
}

/** Parses JSON and resolves placeholders; undefined for invalid JSON. */
function argumentsIn(text: string): { readonly value: unknown } | undefined {
  try {
    const revive = (_name: string, value: unknown): unknown =>
      typeof value === 'string' ? (unspeakable[value]?.() ?? value) : value;
    return { value: JSON.parse(text, revive) as unknown };
  } catch {
    // Shrinking may produce arbitrary input.
    return undefined;
  }
}

/** Sends a request as the renderer's top frame. */
async function isRefused(name: RequestName, args: unknown): Promise<boolean> {
  const frame = { url: PAGE_URL };
  try {
    await registeredHandlers.get(name)?.(
      { senderFrame: frame, sender: { mainFrame: frame } },
      args,
    );
    return false;
  } catch {
    return true;
  }
}

/** Compares arguments with valid ones field by field; null if their types match. */
function whatIsWrong(name: RequestName, args: unknown): string | null {
  if (typeof args !== 'object' || args === null) return 'it has no arguments';
  const right = validArgs(name, preferred);
  const extra = Object.keys(args).find((field) => !Object.hasOwn(right, field));
  if (extra !== undefined) return `there is a field "${extra}"`;
  for (const [field, schema] of Object.entries(fieldsOf(name))) {
    const value: unknown = Reflect.get(args, field);
    const isLeftOut = value === undefined && v.is(schema, undefined);
    if (isLeftOut || (value === null && v.is(schema, null))) continue;
    if (typeof value !== typeof right[field]) return `${field} is ${typeof value}`;
    const longest = name === 'copyText' ? COPIED_LENGTH_MAX : 256 * 1024;
    if (typeof value === 'string' && value.length > longest) return `${field} is too long`;
    if (typeof value === 'number' && !isInRange(field, value)) return `${field} is ${value}`;
  }
  return null;
}

function isInRange(name: string, value: number): boolean {
  const [least, most] = {
    id: [1, PEER_ID_MAX],
    port: [0, 65_535],
    index: [0, Number.MAX_SAFE_INTEGER],
    limit: [1, 500],
    option: [1, OPTIONS_MAX],
    seats: [0, SEATS_MAX],
    until: [0, TIME_MAX],
    uses: [0, INVITE_USES_MAX],
    size: [0, Number.MAX_SAFE_INTEGER],
    width: [0, PIXELS_MAX],
    height: [0, PIXELS_MAX],
  }[name] ?? [1, Number.MAX_SAFE_INTEGER];
  return Number.isInteger(value) && value >= (least ?? 0) && value <= (most ?? 0);
}

/** A stub node that is ready at once, unless it has to discover its group first. */
const openPeer = async (options, onEvent) => {
  const checked = checkOptions(options);
  if (!checked.ok) return err(checked.error);
  const status = joiningStatus({ id: options.id ?? 1, key: keyOf(1) });
  const peer: Peer = {
    messages: fakeMessages(async () => ok(MESSAGE)),
    ...fakeListsAndTopics(async () => ok(MESSAGE)),
    outbox: { once: (_tap, command) => command() },
    approvals: NO_APPLICANTS,
    confirmation: NOTHING_TO_CONFIRM,
    membership: fakeMembership(() => link),
    history: {
      find: () => Promise.resolve(null),
      entries: async () => [],
      packedEntries: async () => new Uint8Array(0),
      pending: () => [],
    },
    files: NO_FILES,
    notes: NO_NOTES,
    pushSender: { notifyDirect: () => {} },
    devices: NO_DEVICES,
    direct: NOT_DIRECT,
    mailbox: UNUSED_MAILBOX,
    reach: UNDECIDED_REACH,
    greetings: { whenStored: async () => {} },
    rulingsFrom: () => NO_RULINGS,
    clocks: NO_CLOCKS,
    sendEphemeral: () => undefined,
    sendReadReceipt: () => undefined,
    status: () => status,
    diagnose: async () => [],
    setTraceListener: () => {},
    debt: null,
    isStatusDirty: false,
    depart: async () => undefined,
    isAllDelivered: () => true,
    stop: async () => undefined,
    close: async () => undefined,
  };
  if (checked.value.seeds.length === 0) {
    const { id, key } = status;
    const place = { host: options.host ?? '', port: options.port ?? 0 };
    onEvent({ kind: 'ready', id, key, ...place, origin: 'bb', commit: 0 });
  }
  return ok(peer);
};

function nested(depth: number): unknown {
  let value: unknown = 'x';
  for (let i = 0; i < depth; i++) value = [value];
  return value;
}
