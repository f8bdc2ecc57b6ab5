/**
 * The user's unsent text: the draft of each group and topic, and early messages, which the user writes before being
 * admitted. A text stays in the draft until the peer has persisted it, so a crash cannot lose it.
 */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard, GroupRef } from '../../../shared/ipc/contract.ts';
import {
  type ResponseTo,
  type Handlers,
  type Args,
  type COMPOSER_REQUESTS,
  REQUESTS,
} from '../../../shared/ipc/requests.ts';
import type { TopicId, TopicView } from '../../../shared/model.ts';
import { ComposerDraft } from '../group-drafts/composer-draft.ts';
import type { GroupManager } from '../group-manager.ts';
import { runCommand } from '../peer-handle/run-command.ts';
import type { GroupSession } from '../session/group-session.ts';
import { draftKey } from '../settings/draft-keys.ts';
import type { SettingsStore } from '../settings/settings-store.ts';
import { dropDeletedEdits, mayIncludeDeletion } from './edit-drafts.ts';

export interface DraftListener {
  readonly onDraftChanged?: () => void;
  /** The user has written or deleted an early message. */
  readonly onEarlyMessagesChanged: () => void;
}

export interface DraftManagerDeps {
  readonly manager: Pick<GroupManager, 'get' | 'subscribe'>;
  readonly settingsStore: SettingsStore;
}

export class DraftManager implements Handlers<typeof COMPOSER_REQUESTS> {
  readonly #deps: DraftManagerDeps;
  readonly #listeners = new Set<DraftListener>();
  /** By {@link draftKey}. */
  readonly #drafts = new Map<string, ComposerDraft>();

  constructor(deps: DraftManagerDeps) {
    const { manager, settingsStore } = deps;
    this.#deps = deps;
    manager.subscribe({
      // A group can open before `onAdded`, so its `phase-changed` event may have been missed.
      onAdded: (ref) => this.#sendEarlyMessages(ref),
      onGroupEvent: (ref, event) => {
        if (event.kind === 'phase-changed') this.#sendEarlyMessages(ref);
        if (mayIncludeDeletion(event)) void dropDeletedEdits(settingsStore, manager.get(ref));
      },
    });
  }

  subscribe(listener: DraftListener): void {
    this.#listeners.add(listener);
  }

  async sendText({
    group: ref,
    replyTo,
    text,
    topic,
  }: Args<'sendText'>): Promise<ResponseTo<'sendText'>> {
    const session = this.#deps.manager.get(ref);
    const notOpen = REQUESTS.sendText.fallback(t.errors.notOpen);
    if (session?.phase.kind !== 'open') return notOpen;
    const sent = Promise.resolve(
      session.opener.betweenRestarts(() =>
        session.openGroup === null
          ? notOpen
          : runCommand(session.openGroup.peerHandle, ({ messages }) =>
              messages.sendText({ text, replyTo: replyTo ?? undefined, topic }),
            ),
      ),
    );
    // In the all-topics view a reply is sent to its parent's topic, but its text belongs to the all-topics draft.
    const isInTopic = this.#deps.settingsStore.group(ref)?.topic !== undefined;
    return this.#draftOf(ref, isInTopic ? topic : undefined).keepUntil(sent, text);
  }

