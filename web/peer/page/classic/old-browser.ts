/** Says that the browser is too old. A script of its own without React, because such a browser may not even parse the page's. */
import { OLD_BROWSER } from '../../i18n/old-browser.ts';
import { isSupported } from '../is-supported.ts';

if (!isSupported()) {
  const lang = /^de\b/.test(navigator.language) ? 'de' : 'en';
  const { text, title } = OLD_BROWSER[lang];
  const screen = Object.assign(document.createElement('main'), { className: 'page-screen', lang });
  screen.appendChild(document.createElement('h1')).textContent = title;
  screen.appendChild(document.createElement('p')).textContent = text;
  document.querySelector('.page-loading')?.replaceWith(screen);
}
