/**
 * Fuzzes the migration of `lockstep.json` (groups, settings and drafts). The app must start, preserve every intact part, and still be
 * able to write its store.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { restorableBounds } from '../../../main/app/window/placement.ts';
import { NewerDataError } from '../../../main/groups/store/user-store.ts';
import {
  settingsFromJson,
  type SettingsJson,
} from '../../../main/groups/settings/migrations/settings-json.ts';
import {
  openSettingsStore,
  type SettingsStore,
} from '../../../main/groups/settings/settings-store.ts';
import { createLogger } from '../../../main/platform/logger.ts';
import {
  assertInvariant,
  type FuzzInput,
  type FuzzTarget,
  inputOf,
  textOf,
} from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';
import { scratchFolder } from '../scratch.ts';

const root = scratchFolder();
const file = join(root, 'lockstep.json');
const copy = join(root, 'lockstep.copy.json');
const logger = createLogger({ level: 'silent' });
/** Writing dominates the cost, so only one in this many file lengths is written back. */
const GO_ON_ONE_IN = 16;
const screen = { x: 0, y: 0, width: 1920, height: 1080 };

function record(id: number, ref: string): SettingsJson['groups'][number] {
  const self = { id, name: 'Ada', host: '0.0.0.0', port: 6000 + id };
  const seen = {
    openedAt: id,
    activeAt: id,
    readTo: id,
    announced: null,
    joinedAt: 1,
    people: {},
    compared: [],
    diverged: false,
  };
  return { ...self, ref, group: 'aa', title: 'Ben', ...seen };
}

const chosen = {
  theme: 'system',
  language: 'de',
  statusPanel: false,
  protocol: true,
  notifications: 'off',
  previews: false,
  showWriting: true,
  showReading: false,
  shareProtocol: true,
  nearby: true,
  inviteRequests: false,
  spelling: true,
  linkPreviews: true,
  keepRunning: false,
  startAtLogin: false,
  alwaysOn: true,
  textSize: 100,
  fileRoom: 50,
} as const;

const whole: SettingsJson = {
  version: 1,
  groups: [record(1, 'one'), record(2, 'two')],
  joins: [],
  settings: { ...chosen, theme: 'dark' },
  drafts: { one: 'not yet', two: 'sent' },
  aims: {},
  early: {
    three: [
      { kind: 'greeting', text: 'Hello', sentAt: 1, salt: 'ab'.repeat(16), isPosted: true },
      { kind: 'queued', text: 'you' },
    ],
  },
  place: { x: 10, y: 20, width: 800, height: 600, maximized: false },
  closingExplained: true,
};

const words = [
  ...'null true 0 -1 1e999 1e300 0.5 99999999999 "" [] {} { } , : "\\ud800" \0'.split(' '),
  ...'"__proto__": "groups": "drafts": "version":2 "theme":"pink"'.split(' '),
  '['.repeat(9_000),
];

/** An input is the file and sometimes its backup copy; either may be mutated. */
export function settings(): FuzzTarget {
  const text = JSON.stringify(whole, null, 2);
  const valid = [inputOf(text), inputOf(JSON.stringify(whole)), inputOf(text, text)];
  return {
    draw: mutatedInputs({ valid, words }),
    check: checkFile,
    shortRuns: 1_500,
    limitMs: 200,
  };
}

function checkFile(input: FuzzInput): void {
  for (const name of readdirSync(root)) rmSync(join(root, name));
  writeFileSync(file, input[0] ?? '');
  writeFileSync(copy, input[1] ?? '');
  let groups: SettingsStore;
  try {
    groups = openSettingsStore(root, logger);
  } catch (error) {
    if (!(error instanceof NewerDataError)) throw error;
    assertInvariant(
      readFileSync(file).equals(input[0] ?? Buffer.of()),
      'the file of a newer version changed',
    );
    return;
  }
  const left = parts(textOf(input));
  // The backup is used only if the file is unreadable, since an intact file is newer.
  checkGroups(left === null ? parts(textOf(input, 1)) : left, groups);
  if (left !== null) checkRest(left, groups);

  const place = restorableBounds(groups.windowBounds(), [screen]);
  if (place !== null) {
    const { width, height } = place;
    assertInvariant(
      width <= screen.width && height <= screen.height,
      `a window of ${width} × ${height}`,
    );
  }
  if ((input[0]?.length ?? 0) % GO_ON_ONE_IN === 0) checkGoesOn(groups);
}

/** An update must survive a restart, along with all other content. */
function checkGoesOn(groups: SettingsStore): void {
  const added = settingsFromJson({ ...whole, groups: [record(3, 'three')] });
  for (const group of added.groups) groups.saveGroup(group);
  groups.saveDraft('three', 'more');
  groups.flush();
  const again = openSettingsStore(root, logger);
  assertInvariant(
    isDeepStrictEqual(again.groups(), groups.groups()),
    'the groups change by a restart',
  );
  assertInvariant(again.draft('three') === 'more', 'a new draft is lost');
}

/** The groups that the mutation left intact. */
function checkGroups(left: Partial<SettingsJson> | null, groups: SettingsStore): void {
  const listed = Array.isArray(left?.groups) ? left.groups : [];
  for (const one of whole.groups) {
    const isLeft = listed.some((group) => isDeepStrictEqual(group, one));
    const isKnown = groups.group(one.ref) !== null;
    assertInvariant(!isLeft || isKnown, `the group ${one.ref} is forgotten`);
  }
}

/** The drafts and settings that the mutation left intact. */
function checkRest(left: Partial<SettingsJson>, groups: SettingsStore): void {
  for (const [ref, text] of Object.entries(whole.drafts)) {
    const isThere = typeof left.drafts === 'object' && left.drafts?.[ref] === text;
    assertInvariant(!isThere || groups.draft(ref) === text, `the draft of ${ref} is forgotten`);
  }
  const hasSettings = isDeepStrictEqual(left.settings, whole.settings);
  const keepsSettings = isDeepStrictEqual(groups.settings(), settingsFromJson(whole).settings);
  assertInvariant(!hasSettings || keepsSettings, 'the settings are forgotten');
}

/** What a file holds; null if it is no JSON of this version. */
function parts(text: string): Partial<SettingsJson> | null {
  try {
    const value = JSON.parse(text) as Partial<SettingsJson> | null;
    return value?.version === 1 ? value : null;
  } catch {
    return null;
  }
}
