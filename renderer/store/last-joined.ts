/** The id of the group that this browser has joined last, so that the site's pages offer to open it. */

const KEY = 'lockstep last joined';

export function noteJoined(group: string): void {
  try {
    localStorage.setItem(KEY, group);
  } catch {
    // Storage is blocked or full. The page then offers to join, which opens the group too.
  }
}

export function lastJoined(): string | null {
  try {
    return localStorage.getItem(KEY);
  } catch {
    return null;
  }
}
