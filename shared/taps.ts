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
  /** Returns once the text would outlive the window. */
  readonly write: (text: string) => void;
  /** Like `write`, for a text that only lacks answered taps, so it may return sooner. */
  readonly shorten: (text: string) => void;
}

/** The IPC channels of the app's {@link TapStorage}. */
export const TAP_CHANNELS = { read: 'taps-read', write: 'taps-write' } as const;
