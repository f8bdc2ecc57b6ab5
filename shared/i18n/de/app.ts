/** Texts of the app itself: its keys, menus and settings. */
import type { app as texts } from '../en/app.ts';
import { grammarOf, sentence } from '../grammar.ts';

const { and, count, fileSize, plural } = grammarOf('de');

export const app = {
  common: {
    cancel: 'Abbrechen',
    close: 'Schließen',
    copied: 'Kopiert',
    copy: 'Kopieren',
    details: 'Einzelheiten',
    more: 'Mehr',
    newGroup: 'Neue Gruppe',
    save: 'Speichern',
    search: 'Suchen',
    somebody: 'Jemand',
    you: 'du',
  },

  keys: { Mod: 'Strg', Shift: 'Umschalt', Home: 'Pos1', End: 'Ende' },

  commands: {
    palette: 'Gehe zu …',
    search: 'Unterhaltung durchsuchen',
    'search-all': 'In allen Gruppen suchen',
    bookmarks: 'Gemerkte Nachrichten',
    mentions: 'Erwähnungen und Threads',
    gallery: 'Fotos und Dateien',
    poll: 'Neue Umfrage …',
    event: 'Neuer Termin …',
    task: 'Neue Aufgabe …',
    list: 'Neue Liste …',
    queue: 'Neue Redeliste …',
    topic: 'Neues Thema …',
    topics: 'Alle Themen …',
    import: 'Alten Chat importieren …',
    'next-unread': 'Zum nächsten Ungelesenen',
    'next-group': 'Nächstes Thema oder nächste Gruppe',
    'previous-group': 'Voriges Thema oder vorige Gruppe',
    'new-group': 'Neue Gruppe …',
    invite: 'Leute einladen …',
    diagnostics: 'Warum klappt die Verbindung nicht?',
    'select-messages': 'Nachrichten auswählen',
    forward: 'Neueste Nachricht weiterleiten …',
    mute: 'Stummschaltung der Gruppe ein oder aus',
    'mark-unread': 'Gruppe als ungelesen markieren',
    'pin-group': 'Gruppe anheften oder lösen',
    'archive-group': 'Gruppe archivieren oder zurückholen',
    pins: 'Angeheftete Nachrichten',
    'group-info': 'Gruppeninfo',
    disappear: 'Verschwindende Nachrichten …',
    'name-group': 'Gruppe umbenennen …',
    'name-self': 'Deinen Namen ändern …',
    'leave-group': 'Gruppe verlassen …',
    export: 'Unterhaltung exportieren …',
    devices: 'Meine Geräte …',
    backup: 'Backup erstellen …',
    'restore-backup': 'Backup wiederherstellen …',
    recovery: 'Rettungsdatei erstellen …',
    restore: 'Mit Rettungsdatei wiederherstellen …',
    settings: 'Einstellungen …',
    'larger-text': 'Größere Schrift',
    'smaller-text': 'Kleinere Schrift',
    'normal-text': 'Normale Schriftgröße',
    shortcuts: 'Tastenkürzel',
    call: 'Anrufen',
    status: 'Wer leitet?',
    reach: 'Wo sie funktioniert …',
    'safety-number': 'Sicherheitscheck …',
    block: 'Blockieren …',
    profile: 'Dein Profil …',
    inspector: 'Dem Protokoll zusehen',
    lab: 'Das Labor: das Protokoll ausprobieren',
    'open-recording': 'Aufnahme öffnen …',
    'show-data': 'Datenordner zeigen',
    'report-fault': 'Fehler melden …',
    licences: 'Lizenzen',
    about: 'Über Lockstep',
  },

  shortcuts: {
    firstNine: 'Die ersten neun Gruppen',
    send: 'Nachricht senden',
    newLine: 'Neue Zeile in einer Nachricht',
    offers: 'Namen, Emojis und Befehle in einer Nachricht',
    editLast: 'Deine letzte Nachricht bearbeiten, wenn noch nichts getippt ist',
    messages: 'Von Nachricht zu Nachricht, wenn eine umrandet ist',
    ends: 'Anfang und Ende der Unterhaltung, wenn sie umrandet ist',
  },

  dates: {
    today: 'Heute',
    yesterday: 'Gestern',
    unknown: 'Zeit unbekannt',
    sentence: { today: 'heute', yesterday: 'gestern' },
    written: (day: string, time: string) => `geschrieben: ${day}, ${time}`,
  },

  palette: {
    title: 'Gehe zu',
    placeholder: 'Gruppen, Themen, Leute und Befehle',
    offers: 'Vorschläge',
    nothing: 'Nichts gefunden.',
    commands: 'Befehle',
    searchFor: (query: string) => `Nach „${query}“ suchen`,
    writeTo: 'Chat zu zweit',
    keywords: {
      disappear: 'Timer, Frist, verschwinden, selbstlöschend, disappearing',
      'group-info': 'Privatsphäre, Datenschutz, privacy: nur Admins lassen Leute herein',
      'safety-number': 'verifizieren, überprüfen, verify',
    },
  },

  update: {
    first: 'Zuerst ist ein Update nötig',
    needed: (who) =>
      `Aktualisiere Lockstep: Deins ist zu alt, um mit ${who} zu reden. Was du bis dahin schreibst, geht nicht verloren.`,
    take: 'Aktualisieren',
    mark: 'muss Lockstep aktualisieren',
    awaited: (who, people) =>
      `${who} ${people === 1 ? 'muss' : 'müssen'} zuerst Lockstep aktualisieren.`,
    line: (version) => `Version ${version} ist da`,
    title: (version) => `Neu in ${version}`,
    ready:
      'Lockstep startet damit neu, und nach ein paar Sekunden bist du wieder in deinen Gruppen.',
    elsewhere:
      'Auf diesem System installierst du sie selbst. Auf ihrer Seite findest du die Datei.',
    later: 'Später',
    restart: 'Jetzt starten',
    open: 'Seite öffnen',
  },

  settings: {
    title: 'Einstellungen',
    pages: {
      general: 'Allgemein',
      chats: 'Chats',
      data: 'Geräte und Backup',
      advanced: 'Erweitert',
    },
    appearance: 'Aussehen',
    theme: 'Farben',
    themes: { system: 'Wie das System', light: 'Hell', dark: 'Dunkel' },
    textSize: 'Schriftgröße',
    language: 'Sprache',
    systemLanguage: 'Wie das System',
    notifications: 'Benachrichtigungen',
    notifyOf: 'Benachrichtigen',
    notify: { all: 'Alle Nachrichten', calls: 'Wenn ich gemeint bin', off: 'Keine' },
    ownWords: {
      label: 'Wörter, die mich wie eine Erwähnung benachrichtigen',
      hint: 'Trenne sie mit Kommas. Niemand sonst erfährt sie, darum klingelt ein Handy nicht, auf dem Lockstep geschlossen ist.',
      tooLong: (most: number) =>
        `Das sind mehr als ${count(most)} Zeichen, darum ist es nicht gespeichert.`,
    },
    quietHours: {
      label: 'Ruhezeit',
      hint: 'Dann klingelt keine Nachricht, wohl aber Anrufe, Erinnerungen und Hinweise wie Einladungen. Wenn dein Handy Benachrichtigungen bekommt, erfahren die Apps der anderen diese Zeiten und seine Zeitzone.',
      from: 'Von',
      until: 'Bis',
      empty: 'Wähle zwei verschiedene Zeiten.',
    },
    previews: 'Text der Nachrichten zeigen',
    notificationFailed:
      'Dieser Computer hat die letzte Benachrichtigung nicht gezeigt. Erlaube Benachrichtigungen in seinen Systemeinstellungen.',
    others: 'Was ihr voneinander seht',
    typingIndicators: 'Wer gerade schreibt',
    readReceipts: 'Wie weit jemand gelesen hat',
    showHint:
      'Was du ausschaltest, sehen andere nicht von dir, und du nicht von ihnen. Das gilt auf all deinen Geräten.',
    shareProtocol: 'Was dein Computer im Protokoll tut',
    shareProtocolHint:
      'Wer in der Gruppe „Dem Protokoll zusehen“ öffnet, sieht dann, was dein Computer sendet und speichert. Du siehst, wer zusieht.',
    computer: 'Dieser Computer',
    inviteRequests: 'Beitrittsanfragen erlauben',
    inviteRequestsHint:
      'Dafür reicht deine Adresse. Von außerhalb deines Netzes geht es nur, solange „Einladen“ offen ist.',
    nearby: 'Leute im selben Netz finden',
    nearbyHint:
      'Andere in deinem Netz sehen, dass du Lockstep nutzt, aber nicht, in welchen Gruppen du bist.',
    spelling: 'Rechtschreibung prüfen',
    writing: 'Schreiben',
    linkPreviews: 'Vorschau von Links anbieten, die du schreibst',
    linkPreviewsHint:
      'Fügst du eine hinzu, sieht die Seite die Adresse deines Computers und dass jemand sie ansieht. Wer deine Nachricht liest, fragt dort nichts ab.',
    files: {
      title: 'Fotos und Dateien',
      room: 'Speicherplatz dafür',
      taken: (bytes: number) =>
        `Jetzt brauchen sie ${fileSize(bytes)}. Wird der Platz knapp, verschwinden die, die am längsten niemand gebraucht hat und die auch andere haben.`,
      full: (bytes: number) =>
        `Sie brauchen ${fileSize(bytes)}, und keine davon kann weg: Du hast sie selbst gesendet, oder zu wenige von den anderen, die da sind, haben sie. Neue Dateien warten, bis du sie lädst.`,
    },
  },

  online: {
    title: 'Online bleiben',
    steps: {
      window: { name: 'Solange das Fenster offen ist', hint: 'Schließt du es, endet Lockstep.' },
      background: {
        name: 'Bis du Lockstep beendest',
        hint: 'Du bekommst auch Nachrichten, wenn das Fenster zu ist.',
      },
      computer: {
        name: 'Mit diesem Computer starten',
        hint: 'Lockstep startet von selbst und läuft weiter, wenn du das Fenster schließt.',
      },
      always: {
        name: 'Tag und Nacht',
        hint: 'Lockstep startet mit dem Computer, hält ihn wach, solange er am Strom hängt, und gibt die Nachrichten deiner Gruppen weiter. Ein Laptop muss aufgeklappt bleiben.',
      },
    },
    endsClosed:
      'Lockstep startet von selbst. Minimiere das Fenster: Schließt du es, endet Lockstep.',
    noTray:
      'Dieser Desktop hat keinen Platz für das Symbol von Lockstep. Minimiere das Fenster stattdessen.',
  },

  alwaysOn: {
    switch: 'Lockstep auf diesem Computer immer laufen lassen',
    offer:
      'Sollen Nachrichten ankommen, auch wenn andere weg sind? Ein Computer, der immer an ist, hilft.',
    explain: 'Wie?',
    forPhones:
      'Handys in dieser Gruppe werden nur benachrichtigt, solange ein Computer an ist. Lockstep kann diesen wach halten.',
    accept: 'Tag und Nacht online bleiben',
    title: 'Ein Computer, der immer an ist',
    body: 'Nachrichten gehen von Computer zu Computer. Also muss jemand anderes online sein, damit deine ankommen. Ist ein Computer der Gruppe immer an, nimmt er jede Nachricht an und gibt sie später weiter. Dann müsst ihr nicht zur selben Zeit online sein.',
    others: [
      {
        what: 'Ein alter Laptop',
        how: 'Starte Lockstep darauf, und lass ihn mit einer Einladung beitreten. Wähl dann dort in den Einstellungen „Tag und Nacht“. Lass ihn am Strom und aufgeklappt.',
      },
      {
        what: 'Ein kleiner Server',
        how: 'Hat jemand von euch einen? Lockstep läuft dort ohne Fenster. Wie das geht, steht in der Dokumentation.',
      },
    ],
  },

  export: {
    title: (group: string) => `${group} exportieren`,
    as: 'Als',
    forms: {
      zip: {
        name: 'Alles',
        hint: 'Eine ZIP-Datei mit allen Nachrichten, Bildern und Dateien. Entpacke sie, und öffne index.html.',
      },
      page: { name: 'Webseite', hint: 'Zum Lesen in jedem Browser. Ohne Bilder und Dateien.' },
      text: { name: 'Text', hint: 'Für jedes Programm. Ohne Bilder und Dateien.' },
      json: {
        name: 'JSON',
        hint: 'Mit allen Unterschriften: „lockstep verify DATEI“ sagt, ob etwas geändert wurde. Auch die Adressen der Computer aller Mitglieder stehen darin. Wer den Export hat, kann die Dateien der Gruppe öffnen, auch ausgeblendete, solange sie auf Dateiservern liegen.',
      },
    },
    steps: {
      checking: 'Was hier ist, wird geprüft …',
      fetching: 'Dateien, die nicht auf diesem Gerät sind, werden geholt …',
      writing: 'Wird geschrieben. Bei einer langen Unterhaltung dauert das ein paar Minuten.',
    },
    skip: 'Nicht warten',
    missing: {
      count: (files) =>
        plural(files, { one: 'Eine Datei fehlt.', other: `${count(files)} Dateien fehlen.` }),
      remedy:
        'Versuch es noch einmal, wenn jemand online ist, der das Fehlende hat, und auf diesem Gerät Platz dafür ist.',
      notOpen: 'Diese Gruppe ist nicht geöffnet, deshalb lässt sich nichts holen.',
      reduced: 'nur eine kleinere Kopie',
      more: (files) => `und ${count(files)} weitere`,
      retry: 'Noch einmal',
      saveAnyway: 'Trotzdem speichern',
    },
    isBusy: 'Ein anderer Export wird noch geschrieben. Versuch es noch einmal, wenn er fertig ist.',
    unreadable: (why) => `Die Daten der Gruppe lassen sich nicht lesen: ${why}`,
    savedAs: (path: string) => `Gespeichert als ${path}`,
    showInFolder: 'Im Ordner zeigen',
    save: 'Speichern …',
    dialog: 'Unterhaltung exportieren',
    fileName: 'Unterhaltung',
    interrupted:
      'Die Gruppe wurde geschlossen, bevor alles geschrieben war. Exportiere sie noch einmal.',
    failed: (path: string, why: string) => `${path} konnte nicht geschrieben werden: ${why}`,
  },

  exported: {
    notFinal: 'nicht endgültig',
    timeUnknown: 'Zeit unbekannt',
    to: <Part>(message: Part) => sentence`an ${message}`,
    inThread: <Part>(root: Part) => sentence`im Thread zu ${root}`,
    edited: 'bearbeitet',
    unsigned: 'nicht unterschrieben',
    missing: 'Diese Datei fehlt im Export.',
    reduced: 'Das ist eine kleinere Kopie. Das Original fehlt im Export.',
    reducedName: 'kleinere Kopie',
  },

  notifications: {
    some: (messages: number) =>
      plural(messages, { one: 'Neue Nachricht', other: `${messages} neue Nachrichten` }),
    inGroups: (messages: number, groups: number) =>
      `${messages} neue Nachrichten in ${groups} Gruppen`,
    waiting: 'Ein eingeladener Gast ist da. Öffne den Chat, dann ist er dabei.',
    isAway: {
      title: 'Du bist jetzt weg',
      body: 'In deinen Gruppen bist du trotzdem noch. Öffne Lockstep wieder, und du bekommst, was du verpasst hast.',
    },
    stillRunning: {
      title: 'Lockstep läuft weiter',
      body: 'Deine Gruppen leben von den Computern, die an sind. Beenden kannst du Lockstep über das Symbol in der Leiste, oder du änderst das in den Einstellungen.',
    },
  },

  unsaved: {
    banner:
      'Lockstep kann deine letzten Änderungen nicht speichern, etwa neue Gruppen, Einstellungen und Entwürfe. Wenn du es jetzt beendest, können sie verloren gehen.',
    refused: 'Das ließ sich nicht speichern, darum wurde nichts geändert.',
    question: 'Deine letzten Änderungen sind nicht gespeichert.',
    atStake:
      'Wenn du Lockstep jetzt schließt, können neue Gruppen, Einstellungen und Entwürfe verloren gehen.',
    remedies: {
      full: 'Der Speicher ist voll: Schaff Platz.',
      forbidden:
        'Lockstep darf nicht in seinen Datenordner schreiben: Prüfe die Rechte des Ordners.',
      held: 'Ein anderes Programm, etwa ein Virenscanner, scheint die Dateien zu sperren: Warte, oder schließe es.',
      unread: 'Lockstep konnte beim Start eine seiner Dateien nicht lesen: Starte es neu.',
      other: 'Prüfe, ob das Laufwerk mit den Daten von Lockstep angeschlossen ist und Platz hat.',
    },
    retries: 'Lockstep versucht es weiter.',
  },
  closing: {
    question: (messages: number, groups: readonly string[]) =>
      plural(messages, {
        one: `1 Nachricht in ${and(groups)} ist noch nicht gesendet.`,
        other: `${count(messages)} Nachrichten in ${and(groups)} sind noch nicht gesendet.`,
      }),
    body: 'Dafür muss jemand anderes aus der Gruppe online sein, während Lockstep läuft.',
    keepRunning: 'Weiterlaufen lassen',
    close: (messages: number) =>
      plural(messages, {
        one: 'Trotzdem schließen: Sie wird beim nächsten Mal gesendet',
        other: 'Trotzdem schließen: Sie werden beim nächsten Mal gesendet',
      }),
    unfinished: {
      message: 'Deine Dateien sind noch nicht gesendet.',
      detail:
        'Schließt du Lockstep jetzt, macht es beim nächsten Start weiter oder sagt dir, welche du neu anhängen musst.',
    },
    files: {
      question: (files: number, groups: readonly string[]) =>
        plural(files, {
          one: `1 Datei von dir in ${and(groups)} hat noch niemand sonst.`,
          other: `${count(files)} Dateien von dir in ${and(groups)} hat noch niemand sonst.`,
        }),
      body: 'Deine Dateien gehen nur raus, solange Lockstep auf diesem Computer läuft.',
      close: 'Trotzdem schließen',
    },
    guests: {
      question: (guests: number) =>
        plural(guests, {
          one: 'Lockstep lässt gerade noch 1 Gast herein.',
          other: `Lockstep lässt gerade noch ${count(guests)} Gäste herein.`,
        }),
      body: 'Das kann ein paar Minuten dauern. Schließt du es jetzt, warten sie, bis ein Mitglied Lockstep öffnet.',
    },
    door: {
      message: 'Solange Lockstep geschlossen ist, kann niemand beitreten.',
      detail: (groups: readonly string[]) =>
        `Du hast einen offenen Einladungslink für ${and(groups)}, und außer dir ist niemand da, der Leute hereinlassen könnte.`,
      keep: 'Weiterlaufen lassen',
      close: 'Trotzdem schließen',
    },
  },

  opening: {
    question: 'Diese Adresse außerhalb von Lockstep öffnen?',
    open: 'Öffnen',
  },

  menu: {
    file: '&Datei',
    edit: 'Bearbeiten',
    view: '&Ansicht',
    go: '&Gehe zu',
    window: 'Fenster',
    help: 'Hilfe',
    command: (words: string) => words,
    open: 'Lockstep öffnen',
    atLogin: 'Hält dich in deinen Gruppen',
    quitForNow: 'Beenden, die Gruppen laufen ohne dich weiter',
    copyLink: 'Link kopieren',
    noSuggestions: 'Keine Vorschläge',
    learnWord: 'Zum Wörterbuch hinzufügen',
    roles: {
      undo: 'Rückgängig',
      redo: 'Wiederholen',
      cut: 'Ausschneiden',
      copy: 'Kopieren',
      paste: 'Einfügen',
      pasteAndMatchStyle: 'Einfügen und Stil anpassen',
      delete: 'Löschen',
      selectAll: 'Alles auswählen',
      minimize: 'Minimieren',
      zoom: 'Zoomen',
      front: 'Alle nach vorne bringen',
      close: 'Schließen',
      togglefullscreen: 'Vollbild',
      services: 'Dienste',
      hide: 'Lockstep ausblenden',
      hideOthers: 'Andere ausblenden',
      unhide: 'Alle einblenden',
      quit: 'Lockstep beenden',
    },
  },

  failures: {
    report: {
      question: 'Was bei der Suche nach einem Fehler hilft',
      body: 'Schreib denen, von denen du Lockstep hast, was du gemacht und was du gesehen hast. In „lockstep.log“ steht, was die App getan hat, und nichts von dem, was ihr schreibt. Ist die App abgestürzt, liegt im Ordner „crashes“ ein Abbild dieses Moments. Darin können Worte aus einer Unterhaltung stehen: Gib es nur Leuten, denen du vertraust. Von selbst wird nichts gesendet.',
      show: 'Dateien zeigen',
    },
    bug: {
      title: 'Lockstep muss beendet werden',
      body: 'In Lockstep ist etwas schiefgegangen, und Weitermachen könnte deiner Gruppe schaden. Was du gesendet hast, ist sicher. Starte es neu, dann geht es weiter.',
      log: (file: string) => `Einzelheiten stehen hier:\n${file}`,
    },
    sandbox: {
      title: 'Dieses System gibt dem AppImage keine Sandbox',
      body: 'Die Sandbox hält eine schädliche Nachricht vom Rest deines Computers fern. Installiere unter Ubuntu und Debian stattdessen das .deb von Lockstep: Es hat die Sandbox und findet deine Gruppen.',
      getDeb: '.deb holen',
      start: 'Ohne Sandbox starten',
      quit: 'Beenden',
    },
    data: {
      title: 'Lockstep kann seinen Datenordner nicht benutzen',
      newer: 'Die Einstellungen darin hat ein neueres Lockstep geschrieben.',
      update: 'Aktualisiere Lockstep, oder starte es mit --data ORDNER.',
      makeWritable: 'Gib dir Schreibrechte, oder starte es mit --data ORDNER.',
    },
  },
} satisfies typeof texts;
