/** How a joining peer reaches a group: seed addresses, an invite link or a spoken code. */
export interface JoinRoute {
  /** `[ID:]HOST:PORT` of members. */
  readonly seeds: readonly string[];
  readonly invite: string | null;
  /** `invite` is a device link, from another of the user's devices. Never set for what the user has typed. */
  readonly isDevice?: boolean | undefined;
  /** A short code that a member has read out; null without one. */
  readonly code: string | null;
}