  /** Queues a message until the user is admitted, which may have happened while the request was in flight. */
  queueEarlyMessage({ group: ref, text }: Args<'queueEarlyMessage'>): null {
    this.#deps.manager.get(ref)?.earlyMessages.add(text);
    for (const listener of this.#listeners) listener.onEarlyMessagesChanged();
    this.#sendEarlyMessages(ref);
    return null;
  }

  deleteEarlyMessage({ group: ref, index }: Args<'deleteEarlyMessage'>): null {
    this.#deps.manager.get(ref)?.earlyMessages.delete(index);
    for (const listener of this.#listeners) listener.onEarlyMessagesChanged();
    return null;
  }

  /** Sends the queued texts if the group is open. Each moves into the draft first, so a crash neither loses nor repeats it. */
  #sendEarlyMessages(ref: GroupRef): void {
    const session = this.#deps.manager.get(ref);
    if (session?.phase.kind !== 'open') return;
    session.earlyMessages.drain((text) => void this.sendText({ group: ref, text, replyTo: null }));
  }

  /** Persists a draft, even while its group is closing. */
  saveDraft({ group: ref, text, topic }: Args<'saveDraft'>): null {
    const session = this.#deps.manager.get(ref);
    if (session === null) return null;
    // The renderer saves as the user types, so this also drives the typing indicator.
    session.presence.setTyping(text !== '');
    this.#draftOf(ref, topic).setText(text);
    for (const listener of this.#listeners) listener.onDraftChanged?.();
    return null;
  }

  returnToDraft({ group: ref, text, topic }: Args<'returnToDraft'>): null {
    if (this.#deps.manager.get(ref) !== null) this.#draftOf(ref, topic).restoreUnsent(text);
    for (const listener of this.#listeners) listener.onDraftChanged?.();
    return null;
  }

  /** Persists the draft's target: the message that it replies to or edits. */
  saveDraftTarget({ draftTarget, group: ref, topic }: Args<'saveDraftTarget'>): null {
    const session = this.#deps.manager.get(ref);
    if (session === null) return null;
    session.presence.setTyping(
      draftTarget?.kind === 'edit' && draftTarget.typed !== draftTarget.text,
    );
    this.#deps.settingsStore.saveDraftTarget(ref, draftTarget, topic);
    void dropDeletedEdits(this.#deps.settingsStore, session);
    return null;
  }

  /** The text in the composer of a group or topic. */
  textOf(ref: GroupRef, topic: TopicId | undefined): string {
    return this.#draftOf(ref, topic).text();
  }

  /** The draft state and the early messages that a group's card shows. */
  cardFieldsOf(
    session: GroupSession,
  ): Pick<GroupCard, 'draftTopics' | 'earlyAuthor' | 'earlyMessages' | 'hasDraft' | 'shownTopic'> {
    const { ref, settings } = session;
    const draftTopics = this.#deps.settingsStore
      .draftTopics(ref)
      .filter((topic) => this.textOf(ref, topic) !== '')
      .map((topic) => topic ?? null);
    const earlyMessages = session.phase.kind === 'open' ? [] : session.earlyMessages.read();
    const earlyAuthor = session.opener.prefill?.name ?? '';
    return {
      hasDraft: draftTopics.length > 0,
      ...(draftTopics.length > 0 && { draftTopics }),
      ...(settings?.topic && { shownTopic: settings.topic }),
      ...(earlyMessages.length > 0 && { earlyMessages, earlyAuthor }),
    };
  }

  #draftOf(ref: GroupRef, topic: TopicId | undefined): ComposerDraft {
    const key = draftKey(ref, topic);
    const draft = this.#drafts.get(key) ?? new ComposerDraft(this.#deps.settingsStore, ref, topic);
    this.#drafts.set(key, draft);
    return draft;
  }

  /** Drops the edits of deleted messages, and moves the drafts of dropped topics. Call before drafts are shown. */
  async repairOrphanedDrafts(ref: GroupRef): Promise<void> {
    const { manager, settingsStore } = this.#deps;
    await dropDeletedEdits(settingsStore, manager.get(ref));
    const { lastStatus = null, openGroup = null } = manager.get(ref) ?? {};
    const showsAllTopics = openGroup !== null && openGroup.conversation.shown.topic === undefined;
    if (showsAllTopics && lastStatus !== null) this.#moveOrphanedDrafts(ref, lastStatus.topics);
  }

  /** A fork may have dropped topics. Their drafts move to the view of all topics. */
  #moveOrphanedDrafts(ref: GroupRef, topics: readonly TopicView[] = []): void {
    const { settingsStore } = this.#deps;
    for (const topic of settingsStore.draftTopics(ref)) {
      if (topic === undefined || topics.some(({ id }) => id === topic)) continue;
      const orphan = this.#draftOf(ref, topic);
      this.#draftOf(ref, undefined).restoreUnsent(orphan.text());
      orphan.setText('');
      settingsStore.saveDraftTarget(ref, null, topic);
    }
  }
}
