/**
 * The user's unsent text: the draft of each group, topic and thread, and early messages, which the user writes before being
 * admitted. Between Send and the peer's answer, a text is in the renderer's journal, and not in the draft.
 */
import { t } from '../../../shared/i18n/texts.ts';
import type {
  DraftScope,
  GroupCard,
  GroupRef,
  GroupSnapshot,
} from '../../../shared/ipc/contract.ts';
import {
  type ResponseTo,
  type Handlers,
  type Args,
  type COMPOSER_REQUESTS,
  REQUESTS,
} from '../../../shared/ipc/requests.ts';
import type { QueuedText } from '../../../shared/mailbox/early-message.ts';
import type { TopicView } from '../../../shared/model.ts';
import { joinLines } from '../../../shared/util/join-lines.ts';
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
  readonly manager: Pick<GroupManager, 'get' | 'isShutDown' | 'subscribe'>;
  readonly settingsStore: SettingsStore;
}

export class DraftManager implements Handlers<typeof COMPOSER_REQUESTS> {
  readonly #deps: DraftManagerDeps;
  readonly #listeners = new Set<DraftListener>();
  /** The refused texts with which a draft begins, until the renderer saves it again; by {@link draftKey}. */
  readonly #returned = new Map<string, string>();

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
    ...message
  }: Args<'sendText'>): Promise<ResponseTo<'sendText'>> {
    const session = this.#deps.manager.get(ref);
    const notOpen = REQUESTS.sendText.fallback(t.errors.notOpen);
    if (session?.phase.kind !== 'open' || session.closing.isClosed) return notOpen;
    return session.opener.betweenRestarts(() =>
      session.openGroup === null
        ? notOpen
        : runCommand(session.openGroup.peerHandle, ({ messages }) =>
            messages.sendText({ ...message, replyTo: replyTo ?? undefined }),
          ),
    );
  }

  /** Queues a message until the user is admitted, which may have happened while the request was in flight. */
  queueEarlyMessage({ group: ref, tap, text }: Args<'queueEarlyMessage'>): null {
    const { manager, settingsStore } = this.#deps;
    settingsStore.once(tap, () => manager.get(ref)?.earlyMessages.add(text));
    for (const listener of this.#listeners) listener.onEarlyMessagesChanged();
    this.#sendEarlyMessages(ref);
    return null;
  }

  deleteEarlyMessage({ group: ref, index, tap }: Args<'deleteEarlyMessage'>): null {
    const { manager, settingsStore } = this.#deps;
    settingsStore.once(tap, () => manager.get(ref)?.earlyMessages.delete(index));
    for (const listener of this.#listeners) listener.onEarlyMessagesChanged();
    return null;
  }

  /** Sends the queued texts if the group is open. */
  #sendEarlyMessages(ref: GroupRef): void {
    const session = this.#deps.manager.get(ref);
    if (session?.phase.kind !== 'open') return;
    for (const queued of session.earlyMessages.due()) void this.#sendEarlyMessage(session, queued);
  }

  /** A text stays queued until it is durable. A refused one becomes a draft, unless the next opening can send it. */
  async #sendEarlyMessage(session: GroupSession, queued: QueuedText): Promise<void> {
    const { ref: group } = session;
    const { tap, text } = queued;
    const sent = await this.sendText({ group, text, replyTo: null, tap });
    if (!sent.ok && (this.#deps.manager.isShutDown || session.phase.kind !== 'open')) return;
    if (!sent.ok) this.returnToDraft({ group, text, tap });
    session.earlyMessages.remove(queued);
  }

  /** Persists a draft, even while its group is closing. */
  saveDraft({ group: ref, tap, text, ...scope }: Args<'saveDraft'>): null {
    const { manager, settingsStore } = this.#deps;
    const session = manager.get(ref);
    if (session === null) return null;
    // The renderer saves as the user types, so this also drives the typing indicator.
    session.presence.setTyping(text !== '');
    settingsStore.once(tap, () => {
      this.#returned.delete(draftKey(ref, scope));
      settingsStore.saveDraft(ref, text, scope);
    });
    for (const listener of this.#listeners) listener.onDraftChanged?.();
    return null;
  }

  returnToDraft({ group: ref, tap, text, ...scope }: Args<'returnToDraft'>): null {
    const { manager, settingsStore } = this.#deps;
    if (manager.get(ref) !== null) settingsStore.once(tap, () => this.#prepend(ref, scope, text));
    for (const listener of this.#listeners) listener.onDraftChanged?.();
    return null;
  }

  /** Texts that return one after the other keep their order, above what the user has typed. */
  #prepend(ref: GroupRef, scope: DraftScope, text: string): void {
    const key = draftKey(ref, scope);
    const draft = this.textOf(ref, scope);
    const last = this.#returned.get(key) ?? '';
    const above = draft.startsWith(last) ? last : '';
    const typed = draft.slice(above.length).replace(/^\n/, '');
    const returned = joinLines(above, text);
    this.#returned.set(key, returned);
    this.#deps.settingsStore.saveDraft(ref, joinLines(returned, typed), scope);
  }

  /** Persists the draft's target: the message that it replies to or edits. */
  saveDraftTarget({ draftTarget, group: ref, tap, ...scope }: Args<'saveDraftTarget'>): null {
    const { manager, settingsStore } = this.#deps;
    const session = manager.get(ref);
    if (session === null) return null;
    session.presence.setTyping(
      draftTarget?.kind === 'edit' && draftTarget.typed !== draftTarget.text,
    );
    settingsStore.once(tap, () => settingsStore.saveDraftTarget(ref, draftTarget, scope));
    void dropDeletedEdits(settingsStore, session);
    return null;
  }

  /** The text in the composer of a group, topic or thread. */
  textOf(ref: GroupRef, scope?: DraftScope): string {
    return this.#deps.settingsStore.draft(ref, scope);
  }

  /** The drafts of a group's threads, as its snapshot has them. */
  threadDraftsOf(ref: GroupRef): Pick<GroupSnapshot, 'threadDrafts'> {
    const { settingsStore } = this.#deps;
    const threadDrafts = settingsStore.draftScopes(ref).flatMap(({ thread }) => {
      if (thread === undefined) return [];
      const target = settingsStore.draftTarget(ref, { thread });
      return { thread, text: this.textOf(ref, { thread }), target };
    });
    return threadDrafts.length > 0 ? { threadDrafts } : {};
  }

  /** The draft state and the early messages that a group's card shows. */
  cardFieldsOf(
    session: GroupSession,
  ): Pick<GroupCard, 'draftTopics' | 'earlyAuthor' | 'earlyMessages' | 'hasDraft' | 'shownTopic'> {
    const { ref, settings } = session;
    const scopes = this.#deps.settingsStore
      .draftScopes(ref)
      .filter((scope) => this.textOf(ref, scope) !== '');
    const draftTopics = scopes
      .filter(({ thread }) => thread === undefined)
      .map(({ topic }) => topic ?? null);
    const earlyMessages = session.phase.kind === 'open' ? [] : session.earlyMessages.read();
    const earlyAuthor = session.opener.prefill?.name ?? '';
    return {
      hasDraft: scopes.length > 0,
      ...(draftTopics.length > 0 && { draftTopics }),
      ...(settings?.topic && { shownTopic: settings.topic }),
      ...(earlyMessages.length > 0 && { earlyMessages, earlyAuthor }),
    };
  }

  /** Drops the edits of deleted messages, and moves the drafts of dropped topics. Call before drafts are shown. */
  async repairOrphanedDrafts(ref: GroupRef): Promise<void> {
    const { manager, settingsStore } = this.#deps;
    await dropDeletedEdits(settingsStore, manager.get(ref));
    const { lastStatus = null, openGroup = null } = manager.get(ref) ?? {};
    const showsAllTopics = openGroup !== null && openGroup.conversation.shown.topic === undefined;
    if (showsAllTopics && lastStatus !== null && lastStatus.mayLackRecords !== true)
      this.#moveOrphanedDrafts(ref, lastStatus.topics);
  }

  /** A fork may have dropped topics. Their drafts move to the view of all topics. */
  #moveOrphanedDrafts(ref: GroupRef, topics: readonly TopicView[] = []): void {
    const { settingsStore } = this.#deps;
    for (const scope of settingsStore.draftScopes(ref)) {
      if (scope.topic === undefined || topics.some(({ id }) => id === scope.topic)) continue;
      this.#prepend(ref, {}, this.textOf(ref, scope));
      this.#returned.delete(draftKey(ref, scope));
      settingsStore.saveDraft(ref, '', scope);
      settingsStore.saveDraftTarget(ref, null, scope);
    }
  }
}
