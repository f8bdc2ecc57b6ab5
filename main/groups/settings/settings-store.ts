/**
 * The app's state between runs: the user's groups and read marks, settings, drafts and window position. It is held in memory,
 * and writes to the settings file are coalesced. It holds no sent message, and no secret except the invites of pending joins.
 */
import { crypto } from '#platform/crypto';
import { files } from '#platform/files';
import type { DraftTarget, GroupRef, Settings } from '../../../shared/ipc/contract.ts';
import type { EarlyMessage } from '../../../shared/mailbox/early-message.ts';
import type { TopicId } from '../../../shared/model.ts';
import { type TapId, TAPS_REMEMBERED } from '../../../shared/taps.ts';
import { lazyFor } from '../../../shared/util/lazy.ts';
import { Alarm } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { Logger } from '../../util/logger.ts';
import { DamageWarnings } from './damage-warnings.ts';
import { draftKey, movedToShownTopics, topicsWithEntry } from './draft-keys.ts';
import { readSettings, writeSettings, writeSettingsBackup } from './settings-file.ts';
import type {
  Bookmark,
  GroupSettings,
  StoredJoin,
  SettingsContent,
  WindowBounds,
} from './settings-schema.ts';
import { StateWriter } from '../../util/state-writer.ts';
import { readSpareEntry, saveSpareEntry } from './spare-entries.ts';

export type GroupSettingsPatch = Partial<Omit<GroupSettings, 'ref' | 'origin'>>;

/** Delay from a change to its write, so that a burst of keystrokes causes one write. */
const WRITE_DELAY_MS = 250;
/** The write delay for {@link SettingsStore.updateGroupLater}, which may be called with every message. */
const LAZY_WRITE_DELAY_MS = 10_000;

const groupsByRef = lazyFor(
  (groups: readonly GroupSettings[]) => new Map(groups.map((group) => [group.ref, group])),
);

/** The settings of one data root. It must be the only writer of their file. */
export class SettingsStore {
  /** Warnings about the damaged files in this data root that belong to no group. */
  readonly damage = new DamageWarnings();
  /** Writes all files of state in this data root. The groups' peers have children of it. */
  readonly writer: StateWriter;
  readonly #root: string;
  #content: SettingsContent;
  #written: SettingsContent;
  readonly #writeDue = new Alarm(() => this.#write());
  #lazyWriteDelayMs = LAZY_WRITE_DELAY_MS;
  /** No app has used this data root before. */
  #isNew: boolean;
  /** The groups that {@link inOneWrite} has yet to write; null outside of it. */
  #batch: Set<GroupRef> | null = null;
  #onAllowed = (): void => {};

  constructor(root: string, content: SettingsContent, writer: StateWriter, isNew = false) {
    this.#root = root;
    this.#content = withTopicDrafts(content);
    this.#written = this.#content;
    this.writer = writer;
    this.#isNew = isNew;
  }

