/** The id of the group that this browser has joined last, so that its invitation's page offers to open it. */

const KEY = 'lockstep last joined';

export function noteJoined(group: string): void {
  try {
    localStorage.setItem(KEY, group);
  } catch {
    // Storage is blocked or full. The page then offers to join, which opens the group too.
  }
}

export function hasJoined(group: string): boolean {
  try {
    return localStorage.getItem(KEY) === group;
  } catch {
    return false;
  }
}
