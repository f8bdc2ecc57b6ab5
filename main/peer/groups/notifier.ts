/**
 * Which messages the system announces, and in which words: those of others that nobody looks at. One message is
 * announced at once, and what follows it within a moment together. What was missed while the app was away or
 * cut off comes in one go, and is announced as one. It must never tell more than the settings allow.
 */
import type { Announced, GroupRef, ListTurn, Settings } from '../../../shared/ipc/contract.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { isolated, oneLine } from '../../../shared/sanitize-line.ts';
import { fitLength } from '../../../shared/markup/truncate.ts';
import { plainOwnText } from '../../../shared/markup/plain-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Correction } from '../../../shared/view/changes.ts';
import { describeTurn } from '../../../shared/view/row-text.ts';

/** A message of somebody else that has just come. */
export interface News {
  readonly group: GroupRef;
  /** What the group is called. */
  readonly title: string;
  /** Which messages of this group are announced; null: as the settings say. */
  readonly announced: Announced | null;
  readonly message: MessageId;
  /** The name of its author; empty for news of a list. */
  readonly author: string;
  readonly by: PersonKey;
  readonly text: string;
  /** It mentions the reader, or answers what they have said. */
  readonly isCall: boolean;
  /** It was said while this app was away or cut off. */
  readonly isMissed: boolean;
  /** It belongs to another topic than the one that the window shows of its group. */
  readonly isAside?: boolean;
}

/** What the system is to show. A new one takes the place of the last one about the same. */
export interface Announcement {
  readonly title: string;
  readonly body: string;
  /** What a click leads to. */
  readonly group: GroupRef;
  /** The message that it speaks of; null if there are several. */
  readonly message: MessageId | null;
  /** It sums up everything that was missed, in all groups. */
  readonly isSummary: boolean;
}

/** What the announcer needs of the app around it. */
export interface NotifierOptions {
  readonly settings: () => Settings;
  /** Somebody works in the window. */
  readonly isFocused: () => boolean;
  /** The conversation of this group is on screen, if the window is. */
  readonly isSelected: (group: GroupRef) => boolean;
  readonly show: (announcement: Announcement) => void;
  /** Takes back what was announced of a group; null for the summary. */
  readonly hide: (group: GroupRef | null) => void;
}

/** Messages that wait for their announcement, the newest last. */
type Batch = Map<MessageId, News>;

/** Pause between two announcements of one group, milliseconds. */
const pauseMs = 5_000;
/** The summary waits until no missed message has come for this long, milliseconds. */
const calmMs = 3_000;
/** Longest part of a message that is shown, UTF-16 units. */
const previewLength = 200;

/** Decides for the whole app. */
export class Notifier {
  readonly #options: NotifierOptions;
  /** Groups that announced something a moment ago, with what has come since. */
  readonly #paused = new Map<GroupRef, Batch>();
  #missed: Batch | null = null;
  /** The messages whose texts are on the desktop, by group; the summary has no group. */
  readonly #shown = new Map<GroupRef | null, News>();

  constructor(options: NotifierOptions) {
    this.#options = options;
  }

