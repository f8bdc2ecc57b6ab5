/** Connects the journal of taps to a bridge and to the store. */
import type { AppView, GroupRef, GroupSnapshot } from '../../shared/ipc/contract.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import type { PeerError } from '../../shared/model.ts';
import type { TapId } from '../../shared/taps.ts';
import { askOf } from './requests.ts';
import type { StateStore } from './state-store.ts';
import { TapJournal, type TextOrder } from './tap-journal.ts';

/** How long a snapshot waits for its group's replay, since all other groups' events wait behind it. */
const REPLAY_WAIT_MS = 3_000;

export interface LoadedSnapshot {
  readonly snapshot: GroupSnapshot | null;
  /** Present if a journalled request may have changed the drafts before or after they were read. Resolves when they can be read again. */
  readonly staleDrafts?: Promise<unknown>;
}

export interface OpenJournal {
  readonly journal: TapJournal;
  /** Loads a group's snapshot once its taps are replayed, or have taken too long. A refused tap's reason is its warning. */
  readonly getSnapshot: (app: AppView, group: GroupRef) => Promise<LoadedSnapshot>;
}

/** Replays the journal. It needs no closing, since it only subscribes to `store`. */
export function openJournal(
  bridge: LockstepBridge,
  store: StateStore,
  order: TextOrder,
): OpenJournal {
  const journal = new TapJournal({
    ask: askOf(bridge),
    storage: bridge.tapStorage,
    newId: newTapId,
    order,
  });
  const refusals = new Map<GroupRef, PeerError>();

  async function getSnapshot(app: AppView, group: GroupRef): Promise<LoadedSnapshot> {
    const replayed = journal.whenReplayed(group);
    // The replay waits for a group that is opening, which shows no draft.
    const isOpening = app.groups.some(({ phase, ref }) => ref === group && phase === 'opening');
    if (replayed !== undefined && !isOpening) await waitAtMost(replayed, REPLAY_WAIT_MS);
    const areDraftsCurrent = journal.watchDrafts(group);
    const snapshot = await bridge.getSnapshot({ group });
    if (snapshot === null || snapshot.phase.kind === 'opening') return { snapshot };
    // It has opened just now.
    if (replayed !== undefined && isOpening) return getSnapshot({ ...app, groups: [] }, group);
    return {
      snapshot: { ...snapshot, warning: snapshot.warning ?? refusals.get(group) ?? null },
      ...(!areDraftsCurrent() && {
        staleDrafts: Promise.resolve(journal.whenDraftsSettled(group)),
      }),
    };
  }

  journal.replay((group, error) => {
    refusals.set(group, error);
    // The group's snapshot may not have waited for this answer.
    if (store.getState().app.selected === group) store.setFields({ warning: error });
  });
  store.subscribe(({ app, warning }, before) => {
    if (warning === null && before.warning === refusals.get(before.app.selected ?? ''))
      refusals.delete(before.app.selected ?? '');
    if (app.groups === before.app.groups) return;
    const refs = new Set(app.groups.map(({ ref }) => ref));
    for (const { ref } of before.app.groups) if (!refs.has(ref)) journal.forget(ref);
  });
  return { journal, getSnapshot };
}

function waitAtMost(work: Promise<unknown>, ms: number): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    void work.then(() => resolve(clearTimeout(timer)));
  });
}

/** `crypto.randomUUID` is missing on plain http. */
export function newTapId(): TapId {
  return Array.from(crypto.getRandomValues(new Uint32Array(3)), (part) => part.toString(36)).join(
    '-',
  );
}
