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
    'bad-parcel': {
      title: 'Deine Gruppen sind hier nicht angekommen',
      text: 'Das Symbol wurde vor mehr als einer Stunde angelegt, oder seine Adresse ist beschädigt. Nichts ist verloren: Lösche dieses Symbol, öffne Lockstep in Safari und lege es neu an.',
      action: 'Ohne sie anfangen',
    },
    crashed: {
      title: 'Lockstep wurde unterbrochen',
      text: 'Was du gesendet hast, ist sicher. Lade die Seite neu, um weiterzumachen.',
      action: 'Neu laden',
    },
  },
  keepsLittle: 'Ein privater oder In-App-Tab vergisst deine Gruppe beim Schließen.',
  homeScreenFirst:
    'Safari vergisst deine Gruppen nach sieben Tagen ohne Nutzung. Damit sie bleiben, tippe auf Teilen, dann auf Zum Home-Bildschirm, und mach dort weiter. Ist Lockstep schon dort, füge die Einladung dort ein.',
  handOver: {
    hint: 'Behalte deine Chats auf dem Home-Bildschirm',
    how: 'Wie?',
    offer:
      'Safari vergisst deine Gruppen nach sieben Tagen ohne Nutzung. Auf dem Home-Bildschirm bleiben sie. Dateien, die noch niemand geholt hat, ziehen nicht mit um.',
    move: 'Dorthin umziehen',
    later: 'Später',
    refusals: {
      'has-vote':
        'Eine Gruppe, die du gegründet hast, liegt nur hier. Du kannst umziehen, sobald sich der Computer eines Mitglieds verbunden hat.',
      'not-open':
        'Eine deiner Gruppen ist noch nicht geöffnet. Versuche es gleich noch einmal. Zeigt sie einen Fehler, lade die Seite neu oder verlasse die Gruppe.',
      'too-large':
        'Es ist zu viel zum Mitnehmen. Versuche es wieder, wenn deine wartenden Nachrichten gesendet sind, oder verlasse eine Gruppe.',
    },
    adding: {
      title: 'Lege jetzt das Symbol an',
      text: 'Tippe auf Teilen, dann auf Zum Home-Bildschirm, und öffne das neue Symbol. Schicke die Adresse dieser Seite niemandem: Sie enthält deine Schlüssel.',
      action: 'Ich habe es angelegt',
    },
    moved: {
      title: 'Deine Gruppen sind umgezogen',
      text: 'Öffne Lockstep auf deinem Home-Bildschirm. Geht eine Einladung hier auf, kopiere ihren Link und füge ihn dort ein.',
      action: 'Sie sind nicht dort',
    },
    again: {
      title: 'Lösche zuerst das Symbol',
      text: 'Wenn du ein Symbol angelegt hast, lösche es jetzt. Deine Gruppen dürfen nie in zweien sein.',
      action: 'Jetzt gibt es kein Symbol',
    },
  },
  link: {
    usualBrowser: 'Öffne den Link besser in deinem gewohnten Browser.',
    copy: 'Link kopieren',
    notCopied: 'Kopiere ihn aus der Adresszeile',
  },
  install: {
    offer: 'Diesen Chat auf den Startbildschirm?',
    accept: 'Ja',
    menu: 'Zum Startbildschirm',
    byHand:
      'Öffne das Menü deines Browsers, und tippe auf „Zum Startbildschirm hinzufügen“ oder „Installieren“.',
  },
  update: { ready: 'Eine neue Version ist da.', take: 'Aktualisieren' },
  notifications: {
    offer: 'Keine Nachricht verpassen',
    accept: 'Gib mir Bescheid',
    off: 'Benachrichtigungen sind aus.',
    turnOn: 'Benachrichtigungen einschalten',
    joining: {
      offer: 'Erfahre, wann der Verlauf da ist',
      on: 'Du wirst benachrichtigt, sobald der Verlauf da ist.',
    },
    on: 'Benachrichtigungen sind an. Ist diese Seite nicht zu sehen, muss dafür der Computer eines Mitglieds an sein.',
    needsHomeScreen: 'Auf iPhone und iPad gibt es Benachrichtigungen nur vom Home-Bildschirm aus.',
    blocked:
      'Dieser Browser blockiert die Benachrichtigungen von Lockstep. Du kannst sie in seinen Einstellungen für diese Seite erlauben.',
    onlyWhileOpen: 'Dieser Browser benachrichtigt dich vorerst nur, solange diese Seite offen ist.',
  },
  longHistory: {
    title: 'Diese Gruppe hat einen langen Verlauf',
    text: (entries: string, megabytes: string) =>
      `Er hat etwa ${entries} Nachrichten. Das Laden dauert eine Weile und braucht bis zu ${megabytes} MB auf diesem Gerät.`,
    load: 'Alles laden',
    leave: 'Gruppe verlassen',
  },
};
