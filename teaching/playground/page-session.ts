/** The page's only session, and a hook for its state. */
import { useStore } from 'zustand';
import { setTeachingLanguage } from '../i18n/index.ts';
import { PlaygroundSession, type PlaygroundState, lessonRun } from './run/session.ts';

// Set first, because a lesson's sample messages are localised. The site's links name their language: `?de` or `?en`.
const linked = ['de', 'en'].find((language) => new URLSearchParams(location.search).has(language));
setTeachingLanguage((linked ?? navigator.language).startsWith('de') ? 'de' : 'en');

export const session = new PlaygroundSession(lessonRun('bully'));

export function usePlaygroundState(): PlaygroundState {
  return useStore(session.store);
}