  /** Known groups, most recently opened first. */
  groups(): readonly GroupSettings[] {
    return [...this.#content.groups].sort((a, b) => b.openedAt - a.openedAt);
  }

  group(ref: GroupRef): GroupSettings | null {
    return groupsByRef(this.#content.groups).get(ref) ?? null;
  }

  joins(): readonly StoredJoin[] {
    return this.#content.joins;
  }

  /** Null unless the group is being joined. */
  join(ref: GroupRef): StoredJoin | null {
    return this.joins().find((join) => join.ref === ref) ?? null;
  }

  /** The refs of all groups and pending joins. */
  refs(): GroupRef[] {
    return [...this.#content.groups, ...this.#content.joins].map(({ ref }) => ref);
  }

  settings(): Settings {
    return this.#content.settings;
  }

  /** Whether the user has agreed to public servers: see main/peer/reach/README.md. */
  get allowsPublicServers(): boolean {
    return this.#content.allowsPublicServers === true;
  }

  /** Writes synchronously. */
  allowPublicServers(): void {
    if (this.allowsPublicServers) return;
    this.#changeWithBackup({ allowsPublicServers: true });
    this.#onAllowed();
  }

  /** Sets the one listener to {@link allowPublicServers}. */
  onPublicServersAllowed(listener: () => void): void {
    this.#onAllowed = listener;
  }

  windowBounds(): WindowBounds | null {
    return this.#content.windowBounds;
  }

  /** The draft of a topic, or of the view of all topics if `topic` is omitted; empty if there is none. */
  draft(ref: GroupRef, topic?: TopicId): string {
    return this.#content.drafts[draftKey(ref, topic)] ?? '';
  }

  /** The message that a draft replies to or edits; null for a plain draft. */
  draftTarget(ref: GroupRef, topic?: TopicId): DraftTarget | null {
    return this.#content.draftTargets[draftKey(ref, topic)] ?? null;
  }

  /** The topics of a group with a draft text or target; undefined stands for the view of all topics. */
  draftTopics(ref: GroupRef): readonly (TopicId | undefined)[] {
    return topicsWithEntry({ ...this.#content.drafts, ...this.#content.draftTargets }, ref);
  }

  /** The messages to send after admission. `to` is the group id in the invite, or the group's ref if there is no invite. */
  earlyMessages(to: string): readonly EarlyMessage[] {
    return this.#content.early[to] ?? [];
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
  saveGroup(stored: GroupSettings): void {
    const { ref } = stored;
    if (isDeepEqual(this.group(ref), stored)) return;
    const isNew = this.group(ref) === null;
    this.#changeWithBackup({
      groups: [...this.#otherGroups(ref), stored],
      joins: this.#otherJoins(ref),
    });
    saveSpareEntry(this.folderOf(ref), stored, isNew && this.writer.unsaved.length > 0);
  }

  /** Adds the group in this subfolder of {@link folder} if a failed write has kept it out of the file, and returns it; otherwise null. */
  recoverGroup(name: string): GroupSettings | null {
    const spare = this.refs().includes(name) ? null : readSpareEntry(this.folderOf(name));
    // The folder may have been set aside under another name, or the user has joined that group again.
    if (spare?.ref !== name || this.groups().some(({ origin }) => origin === spare.origin))
      return null;
    this.saveGroup(spare);
    return spare;
  }

  /** Stores a pending join until the group answers or the user cancels. Writes synchronously. */
  saveJoin(join: StoredJoin): void {
    this.#changeWithBackup({ joins: [...this.#otherJoins(join.ref), join] });
  }

  /** Removes a pending join, and the unsent text that no other attempt could send. Writes synchronously. */
  forgetJoin(ref: GroupRef): void {
    if (this.group(ref) === null) this.saveDraft(ref, '');
    this.saveEarlyMessages(ref, []);
    const joins = this.#otherJoins(ref);
    if (joins.length < this.#content.joins.length) this.#changeWithBackup({ joins });
  }

  /** Removes a group with its drafts and bookmarks. Writes synchronously. */
  forgetGroup(ref: GroupRef): void {
    for (const topic of this.draftTopics(ref)) {
      this.saveDraft(ref, '', topic);
      this.saveDraftTarget(ref, null, topic);
    }
    this.saveEarlyMessages(ref, []);
    if (this.group(ref) === null) return;
    const bookmarks = this.#content.bookmarks?.filter(({ group }) => group !== ref);
    this.#changeWithBackup({ groups: this.#otherGroups(ref), ...(bookmarks && { bookmarks }) });
  }

  /** Updates a known group, with a delayed write: a crash may lose the change. */
  updateGroupLater(ref: GroupRef, change: GroupSettingsPatch): void {
    const known = this.group(ref);
    if (known === null) return;
    const changed = { ...known, ...change };
    if (isDeepEqual(changed, known)) return;
    this.#change({ groups: [...this.#otherGroups(ref), changed] }, this.#lazyWriteDelayMs);
  }

  /** Shortens the delay of {@link updateGroupLater}. For browsers, where a reload routinely ends the app without a flush. */
  shortenWriteDelay(): void {
    this.#lazyWriteDelayMs = WRITE_DELAY_MS;
  }

  /** Updates a known group. Writes synchronously. */
  updateGroupNow(ref: GroupRef, change: GroupSettingsPatch): void {
    const known = this.group(ref);
    if (known === null) return;
    if (this.#batch === null) return this.saveGroup({ ...known, ...change });
    this.updateGroupLater(ref, change);
    if (this.group(ref) !== known) this.#batch.add(ref);
  }

  /** Writes the {@link updateGroupNow} calls of `work` together, before it returns. Each write holds all groups. */
  inOneWrite(work: () => void): void {
    const batch = (this.#batch ??= new Set());
    try {
      work();
    } finally {
      this.#batch = null;
      if (batch.size > 0) this.#changeWithBackup({});
      for (const group of this.#content.groups)
        if (batch.has(group.ref)) saveSpareEntry(this.folderOf(group.ref), group, false);
    }
  }

  /** The saved messages of all groups, in the order of saving. */
  bookmarks(): readonly Bookmark[] {
    return this.#content.bookmarks ?? [];
  }

  /** Writes synchronously. */
  saveBookmarks(bookmarks: readonly Bookmark[]): void {
    this.#changeWithBackup({ bookmarks });
  }

  muteTopic(ref: GroupRef, topic: TopicId, isMuted: boolean): void {
    const others = this.group(ref)?.muted?.filter((id) => id !== topic) ?? [];
    this.updateGroupNow(ref, { muted: isMuted ? [...others, topic] : others });
  }

  /** Writes synchronously: a page closes without a last write. */
  saveSettings(settings: Settings): void {
    this.#change({ settings });
    this.flush();
  }

  saveWindowBounds(windowBounds: WindowBounds): void {
    this.#change({ windowBounds });
  }

  /** An emptied draft leaves the file at once: a page closes without a last write, and a sent text would come back. */
  saveDraft(ref: GroupRef, text: string, topic?: TopicId): void {
    if (text === this.draft(ref, topic)) return;
    const key = draftKey(ref, topic);
    const { [key]: _old, ...others } = this.#content.drafts;
    this.#change({ drafts: text === '' ? others : { ...others, [key]: text } });
    if (text === '' && key in this.#written.drafts) this.flush();
  }

  saveDraftTarget(ref: GroupRef, draftTarget: DraftTarget | null, topic?: TopicId): void {
    if (isDeepEqual(draftTarget, this.draftTarget(ref, topic))) return;
    const key = draftKey(ref, topic);
    const { [key]: _old, ...others } = this.#content.draftTargets;
    this.#change({
      draftTargets: draftTarget === null ? others : { ...others, [key]: draftTarget },
    });
  }

  /** Writes synchronously, in one write with the lists in `others`. */
  saveEarlyMessages(
    to: string,
    messages: readonly EarlyMessage[],
    others: SettingsContent['early'] = {},
  ): void {
    const lists = Object.entries({ ...this.#content.early, ...others, [to]: messages });
    const early = Object.fromEntries(lists.filter(([, list]) => list.length > 0));
    if (isDeepEqual(early, this.#content.early)) return;
    this.#change({ early });
    this.flush();
  }

  /**
   * Changes unsent text, unless this tap has done so before. The id is in the same write as the change, and in every later one. A tap's
   * change is written synchronously, since its answer ends its place in the renderer's journal.
   */
  once(tap: TapId | undefined, change: () => void): void {
    if (tap === undefined) return change();
    const { taps = [] } = this.#content;
    if (taps.includes(tap)) return;
    this.#content = { ...this.#content, taps: [...taps, tap].slice(-TAPS_REMEMBERED) };
    change();
    const { drafts, draftTargets } = this.#content;
    if (!isDeepEqual([drafts, draftTargets], [this.#written.drafts, this.#written.draftTargets]))
      this.flush();
  }

  /** True only for the first call ever on this data root. */
  takeFirstStart(): boolean {
    const isFirst = this.#isNew;
    this.#isNew = false;
    // The file's existence tells later starts that they are not the first.
    if (isFirst) writeSettings(this.#root, this.#content, this.writer);
    return isFirst;
  }

  /** Whether the app has explained what closing the window means. */
  closingExplained(): boolean {
    return this.#content.closingExplained;
  }

  trackClosingExplained(): void {
    this.#change({ closingExplained: true });
  }

  /** Writes outstanding changes; call it before the process exits. A failure is left to {@link writer}. */
  flush(): void {
    if (this.#writeDue.isSet) this.#write();
  }

  #write(): void {
    this.#writeDue.clear();
    this.#written = this.#content;
    writeSettings(this.#root, this.#content, this.writer);
  }

  #otherGroups(ref: GroupRef): readonly GroupSettings[] {
    return this.#content.groups.filter((group) => group.ref !== ref);
  }

  #otherJoins(ref: GroupRef): readonly StoredJoin[] {
    return this.#content.joins.filter((join) => join.ref !== ref);
  }

  /** Applies a change, and writes the file and its backup synchronously. */
  #changeWithBackup(part: Partial<SettingsContent>): void {
    this.#change(part);
    this.flush();
    writeSettingsBackup(this.#root, this.#content, this.writer);
  }

  #change(part: Partial<SettingsContent>, delayMs = WRITE_DELAY_MS): void {
    this.#content = { ...this.#content, ...part };
    this.#writeDue.within(delayMs);
  }
}

function withTopicDrafts(content: SettingsContent): SettingsContent {
  if (content.hasTopicDrafts === true) return content;
  const { draftTargets, drafts, groups } = content;
  return {
    ...content,
    hasTopicDrafts: true,
    drafts: movedToShownTopics(drafts, groups),
    draftTargets: movedToShownTopics(draftTargets, groups),
  };
}

/** Throws what {@link readSettings} throws. */
export function openSettingsStore(root: string, logger: Logger): SettingsStore {
  const writer = new StateWriter(logger);
  const { content, isNew, warnings } = readSettings(root, logger, writer);
  const store = new SettingsStore(root, content, writer, isNew);
  for (const warning of warnings) store.damage.report(warning);
  return store;
}
