/**
 * Connects the browser's back gesture to the UI. Each open layer (conversation, panel, dialog, sheet) has one entry in
 * the session history, which stores only its depth. Going back closes the layers above the new depth; a layer that
 * closes by other means has its history entry removed.
 */
import { useEffect, useRef } from 'react';
import { useIsTouch } from './touch-context.ts';

interface Layer {
  readonly close: () => void;
}

/** The open layers, the topmost last. */
let layers: readonly Layer[] = [];

/** A `history.go()` of this module is under way. Entries pushed meanwhile would be lost. */
let isRewinding = false;

/** While `isOpen`, on a touch screen, the back gesture calls `onBack` unless a later layer is open. One that `isLowest` goes below those that are open. */
export function useBackGesture(isOpen: boolean, onBack: () => void, isLowest = false): void {
  // The layer outlasts touch mode: removing its entry would cancel a navigation that is under way.
  const hadTouch = useRef(false);
  if (useIsTouch()) hadTouch.current = true;
  const isActive = hadTouch.current && isOpen;
  const latest = useRef(onBack);
  latest.current = onBack;
  useEffect(() => {
    if (!isActive) return undefined;
    const layer = { close: () => latest.current() };
    // Adding the same listener again has no effect.
    window.addEventListener('popstate', onPopState);
    setLayers(isLowest ? [layer, ...layers] : [...layers, layer]);
    return () => setLayers(layers.filter((other) => other !== layer));
  }, [isActive, isLowest]);
}

function setLayers(next: readonly Layer[]): void {
  layers = next;
  // Deferred, so that a dialog that replaces a sheet reuses its entry.
  queueMicrotask(syncHistory);
}

/** Pushes or pops history entries until there is one for each open layer. */
export function syncHistory(): void {
  if (isRewinding) return;
  const depth = historyDepth();
  // The lowest entry gets a depth too, so that a return to it differs from a new navigation.
  if (history.state === null && layers.length > 0) history.replaceState({ depth }, '');
  for (let next = depth + 1; next <= layers.length; next += 1) {
    history.pushState({ depth: next }, '');
  }
  if (depth <= layers.length) return;
  isRewinding = true;
  history.go(layers.length - depth);
}

/** Resolves once the entries of closed layers are gone. Going back would cancel a reload. */
export async function whenRewound(): Promise<void> {
  if (isRewinding)
    await new Promise((resolve) => window.addEventListener('popstate', resolve, { once: true }));
}

function onPopState(): void {
  const kept = isRewinding ? layers.length : historyDepth();
  const closed = layers.slice(kept);
  isRewinding = false;
  setLayers(layers.slice(0, kept));
  for (const layer of closed.toReversed()) layer.close();
}

function historyDepth(): number {
  return (history.state as { readonly depth?: number } | null)?.depth ?? 0;
}
