/**
 * The page's storage for the renderer's journal of taps. `localStorage` is the only synchronous one. It outlives a page that is closed or
 * crashes, but a browser that is killed as a whole loses its last seconds.
 */
import { tryStorage } from '../../../renderer/store/site-storage.ts';
import type { TapStorage } from '../../../shared/taps.ts';
import { PAGE_URL } from './document.ts';

const KEY = `lockstep taps ${PAGE_URL}`;
/** Older versions kept the drafts and texts of the cached screen here, as calls of the worker. Those have the form of entries. */
const LEGACY_KEY = `lockstep held texts ${PAGE_URL}`;

function write(text: string): void {
  if (text === '') localStorage.removeItem(KEY);
  else localStorage.setItem(KEY, text);
  localStorage.removeItem(LEGACY_KEY);
}

export const tapStorage: TapStorage = {
  read: () => localStorage.getItem(KEY) ?? localStorage.getItem(LEGACY_KEY) ?? '',
  write,
};

/** Whether taps await their replay. The cached screen must not be shown then, since it lacks them. */
export function hasTaps(): boolean {
  return Boolean(tryStorage(tapStorage.read));
}
