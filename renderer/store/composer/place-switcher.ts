/**
 * The one way to another conversation. The store leaves the old place in the tap, before any request, so that nothing can be sent there
 * any more. The requests that select are overridden here, so no component can go round it.
 */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { LockstepBridge, ResponseTo } from '../../../shared/ipc/requests.ts';
import type { TopicId } from '../../../shared/model.ts';
import { must } from '../../../shared/util/assert.ts';
import type { Drafts } from './drafts.ts';
import type { Feed } from '../feed.ts';
import type { DraftAttachments } from '../files/draft-attachments.ts';
import {
  type ChosenPerson,
  draftArgsOf,
  isSamePlace,
  type Place,
  placeIn,
  shownPlace,
} from './place.ts';
import type { IpcRequests } from '../requests.ts';
import type { StateStore } from '../state-store.ts';
import type { TapJournal } from '../tap-journal.ts';

/** Each resolves once the main process has followed. `group` defaults to the selected group. */
export interface PlaceActions {
  /** Goes to the topic that a group showed last, or to the start screen for null. It also takes a group's shared id, or an invitation's chat. */
  readonly selectGroup: (args: { readonly group: GroupRef | null }) => Promise<void>;
  /** Goes to a topic; null shows all. */
  readonly selectTopic: (args: {
    readonly group?: GroupRef;
    readonly topic: TopicId | null;
  }) => Promise<void>;
  /** Goes to the chat of two with a member of `group`, which is made if necessary. If that fails, its composer says why. */
  readonly openDirectChat: (args: ChosenPerson & { readonly group?: GroupRef }) => Promise<void>;
}

interface PlaceSwitcherDeps {
  readonly bridge: Pick<LockstepBridge, 'getApp'>;
  readonly requests: IpcRequests;
  readonly journal: TapJournal;
  readonly store: StateStore;
  readonly feed: Feed;
  readonly drafts: Drafts;
  readonly files: Pick<DraftAttachments, 'moveToChat'>;
}

export class PlaceSwitcher {
  readonly #deps: PlaceSwitcherDeps;
  /** The places of the unanswered requests about chats of two, once for each request. */
  readonly #unanswered: Place[] = [];

  constructor(deps: PlaceSwitcherDeps) {
    this.#deps = deps;
  }

  readonly actions: PlaceActions = {
    selectGroup: ({ group }) => {
      const state = this.#deps.store.getState();
      const card = state.app.groups.find(
        ({ ref, sharedId }) => group === ref || group === sharedId,
      );
      return this.#goTo(group === null ? null : placeIn(state, card?.ref ?? group));
    },
    selectTopic: async ({ group = this.#selected(), topic }) => {
      if (group !== null) await this.#goTo(draftArgsOf({ group, topic: topic ?? undefined }));
    },
    openDirectChat: async ({ group = this.#selected(), name, who }) => {
      if (group === null) return;
      const place = { group, person: { name, who } };
      const { drafts, requests } = this.#deps;
      void this.#goTo(place);
      drafts.setError(place, null);
      await this.#awaitChat(place, requests.openDirectChat({ group, who, inBackground: true }));
    },
  };

  /** Sends a text to a chat that has no ref yet, and resolves to whether it was accepted. If not, `typed` returns to the field. */
  async writeToPerson(place: Place, text: string, typed: string): Promise<boolean> {
    const { drafts, journal } = this.#deps;
    const { who } = must(place.person, 'the place is a person');
    const hide = drafts.showSubmitted(place, typed);
    const args = { group: place.group, who, text, isDraft: false };
    const writing = journal.keep({ name: 'writeToPerson', args }).then((written) => {
      hide();
      if (!written.ok) drafts.restore(place, typed);
      return written;
    });
    return this.#awaitChat(place, writing);
  }

  #selected(): GroupRef | null {
    return this.#deps.store.getState().app.selected;
  }

  async #goTo(place: Place | null): Promise<void> {
    const { feed, requests, store } = this.#deps;
    const state = store.getState();
    const group = place === null || place.person !== undefined ? null : place.group;
    const isThere =
      isSamePlace(place, shownPlace(state)) && state.app.shownInvitation === undefined;
    // Selecting the selected group again ends its mark as unread.
    if (isThere) {
      await requests.selectGroup({ group });
      return;
    }
    const topic = place?.topic;
    const changesTopic = group !== null && placeIn(state, group).topic !== topic;
    const changesGroup = group === null || group !== state.app.selected;
    store.apply({ kind: 'place-chosen', place });
    await feed.refreshAfter(() =>
      Promise.all([
        changesTopic && requests.selectTopic({ group, topic: topic ?? null }),
        changesGroup && requests.selectGroup({ group }),
      ]),
    );
  }

  /** Goes on from the person to the chat, unless the user has gone elsewhere. Resolves to whether the chat exists. */
  async #awaitChat(place: Place, asking: Promise<ResponseTo<'openDirectChat'>>): Promise<boolean> {
    const { bridge, drafts, feed, files, requests, store } = this.#deps;
    this.#unanswered.push(place);
    const chat = await asking;
    // The chat's card says whether it is open, and so whether its composer can stay.
    const app = chat.ok ? await bridge.getApp({}).catch(() => store.getState().app) : null;
    this.#unanswered.splice(this.#unanswered.indexOf(place), 1);
    if (!chat.ok) drafts.setError(place, chat.error.message);
    // The last answer switches, so that no text overtakes one that was sent to the person.
    const isLast = !this.#unanswered.some((other) => isSamePlace(other, place));
    const isDue = isLast && isSamePlace(place, shownPlace(store.getState()));
    if (chat.ok && isLast) files.moveToChat(place, placeIn(store.getState(), chat.value));
    if (!chat.ok || app === null || !isDue) return chat.ok;
    const group = chat.value;
    drafts.moveToChat(place, () => store.apply({ kind: 'chat-made', app, group }));
    await feed.refreshAfter(() => requests.selectGroup({ group }));
    return true;
  }
}
