/** The tables of the settings, and what each goes on with after a loss. */
import {
  DEFAULT_SETTINGS,
  type DraftTarget,
  type GroupRef,
  type Settings,
} from '../../../shared/ipc/contract.ts';
import { draftTarget } from '../../../shared/ipc/schemas.ts';
import { lazyFor } from '../../../shared/util/lazy.ts';
import { wallNow } from '../../util/clock.ts';
import { Table, type TableSpec } from '../store/table.ts';
import type { UserStore } from '../store/user-store.ts';
import { ONLY, SYNCED_SETTINGS } from '../synced/kinds.ts';
import { PERSON, type Row, rowOf, SyncedValues } from '../synced/synced-values.ts';
import {
  type Bookmark,
  bookmarkSchema,
  cachesSchema,
  earlySchema,
  type GroupCaches,
  type GroupChoices,
  type GroupPreferences,
  type GroupSettings,
  joinSchema,
  type LocalSettings,
  localSettingsSchema,
  type Membership,
  membershipSchema,
  preferencesSchema,
  type SettingsContent,
  type StoredGroup,
  type StoredJoin,
  type WindowBounds,
  windowBoundsSchema,
} from './settings-schema.ts';
import type { TopicId } from '../../../shared/model.ts';
import type { NotificationLevel } from '../../../shared/mute.ts';
import * as v from 'valibot';

/** The tables that a backup carries as `lockstep.json`. */
export const SETTINGS_TABLES = [
  'memberships',
  'preferences',
  'caches',
  'joins',
  'drafts',
  'draftTargets',
  'early',
  'settings',
  'windowBounds',
  'flags',
  'taps',
  'bookmarks',
] as const;

/** The privacy settings after a loss: the copy may predate the user's last opt-out. */
export const STRICTEST_PRIVACY: Partial<Settings> = {
  notificationPreviews: false,
  typingIndicators: false,
  readReceipts: false,
  shareProtocol: false,
  nearby: false,
  inviteRequests: false,
  linkPreviews: false,
};

const NO_PREFERENCES: GroupPreferences = { verifiedKeys: [] };
const NO_CACHES: GroupCaches = { openedAt: 0, activeAt: 0, readTo: null, people: {} };

const placedBookmarkSchema = v.object({ bookmark: bookmarkSchema, place: v.number() });
type PlacedBookmark = { readonly bookmark: Bookmark; readonly place: number };

