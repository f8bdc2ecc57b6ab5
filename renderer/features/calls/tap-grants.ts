/** WebKit allows some things only shortly after a tap, but then for as long as the page is open. This asks for them in time. */

const isWebKit = (): boolean => navigator.vendor.startsWith('Apple');

let context: AudioContext | undefined;

/** The page's one context for the ringtone. It is suspended while nothing rings. */
export function ringtoneContext(): AudioContext | undefined {
  if ('AudioContext' in window) context ??= new AudioContext();
  return context;
}

/** Starts the ringtone's context at the first tap. Returns the function that stops waiting for that. */
export function allowRingtoneAtFirstTap(): () => void {
  const start = (): void => {
    if (context?.state === 'running') return;
    const isRinging = context !== undefined;
    const started = ringtoneContext();
    started
      ?.resume()
      .then(() => (isRinging ? undefined : started.suspend()))
      .catch(() => null);
  };
  if (isWebKit()) addEventListener('click', start, { capture: true, once: true });
  return () => removeEventListener('click', start, true);
}

/** Call in the tap that leads into a call. The media layer takes its own lock once the microphone is open. */
export function allowWakeLock(): void {
  if (!isWebKit() || !('wakeLock' in navigator)) return;
  navigator.wakeLock
    .request('screen')
    .then((lock) => lock.release())
    .catch(() => null);
}
