/** Entry point of the app's call window. */
import './styles/tokens.css';
import './styles/base.css';
import './styles/contrast.css';
import { createRoot } from 'react-dom/client';
import { language, setAppLanguage } from '../shared/i18n/texts.ts';
import { must } from '../shared/util/assert.ts';
import { findBridge } from './bridge.ts';
import { CallPanel } from './features/calls/call-panel.tsx';

const bridge = must(findBridge(), 'the preload’s bridge; this page works in the app’s window only');
const root = must(document.querySelector('#root'), 'the root element of call.html');

setAppLanguage('system', location.hash.slice(1));
document.documentElement.lang = language;
createRoot(root).render(<CallPanel bridge={bridge} isWindow />);
