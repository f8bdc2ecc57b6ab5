/**
 * State that the site's static pages and the browser peer share through the web storage of their common origin. Unlike a URL
 * parameter, a crafted link cannot set it. If the storage is blocked, both fall back to showing their forms.
 */

/** Key prefix, followed by a group's id, base64url. */
const JOINED_KEY_PREFIX = 'lockstep joined ';
const ACCEPTED_KEY = 'lockstep accepted';

/** Runs an access to web storage. Returns null if it throws, as when the storage is blocked or full. */
export function tryStorage<T>(use: () => T): T | null {
  try {
    return use();
  } catch {
    return null;
  }
}

/** Records whether this browser is a member of the group or awaits admission. */
export function trackJoined(group: string, isJoined: boolean): void {
  tryStorage(() =>
    isJoined
      ? localStorage.setItem(JOINED_KEY_PREFIX + group, '')
      : localStorage.removeItem(JOINED_KEY_PREFIX + group),
  );
}

/** Whether this browser is a member of the group or awaits admission; without `group`, of any group. */
export function hasJoined(group = ''): boolean {
  return (
    tryStorage(() =>
      Object.keys(localStorage).some((key) => key.startsWith(JOINED_KEY_PREFIX + group)),
    ) === true
  );
}

/** Records that the user has accepted the invite under this name on the invitation page. */
export function trackAccepted(invite: string, name: string): void {
  tryStorage(() => sessionStorage.setItem(ACCEPTED_KEY, `${invite} ${name}`));
}

/** The name with which the invite was accepted in this tab. Reading it removes it. */
export function takeAccepted(invite: string): string | null {
  return tryStorage(() => {
    const stored = sessionStorage.getItem(ACCEPTED_KEY);
    sessionStorage.removeItem(ACCEPTED_KEY);
    return stored?.startsWith(`${invite} `) === true ? stored.slice(invite.length + 1) : null;
  });
}
