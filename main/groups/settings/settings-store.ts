/**
 * The app's state between runs: the user's groups and read marks, settings, drafts and window position. These are tables
 * of the user's store. Within a transaction of {@link SettingsStore.store}, each method is a part of it. It holds no sent message, and no secret except the invites of pending joins.
 */
import { crypto } from '#platform/crypto';
import { files } from '#platform/files';
import type { DraftScope, DraftTarget, GroupRef, Settings } from '../../../shared/ipc/contract.ts';
import type { EarlyMessage } from '../../../shared/mailbox/early-message.ts';
import { type TapId, TAPS_REMEMBERED } from '../../../shared/taps.ts';
import { wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { Logger } from '../../util/logger.ts';
import type { DamageWarnings } from '../store/damage-warnings.ts';
import type { UserStore } from '../store/user-store.ts';
import { type KindName, ONLY, type ValueOf } from '../synced/kinds.ts';
import { rowOf, type SyncedValues } from '../synced/synced-values.ts';
import { type DataRoot, openDataRoot } from './data-root.ts';
import { draftKey, scopesWithEntry } from './draft-keys.ts';
import type { GroupListCopy } from './group-list-copy.ts';
import { addChoicesOf } from './migrations/old-choices.ts';
import type {
  Bookmark,
  GroupSettings,
  StoredGroup,
  StoredJoin,
  SettingsContent,
  WindowBounds,
} from './settings-schema.ts';
import type { SettingsTables } from './settings-tables.ts';
import { StateWriter } from '../../util/state-writer.ts';
import { readSpareEntry, saveSpareEntry } from './spare-entries.ts';

export type GroupSettingsPatch = Partial<Omit<StoredGroup, 'ref' | 'origin'>>;

/** Delay from a change to its write, so that a burst of keystrokes causes one write. */
const WRITE_DELAY_MS = 250;
/** The write delay for {@link SettingsStore.updateGroupLater}, which may be called with every message. */
const LAZY_WRITE_DELAY_MS = 10_000;

type SettingsListener = (now: Settings, before: Settings) => void;

/** The settings of one data root. It must be the only writer of their store. */
export class SettingsStore {
  /** Holds the settings, and the tables of the user's services. */
  readonly store: UserStore;
  readonly synced: SyncedValues;
  /** Warnings about the damaged data in this data root that belongs to no group. */
  readonly damage: DamageWarnings;
  /** Writes the store and all files of state in this data root. The groups' peers have children of it. */
  readonly writer: StateWriter;
  readonly #root: string;
  readonly #tables: SettingsTables;
  readonly #copy: GroupListCopy;
  #lazyWriteDelayMs = LAZY_WRITE_DELAY_MS;
  /** No app has used this data root before. */
  #isNew: boolean;
  #onAllowed = (): void => {};
  readonly #settingsListeners: SettingsListener[] = [];
  /** The settings of which the listeners have last heard. */
  #announced: Settings;

  constructor({ copy, isNew, root, store, tables }: DataRoot, writer: StateWriter) {
    this.store = store;
    this.damage = store.damage;
    this.writer = writer;
    this.#root = root;
    this.#tables = tables;
    this.#copy = copy;
    this.#isNew = isNew;
    this.#announced = this.settings();
    this.synced = tables.synced;
    this.synced.onReceived(() => {
      copy.markOutdated();
      if (!isDeepEqual(this.settings(), this.#announced)) this.#announceSettings();
    });
  }

  /** Known groups, most recently opened first. */
  groups(): readonly GroupSettings[] {
    return this.#tables.groups().sort((a, b) => b.openedAt - a.openedAt);
  }

  group(ref: GroupRef): GroupSettings | null {
    return this.#tables.group(ref);
  }

  joins(): readonly StoredJoin[] {
    return this.#tables.joins.values();
  }

  /** Null unless the group is being joined. */
  join(ref: GroupRef): StoredJoin | null {
    return this.#tables.joins.get(ref) ?? null;
  }

  /** The refs of all groups and pending joins. */
  refs(): GroupRef[] {
    return [...this.#tables.memberships.keys(), ...this.#tables.joins.keys()];
  }

  settings(): Settings {
    return this.#tables.settings();
  }

  /** Whether the user has agreed to public servers: see main/peer/reach/README.md. */
  get allowsPublicServers(): boolean {
    return this.#tables.flags.has('allowsPublicServers');
  }

  /** Writes synchronously. */
  allowPublicServers(): void {
    if (this.allowsPublicServers) return;
    this.#changeWithCopy(() => this.#tables.flags.set('allowsPublicServers', true));
    this.store.afterwards(() => this.allowsPublicServers && this.#onAllowed());
  }

  /** Sets the one listener to {@link allowPublicServers}. */
  onPublicServersAllowed(listener: () => void): void {
    this.#onAllowed = listener;
  }

  windowBounds(): WindowBounds | null {
    return this.#tables.windowBounds.get(ONLY) ?? null;
  }

  /** The draft of a topic or thread, or of the view of all topics if `scope` is omitted; empty if there is none. */
  draft(ref: GroupRef, scope?: DraftScope): string {
    return this.#tables.drafts.get(draftKey(ref, scope)) ?? '';
  }

  /** The message that a draft replies to or edits; null for a plain draft. */
  draftTarget(ref: GroupRef, scope?: DraftScope): DraftTarget | null {
    return this.#tables.draftTargets.get(draftKey(ref, scope)) ?? null;
  }

  /** The scopes of a group with a draft text or target. */
  draftScopes(ref: GroupRef): readonly DraftScope[] {
    const { draftTargets, drafts } = this.#tables;
    return scopesWithEntry(
      Object.fromEntries([...drafts.entries(), ...draftTargets.entries()]),
      ref,
    );
  }

  /** The messages to send after admission. `to` is the group id in the invite, or the group's ref if there is no invite. */
  earlyMessages(to: string): readonly EarlyMessage[] {
    return this.#tables.early.get(to) ?? [];
  }

  newRef(): GroupRef {
    return crypto.randomUuid();
  }

  /** The parent of all groups' data folders. */
  get folder(): string {
    return files.join(this.#root, 'groups');
  }

  /** The data folder of a group, known or not. The peer creates it. */
  folderOf(ref: GroupRef): string {
    return files.join(this.folder, ref);
  }

  /** Adds or updates a group, and ends its pending join. Writes synchronously. */
  saveGroup(stored: StoredGroup): void {
    const { ref } = stored;
    const known = this.group(ref);
    if (isDeepEqual(known, stored)) return;
    this.store.batch(() => {
      const isMembershipChanged = this.#tables.setGroup(stored);
      const wasJoining = this.#tables.joins.delete(ref);
      this.store.flush();
      if (isMembershipChanged || wasJoining) this.#copy.write();
      else this.#copy.markOutdated();
    });
    this.#saveSpareEntry(ref, known === null);
  }

  /** Stores the user's choice about a known group, unless it holds already. See `SyncedValues.replace` for `at`. Writes synchronously. */
  choose<Name extends KindName>(
    ref: GroupRef,
    kind: Name,
    value: ValueOf<Name>,
    { at = wallNow(), id = ONLY } = {},
  ): void {
    const origin = this.group(ref)?.origin;
    if (origin === undefined || isDeepEqual(this.synced.get(origin, kind, id)?.value, value))
      return;
    this.synced.replace(rowOf(origin, kind, id, { value, at }));
    this.#copy.markOutdated();
    this.#saveSpareEntry(ref, false);
  }

  #saveSpareEntry(ref: GroupRef, isNew: boolean): void {
    this.store.afterwards(() => {
      const group = this.group(ref);
      const isNeeded = isNew && this.writer.unsaved.length > 0;
      if (group !== null) saveSpareEntry(this.folderOf(ref), group, isNeeded);
    });
  }

  /** Adds the group in this subfolder of {@link folder} if a failed write has kept it out of the store, and returns it; otherwise null. */
  recoverGroup(name: string): GroupSettings | null {
    const spare = this.refs().includes(name) ? null : readSpareEntry(this.folderOf(name));
    // The folder may have been set aside under another name, or the user has joined that group again.
    if (spare?.ref !== name || this.groups().some(({ origin }) => origin === spare.origin))
      return null;
    this.store.batch(() => {
      addChoicesOf(spare, this.synced, 'keep');
      this.saveGroup(spare);
    });
    return spare;
  }

  /** Stores a pending join until the group answers or the user cancels. Writes synchronously. */
  saveJoin(join: StoredJoin): void {
    this.#changeWithCopy(() => this.#tables.joins.set(join.ref, join));
  }

  /** Removes a pending join, and the unsent text that no other attempt could send. Writes synchronously. */
  forgetJoin(ref: GroupRef): void {
    this.#changeWithCopy(() => {
      if (this.group(ref) === null) this.saveDraft(ref, '');
      this.saveEarlyMessages(ref, []);
      return this.#tables.joins.delete(ref);
    });
  }

  /** Removes a group with its drafts, bookmarks and synced values. Writes synchronously. */
  forgetGroup(ref: GroupRef): void {
    this.#changeWithCopy(() => {
      for (const scope of this.draftScopes(ref)) {
        this.saveDraft(ref, '', scope);
        this.saveDraftTarget(ref, null, scope);
      }
      this.saveEarlyMessages(ref, []);
      const origin = this.group(ref)?.origin;
      if (origin === undefined) return false;
      this.saveBookmarks(this.bookmarks().filter(({ group }) => group !== ref));
      this.#tables.deleteGroup(ref);
      if (!this.groups().some((other) => other.origin === origin))
        this.synced.forget(({ scope }) => scope === origin);
      return true;
    });
  }

  /** Updates a known group, with a delayed write: a crash may lose the change. */
  updateGroupLater(ref: GroupRef, change: GroupSettingsPatch): void {
    const known = this.group(ref);
    if (known === null) return;
    this.store.later(this.#lazyWriteDelayMs, () => {
      if (this.#tables.setGroup({ ...known, ...change })) this.#copy.markOutdated();
    });
  }

  /** Shortens the delay of {@link updateGroupLater}. For browsers, where a reload routinely ends the app without a flush. */
  shortenWriteDelay(): void {
    this.#lazyWriteDelayMs = WRITE_DELAY_MS;
  }

  /** Updates a known group. Writes synchronously. */
  updateGroupNow(ref: GroupRef, change: GroupSettingsPatch): void {
    const known = this.group(ref);
    if (known !== null) this.saveGroup({ ...known, ...change });
  }

  /** The saved messages of all groups, in the order of saving. */
  bookmarks(): readonly Bookmark[] {
    return this.#tables.bookmarks();
  }

  /** Writes synchronously. */
  saveBookmarks(bookmarks: readonly Bookmark[]): void {
    this.#tables.setBookmarks(bookmarks);
    this.#copy.markOutdated();
  }

  /** Writes synchronously: a page closes without a last write. */
  saveSettings(settings: Settings, chosen?: readonly string[]): void {
    this.store.batch(() => this.#tables.setSettings(settings, chosen));
    this.#copy.markOutdated();
    this.#announceSettings();
  }

  #announceSettings(): void {
    this.store.afterwards(() => {
      const [now, before] = [this.settings(), this.#announced];
      this.#announced = now;
      for (const listener of this.#settingsListeners) listener(now, before);
    });
  }

  /** Calls `listener` after the commit of each {@link saveSettings}, and of a setting that another of the user's devices has changed. */
  onSettingsSaved(listener: SettingsListener): void {
    this.#settingsListeners.push(listener);
  }

  saveWindowBounds(windowBounds: WindowBounds): void {
    this.store.later(WRITE_DELAY_MS, () => this.#tables.windowBounds.set(ONLY, windowBounds));
  }

  /** An emptied draft leaves the disk at once: a page closes without a last write, and a sent text would come back. */
  saveDraft(ref: GroupRef, text: string, scope?: DraftScope): void {
    const [{ drafts }, key] = [this.#tables, draftKey(ref, scope)];
    const isUrgent = text === '' && this.store.isCommitted(drafts.name, key);
    this.store.later(isUrgent ? 0 : WRITE_DELAY_MS, () => drafts.set(key, text || undefined));
  }

  saveDraftTarget(ref: GroupRef, draftTarget: DraftTarget | null, scope?: DraftScope): void {
    const key = draftKey(ref, scope);
    this.store.later(WRITE_DELAY_MS, () =>
      this.#tables.draftTargets.set(key, draftTarget ?? undefined),
    );
  }

  /** Writes synchronously, in one write with the lists in `others`. */
  saveEarlyMessages(
    to: string,
    messages: readonly EarlyMessage[],
    others: SettingsContent['early'] = {},
  ): void {
    this.store.batch(() => {
      for (const [key, list] of Object.entries({ ...others, [to]: messages }))
        this.#tables.early.set(key, list.length > 0 ? list : undefined);
    });
  }

  /**
   * Changes unsent text, unless this tap has done so before. The id is in the same write as the change, and in every later one. A tap's
   * change is written synchronously, since its answer ends its place in the renderer's journal.
   */
  once(tap: TapId | undefined, change: () => void): void {
    if (tap === undefined) return change();
    const { draftTargets, drafts, taps } = this.#tables;
    const known = taps.get(ONLY) ?? [];
    if (known.includes(tap)) return;
    this.store.later(LAZY_WRITE_DELAY_MS, () => {
      taps.set(ONLY, [...known, tap].slice(-TAPS_REMEMBERED));
      change();
      if ([drafts, draftTargets].some(({ name }) => this.store.isDirty(name))) this.store.flush();
    });
  }

  /** True only for the first call ever on this data root. */
  takeFirstStart(): boolean {
    const isFirst = this.#isNew;
    this.#isNew = false;
    // Any row tells later starts that they are not the first.
    if (isFirst) this.#tables.flags.set('hasStarted', true);
    return isFirst;
  }

  /** Whether the app has explained what closing the window means. */
  closingExplained(): boolean {
    return this.#tables.flags.has('closingExplained');
  }

  trackClosingExplained(): void {
    this.store.later(WRITE_DELAY_MS, () => this.#tables.flags.set('closingExplained', true));
  }

  /** Writes outstanding changes; call it before the process exits. A failure is left to {@link writer}. */
  flush(): void {
    this.store.flush();
    this.#copy.writeIfOutdated();
  }

  /** Commits a change, and writes the copy of the group list if `change` returns true. */
  #changeWithCopy(change: () => boolean): void {
    this.store.batch(() => {
      if (change()) this.#copy.write();
    });
  }
}

/** Throws what {@link openDataRoot} throws. */
export function openSettingsStore(root: string, logger: Logger): SettingsStore {
  const writer = new StateWriter(logger);
  return new SettingsStore(openDataRoot(root, logger, writer), writer);
}
