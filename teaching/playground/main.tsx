/** Entry point of the playground. */
// Imported first, so that the components' styles override these.
import '../../renderer/styles/tokens.css';
import '../../renderer/styles/base.css';
import '../styles/colours.css';
import { createRoot } from 'react-dom/client';
import { must } from '../../shared/util/assert.ts';
import { timelineFromRecording } from '../../shared/trace/recording.ts';
import { PlaygroundApp } from './app.tsx';
import { PlaygroundSession, lessonRun } from './run/session.ts';
import { setTeachingLanguage } from '../i18n/index.ts';

setTeachingLanguage(navigator.language.startsWith('de') ? 'de' : 'en');
const root = must(document.querySelector('#root'), 'the root element of index.html');

const session = new PlaygroundSession(lessonRun('bully'));
// `npm run sim -- --open` puts a recording into a copy of the page.
const recording = timelineFromRecording(
  document.querySelector('#recording')?.textContent?.trim() ?? '',
);
if (recording !== null) session.showRecording(recording);

createRoot(root).render(<PlaygroundApp session={session} />);
