/** Loads group-screens.ts. It must not import React, since launch.ts uses it. */
import { createStore } from 'zustand/vanilla';
import { createPartLoader } from '../../part-loader.ts';
import { trackPart } from '../overdue.ts';

type GroupScreens = typeof import('./group-screens.ts');

/** Null until they have loaded. */
export const screensStore = createStore<GroupScreens | null>(() => null);

/** Retries under the same URL, by which the lazy chunks import this one. */
const loadPart = createPartLoader(
  (name, state) => trackPart(name, state !== 'loaded'),
  async () => screensStore.setState(await import('./group-screens.ts'), true),
);

/** Loads them once. If that fails or takes long, the page offers a reload. */
export function loadScreens(): void {
  loadPart('group-screens').catch(() => undefined);
}
