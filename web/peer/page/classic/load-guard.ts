/**
 * Says so if the page's script or styles fail to load, or take long. The build inlines it into the HTML, since a file of its own could
 * be lost too. For the same reason it sets its own styles.
 */
import { NOT_LOADED } from '../../i18n/not-loaded.ts';

const LATE_MS = 20_000;
const STYLE =
  'box-sizing:border-box;display:grid;place-content:center;gap:16px;max-width:448px;min-height:90vh;margin:auto;padding:24px;font:17px/1.4 system-ui,sans-serif';
const BUTTON_STYLE =
  'min-height:48px;border:0;border-radius:8px;background:#2f6f5e;color:#fff;font:inherit;font-weight:600';

function show(state: 'failed' | 'late'): void {
  // The page's script and old-browser.ts replace the spinner.
  const shown = document.querySelector('#root > .page-loading, #not-loaded');
  if (shown === null) return;
  const lang = /^de\b/.test(navigator.language) ? 'de' : 'en';
  const texts = NOT_LOADED[lang];
  const screen = Object.assign(document.createElement('main'), { id: 'not-loaded', lang });
  const add = (tag: string, textContent: string, style: string): HTMLElement => {
    const element = Object.assign(document.createElement(tag), { textContent });
    element.style.cssText = style;
    return screen.appendChild(element);
  };
  screen.style.cssText = STYLE;
  add('h1', texts[state], 'margin:0;font-size:22px');
  add('p', texts.text, 'margin:0');
  add('button', texts.action, BUTTON_STYLE).addEventListener('click', () => location.reload());
  shown.replaceWith(screen);
}

const late = setTimeout(() => show('late'), LATE_MS);

function onError({ target }: Event): void {
  const isNeeded = 'script[type=module], link[rel=stylesheet]';
  if (!(target instanceof Element) || !target.matches(isNeeded)) return;
  clearTimeout(late);
  // main.tsx reads it.
  document.documentElement.dataset['incomplete'] = '';
  addEventListener('online', () => location.reload());
  if (document.readyState === 'loading')
    document.addEventListener('readystatechange', () => show('failed'), { once: true });
  else show('failed');
}

addEventListener('error', onError, true);
// Lazy chunks come later, and have their own error boundary.
addEventListener('load', () => removeEventListener('error', onError, true));
