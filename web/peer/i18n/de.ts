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
  update: { ready: 'Eine neue Version ist da.', take: 'Aktualisieren' },
  longHistory: {
    title: 'Diese Gruppe hat einen langen Verlauf',
    text: (entries: string, megabytes: string) =>
      `Er hat etwa ${entries} Nachrichten. Das Laden dauert eine Weile und braucht bis zu ${megabytes} MB auf diesem Gerät.`,
    load: 'Alles laden',
    leave: 'Gruppe verlassen',
  },
};
