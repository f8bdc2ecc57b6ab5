/** The limits of a call. Times are milliseconds. */

/** Each device sends to each other one. */
export const CALL_DEVICES_MAX = 6;

/** How long a chat of two rings. */
export const RING_MS = 60_000;

/** A device counts as in the call for this long after its last `here`. Older notes are ignored. */
export const PRESENCE_MS = 180_000;

/** Renewals are rare, because each stays in the log. */
export const RENEWAL_MS = 120_000;