  /** A message has come that nobody has read. */
  hear(news: News): void {
    const { isFocused, isSelected, settings } = this.#options;
    const announced = news.announced ?? settings().notifications;
    if (announced === 'off' || (announced === 'calls' && !news.isCall)) return;
    const isOnScreen = isSelected(news.group) && news.isAside !== true;
    // A person who works in the window sees in the list of groups what was missed.
    if (isFocused() && (isOnScreen || news.isMissed)) return;
    if (news.isMissed) {
      if (this.#missed === null) setTimeout(() => this.#summarise(0), calmMs);
      this.#missed ??= new Map();
      this.#missed.set(news.message, news);
      return;
    }
    const since = this.#paused.get(news.group);
    if (since === undefined) this.#announce(news.group, new Map([[news.message, news]]));
    else since.set(news.message, news);
  }

  /**
   * Somebody has changed or deleted a message, or an admin has hidden it. A changed one is announced as it reads now. One
   * that nobody can read any more is not announced; if it is on the desktop, it is taken back.
   */
  correct(group: GroupRef, change: Correction): void {
    const { author, kind, message } = change;
    if (kind === 'hiding' && !change.isHidden) return;
    const isMeant = (news: News | undefined): news is News =>
      news?.message === message && (kind === 'hiding' || news.by === author);
    for (const batch of [this.#paused.get(group), this.#missed]) {
      const news = batch?.get(message);
      if (!isMeant(news)) continue;
      if (kind === 'edit') batch?.set(message, { ...news, text: change.text });
      else batch?.delete(message);
    }
    if (kind === 'edit') return;
    for (const [about, news] of this.#shown) if (isMeant(news)) this.#hide(about);
  }

  /** A list has news for this user. It concerns them like a mention. */
  turned(
    list: Pick<News, 'group' | 'title' | 'announced'>,
    { message, question, turn }: ListTurn,
  ): void {
    const text = describeTurn(turn, question);
    this.hear({ ...list, message, author: '', by: '', text, isCall: true, isMissed: false });
  }

  /** Somebody in the same network waits for a member to let them in. */
  asked(group: GroupRef, title: string, name: string): void {
    const { isFocused, settings, show } = this.#options;
    const { notifications, previews } = settings();
    if (isFocused() || notifications === 'off') return;
    const body = t.nearby.wantsIn(previews ? name : t.words.somebody, oneLine(title));
    this.#shown.delete(group);
    show({ title, body, group, message: null, isSummary: false });
  }

  /** A group that this user has been waiting for has let them in. `title`: what it is called; empty if that is not known. */
  letIn(group: GroupRef, title: string): void {
    const { isFocused, isSelected, settings, show } = this.#options;
    if ((isFocused() && isSelected(group)) || settings().notifications === 'off') return;
    const words = { title: title === '' ? 'Lockstep' : oneLine(title), body: t.joining.isIn };
    this.#shown.delete(group);
    show({ ...words, group, message: null, isSummary: false });
  }

  /** Somebody has read a group. */
  seen(group: GroupRef): void {
    this.#paused.get(group)?.clear();
    this.#hide(group);
  }

  #announce(group: GroupRef, batch: Batch): void {
    this.#show(group, batch);
    const since: Batch = new Map();
    this.#paused.set(group, since);
    setTimeout(() => {
      this.#paused.delete(group);
      if (since.size > 0) this.#announce(group, since);
    }, pauseMs);
  }

  /** Waits until no more missed messages come: a long history takes its time. */
  #summarise(before: number): void {
    const missed = this.#missed;
    if (missed === null) return;
    const { size } = missed;
    if (size > before) {
      setTimeout(() => this.#summarise(size), calmMs);
      return;
    }
    this.#missed = null;
    if (!this.#options.isFocused()) this.#show(null, missed);
  }

  /** Shows what has come in a group, or with null what was missed in all. */
  #show(about: GroupRef | null, batch: Batch): void {
    const all = [...batch.values()];
    const newest = all.at(-1);
    if (newest === undefined) return;
    if (batch.size === 1) this.#shown.set(about, newest);
    else this.#shown.delete(about);
    const groups = new Set(all.map(({ group }) => group));
    const words = this.#describe(newest, batch.size, groups.size);
    const message = batch.size === 1 ? newest.message : null;
    this.#options.show({ ...words, group: newest.group, message, isSummary: about === null });
  }

  #hide(about: GroupRef | null): void {
    this.#shown.delete(about);
    this.#options.hide(about);
  }

  #describe(
    { author, text, title }: News,
    count: number,
    groups: number,
  ): Pick<Announcement, 'title' | 'body'> {
    if (groups > 1) return { title: 'Lockstep', body: t.notifications.inGroups(count, groups) };
    const { previews } = this.#options.settings();
    if (count > 1 || !previews) return { title, body: t.notifications.some(count) };
    const words = isolated(plainOwnText(fitLength(text, previewLength)).trim());
    return { title, body: author === '' ? words : `${oneLine(author)}: ${words}` };
  }
}
