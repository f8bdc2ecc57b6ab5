/**
 * Pagination: keeps the pages near a list's viewport complete by requesting missing rows whenever its rows change. This
 * recovers from a failed request, from rows that the main process had not read yet, and from a snapshot that lacked them.
 */
import type { LockstepBridge } from '../../../shared/ipc/requests.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import type { ListName } from '../chat-state.ts';
import { ignoreFailure } from '../requests.ts';
import type { StateStore } from '../state-store.ts';
import {
  finalRowAt,
  isPageComplete,
  PAGE_SIZE,
  pageOf,
  placeArgsOf,
  VIEWPORT_SLACK,
} from './conversation.ts';

export interface PageLoader {
  readonly showRange: (from: RowIndex, to: RowIndex) => void;
  readonly close: () => void;
}

/** The pages near the viewport, for one numbering of one place's rows. */
interface PageRange {
  readonly numbering: string;
  readonly first: number;
  readonly last: number;
  /** Pages with a request in flight. */
  readonly loadingPages: Set<number>;
}

export function createPageLoader(
  bridge: LockstepBridge,
  store: StateStore,
  list: ListName,
): PageLoader {
  let range: PageRange | null = null;

  function currentNumbering(): string {
    const { app, [list]: shown } = store.getState();
    return `${app.selected} ${shown?.thread} ${shown?.listId}`;
  }

  /** Null if the range is outdated, or the main process has yet to follow to its place. */
  function targetOf({ numbering }: PageRange) {
    const { app, destination, [list]: shown } = store.getState();
    const isCurrent = destination === null && numbering === currentNumbering();
    return isCurrent && app.selected !== null && shown ? { group: app.selected, shown } : null;
  }

  function showRange(from: RowIndex, to: RowIndex): void {
    const [first, last] = [pageOf(Math.max(1, from)), pageOf(Math.max(1, to))];
    const numbering = currentNumbering();
    const loadingPages = range?.numbering === numbering ? range.loadingPages : new Set<number>();
    range = { numbering, first, last, loadingPages };
    const viewport = store.getState()[list]?.viewport ?? from;
    if (Math.abs(pageOf(Math.max(1, viewport)) - first) > VIEWPORT_SLACK)
      store.apply({ kind: 'viewport-moved', list, rowIndex: Math.max(1, from) });
    loadMissingPages();
  }

  function loadMissingPages(): void {
    if (range === null) return;
    for (let page = range.first; page <= range.last; page += 1) ignoreFailure(load(range, page));
  }

  async function load(requested: PageRange, page: number): Promise<void> {
    const { loadingPages } = requested;
    const target = targetOf(requested);
    if (target === null || loadingPages.has(page)) return;
    const { group, shown } = target;
    if (page * PAGE_SIZE >= shown.rowCount || isPageComplete(shown, page)) return;
    loadingPages.add(page);
    try {
      const from = page * PAGE_SIZE + 1;
      const rows = await bridge.loadRows({ group, from, limit: PAGE_SIZE, ...placeArgsOf(shown) });
      const now = targetOf(requested)?.shown;
      if (now === undefined) return;
      // Apply only new rows. If known rows counted as a change, a page that the main process cannot complete would be
      // requested forever.
      const missing = rows.filter(({ id, rowIndex }) => {
        const known = finalRowAt(now, rowIndex);
        return known === undefined || (known.id !== id && now.unconfirmedPages.has(page));
      });
      store.apply({ kind: 'rows-loaded', list, page, rows: missing });
    } finally {
      loadingPages.delete(page);
    }
  }

  const close = store.subscribe((state, before) => {
    if (state[list] !== before[list]) loadMissingPages();
  });
  return { showRange, close };
}
