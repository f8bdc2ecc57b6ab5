/**
 * What this machine remembers between runs of the app: the groups that it is in and how far each was read,
 * the settings, the drafts, the window's place. One JSON file, replaced atomically, so that a crash leaves the old one
 * or the new one. It holds no message that was sent, and no copy of it holds unsent text, which may be sent and deleted
 * later. Of keys it holds only the invites to groups that have not answered
 * yet. A damaged file is never a reason not to start: it is set aside, and what is still whole in it goes on. The list of
 * groups has a second copy, because without it nobody finds the way back to a group.
 */
import { randomUUID } from 'node:crypto';
import {
  closeSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import {
  type Aim,
  type Announced,
  type Friends,
  FIRST_SETTINGS,
  type GroupRef,
  type LastSeen,
  type NewIdentity,
  type Settings,
} from '../../../shared/ipc/contract.ts';
import { aim, announced, friends, group, settings, topic } from '../../../shared/ipc/schemas.ts';
import type { PeerId, PeerKey, Seq, TopicId } from '../../../shared/model.ts';
import { makePrivateFolder } from '../../platform/fs/private-folder.ts';
import { retryWhileBusySync } from '../../platform/fs/retry-busy.ts';
import { decodeJsonText } from '../../platform/fs/text-file.ts';
import type { Logger } from '../logger.ts';
import { draftKey, movedToShownTopics, topicsWithEntry } from './drafts/draft-keys.ts';
import type { Through } from './opening.ts';

/** A group with what is needed to open it again, and to show it before it is open. */
export interface GroupRecord {
  readonly ref: GroupRef;
  /** Group id, hex. */
  readonly group: string;
  readonly id: PeerId;
  /** The name of this peer's user in the group. */
  readonly name: string;
  /** The host to listen on, as it was when the group was opened. */
  readonly host: string;
  readonly port: number;
  /** What the list of groups calls it. */
  readonly title: string;
  /** When a person last turned to it, milliseconds since 1970. */
  readonly openedAt: number;
  /** When something was last said in it, milliseconds since 1970. */
  readonly activeAt: number;
  /** The last number that a person has seen here; null until somebody looks. */
  readonly readTo: Seq | null;
  /** The same for topics that somebody has read by themselves, beyond that number. */
  readonly readIn?: Readonly<Record<TopicId, Seq>> | undefined;
  /** The topic that was on screen last; missing for everything. */
  readonly topic?: TopicId | undefined;
  /** Topics that this user has muted. */
  readonly muted?: readonly TopicId[] | undefined;
  /** Which of its messages the system announces; null: as the settings say. */
  readonly announced: Announced | null;
  /** Whom its invitations have to reach; missing before somebody has said it. */
  readonly friends?: Friends | undefined;
  /** When this app first opened it, milliseconds since 1970. */
  readonly joinedAt: number;
  /** What is known of the others while they are away. */
  readonly people: Readonly<Record<PeerKey, Acquaintance>>;
  /** Members whose keys somebody has compared with them. */
  readonly compared: readonly PeerKey[];
  /** How far the clocks of people are ahead, milliseconds, where they are wrong. */
  readonly clocks?: Readonly<Record<PeerKey, number>> | undefined;
  /** The app has asked whether it may close although people are invited. */
  readonly doorExplained?: boolean | undefined;
  /** Its history was found to differ from the others': it has stopped, and can only be joined anew. */
  readonly diverged: boolean;
}

/** What a person has typed to join a group that has not answered yet. */
export interface JoinRecord extends NewIdentity, Through {
  readonly ref: GroupRef;
}

/** Somebody else in a group, as they were when they were here last. */
export interface Acquaintance extends LastSeen {
  /** The last number that they had seen; 0 if they don't show it. */
  readonly readTo: Seq;
}

/** What changes while a group is open, and may be lost in a crash. */
export type GroupNote = Partial<
  Pick<
    GroupRecord,
    | 'name'
    | 'title'
    | 'openedAt'
    | 'activeAt'
    | 'readTo'
    | 'readIn'
    | 'topic'
    | 'people'
    | 'compared'
    | 'clocks'
    | 'doorExplained'
  >
>;

/** Where the window was, in screen coordinates. */
export interface WindowPlace {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly maximized: boolean;
}

/** The file was written by a newer version: this one must neither guess at it nor change it. */
export class NewerFile extends Error {}

/** The content of the file. */
export interface Remembered {
  readonly version: 1;
  readonly groups: readonly GroupRecord[];
  /** Groups that have not answered yet. */
  readonly joins: readonly JoinRecord[];
  readonly settings: Settings;
  /** Missing in files that have one draft for a whole group. */
  readonly hasTopicDrafts?: boolean | undefined;
  /** Unsent text, by {@link draftKey}. */
  readonly drafts: Readonly<Record<string, string>>;
  /** What the unsent text will be, if it is more than a plain message. */
  readonly aims: Readonly<Record<string, Aim>>;
  /** Messages that go out when a group lets this user in, by the id in its invite, or by its ref if there is no invite. */
  readonly early: Readonly<Record<string, readonly string[]>>;
  readonly place: WindowPlace | null;
  /** The app has explained what closing the window means. */
  readonly closingExplained: boolean;
}

const fileName = 'lockstep.json';
/** A copy of the file from when a group was last added or renewed. */
const copyName = 'lockstep.copy.json';
/** What was damaged is set aside under this name. */
const damagedName = 'lockstep.json.damaged';
/** A draft is saved this long after the first key, milliseconds: one write for a burst of keys. */
const writeDelayMs = 250;
/** The same delay for things that change with every message, and that a crash may lose. */
const noteDelayMs = 10_000;

const number = v.pipe(v.number(), v.finite());

const groupSchema = v.object({
  // Both become parts of paths, so they must be harmless there.
  ref: group,
  group: v.pipe(v.string(), v.regex(/^[\da-f]{1,64}$/)),
  id: v.pipe(v.number(), v.integer(), v.minValue(1)),
  name: v.string(),
  host: v.string(),
  port: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535)),
  title: v.string(),
  openedAt: number,
  activeAt: number,
  readTo: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(0))),
  // Older versions did not write these three.
  topic: v.optional(topic),
  readIn: v.optional(v.record(topic, number)),
  muted: v.optional(v.array(topic)),
  announced: v.nullable(announced),
  // Older versions did not write it.
  friends: v.optional(friends),
  joinedAt: number,
  people: v.record(
    v.string(),
    // Older versions did not write the last one.
    v.object({ at: number, storedTo: number, readTo: number, aliveAt: v.optional(number) }),
  ),
  compared: v.array(v.string()),
  // Older versions did not write it.
  clocks: v.optional(v.record(v.string(), number)),
  // Older versions did not write it.
  doorExplained: v.optional(v.boolean()),
  diverged: v.boolean(),
});

