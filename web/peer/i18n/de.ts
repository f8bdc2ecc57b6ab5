/** The texts of the page around the chat, in a browser. */
import type { english } from './en.ts';

export const german: typeof english = {
  obstacles: {
    'other-tab': {
      title: 'Lockstep ist in einem anderen Tab offen',
      text: 'Es läuft immer nur in einem Tab. Deine Gruppen und Nachrichten sind in beiden dieselben.',
      action: 'Hier verwenden',
    },
    'no-storage': {
      title: 'Dieser Browser kann nichts speichern',
      text: 'Lockstep bewahrt deine Gruppen auf diesem Gerät auf. Schaffe Platz, erlaube dieser Seite das Speichern oder öffne den Link in deinem gewohnten Browser. Eine Einladung wird dadurch nicht verbraucht.',
      action: 'Noch einmal versuchen',
    },
    'newer-data': {
      title: 'Diese Seite ist veraltet',
      text: 'Ein neueres Lockstep hat deine Gruppen gespeichert. Nichts ist verloren: Geh ins Internet, schließe diesen Tab und öffne ihn wieder.',
      action: 'Noch einmal versuchen',
    },
    crashed: {
      title: 'Lockstep wurde unterbrochen',
      text: 'Was du gesendet hast, ist sicher. Lade die Seite neu, um weiterzumachen.',
      action: 'Neu laden',
    },
  },
  keepsLittle:
    'Dieser Browser merkt sich dich und deine ungesendeten Nachrichten und holt die Unterhaltung jedes Mal neu. Ein privater Tab oder einer in einer anderen App vergisst beim Schließen alles.',
  homeScreenFirst:
    'Safari vergisst deine Gruppen nach sieben Tagen ohne Nutzung. Damit sie bleiben, tippe auf Teilen, dann auf Zum Home-Bildschirm, und mach dort weiter. Ist Lockstep schon dort, füge die Einladung dort ein.',
  link: {
    usualBrowser: 'Öffne den Link besser in deinem gewohnten Browser.',
    copy: 'Link kopieren',
    notCopied: 'Kopiere ihn aus der Adresszeile',
  },
  update: { ready: 'Eine neue Version ist da.', take: 'Aktualisieren' },
  notifications: {
    offer:
      'Bei neuen Nachrichten benachrichtigen? Ist diese Seite zu, geht das nur, solange der Computer eines Mitglieds an ist.',
    accept: 'Benachrichtigen',
    decline: 'Lieber nicht',
    needsHomeScreen:
      'Auf iPhone und iPad gibt es Benachrichtigungen nur vom Home-Bildschirm aus: Teilen, dann Zum Home-Bildschirm.',
    blocked:
      'Dieser Browser blockiert die Benachrichtigungen von Lockstep. Du kannst sie in seinen Einstellungen für diese Seite erlauben.',
    onlyWhileOpen: 'Dieser Browser benachrichtigt dich vorerst nur, solange diese Seite offen ist.',
    understood: 'Verstanden',
  },
  longHistory: {
    title: 'Diese Gruppe hat einen langen Verlauf',
    text: (entries: string, megabytes: string) =>
      `Er hat etwa ${entries} Nachrichten. Das Laden dauert eine Weile und braucht bis zu ${megabytes} MB auf diesem Gerät.`,
    load: 'Alles laden',
    leave: 'Gruppe verlassen',
  },
};
