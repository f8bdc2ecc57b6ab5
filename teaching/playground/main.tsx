/** Entry point of the playground. */
// Imported first, so that the components' styles override these.
import '../../renderer/styles/tokens.css';
import '../../renderer/styles/base.css';
import '../styles/colours.css';
import { createRoot } from 'react-dom/client';
import { must } from '../../shared/util/assert.ts';
import { timelineFromRecording } from '../../shared/trace/recording.ts';
import { PlaygroundApp } from './app.tsx';
import { session } from './page-session.ts';

const root = must(document.querySelector('#root'), 'the root element of index.html');

// The judge and `npm run sim -- --open` put a recording into a copy of the page.
const recording = timelineFromRecording(
  document.querySelector('#recording')?.textContent?.trim() ?? '',
);
if (recording !== null) session.showRecording(recording);

createRoot(root).render(<PlaygroundApp />);