const joinSchema = v.object({
  ref: groupSchema.entries.ref,
  id: v.nullable(groupSchema.entries.id),
  name: v.string(),
  host: v.string(),
  port: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(65_535)),
  seeds: v.array(v.string()),
  invite: v.nullable(v.string()),
  code: v.nullable(v.string()),
});

const rememberedSchema = v.object({
  version: v.literal(1),
  groups: v.array(groupSchema),
  // Older versions did not write it.
  joins: v.optional(v.array(joinSchema), []),
  settings,
  hasTopicDrafts: v.optional(v.boolean()),
  drafts: v.record(v.string(), v.string()),
  aims: v.record(v.string(), aim),
  // Older versions did not write it.
  early: v.optional(v.record(v.string(), v.array(v.string())), {}),
  place: v.nullable(
    v.object({ x: number, y: number, width: number, height: number, maximized: v.boolean() }),
  ),
  closingExplained: v.boolean(),
});

const newerSchema = v.looseObject({ version: v.pipe(v.number(), v.integer(), v.minValue(2)) });

const nothingYet: Remembered = {
  version: 1,
  groups: [],
  joins: [],
  settings: FIRST_SETTINGS,
  drafts: {},
  aims: {},
  early: {},
  place: null,
  closingExplained: false,
};

/** The file of one data root; the only writer while its window is up. */
export class SettingsStore {
  readonly #root: string;
  readonly #log: Logger;
  #now: Remembered;
  #timer: NodeJS.Timeout | null = null;
  /** When the timer fires, by the monotonic clock. */
  #due = Infinity;
  /** No app has used this data root before. */
  #isNew: boolean;

