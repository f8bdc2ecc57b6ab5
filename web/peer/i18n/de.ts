/** The texts of the page around the chat, in a browser. */
import type { english } from './en.ts';
import { NOT_LOADED } from './not-loaded.ts';

export const german: typeof english = {
  obstacles: {
    'other-tab': {
      title: 'Lockstep ist in einem anderen Tab offen',
      text: 'Es läuft immer nur in einem Tab. Deine Gruppen und Nachrichten sind in beiden dieselben.',
      action: 'Hier verwenden',
    },
    'storage-held': {
      title: 'Ein anderer Tab hat noch deine Gruppen',
      text: 'Schließe alle anderen Tabs von Lockstep, und versuche es noch einmal. Findest du keinen, schließe den Browser und öffne ihn wieder. Deine Gruppen und Nachrichten sind sicher.',
      action: 'Noch einmal versuchen',
    },
    'late-start': {
      title: 'Lockstep startet nur langsam',
      text: 'Es versucht es weiter. Prüfe die Verbindung, und schließe andere Tabs von Lockstep. Deine Gruppen und Nachrichten sind sicher.',
      action: 'Neu laden',
    },
    'not-loaded': { ...NOT_LOADED.de, title: NOT_LOADED.de.failed },
    'no-storage': {
      title: 'Dieser Browser kann nichts speichern',
      text: 'Lockstep bewahrt deine Gruppen auf diesem Gerät auf. Erlaube dieser Seite das Speichern, oder öffne den Link in deinem gewohnten Browser. Lösche nicht die Daten dieser Seite: Das würde deine Gruppen löschen. Eine Einladung wird dadurch nicht verbraucht.',
      action: 'Noch einmal versuchen',
    },
    'disk-full': {
      title: 'Dieses Gerät ist voll',
      text: 'Deine Gruppen und Nachrichten sind noch da. Schaffe Platz, aber lösche nicht die Daten dieser Seite.',
      action: 'Noch einmal versuchen',
    },
    'newer-data': {
      title: 'Diese Seite ist veraltet',
      text: 'Ein neueres Lockstep hat deine Gruppen gespeichert. Nichts ist verloren: Geh ins Internet, schließe diesen Tab und öffne ihn wieder.',
      action: 'Noch einmal versuchen',
    },
    'bad-parcel': {
      title: 'Deine Gruppen sind hier nicht angekommen',
      text: 'Das Symbol wurde vor mehr als einer Stunde angelegt, oder seine Adresse ist beschädigt. Nichts ist verloren: Öffne Lockstep in Safari und sag dort, dass sie nicht hier sind.',
      action: 'Ohne sie anfangen',
    },
    crashed: {
      title: 'Lockstep wurde unterbrochen',
      text: 'Was du gesendet hast, ist sicher. Lade die Seite neu, um weiterzumachen. Ist dieses Gerät voll, schaffe zuerst Platz, aber lösche nicht die Daten dieser Seite.',
      action: 'Neu laden',
    },
  },
  keepsLittle: 'Ein privater oder In-App-Tab vergisst deine Gruppe beim Schließen.',
  homeScreenFirst:
    'Safari vergisst deine Gruppen nach sieben Tagen ohne Nutzung. Damit sie bleiben, tippe auf Teilen, dann auf Zum Home-Bildschirm, und mach dort weiter. Ist Lockstep schon dort, füge die Einladung dort ein.',
  betterPlace: {
    homeScreen: {
      title: (group) => `Leg ${group || 'diesen Chat'} auf den Home-Bildschirm`,
      why: 'Nur dort meldet ein iPhone neue Nachrichten. Außerdem vergisst Safari einen Chat nach sieben Tagen ohne Nutzung.',
      steps: [
        'Tippe auf Teilen. Das steht vielleicht im Menü von Safari.',
        'Wähle Zum Home-Bildschirm.',
        'Öffne das neue Symbol und gib deinen Namen ein.',
      ],
      copy: 'Ist Lockstep schon dort, kopiere den Link und füge ihn dort ein.',
      stay: 'Lieber in Safari beitreten',
    },
    usualBrowser: {
      title: (group) => `Öffne ${group || 'diesen Chat'} in deinem Browser`,
      why: 'Diese Seite läuft in einer anderen App. Trittst du hier bei, fehlt der Chat in deinem gewohnten Browser, und nichts meldet neue Nachrichten.',
      steps: ['Öffne das Menü dieser App.', 'Wähle, die Seite im Browser zu öffnen.'],
      copy: 'Oder kopiere den Link und füge ihn dort ein.',
      stay: 'Trotzdem hier beitreten',
    },
  },
  icon: {
    hint: 'Mitteilungen gibt es auf dem Home-Bildschirm',
    how: 'Wie?',
    why: 'Nur auf dem Home-Bildschirm meldet ein iPhone neue Nachrichten und behält deine Gruppen auf Dauer.',
    steps: [
      'Tippe auf Gruppen kopieren.',
      'Tippe auf Teilen, dann auf Zum Home-Bildschirm.',
      'Öffne das Symbol und tippe auf Einfügen. Lässt es niemand herein, komm kurz hierher zurück.',
    ],
    copy: 'Gruppen kopieren',
    copied:
      'Kopiert. Füge es nirgendwo sonst ein: Wer es zuerst benutzt, kann in deinem Namen schreiben.',
    notCopied: 'Das ließ sich nicht kopieren. Versuche es noch einmal.',
    leftOut: (groups) => `Diese können jetzt nicht mit: ${groups.join(', ')}.`,
    paste: {
      offer: 'Hast du eine Einladung kopiert, oder deine Gruppen in Safari?',
      action: 'Einfügen',
      nothing: 'Da war kein Link. Kopiere ihn noch einmal.',
    },
  },
  retired: {
    moved: {
      title: 'Deine Gruppen sind umgezogen',
      text: 'Öffne Lockstep auf deinem Home-Bildschirm. Geht eine Einladung hier auf, kopiere ihren Link und füge ihn dort ein.',
      action: 'Sie sind nicht dort',
    },
    resume: {
      title: 'Wieder hier benutzen',
      text: 'Mach nur weiter, wenn kein Symbol diese Gruppen hat: Sie dürfen nie in beiden laufen. Lösche im Zweifel zuerst das Symbol.',
      action: 'Kein Symbol hat sie',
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
  saving: {
    ready: 'Deine Datei ist fertig',
    failed: 'Die Datei konnte nicht gespeichert werden. Versuch es noch einmal.',
    check: {
      title: 'Ist die Datei gespeichert?',
      text: (name: string) =>
        `Suche „${name}“ in deinen Downloads. Sie gilt erst, wenn du Ja sagst.`,
      yes: 'Ja, sie ist da',
      no: 'Nein',
    },
  },
  overdue: {
    start: 'Lockstep startet nur langsam. Prüfe die Verbindung, und schließe andere Tabs davon.',
    part: 'Ein Teil von Lockstep wurde nicht geladen. Prüfe die Verbindung.',
  },
  update: { ready: 'Für diese Seite gibt es ein Update.', take: 'Aktualisieren' },
  notifications: {
    offer: 'Keine Nachricht verpassen',
    accept: 'Gib mir Bescheid',
    off: 'Benachrichtigungen sind aus.',
    turnOn: 'Benachrichtigungen einschalten',
    on: 'Benachrichtigungen sind an.',
    guestsWait: {
      forYou: 'Gäste warten, bis du Lockstep offen hast.',
      forMember: 'Gäste warten, bis ein Mitglied Lockstep offen hat.',
    },
    limits: {
      'while-computer-on': 'Geht nur, solange der Computer eines Mitglieds an ist.',
      never: 'Geht in dieser Gruppe nur, solange diese Seite offen ist.',
    },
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
