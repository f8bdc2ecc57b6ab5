/** A tap is a request that the renderer journals under a random id, and repeats until it is answered (renderer/store/tap-journal.ts). */

export type TapId = string;

export const TAP_ID = /^[\w-]{1,64}$/;

/** How many of the latest tap ids each log and the settings remember. Only an unanswered tap is repeated, so it is among them. */
export const TAPS_REMEMBERED = 128;

export interface Tapped {
  /** A request with the id of an earlier one succeeds, and changes nothing. */
  readonly tap?: TapId | undefined;
}

/** Where the host keeps the renderer's journal of taps, as one text. It is empty while there are none. Each function may throw. */
export interface TapStorage {
  readonly read: () => string;
  /** It may return early, but the text is stored before the host handles any later request. */
  readonly write: (text: string) => void;
  /** Blocks until what was written would outlive the window. Absent if `write` does. */
  readonly flush?: () => void;
}

/** The IPC channels of the app's {@link TapStorage}. */
export const TAP_CHANNELS = {
  read: 'taps-read',
  write: 'taps-write',
  flush: 'taps-flush',
} as const;