export class SettingsTables {
  readonly synced: SyncedValues;
  /** By `GroupRef`, like the next three. */
  readonly memberships: Table<Membership>;
  readonly #preferences: Table<GroupPreferences>;
  readonly #caches: Table<GroupCaches>;
  readonly joins: Table<StoredJoin>;
  /** Unsent text, by `draftKey`. */
  readonly drafts: Table<string>;
  /** What a draft refers to, such as the message that it edits or replies to; by `draftKey`. */
  readonly draftTargets: Table<DraftTarget>;
  /** Messages to send after admission, by the group id in the invite, or by the group's ref if there is no invite. */
  readonly early: Table<SettingsContent['early'][string]>;
  readonly #settings: Table<LocalSettings>;
  readonly windowBounds: Table<WindowBounds>;
  /** `allowsPublicServers`, `closingExplained` and `hasStarted`. Each has a row once it holds. */
  readonly flags: Table<true>;
  /** The ids of the latest taps that have changed a draft or queued an early message, oldest first. */
  readonly taps: Table<readonly string[]>;
  readonly #bookmarks: Table<PlacedBookmark>;
  /** Keeps a group's object the same while its rows are. */
  readonly #joined = new WeakMap<Membership, { parts: readonly object[]; group: GroupSettings }>();
  readonly #choices = new WeakMap<readonly Row[], GroupChoices>();
  /** Keeps the settings' object the same while their row and the person's synced rows are. */
  readonly #settingsOf = lazyFor((local: LocalSettings) =>
    lazyFor<readonly Row[], Settings>(() => {
      const synced = SYNCED_SETTINGS.flatMap((name) => {
        const value = this.synced.get(PERSON, name)?.value ?? DEFAULT_SETTINGS[name];
        return value === undefined ? [] : [[name, value]];
      });
      return { ...local, ...Object.fromEntries(synced) } as Settings;
    }),
  );

  /** Call it within a scope of the store. `copy` is the copy of the group list, which may be outdated. `entered` replaces what the tables hold. */
  constructor(store: UserStore, copy: SettingsContent | null, entered: SettingsContent | null) {
    const table = <Value>(
      name: (typeof SETTINGS_TABLES)[number],
      schema: TableSpec<Value>['schema'],
      failSafe: TableSpec<Value>['failSafe'] = () => [],
    ): Table<Value> => new Table(store, { name, schema, about: 'settings', failSafe });
    const { bookmarks = [], groups = [], joins = [] } = copy ?? {};
    const ofEachGroup = <Part>(partOf: (copied?: GroupSettings) => Part): [GroupRef, Part][] =>
      this.memberships.keys().map((ref) => [ref, partOf(groups.find((one) => one.ref === ref))]);
    this.memberships = table<Membership>('memberships', membershipSchema, () =>
      groups.map((group) => [group.ref, pick(group, membershipSchema)]),
    );
    this.#preferences = table<GroupPreferences>('preferences', preferencesSchema, () =>
      ofEachGroup((copied) => {
        // A group without `blocked` is compared with the list of blocks again.
        const { blocked: _, openDespite: __, comparisons: ___, ...kept } = copied ?? NO_PREFERENCES;
        return pick({ ...kept, verifiedKeys: [] }, preferencesSchema);
      }),
    );
    this.#caches = table<GroupCaches>('caches', cachesSchema, () =>
      ofEachGroup((copied) => pick(copied ?? NO_CACHES, cachesSchema)),
    );
    this.joins = table<StoredJoin>('joins', joinSchema, () =>
      joins.map((join) => [join.ref, join]),
    );
    this.drafts = table('drafts', v.string());
    this.draftTargets = table<DraftTarget>('draftTargets', draftTarget);
    this.early = table<SettingsContent['early'][string]>('early', earlySchema);
    // The fallback has the synced settings too, in case the lost row predates their migration. `moveOldChoices` takes them out.
    this.#settings = table<LocalSettings>('settings', localSettingsSchema, () => [
      [ONLY, { ...(copy?.settings ?? DEFAULT_SETTINGS), ...STRICTEST_PRIVACY }],
    ]);
    this.windowBounds = table<WindowBounds>('windowBounds', windowBoundsSchema);
    this.flags = table<true>('flags', v.literal(true), () => (copy === null ? [] : flagsOf(copy)));
    this.taps = table<readonly string[]>('taps', v.array(v.string()));
    this.#bookmarks = table<PlacedBookmark>('bookmarks', placedBookmarkSchema, () =>
      bookmarks.map((bookmark, place) => [keyOf(bookmark), { bookmark, place }]),
    );
    if (entered !== null) this.#replaceContent(entered);
    this.synced = new SyncedValues(store, () => this.#syncedFailSafe());
  }

  /** Each group's preferences list whom it folds away. The strictest settings are stamped now, since a lost opt-out may not have been sent. */
  #syncedFailSafe(): readonly Row[] {
    const blocks = this.memberships.values().flatMap(({ closing, origin, ref }) => {
      const blocked = closing?.kind === 'block' ? [] : (this.#preferences.get(ref)?.blocked ?? []);
      return blocked.map((person) => rowOf(origin, 'block', person, { value: true, at: 1 }));
    });
    const strictest = SYNCED_SETTINGS.flatMap((name) => {
      const value = STRICTEST_PRIVACY[name];
      return value === undefined ? [] : [rowOf(PERSON, name, ONLY, { value, at: wallNow() })];
    });
    return [...blocks, ...strictest];
  }

  settings(): Settings {
    return this.#settingsOf(this.#settings.get(ONLY) ?? DEFAULT_SETTINGS)(
      this.synced.rowsIn(PERSON),
    );
  }

  /** Call it within a scope of the store. Of the synced settings only the `chosen` count: the caller may not know another device's change yet. */
  setSettings(settings: Settings, chosen: readonly string[] = SYNCED_SETTINGS): void {
    const before = this.settings();
    this.#settings.set(ONLY, pick(settings, localSettingsSchema));
    for (const name of SYNCED_SETTINGS)
      if (chosen.includes(name) && settings[name] !== before[name])
        this.synced.set(PERSON, name, ONLY, settings[name]);
  }

  group(ref: GroupRef): GroupSettings | null {
    const membership = this.memberships.get(ref);
    if (membership === undefined) return null;
    const parts = [
      this.#choicesIn(membership.origin),
      this.#preferences.get(ref) ?? NO_PREFERENCES,
      this.#caches.get(ref) ?? NO_CACHES,
    ] as const;
    const known = this.#joined.get(membership);
    if (known?.parts.every((part, i) => part === parts[i]) === true) return known.group;
    const [choices, preferences, caches] = parts;
    const group = { ...membership, ...choices, ...preferences, ...caches };
    if (group.isSilenced === true) group.notificationLevel = 'off';
    this.#joined.set(membership, { parts, group });
    return group;
  }

  #choicesIn(origin: string): GroupChoices {
    const { synced } = this;
    const known = this.#choices.get(synced.rowsIn(origin));
    if (known !== undefined) return known;
    const { mutedUntil, notificationLevel = null } = synced.get(origin, 'mute')?.value ?? {};
    const place = synced.get(origin, 'listPlace');
    const levels = topicLevelsIn(synced, origin);
    const muted = levels.flatMap(([topic, level]) => (level === 'all' ? [] : topic));
    const starred = synced
      .all('starredTopic', origin)
      .flatMap(({ id, value }) => (value ? id : []));
    const choices = {
      notificationLevel,
      ...(mutedUntil !== undefined && { mutedUntil }),
      ...(muted.length > 0 && { muted }),
      ...(levels.length > 0 && { topicLevels: Object.fromEntries(levels) }),
      ...(starred.length > 0 && { starred }),
      ...(place?.value === 'pinned' && { pinnedAt: place.at }),
      ...(place?.value === 'archived' && { isArchived: true }),
    };
    this.#choices.set(synced.rowsIn(origin), choices);
    return choices;
  }

  groups(): GroupSettings[] {
    return this.memberships.keys().flatMap((ref) => this.group(ref) ?? []);
  }

  /** Call it within a scope of the store, like {@link deleteGroup}. Returns whether the membership has changed. */
  setGroup(group: StoredGroup): boolean {
    this.#preferences.set(group.ref, pick(group, preferencesSchema));
    this.#caches.set(group.ref, pick(group, cachesSchema));
    return this.memberships.set(group.ref, pick(group, membershipSchema));
  }

  deleteGroup(ref: GroupRef): void {
    for (const table of [this.memberships, this.#preferences, this.#caches]) table.delete(ref);
  }

  /** In the order of saving. */
  bookmarks(): Bookmark[] {
    const placed = this.#bookmarks.values().sort((a, b) => a.place - b.place);
    return placed.map(({ bookmark }) => bookmark);
  }

  /** A bookmark keeps its row as long as that is in order. */
  setBookmarks(bookmarks: readonly Bookmark[]): void {
    let place = -1;
    this.#bookmarks.replace(
      bookmarks.map((bookmark) => {
        place = Math.max(place + 1, this.#bookmarks.get(keyOf(bookmark))?.place ?? 0);
        return [keyOf(bookmark), { bookmark, place }];
      }),
    );
  }

  content(): SettingsContent {
    return {
      groups: this.groups(),
      joins: this.joins.values(),
      settings: this.settings(),
      drafts: Object.fromEntries(this.drafts.entries()),
      draftTargets: Object.fromEntries(this.draftTargets.entries()),
      early: Object.fromEntries(this.early.entries()),
      windowBounds: this.windowBounds.get(ONLY) ?? null,
      closingExplained: this.flags.has('closingExplained'),
      allowsPublicServers: this.flags.get('allowsPublicServers'),
      bookmarks: this.bookmarks(),
      taps: this.taps.get(ONLY),
    };
  }

  /** Leaves the synced choices in `content` to `moveOldChoices`. */
  #replaceContent(content: SettingsContent): void {
    const refs = new Set(content.groups.map(({ ref }) => ref));
    for (const ref of this.memberships.keys()) if (!refs.has(ref)) this.deleteGroup(ref);
    for (const group of content.groups) this.setGroup(group);
    this.joins.replace(content.joins.map((join) => [join.ref, join]));
    this.#settings.set(ONLY, pick(content.settings, localSettingsSchema));
    this.drafts.replace(Object.entries(content.drafts));
    this.draftTargets.replace(Object.entries(content.draftTargets));
    this.early.replace(Object.entries(content.early));
    this.windowBounds.set(ONLY, content.windowBounds ?? undefined);
    this.flags.replace(flagsOf(content));
    this.setBookmarks(content.bookmarks ?? []);
    this.taps.set(ONLY, content.taps);
  }
}

/** The newest choice last. */
function topicLevelsIn(
  synced: SyncedValues,
  origin: string,
): (readonly [TopicId, NotificationLevel])[] {
  const levels = new Map<TopicId, NotificationLevel>();
  for (const { id, value } of synced.all('mutedTopic', origin).sort((a, b) => a.at - b.at))
    if (value) levels.set(id, 'calls');
  for (const { id, value } of synced.all('topicLevel', origin).sort((a, b) => a.at - b.at)) {
    levels.delete(id);
    if (value !== null) levels.set(id, value);
  }
  return [...levels];
}

/** The fields that the schema names. */
function pick<Whole extends object, Entries extends object>(
  whole: Whole,
  { entries }: { readonly entries: Entries },
): Pick<Whole, keyof Entries & keyof Whole> {
  const fields = Object.entries(whole).filter(([field]) => field in entries);
  return Object.fromEntries(fields) as Pick<Whole, keyof Entries & keyof Whole>;
}

function keyOf({ group, message }: Bookmark): string {
  return `${group}/${message}`;
}

function flagsOf(content: SettingsContent): [string, true][] {
  const names = ['allowsPublicServers', 'closingExplained'] as const;
  return names.filter((name) => content[name] === true).map((name) => [name, true]);
}
