/** Feeds IPC events into the store, and decides when to request a snapshot. reducer.ts interprets the events. */
import { shallow } from 'zustand/vanilla/shallow';
import type { AppView, RendererEvent } from '../../shared/ipc/contract.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import type { ChatState } from './chat-state.ts';
import type { LoadedSnapshot, OpenJournal } from './open-journal.ts';
import { draftArgsOf, type Place, placeIn, shownPlace } from './composer/place.ts';
import { recentPlacesAfter } from './conversation/recent-places.ts';
import type { ChatEvent } from './reducer.ts';
import { describeFailure, ignoreFailure } from './requests.ts';
import type { StateStore } from './state-store.ts';

/** The events that change the store's state. */
type StateEvent = Exclude<RendererEvent, { readonly kind: 'command-chosen' | 'group-changed' }>;

export interface Feed {
  readonly refresh: () => void;
  /** Discards any snapshot in flight, and requests one once `select` has resolved. Resolves with `select`. */
  readonly refreshAfter: (select: () => Promise<unknown>) => Promise<unknown>;
  readonly close: () => void;
}

/** While a snapshot is in flight, events are buffered and applied after it: the snapshot may already include them, but they are idempotent. */
export function createFeed(
  bridge: LockstepBridge,
  store: StateStore,
  getSnapshot: OpenJournal['getSnapshot'],
): Feed {
  let buffered: StateEvent[] | null = null;
  let latestGeneration = 0;
  let closed = false;

  function handleEvent(event: StateEvent): void {
    if (closed) return;
    if (buffered !== null) {
      // Only the last state of the app counts. An earlier one may select a group that the user has left.
      if (event.kind === 'app-changed')
        buffered = buffered.filter(({ kind }) => kind !== event.kind);
      buffered.push(event);
      return;
    }
    const { app, conversation } = store.getState();
    if (event.kind === 'app-changed') {
      if (event.payload.selected === app.selected) store.apply(event);
      else followSelection(event.payload);
      return;
    }
    // Ignore late events of a group that is no longer selected.
    if (event.group !== app.selected) return;
    if (
      event.kind === 'rows-changed' &&
      event.payload.rowGeneration !== conversation.rowGeneration
    ) {
      if (event.payload.rowGeneration < conversation.rowGeneration) return;
      const { topic } = event.payload;
      if (topic !== conversation.topic) leaveFor(draftArgsOf({ group: event.group, topic }));
      // The rows were renumbered: the old row indexes are invalid, and the snapshot has the new ones.
      refresh();
      return;
    }
    const hasOpened = event.kind === 'phase-changed' && event.payload.kind === 'open';
    store.apply(event);
    // Changes from before the group was reported open reach the renderer only through a new snapshot.
    if (hasOpened) refresh();
  }

  /** The main process has selected another group, as for a notification. A screen without a composer stays until the snapshot arrives. */
  function followSelection(app: AppView): void {
    const state = store.getState();
    if (shownPlace(state) !== null) {
      store.apply({ kind: 'app-changed', payload: { ...app, selected: state.app.selected } });
      const group = app.selected ?? app.shownInvitation;
      leaveFor(group === undefined ? null : placeIn(store.getState(), group));
    }
    refresh();
  }

  const leaveFor = (place: Place | null): void => store.apply({ kind: 'place-chosen', place });

  function refresh(selecting?: Promise<unknown>): void {
    latestGeneration += 1;
    const generation = latestGeneration;
    const isLatest = (): boolean => !closed && generation === latestGeneration;
    buffered ??= [];
    // These were never applied to the place that the user has just left, so they may outdate it.
    for (const event of buffered) dropOutdatedPlaces(store, event);
    const settle = (outcome: ChatEvent): void => {
      if (!isLatest()) return;
      const events = buffered ?? [];
      store.apply(outcome);
      // A subscriber may have gone on to another place.
      if (!isLatest()) return;
      buffered = null;
      for (const event of events) handleEvent(event);
    };
    const onLoaded = ({ staleDrafts, ...loaded }: LoadedSnapshot & { app: AppView }): void => {
      settle({ kind: 'snapshot-loaded', ...loaded, hasStaleDrafts: staleDrafts !== undefined });
      void staleDrafts?.then(
        () => isLatest() && store.getState().storedDrafts === null && refresh(),
      );
    };
    const load = (): void =>
      void loadSnapshot(bridge, getSnapshot).then(onLoaded, (error: unknown) =>
        settle({ kind: 'snapshot-failed', message: describeFailure(error) }),
      );
    if (selecting === undefined) load();
    else void selecting.then(() => isLatest() && load());
  }

  const unsubscribe = bridge.subscribe((event) => {
    // Before any buffering, since the user may go back while a snapshot is in flight.
    dropOutdatedPlaces(store, event);
    if (event.kind !== 'command-chosen' && event.kind !== 'group-changed') handleEvent(event);
  });
  const stopThreads = followThread(bridge, store);
  return {
    refresh: () => refresh(),
    refreshAfter: (select) => {
      buffered ??= [];
      const selecting = select();
      refresh(selecting);
      return selecting;
    },
    close: () => {
      closed = true;
      unsubscribe();
      stopThreads();
    },
  };
}

function selectedThreadOf({ app, conversation, destination, isCached, threadRoot }: ChatState) {
  if (app.selected === null || threadRoot === null || destination !== null || isCached) return null;
  return { group: app.selected, thread: threadRoot, rowGeneration: conversation.rowGeneration };
}

/** Requests the app state and the selected group's snapshot. */
async function loadSnapshot(
  bridge: LockstepBridge,
  getSnapshot: OpenJournal['getSnapshot'],
): Promise<LoadedSnapshot & { readonly app: AppView }> {
  const app = await bridge.getApp({});
  if (app.selected === null) return { app, snapshot: null };
  return { app, ...(await getSnapshot(app, app.selected)) };
}

function dropOutdatedPlaces(store: StateStore, event: RendererEvent): void {
  if (!('group' in event)) return;
  const recentPlaces = recentPlacesAfter(store.getState(), event);
  if (recentPlaces !== store.getState().recentPlaces) store.setFields({ recentPlaces });
}

/** The events of a new generation are dropped until its snapshot, which has no thread. So the thread is then selected again. */
function followThread(bridge: LockstepBridge, store: StateStore): () => void {
  return store.subscribe((state, before) => {
    const [was, is] = [selectedThreadOf(before), selectedThreadOf(state)];
    if (shallow(was, is)) return;
    if (was !== null && was.group !== is?.group)
      ignoreFailure(bridge.selectThread({ group: was.group, thread: null }));
    if (is !== null) ignoreFailure(bridge.selectThread({ group: is.group, thread: is.thread }));
  });
}
