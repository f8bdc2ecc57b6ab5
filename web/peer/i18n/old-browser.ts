/**
 * The texts for a browser that is too old. They are separate from the other texts, since every visitor loads the script that holds
 * them.
 */
import { listBrowsers } from '../../../shared/browsers.ts';

export const OLD_BROWSER = {
  en: {
    title: 'This browser is too old for Lockstep',
    text: `Lockstep needs at least ${listBrowsers('or')}. Update your browser, or on an iPhone or iPad the system, and open this page again. An invitation is not used up by this.`,
  },
  de: {
    title: 'Dieser Browser ist zu alt für Lockstep',
    text: `Lockstep braucht mindestens ${listBrowsers('oder')}. Aktualisiere deinen Browser, auf einem iPhone oder iPad das System, und öffne diese Seite noch einmal. Eine Einladung wird dadurch nicht verbraucht.`,
  },
};