  constructor(root: string, remembered: Remembered, log: Logger, isNew = false) {
    this.#root = root;
    this.#now = withTopicDrafts(remembered);
    this.#log = log;
    this.#isNew = isNew;
  }

  /** Known groups, the one first that somebody turned to last. */
  groups(): readonly GroupRecord[] {
    return [...this.#now.groups].sort((a, b) => b.openedAt - a.openedAt);
  }

  group(ref: GroupRef): GroupRecord | null {
    return this.#now.groups.find((group) => group.ref === ref) ?? null;
  }

  /** Groups that have not answered yet. */
  joins(): readonly JoinRecord[] {
    return this.#now.joins;
  }

  settings(): Settings {
    return this.#now.settings;
  }

  place(): WindowPlace | null {
    return this.#now.place;
  }

  /** Unsent text of a topic, or without one of the view of all topics; empty if none. */
  draft(ref: GroupRef, topic?: TopicId): string {
    return this.#now.drafts[draftKey(ref, topic)] ?? '';
  }

  /** What that text is to be; null for a message by itself. */
  aim(ref: GroupRef, topic?: TopicId): Aim | null {
    return this.#now.aims[draftKey(ref, topic)] ?? null;
  }

  /** The topics of a group with unsent text or an aim; undefined stands for the view of all topics. */
  draftTopics(ref: GroupRef): readonly (TopicId | undefined)[] {
    return topicsWithEntry({ ...this.#now.drafts, ...this.#now.aims }, ref);
  }

  /** The messages that wait until a group lets this user in. See {@link Remembered.early} for `to`. */
  early(to: string): readonly string[] {
    return this.#now.early[to] ?? [];
  }

  /** A new name for a group that is not in the list yet. */
  newRef(): GroupRef {
    return randomUUID();
  }

  /** Where the data folders of all groups are. */
  get folder(): string {
    return join(this.#root, 'groups');
  }

  /** The data folder of a group, known or not; the node makes it. */
  folderOf(ref: GroupRef): string {
    return join(this.folder, ref);
  }

  /** Adds a group, or renews what is known of it; on disk when this returns. It is not being joined any more. */
  rememberGroup(record: GroupRecord): void {
    const { ref } = record;
    if (isDeepStrictEqual(this.group(ref), record)) return;
    this.#changeBoth({ groups: [...this.#others(ref), record], joins: this.#otherJoins(ref) });
  }

  /** Keeps what leads to a group until it answers, or until nobody wants to join it any more; on disk when this returns. */
  rememberJoin(join: JoinRecord): void {
    this.#changeBoth({ joins: [...this.#otherJoins(join.ref), join] });
  }

  /** Removes what leads to a group, and the words that no other attempt could send; on disk when this returns. */
  forgetJoin(ref: GroupRef): void {
    if (this.group(ref) === null) this.saveDraft(ref, '');
    this.saveEarly(ref, []);
    const joins = this.#otherJoins(ref);
    if (joins.length < this.#now.joins.length) this.#changeBoth({ joins });
  }

  /** Removes a group and its drafts; on disk when this returns. */
  forgetGroup(ref: GroupRef): void {
    for (const topic of this.draftTopics(ref)) {
      this.saveDraft(ref, '', topic);
      this.saveAim(ref, null, topic);
    }
    if (this.group(ref) === null) return;
    this.#changeBoth({ groups: this.#others(ref) });
  }

  /** Notes what has changed in a group, if it is known. */
  note(ref: GroupRef, note: GroupNote): void {
    const known = this.group(ref);
    if (known === null || isDeepStrictEqual({ ...known, ...note }, known)) return;
    this.#change({ groups: [...this.#others(ref), { ...known, ...note }] }, noteDelayMs);
  }

  announce(ref: GroupRef, announced: Announced | null): void {
    const known = this.group(ref);
    if (known !== null) this.rememberGroup({ ...known, announced });
  }

  muteTopic(ref: GroupRef, topic: TopicId, isMuted: boolean): void {
    const known = this.group(ref);
    const others = known?.muted?.filter((id) => id !== topic) ?? [];
    if (known !== null)
      this.rememberGroup({ ...known, muted: isMuted ? [...others, topic] : others });
  }

  /** Notes where the people are whom somebody invites to a group. */
  placeFriends(ref: GroupRef, friends: Friends): void {
    const known = this.group(ref);
    if (known !== null) this.rememberGroup({ ...known, friends });
  }

  /** Notes that a group has stopped. */
  noteDiverged(ref: GroupRef): void {
    const known = this.group(ref);
    if (known !== null) this.rememberGroup({ ...known, diverged: true });
  }

  saveSettings(settings: Settings): void {
    this.#change({ settings });
  }

  savePlace(place: WindowPlace): void {
    this.#change({ place });
  }

  saveDraft(ref: GroupRef, text: string, topic?: TopicId): void {
    if (text === this.draft(ref, topic)) return;
    const key = draftKey(ref, topic);
    const { [key]: _old, ...others } = this.#now.drafts;
    this.#change({ drafts: text === '' ? others : { ...others, [key]: text } });
  }

  saveAim(ref: GroupRef, aim: Aim | null, topic?: TopicId): void {
    if (isDeepStrictEqual(aim, this.aim(ref, topic))) return;
    const key = draftKey(ref, topic);
    const { [key]: _old, ...others } = this.#now.aims;
    this.#change({ aims: aim === null ? others : { ...others, [key]: aim } });
  }

  /** On disk when this returns. */
  saveEarly(to: string, texts: readonly string[]): void {
    if (isDeepStrictEqual(texts, this.early(to))) return;
    const { [to]: _old, ...others } = this.#now.early;
    this.#change({ early: texts.length === 0 ? others : { ...others, [to]: texts } });
    this.flush();
  }

  /** True once in the life of a data root: when its first app asks. */
  takeFirstStart(): boolean {
    const isFirst = this.#isNew;
    this.#isNew = false;
    // The next start finds the file.
    if (isFirst) this.#write(fileName);
    return isFirst;
  }

  /** Whether the app has explained what closing the window means. */
  closingExplained(): boolean {
    return this.#now.closingExplained;
  }

  noteClosingExplained(): void {
    this.#change({ closingExplained: true });
  }

  /**
   * Writes what has not been written; called before the process ends. A disk that refuses costs the
   * memory of a draft or a window's place, which is logged and no reason to end a conversation.
   */
  flush(): void {
    if (this.#timer === null) return;
    clearTimeout(this.#timer);
    this.#timer = null;
    this.#due = Infinity;
    this.#write(fileName);
  }

  #others(ref: GroupRef): readonly GroupRecord[] {
    return this.#now.groups.filter((group) => group.ref !== ref);
  }

  #otherJoins(ref: GroupRef): readonly JoinRecord[] {
    return this.#now.joins.filter((join) => join.ref !== ref);
  }

  /** Changes the file and its copy at once. */
  #changeBoth(part: Partial<Remembered>): void {
    this.#change(part);
    this.flush();
    this.#write(copyName, { ...this.#now, drafts: {}, aims: {}, early: {} });
  }

  #write(name: string, content = this.#now): void {
    try {
      writeAtomically(join(this.#root, name), `${JSON.stringify(content, null, 2)}\n`);
    } catch (error) {
      this.#log.warn('settings-not-saved', { reason: (error as Error).message });
    }
  }

  #change(part: Partial<Remembered>, delayMs = writeDelayMs): void {
    this.#now = { ...this.#now, ...part };
    const due = performance.now() + delayMs;
    if (due >= this.#due) return;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.flush(), delayMs);
    this.#due = due;
  }
}

function withTopicDrafts(remembered: Remembered): Remembered {
  if (remembered.hasTopicDrafts === true) return remembered;
  const { aims, drafts, groups } = remembered;
  return {
    ...remembered,
    hasTopicDrafts: true,
    drafts: movedToShownTopics(drafts, groups),
    aims: movedToShownTopics(aims, groups),
  };
}

/**
 * Reads what the data root remembers; makes the folder if it is new. Throws if it can't be made, and a {@link NewerFile}
 * for files of a newer version, which it leaves alone.
 */
export function openSettingsStore(root: string, log: Logger): SettingsStore {
  makePrivateFolder(root);
  const path = join(root, fileName);
  const text = textIn(path);
  const json = parseJson(text ?? '');
  const copyJson = parseJson(textIn(join(root, copyName)) ?? '');
  if ([json, copyJson].some((one) => v.is(newerSchema, one))) {
    throw new NewerFile('A newer Lockstep has written the settings in it.');
  }
  removeUnsent(root, log);
  const parsed = v.safeParse(rememberedSchema, json);
  if (parsed.success) return new SettingsStore(root, parsed.output, log);
  const copy = rescued(copyJson, nothingYet);
  if (text === null) return new SettingsStore(root, copy, log, copy === nothingYet);
  retryWhileBusySync(() => renameSync(path, join(root, damagedName)));
  removeUnsent(root, log);
  log.warn('settings-set-aside', { file: join(root, damagedName) });
  const groups = new SettingsStore(root, rescued(json, copy), log);
  // What was rescued must be there at the next start, too.
  groups.saveSettings(groups.settings());
  groups.flush();
  return groups;
}

/** Removes unsent text from everything but the file itself: from what a crash, an older version or damage has left. */
function removeUnsent(root: string, log: Logger): void {
  try {
    for (const name of [fileName, copyName]) {
      retryWhileBusySync(() => rmSync(join(root, `${name}.new`), { force: true }));
    }
    for (const name of [copyName, damagedName]) {
      const text = textIn(join(root, name)) ?? '';
      const rest = withoutUnsent(text);
      if (rest !== text) writeAtomically(join(root, name), rest);
    }
  } catch (error) {
    log.warn('unsent-text-not-removed', { reason: (error as Error).message });
  }
}

/** The text of such a file, which may be damaged anywhere. Inside of what somebody has typed no `"` stands alone. */
function withoutUnsent(text: string): string {
  return text.replace(
    /"drafts":.*?(?="place":|$)/s,
    '"drafts": {},\n  "aims": {},\n  "early": {},\n  ',
  );
}

/** The text of a file; null if there is none. */
function textIn(path: string): string | null {
  try {
    return decodeJsonText(readFileSync(path));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}

/** Every part of a damaged file that is whole; `copy` has the others. */
function rescued(json: unknown, copy: Remembered): Remembered {
  const parts = v.safeParse(v.looseObject({ version: v.literal(1) }), json);
  if (!parts.success) return copy;
  const { settings, place, closingExplained } = rememberedSchema.entries;
  const found = parts.output;
  const known = itemsIn(found['groups'], groupSchema).map(([, group]) => group);
  const others = copy.groups.filter(({ ref }) => !known.some((group) => group.ref === ref));
  return {
    version: 1,
    groups: [...known, ...others],
    joins: itemsIn(found['joins'], joinSchema).map(([, join]) => join),
    settings: v.parse(v.fallback(settings, copy.settings), found['settings']),
    hasTopicDrafts: found['hasTopicDrafts'] === true,
    drafts: Object.fromEntries(itemsIn(found['drafts'], v.string())),
    aims: Object.fromEntries(itemsIn(found['aims'], aim)),
    early: Object.fromEntries(itemsIn(found['early'], v.array(v.string()))),
    place: v.parse(v.fallback(place, copy.place), found['place']),
    closingExplained: v.parse(v.fallback(closingExplained, true), found['closingExplained']),
  };
}

/** The names and values in a list or an object that fit the schema. */
function itemsIn<Item>(list: unknown, schema: v.GenericSchema<unknown, Item>): [string, Item][] {
  return Object.entries(list ?? {}).flatMap(([name, value]): [string, Item][] => {
    const item = v.safeParse(schema, value);
    return item.success ? [[name, item.output]] : [];
  });
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** After this either the old or the new content is there, also after a power cut; if it throws, the old. */
function writeAtomically(path: string, text: string): void {
  const temporary = `${path}.new`;
  try {
    writeDurably(temporary, text);
    retryWhileBusySync(() => renameSync(temporary, path));
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

/**
 * Not by one writeSync: on a disk that is nearly full it may write only a part, and say so by its count alone. The
 * library write-file-atomic does just that, and puts the part in the place of the old file.
 */
function writeDurably(path: string, text: string): void {
  const file = openSync(path, 'w', 0o600);
  try {
    writeFileSync(file, text);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
