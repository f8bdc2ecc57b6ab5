/**
 * The only module that touches `window.lockstep`. Components get the IPC bridge through the store's context, so that
 * tests and the gallery can inject a fake.
 */
import type { LockstepBridge } from '../shared/ipc/requests.ts';

declare global {
  interface Window {
    readonly lockstep?: LockstepBridge;
  }
}

/** The bridge that the preload script, or the browser peer's page, has exposed; undefined if neither has. */
export function findBridge(): LockstepBridge | undefined {
  return window.lockstep;
}
