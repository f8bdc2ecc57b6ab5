/** Entry point of the inspector, which shows real peers at work. */
// Imported first, so that the components' styles override these.
import '../../renderer/styles/tokens.css';
import '../../renderer/styles/base.css';
import '../styles/colours.css';
import '../playground/app.css';
import '../playground/header.css';
import '../playground/controls.css';
import { createRoot } from 'react-dom/client';
import { replay } from '../playground/run/replay.ts';
import { setTeachingLanguage } from '../i18n/index.ts';
import { must } from '../../shared/util/assert.ts';
import type { InspectorBridge } from '../../shared/ipc/inspector.ts';
import { InspectorApp } from './app.tsx';
import { InspectorSession } from './live.ts';

const { lockstepInspector } = window as { readonly lockstepInspector?: InspectorBridge };
const bridge = must(lockstepInspector, 'the bridge to the main process');
const view = await bridge.getView();
setTeachingLanguage(view.language);
const live = new InspectorSession(view.kind);
live.append(view.facts);
if (view.recording !== null) void replay(view.recording, live.append);
if (view.message !== null) live.choose(view.message);
bridge.onTraceEvents(live.append);
bridge.onMessage(live.choose);
document.title = view.title;

createRoot(must(document.querySelector('#root'), 'the root element')).render(
  <InspectorApp bridge={bridge} live={live} view={view} />,
);
