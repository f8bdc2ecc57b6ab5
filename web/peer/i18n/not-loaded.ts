/** The texts for a page whose files have not arrived. They are separate from the other texts, since the HTML holds them. */
export const NOT_LOADED = {
  en: {
    failed: 'Lockstep didn’t load',
    late: 'Lockstep is still loading',
    text: 'Check the connection, and load the page again. Nothing is lost, and an invitation is not used up by this.',
    action: 'Load again',
  },
  de: {
    failed: 'Lockstep wurde nicht geladen',
    late: 'Lockstep lädt noch',
    text: 'Prüfe die Verbindung, und lade die Seite neu. Nichts geht verloren, und eine Einladung wird dadurch nicht verbraucht.',
    action: 'Neu laden',
  },
};
